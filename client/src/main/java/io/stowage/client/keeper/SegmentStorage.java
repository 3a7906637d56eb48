package io.stowage.client.keeper;

import java.io.IOException;
import java.util.List;

/**
 * Stores the segments of one extent manager in one tier of a disk. A {@link SegmentServer} calls it, after all checks.
 *
 * <p>Name a segment by the request's {@link SegmentRequest#extent extent} and {@link SegmentRequest#chunk chunk}. <b>A
 * change must be durable when its method returns.</b> The methods may block. They are called from the threads that call
 * the server, but a change of a segment never overlaps another call for that segment. A listing may overlap any call.
 */
public interface SegmentStorage {
    /**
     * The unit of damage. A damaged block must not fail reads of other blocks, and a write that covers all of it heals it.
     * A write to only a part of it succeeds, and leaves it damaged.
     */
    int BLOCK_BYTES = 4_096;

    /**
     * Looks up a segment's generation.
     *
     * @param request names the segment.
     * @return the generation that was last stored; 0 if the segment does not exist. Also return 0, here and in listings,
     *     for a segment that is known to be damaged. The keeper then rebuilds it.
     * @throws IOException if the disk fails.
     */
    long generation(SegmentRequest request) throws IOException;

    /**
     * Reads from an existing segment. Bytes that were never written are zeros.
     *
     * @param request names the segment, the offset and the length.
     * @return a new array. It may omit zeros at the end, which also keeps the copies of a thin segment thin.
     * @throws DamagedRangeException if the range includes a damaged block.
     * @throws IOException if the disk fails.
     */
    byte[] read(SegmentRequest request) throws IOException;

    /**
     * Checks whether a range can be trusted. Blocks that were stored before the storage had checksums cannot. The keeper
     * compares their replicas, and writes back what most of them have.
     *
     * @param request like that of a read.
     * @return false if the range includes such a block that has not been written whole since. By default, true.
     * @throws IOException if the disk fails.
     */
    default boolean isVerified(final SegmentRequest request) throws IOException {
        return true;
    }

    /**
     * Stores data and a generation in an existing segment. Store both atomically, also through a power cut.
     *
     * @param request names the segment, and has the offset, the generation and the data, which may be empty.
     * @throws IOException if the disk fails.
     */
    void write(SegmentRequest request) throws IOException;

    /**
     * Stores zeros and a generation in an existing segment, atomically. By default, it calls {@link #write}. Override it
     * to free the space in a thin segment.
     *
     * @param request names the segment, and has the offset, the generation and the length, which is at most 4 MiB.
     * @throws IOException if the disk fails.
     */
    default void discard(final SegmentRequest request) throws IOException {
        write(new SegmentRequest(
                SegmentRequest.Operation.WRITE,
                request.manager(),
                request.chunk(),
                request.tier(),
                request.extent(),
                request.token(),
                request.expectedGeneration(),
                request.generation(),
                request.offset(),
                0,
                new byte[(int) request.length()]));
    }

    /**
     * Makes blocks of an existing segment damaged, and keeps its generation. A copy does that for blocks that no replica
     * has intact, so that they never read as zeros. By default, it fails, and so does that copy.
     *
     * @param request names the segment, and has the offset and the length. They cover whole blocks, or reach its end.
     * @throws IOException if the disk fails.
     */
    default void markDamaged(final SegmentRequest request) throws IOException {
        throw new IOException("the copy has a block that no replica has intact; implement SegmentStorage.markDamaged");
    }

    /**
     * Turns an existing thick segment into a thin one, and keeps its data and generation. From now on, its space must be
     * part of the thin usage that the daemon reports. The call may be repeated. By default, it does nothing.
     *
     * @param request names the segment.
     * @throws IOException if the disk fails.
     */
    default void makeThin(final SegmentRequest request) throws IOException {}

    /**
     * Creates an empty segment in place of any that exists, and then does what {@link #write} does.
     *
     * @param request like that of a write. Its length is the space to preallocate.
     * @throws IOException if the disk fails.
     */
    void create(SegmentRequest request) throws IOException;

    /**
     * Deletes a segment. One that does not exist is not an error.
     *
     * @param request names the segment.
     * @throws IOException if the disk fails.
     */
    void delete(SegmentRequest request) throws IOException;

    /**
     * Lists the segments.
     *
     * @return all segments of this storage, including those that were created under other chunk ids.
     * @throws IOException if the disk fails.
     */
    List<StoredSegment> list() throws IOException;
}
