package io.stowage.testkit;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Extend this class to test {@link Disks} with a real keeper. Store each chunk's segments in its
 * {@link TestDisk#directory}. The methods that you implement wait for futures with {@link TestStowage#await}.
 *
 * @param <D> the disks, which are closed if they are {@link AutoCloseable}.
 */
public abstract class DisksContract<D extends Disks> extends ClusterContract {
    /** Creates the test. */
    protected DisksContract() {}

    /** Opens the disks. Called again after each power cut. */
    protected abstract D open() throws Exception;

    /** Durably creates the extent's segment on a chunk, with the extent's generation and without a fencing check. {@code data} is the whole extent. */
    protected abstract void writeSegment(D disks, Extent extent, Chunk chunk, byte[] data) throws Exception;

    /** Reads the whole extent from exactly these chunks: one for replicas, and k for an erasure code. */
    protected abstract byte[] readSegments(D disks, Extent extent, List<Chunk> chunks) throws Exception;

    /** Returns the kind of the extents, which must have redundancy; by default three thick replicas of 64 KiB in the CAPACITY tier. */
    protected ExtentKind kind() {
        return ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), 64 << 10, 3);
    }

    @TestFactory
    final Stream<DynamicTest> disksContract() {
        return testsOf(kind());
    }

    final Stream<DynamicTest> testsOf(final ExtentKind kind) {
        return Stream.of(
                test("lists and deletes segments", trial -> trial.listAndDelete(kind)),
                test("rebuilds the first segment", trial -> trial.rebuild(kind, 0)),
                test("rebuilds the last segment", trial -> trial.rebuild(kind, kind.segments() - 1)),
                test("moves a segment", trial -> trial.move(kind)),
                test("replaces a stale segment", trial -> trial.refresh(kind)),
                test("replaces atomically if it says so", trial -> trial.replaceAtomically(kind)),
                test("rejects a replaced manager if it uses fencing", trial -> trial.fence(kind)),
                test("copies an extent that was never written", trial -> trial.copyUnwritten(kind)),
                test("fails to copy an outdated segment", trial -> trial.copyOutdated(kind, 1)),
                test("fails to copy a missing segment", trial -> trial.copyOutdated(kind, 0)));
    }

    final DynamicTest test(final String name, final ThrowingConsumer<DisksTrial<D>> test) {
        return DynamicTest.dynamicTest(
                name,
                () -> runWithCluster(Seeds.first(), () -> {
                    try (DisksTrial<D> trial = new DisksTrial<>(this, new Random(Seeds.first()))) {
                        test.accept(trial);
                    }
                }));
    }
}
