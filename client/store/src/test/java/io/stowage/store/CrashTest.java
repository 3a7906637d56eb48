package io.stowage.store;

import static io.stowage.store.Requests.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.store.MemoryDisk.Call;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the power before each flush and after each call. A cut at any other time leaves a subset of the changes that are
 * unflushed at the next of these points.
 */
class CrashTest {
    private static final int MAX_CHANGES_FOR_ALL_SUBSETS = 10;

    private final StorageModel model = new StorageModel();
    private MemoryDisk disk = new MemoryDisk();
    private int checkedCuts;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 300 : 12);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, StorageModel.SEGMENT_BYTES})
    void shouldKeepDataAndGenerationTogetherForEverySubsetOfSectors(final int thickBytes) throws IOException {
        for (final SegmentRequest request : List.of(
                Requests.create(0, thickBytes, 1, 3_900, bytes(400, 1)),
                Requests.write(0, 2, 3_500, bytes(1_200, 2)),
                Requests.write(0, 2, 4_000, bytes(200, 3)),
                Requests.discard(0, 3, 4_050, 200),
                Requests.discard(0, 4, 0, StorageModel.SEGMENT_BYTES),
                Requests.create(0, thickBytes, 5, 100, bytes(600, 4)),
                Requests.create(0, StorageModel.SEGMENT_BYTES - thickBytes, 6, 0, bytes(600, 5)),
                Requests.delete(0))) {
            // Each request gets a journal without older records, so that it changes few sectors.
            disk.names.remove("/store-journal");
            disk.hook = (_, _) -> {};
            try (FileStorage storage = FileStorage.open(disk.root)) {
                beforeEachFlush(this::cutWithEverySubset);
                model.apply(storage, request);
                cutWithEverySubset();
            }
        }
        assertThat(checkedCuts).isGreaterThan(500);
    }

    @Test
    void shouldKeepDataAndGenerationTogetherForEveryPrefixAndSuffixOfSectors() throws IOException {
        beforeEachFlush(this::cutWithEveryPrefixAndSuffix);
        try (FileStorage storage = FileStorage.open(disk.root)) {
            model.apply(storage, Requests.create(2, 0, 1, (4 << 20) - 5_000, bytes(10_000, 1)));
            model.apply(storage, Requests.write(2, 2, (4 << 20) - 8_192, bytes(16_384, 2)));
        }
        assertThat(checkedCuts).isGreaterThan(300);
    }

    @Test
    void shouldNotApplyARecordThatAFailedFlushHasLeftOnlyInTheCache() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            model.apply(storage, Requests.create(0, 0, 1, 0, bytes(5_000, 1)));
        }
        try (FileStorage storage = FileStorage.open(disk.root)) {
            beforeEachFlush(() -> {
                throw new InjectedError();
            });
            assertThatIOException().isThrownBy(() -> model.apply(storage, Requests.write(0, 2, 0, bytes(5_000, 2))));
            beforeEachFlush(this::cutWithEveryPrefixAndSuffix);

            model.adopt(storage);

            cutWithEveryPrefixAndSuffix();
        }
    }

    @Tag("sized")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldMatchTheModelThroughPowerCutsKillsAndErrors(final long seed) throws IOException {
        final SplittableRandom random = new SplittableRandom(seed);
        for (int life = 0; life < 6; life++) {
            final double errorRate = random.nextBoolean() ? 0 : 0.03;
            disk.hook = (call, path) -> {
                if (call == Call.FLUSH) {
                    cutAtRandom(random);
                }
                if (random.nextDouble() < errorRate) {
                    throw new InjectedError();
                }
            };
            try {
                work(FileStorage.open(disk.root), random);
            } catch (final IOException failure) {
                // The process ends in the middle of its start.
                requireInjected(failure);
            }
            disk.killProcess();
            if (random.nextBoolean()) {
                disk = disk.afterPowerCut(_ -> random.nextBoolean());
            }
        }
    }

    private void work(final FileStorage storage, final SplittableRandom random) throws IOException {
        model.adopt(storage);
        for (int calls = random.nextInt(40); calls > 0; calls--) {
            final SegmentRequest request = model.randomRequest(random);
            try {
                model.apply(storage, request);
            } catch (final IOException failure) {
                requireInjected(failure);
                if (random.nextInt(4) == 0) {
                    return;
                }
                resolve(storage, request);
            }
            cutAtRandom(random);
        }
    }

    /** After an error, a storage must show only what is durable. A deletion that has failed may still be undone. */
    private void resolve(final FileStorage storage, final SegmentRequest failed) throws IOException {
        final MemoryDisk.Hook hook = disk.hook;
        disk.hook = (_, _) -> {};
        if (failed.operation() == Operation.CREATE || failed.operation() == Operation.DELETE) {
            model.apply(storage, failed);
        }
        model.adopt(storage);
        disk.hook = hook;
    }

    private void beforeEachFlush(final AtomicWrites.Action<?> cuts) {
        disk.hook = (call, _) -> {
            if (call == Call.FLUSH) {
                cuts.run();
            }
        };
    }

    private int cutWithEverySubset() throws IOException {
        final int changes = disk.unflushedCount();
        assertThat(changes).isLessThanOrEqualTo(MAX_CHANGES_FOR_ALL_SUBSETS);
        for (int subset = 0; subset < 1 << changes; subset++) {
            final int bits = subset;
            cut(change -> (bits & (1 << change)) != 0);
        }
        return checkedCuts;
    }

    private int cutWithEveryPrefixAndSuffix() throws IOException {
        for (int count = 0; count <= disk.unflushedCount(); count++) {
            final int border = count;
            cut(change -> change < border);
            cut(change -> change >= border);
        }
        return checkedCuts;
    }

    private void cutAtRandom(final SplittableRandom random) throws IOException {
        final double share = List.of(0.0, 0.1, 0.5, 0.97, 1.0).get(random.nextInt(5));
        cut(_ -> random.nextDouble() < share);
    }

    private void cut(final IntPredicate survives) throws IOException {
        checkedCuts++;
        try (FileStorage storage = FileStorage.open(disk.afterPowerCut(survives).root)) {
            model.check(storage);
        }
    }

    private static void requireInjected(final IOException failure) throws IOException {
        if (!(failure instanceof InjectedError || failure.getCause() instanceof InjectedError)) {
            throw failure;
        }
    }

    private static final class InjectedError extends IOException {
        private static final long serialVersionUID = 1;
    }
}
