package io.stowage.testkit;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.SegmentReply;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Extend this class to run your whole store under seeded faults: stopped and lost disks and racks, drains, a full
 * PERFORMANCE tier, server outages and power cuts. The run writes to the extents that are being copied, and checks every
 * byte of every current segment. It never destroys more than the extents can survive.
 *
 * <p>If the store uses {@link TestStowage#transport}, power cuts also tear its daemons' writes, bits are flipped in their
 * files, and requests are repeated. The kit then also opens a daemon on a directory that belongs to no disk of the cluster.
 *
 * <p>It also makes operators' mistakes. It freezes the store, and rolls a disk back if each write raises the generation.
 * If the table has an identity and is in {@link TestStowage#directory}, it opens the store on an empty, an earlier and a
 * foreign table, and opens a second instance in another directory.
 *
 * <p>Like a server, it fails a store that lacks a table identity or fencing without having waived them.
 *
 * <p>The abstract methods are called one at a time, and may fail during a fault. They wait with
 * {@link TestStowage#await} or the session's idle strategy. If the store takes overlapping calls, also override
 * {@link #startWrite} and {@link #startRead}. Keep the extents small, such as 64 KiB, and copy them in a dozen blocks or more.
 *
 * <p>The seeds are 1 to 3. The system properties {@code tests.stowage.seed} and {@code tests.stowage.runs} set the first
 * seed and their number.
 *
 * @param <S> the store, which is closed if it is {@link AutoCloseable}.
 */
public abstract class StoreContract<S> extends ClusterContract {
    private boolean writesOneAtATime;

    /** Creates the test. */
    protected StoreContract() {}

    /**
     * Opens the store with one keeper on {@link TestStowage#session}, and registers its polling with
     * {@link TestStowage#onTick}. Called again after each power cut. Let a refusal of the table propagate.
     */
    protected abstract S open() throws Exception;

    /** Allocates an extent, and returns the ID that the store chose. */
    protected abstract long create(S store) throws Exception;

    /** Writes to an extent, and returns once that is durable. The offset is a multiple of 4 KiB. A failed write is repeated. */
    protected abstract void write(S store, long id, int offset, byte[] data) throws Exception;

    /** Reads a whole extent, as a client of the store would. */
    protected abstract byte[] read(S store, long id) throws Exception;

    /**
     * Reads a whole extent from exactly these chunks, and repairs nothing: one for replicas, and k for an erasure code. By
     * default, this method reads a replica from its daemon, which needs {@link TestStowage#transport}.
     */
    protected byte[] readSegments(final S store, final Extent extent, final List<Chunk> chunks) throws Exception {
        final DaemonProcess.Program program = stowage().cluster().transport.program();
        if (program == null || chunks.size() > 1) {
            throw new UnsupportedOperationException(
                    "override readSegments, because the store has shards or does not use stowage().transport(...)");
        }
        final int size = sizeOf(extent.kind());
        final TestDisk disk = stowage().disk(chunks.getFirst().id());
        final SegmentReply reply = disk.process().peek(program, extent.kind().tier(), extent.id(), 0, size);
        if (reply.status() != SegmentReply.Status.OK) {
            throw new IOException(disk + " answers " + reply.status());
        }
        return Arrays.copyOf(reply.data(), size);
    }

    /** Deletes an extent. */
    protected abstract void delete(S store, long id) throws Exception;

    /**
     * Starts a write, and returns a future that succeeds once it is durable. Override this to have overlapping calls
     * tested. The store must queue a write that it cannot begin yet. Up to eight calls are in flight, also for the same
     * bytes, and the first write to an extent may cover only a part of it.
     *
     * <p>The future may complete on any thread, such as in an action of {@link TestStowage#onTick}. By default, this
     * method calls {@link #write}, and no calls overlap.
     */
    protected CompletableFuture<?> startWrite(final S store, final long id, final int offset, final byte[] data)
            throws Exception {
        writesOneAtATime = true;
        write(store, id, offset, data);
        return CompletableFuture.completedFuture(id);
    }

    /**
     * Starts to read a whole extent while other calls are in flight. Bytes that were never written read as zeros. By
     * default, this method calls {@link #read}. It is used only if {@link #startWrite} is overridden.
     */
    protected CompletableFuture<byte[]> startRead(final S store, final long id) throws Exception {
        return CompletableFuture.completedFuture(read(store, id));
    }

    /** Returns whether the default of {@link #startWrite} has run. */
    final boolean writesOneAtATime() {
        return writesOneAtATime;
    }

    @TestFactory
    final Stream<DynamicTest> faultRun() {
        return Seeds.all().mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed)));
    }

    final void run(final long seed) {
        runWithCluster(seed, () -> new FaultRun<>(this, new SplittableRandom(seed)).run());
    }
}
