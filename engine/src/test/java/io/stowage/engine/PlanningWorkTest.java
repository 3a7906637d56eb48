package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.balance.BalanceTargets;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.legacy.LegacyHeadroom;
import io.stowage.engine.snapshot.SnapshotLoader;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class PlanningWorkTest {
    private static final int CHUNKS = 40;

    @Test
    void shouldReadEachChunkOnceInRowOrderWhateverTheTopology() {
        try (EngineFixture fixture = new EngineFixture();
                Tables tables = new Tables(Limits.small())) {
            // given: consecutive chunks are in different zones
            IntStream.rangeClosed(1, CHUNKS).forEach(number -> fixture.healthyChunk(number, 1L << 40));
            final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
            new SnapshotLoader(snapshot, 0, DeterminismTest.takeSnapshot(fixture.engine, snapshot)).load(tables);
            final BalanceTargets targets = new BalanceTargets(tables, new CandidateIndex(tables, LegacyHeadroom::new));
            final List<Integer> rowsRead = new ArrayList<>();

            // when
            targets.compute(tables.chunks.pool(0), SpaceClass.CAPACITY, row -> !rowsRead.add(row), 0);

            // then
            assertThat(targets.chunk(1)).isNotEqualTo(1);
            assertThat(rowsRead).isEqualTo(IntStream.range(0, CHUNKS).boxed().toList());
        }
    }
}
