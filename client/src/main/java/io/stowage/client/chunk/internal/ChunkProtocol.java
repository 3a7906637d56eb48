package io.stowage.client.chunk.internal;

import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkProbe;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.ChunkState;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.codecs.DiskFault;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.wire.MountedFileSystem;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The chunk's side of the protocol, as a state machine: it registers the node and the chunk, then sends keepalives with
 * space measurements.
 *
 * <p>Each keepalive carries the latest fence (a log position from the server) that was received <em>before</em> its
 * measurement began. With a {@link ChunkProbe}, {@link #poll} takes the measurement itself. A slow measurement runs
 * elsewhere, between {@link #startMeasurement} and {@link #completeMeasurement}. Meanwhile keepalives repeat the
 * previous measurement with its original fence, so that the chunk stays alive and no newer segment counts as measured.
 *
 * <p>A session is authenticated for one sender id. A new chunk registers in a session without an id, after which
 * {@link #state()} is {@link ChunkState#REOPEN} and the identity holds the assigned id. The caller must then open a new
 * session or, if the server allows the session to continue, pass the same one to {@link #onConnected} again.
 *
 * <p>The caller supplies the time, and frames are sent through a {@link FrameSink}. Does not allocate once registered, except to report a fault.
 * Not thread-safe.
 */
@SuppressWarnings("doclint:missing")
public interface ChunkProtocol {
    /**
     * Creates a protocol that waits for its first session.
     *
     * @param identity the command identity, whose sender is the chunk id, or 0 if the chunk has none yet.
     * @param probe measures the chunk before each keepalive; null if the application submits the measurements.
     */
    static ChunkProtocol create(
            final ChunkSettings settings,
            final ChunkRegistration registration,
            final CommandIdentity identity,
            final @Nullable ChunkProbe probe,
            final ChunkListener listener) {
        return ChunkAccess.INSTANCE.newProtocol(settings, registration, identity, probe, listener);
    }

    /** Sets the {@link BootId} for the keepalives, which otherwise have none. */
    void bootId(long id);

    /**
     * Handles a newly opened session, which must be authenticated for the identity's sender id.
     *
     * @param newSink sends frames in that session.
     */
    void onConnected(FrameSink newSink);

    /**
     * Declares that the chunk stores its id with its data, and makes it register in the next session. A chunk with an
     * id registers because its disk may have moved. One without an id is treated as a new disk, whichever chunk had its
     * address before. The first call raises the incarnation by up to 255, depending on the port.
     */
    void register();

    /**
     * Declares whether the chunk's id is stored with its data, and registers again if that has changed. The server gives
     * a chunk whose id is stored to no disk that lacks the id.
     *
     * @param isStored true if the id is stored, or will be before the first keepalive; false if that has failed.
     */
    void storesId(boolean isStored);

    /**
     * Declares that the disk holds neither an id nor data. From feature level 8 on, it then never becomes a chunk that
     * has segments or reservations. Call it before the first registration.
     */
    void emptyDisk();

    /** Sets the file system of the chunk's directory, which keepalives report unless their measurement states another. */
    void fileSystem(MountedFileSystem found);

    /**
     * Like {@link #emptyDisk}, for a disk that only looks empty. From feature level 9 on, it is refused while it may be
     * the disk of the chunk at its address.
     */
    void maybeEmptyDisk();

    /** Sets what the registration states unless {@link #register} or {@link #storesId} says that the id is stored. */
    void storedId(Safeguard stated);

    /**
     * Makes the client stop if its next successful registration returns a different chunk id. Call it when the chunk's
     * address has changed, because a low feature level identifies chunks by their address alone.
     */
    void insistOnId();

    /**
     * Handles the loss or closing of the session, and discards the fences (log positions that date measurements)
     * received in it.
     */
    void onDisconnected();

    /**
     * Stops the protocol and notifies the listener, because the server has permanently refused a session.
     *
     * @param result the result code of the refusal.
     * @param reason the detailed reason.
     */
    void stop(ResultCode result, Reason reason);

    /**
     * Runs one step of the duty cycle: sends the registration or keepalive that is due.
     *
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     * @return the amount of work done; 0 if idle.
     */
    int poll(long nowNs);

    /**
     * Handles a frame from the server.
     *
     * @param frame the buffer that holds the frame; used only during the call.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     * @param nowNs the current time, in nanoseconds of a monotonic clock.
     */
    void onFrame(DirectBuffer frame, int offset, int length, long nowNs);

    /**
     * Clears a measurement and stamps it with the latest fence (a log position from the server). Call it before
     * measuring, so that the server does not count segments that become live later as measured.
     *
     * @param measurement the measurement that the caller will fill in.
     */
    void startMeasurement(ChunkMeasurement measurement);

    /**
     * Submits a finished measurement. Keepalives carry it from now on, so it must not be modified until another one
     * replaces it.
     *
     * @param measurement a measurement passed to {@link #startMeasurement} before, and not the instance that was
     *     submitted last.
     */
    void completeMeasurement(ChunkMeasurement measurement);

    /**
     * Requests the peers that this node should probe; the result goes to {@link ChunkListener#onPeers}. Call it
     * periodically, because the topology changes.
     *
     * <p>From then on, other nodes also probe this node, on the UDP port with the same number as this chunk's port.
     * This chunk reports the node's probe results with {@link ChunkMeasurement#peer(int, long, int)}: each peer with a
     * degraded path, and its own id if the node's link is degraded.
     */
    void findPeers();

    /**
     * Reports that the chunk's disk is gone. From now on, this report is sent instead of registrations and keepalives,
     * and the server marks the chunk at this address as lost immediately.
     * If the disk returns, create a new client.
     *
     * @param text a description for operators: which disk is gone, and what is in its place; truncated to 128 bytes.
     */
    void diskGone(String text);

    /**
     * Sets the fault that {@code stowage health} shows for the chunk's directory, from feature level 6 on. The report is
     * repeated until it is withdrawn. It does not affect placement; {@link ChunkMeasurement#warning} does.
     *
     * @param kind the fault, or {@link DiskFault#NONE} to withdraw it.
     * @param text the cause and the directory, for operators; truncated to 128 bytes.
     */
    void diskFault(DiskFault kind, String text);

    /**
     * Suspends or resumes registration and keepalives, as for a disk that cannot be read. The server sees an unresponsive
     * chunk. Faults are still reported.
     *
     * @param suspended true to suspend, false to resume.
     */
    void suspend(boolean suspended);

    /**
     * Returns whether the report of {@link #diskGone} has been sent at least once. It need not have reached the server.
     *
     * @return false until it has been sent.
     */
    boolean isDiskGoneTold();

    /** {@return the state of the protocol} */
    ChunkState state();

    /** {@return the server's most recent refusal, or null if there was none} */
    @Nullable
    Refusal refusal();

    /** {@return the chunk id, or 0 before registration} */
    int chunk();

    /**
     * Returns the latest fence received from the server, with which the next measurement is stamped to show how recent
     * it is.
     *
     * @return a log position, or {@link ChunkMeasurement#NO_FENCE}.
     */
    long newestFence();
}
