package io.stowage.testkit;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Extend this class to run your whole store under seeded faults: stopped and lost disks and racks, drains, a full
 * PERFORMANCE tier, server outages and power cuts. The run writes to the extents that are being copied, and checks every
 * byte of every current segment. It never destroys more than the extents can survive.
 *
 * <p>It also makes operators' mistakes. It freezes the store, and rolls a disk back if each write raises the generation.
 * If the table has an identity and is in {@link TestStowage#directory}, it opens the store on an empty, an earlier and a
 * foreign table, and opens a second instance in another directory.
 *
 * <p>The methods are called one at a time, and may fail during a fault. They wait with {@link TestStowage#await} or the
 * session's idle strategy. Keep the extents small, such as 64 KiB, and copy them in a dozen blocks or more.
 *
 * <p>The seeds are 1 to 3. The system properties {@code tests.stowage.seed} and {@code tests.stowage.runs} set the first
 * seed and their number.
 *
 * @param <S> the store, which is closed if it is {@link AutoCloseable}.
 */
public abstract class StoreContract<S> extends ClusterContract {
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

    /** Reads a whole extent from exactly these chunks, and repairs nothing: one for replicas, and k for an erasure code. */
    protected abstract byte[] readSegments(S store, Extent extent, List<Chunk> chunks) throws Exception;

    /** Deletes an extent. */
    protected abstract void delete(S store, long id) throws Exception;

    @TestFactory
    final Stream<DynamicTest> faultRun() {
        return Seeds.all().mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed)));
    }

    final void run(final long seed) {
        runWithCluster(seed, () -> new FaultRun<>(this, new SplittableRandom(seed)).run());
    }
}
