package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.snapshot.SlicedStateHash;
import io.stowage.engine.snapshot.SnapshotLoader;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableCorruption;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlicedStateHashTest {
    private static final int SLICE_BYTES = 256;
    private static final long GIB = 1L << 30;

    private final AtomicLong nowMs = new AtomicLong();

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.V0_1, FeatureLevel.V0_2, FeatureLevel.V0_3})
    void shouldEqualTheFullStateHashUpToLevel3(final int level) {
        try (EngineFixture fixture = new EngineFixture(level)) {
            fixture.healthyChunk(1, GIB);
            final SlicedStateHash hash = fixture.engine.slicedStateHash(SLICE_BYTES);

            assertThat(hash.begin()).isTrue();
            assertThat(hash.value()).isEqualTo(fixture.engine.stateHash());
        }
    }

    @Test
    void shouldReadOneSliceAtATimeWithAPauseInLogTime() {
        try (Tables tables = tables()) {
            final SlicedStateHash hash = new SlicedStateHash(tables, nowMs::get, SLICE_BYTES);
            final int bytes = tables.hashed.stream()
                    .mapToInt(table -> table.usedLength(FeatureLevel.NEWEST))
                    .sum();
            int slices = 1;
            for (boolean isComplete = hash.begin(); !isComplete; slices++) {
                nowMs.addAndGet(SlicedStateHash.PAUSE_MS - 1);
                assertThat(hash.advance()).isFalse();
                nowMs.addAndGet(slices % 2 == 0 ? 1 : -1_000);
                isComplete = hash.advance();
            }

            assertThat(slices).isGreaterThan(10).isEqualTo(Math.ceilDiv(bytes, SLICE_BYTES));
            nowMs.addAndGet(1_000);
            assertThat(hash.advance()).as("it completes once").isFalse();
        }
    }

    @Test
    void shouldNoticeADifferenceInAnyByte() {
        try (Tables tables = tables()) {
            final long intact = complete(tables);
            for (final RowTable table : tables.hashed.subList(1, tables.hashed.size())) {
                final int rowBytes = table.usedLength(FeatureLevel.NEWEST) - 64;
                for (int offset = 0; offset < rowBytes; offset += Long.BYTES) {
                    TableCorruption.addLong(table, 0, offset, 1);
                    assertThat(complete(tables))
                            .as("%s at %d", table.name(), offset)
                            .isNotEqualTo(intact);
                    TableCorruption.addLong(table, 0, offset, -1);
                }
            }
            assertThat(complete(tables)).isEqualTo(intact);
        }
    }

    @Test
    void shouldBeTheSameAfterARestartWhileTheTablesChangeBetweenSlices() {
        try (EngineFixture fixture = new EngineFixture();
                Engine restarted = new Engine(Limits.small())) {
            fixture.healthyChunk(1, GIB);
            final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
            restarted.load(snapshot, 0, DeterminismTest.takeSnapshot(fixture.engine, snapshot));
            final SlicedStateHash original = fixture.engine.slicedStateHash(SLICE_BYTES);
            final SlicedStateHash replayed = restarted.slicedStateHash(SLICE_BYTES);
            assertThat(replayed.begin()).isEqualTo(original.begin()).isFalse();

            for (int step = 0; original.isRunning(); step++) {
                if (step % 2 == 0) {
                    fixture.connectEm(1, step + 1);
                } else {
                    fixture.removeEm(1);
                }
                fixture.tick(SlicedStateHash.PAUSE_MS);
                EngineFixture.replay(fixture.log, restarted);
                assertThat(replayed.advance()).isEqualTo(original.advance());
            }

            assertThat(replayed.value()).isEqualTo(original.value());
            assertThat(restarted.stateHash()).isEqualTo(fixture.engine.stateHash());
        }
    }

    private long complete(final Tables tables) {
        final SlicedStateHash hash = new SlicedStateHash(tables, nowMs::get, SLICE_BYTES);
        hash.begin();
        while (hash.isRunning()) {
            nowMs.addAndGet(SlicedStateHash.PAUSE_MS);
            hash.advance();
        }
        return hash.value();
    }

    private static Tables tables() {
        try (EngineFixture fixture = new EngineFixture()) {
            for (int i = 1; i <= 5; i++) {
                fixture.healthyChunk(i, GIB);
            }
            fixture.connectEm(1, 1);
            final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
            final int length = DeterminismTest.takeSnapshot(fixture.engine, snapshot);
            final Tables tables = new Tables(Limits.small());
            new SnapshotLoader(snapshot, 0, length).load(tables);
            return tables;
        }
    }
}
