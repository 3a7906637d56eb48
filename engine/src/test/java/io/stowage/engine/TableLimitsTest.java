package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CompleteRemovalEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemoveChunkEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.SpaceCommandSender.Item;
import io.stowage.engine.SpaceCommandSender.SpaceKey;
import io.stowage.engine.state.Limits;
import io.stowage.model.space.Amount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that tables can be filled to their last row, and that a command needing more rows is refused without affecting
 * existing ones.
 */
class TableLimitsTest {
    private static final int SPACE_ROWS = 3;
    private static final int STAGED_ROWS = 4;
    private static final int RESERVATION_ROWS = 4;

    private final EngineFixture fixture =
            new EngineFixture(new Limits(4, 20, 2, 4, 2, SPACE_ROWS, STAGED_ROWS, RESERVATION_ROWS));
    private final SpaceCommandSender commands = new SpaceCommandSender(fixture);

    @BeforeEach
    void fourChunks() {
        for (int i = 1; i <= 4; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        fixture.connectEm(1, 1);
        fixture.connectEm(2, 1);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    private static List<Map.Entry<SpaceKey, Amount>> rows(final int count, final long segments) {
        final List<Map.Entry<SpaceKey, Amount>> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            rows.add(Map.entry(new SpaceKey(1 + i % 4, 2 * (i / 4)), new Amount(segments, segments * EXTENT, 0, 0)));
        }
        return rows;
    }

    private ResultCode report(final int em, final long version, final List<Map.Entry<SpaceKey, Amount>> rows) {
        commands.begin(em, 1, version);
        commands.rows(em, 1, version, rows, -1);
        return commands.end(em, 1, version, rows.size(), SpaceCommandSender.checksum(rows));
    }

    @Test
    void shouldNotPlaceTheNodeOfAChunkWithoutSpaceForItsDomains() {
        try (EngineFixture few = new EngineFixture(new Limits(4, 5, 2, 4, 2, 4, 4, 4))) {
            for (int node = 1; node <= 3; node++) {
                few.local.require(few.registerChunk("10.0.0." + node, 10_000));
            }
            few.local.require(few.registerNode("10.0.0.1", "n1", "z1", "r1"));

            assertThat(few.registerNode("10.0.0.2", "n2", "z2", "r2")).isEqualTo(ResultCode.BUSY);
            assertThat(few.registerNode("10.0.0.2", "n2", "", "")).isEqualTo(ResultCode.OK);
        }
    }

    @Test
    void shouldRefuseReservationsWhenTheTableIsFull() {
        final Item item = new Item(0);
        item.replace = 1;
        item.replicas = 3;
        assertThat(commands.reserve(1, 1, 1, item)).isEqualTo(ResultCode.OK);
        final List<Integer> chunks = commands.granted().getFirst().chunks();
        item.replicas = 2;
        assertThat(commands.reserve(1, 1, 1, item)).isEqualTo(ResultCode.BUSY);
        assertThat(fixture.reason()).isEqualTo(Reason.LIMIT_REACHED);
        assertThat(commands.granted().getFirst().chunks()).isEmpty();
        item.replicas = 1;
        item.spaceClass = 2;
        assertThat(commands.reserve(1, 1, 1, item)).isEqualTo(ResultCode.OK);
        assertThat(commands.reserve(1, 1, 1, item)).isEqualTo(ResultCode.BUSY);
        assertThat(commands.reposition(1, 1, 1, RepositionKind.MIGRATE, item)).isEqualTo(ResultCode.BUSY);
        assertThat(fixture.reason()).isEqualTo(Reason.LIMIT_REACHED);
        assertThat(commands.free(1, 1, 1, 0, EXTENT, chunks)).isEqualTo(ResultCode.OK);
        assertThat(commands.reposition(1, 1, 1, RepositionKind.MIGRATE, item)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRefuseReportsWhenTheTableIsFull() {
        assertThat(report(1, 1, rows(SPACE_ROWS, 1))).isEqualTo(ResultCode.OK);
        final long hash = fixture.engine.stateHash();
        assertThat(report(1, 2, rows(SPACE_ROWS + 1, 1))).isEqualTo(ResultCode.BUSY);
        assertThat(fixture.reason()).isEqualTo(Reason.LIMIT_REACHED);
        assertThat(report(2, 1, rows(1, 1))).isEqualTo(ResultCode.BUSY);
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
        assertThat(report(1, 2, rows(SPACE_ROWS, 2))).isEqualTo(ResultCode.OK);
        assertThat(fixture.space(1).thick()).isEqualTo(2 * EXTENT);
        assertThat(report(1, 3, rows(SPACE_ROWS - 1, 2))).isEqualTo(ResultCode.OK);
        assertThat(report(2, 1, rows(1, 1))).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRefuseDeltasWhenTheTableIsFull() {
        assertThat(report(1, 1, rows(SPACE_ROWS, 1))).isEqualTo(ResultCode.OK);
        final List<Map.Entry<SpaceKey, Amount>> one = rows(1, 1);
        commands.assertRefused(
                ResultCode.BUSY,
                Reason.LIMIT_REACHED,
                SPACE_ROWS,
                SPACE_ROWS,
                () -> commands.becomeThin(1, 1, 1, one, -1));
        assertThat(report(1, 2, rows(SPACE_ROWS - 1, 1))).isEqualTo(ResultCode.OK);
        assertThat(commands.becomeThin(1, 1, 2, one, -1)).isEqualTo(ResultCode.OK);
        assertThat(fixture.space(1).thinNominal()).isEqualTo(EXTENT);
    }

    @Test
    void shouldRefuseAReportThatCannotBeStaged() {
        commands.begin(1, 1, 1);
        assertThat(commands.rows(1, 1, 1, rows(STAGED_ROWS, 1), -1)).isEqualTo(ResultCode.OK);
        commands.begin(1, 1, 1);
        assertThat(commands.rows(1, 1, 1, rows(STAGED_ROWS + 1, 1), -1)).isEqualTo(ResultCode.BUSY);
        assertThat(fixture.reason()).isEqualTo(Reason.LIMIT_REACHED);
        assertThat(commands.reportReply().expected()).isEqualTo(STAGED_ROWS);
        assertThat(commands.reportReply().found()).isEqualTo(STAGED_ROWS);
        assertThat(commands.end(1, 1, 1, STAGED_ROWS + 1, SpaceCommandSender.checksum(rows(STAGED_ROWS + 1, 1))))
                .isEqualTo(ResultCode.BUSY);
        assertThat(report(2, 1, rows(SPACE_ROWS, 1))).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRefuseAReportIfAChunkWasRemovedMeanwhile() {
        commands.begin(1, 1, 1);
        assertThat(commands.rows(1, 1, 1, rows(3, 1), -1)).isEqualTo(ResultCode.OK);
        assertThat(fixture.sendChunkCommand(RemoveChunkEncoder.TEMPLATE_ID, 3)).isEqualTo(ResultCode.OK);
        assertThat(fixture.sendChunkCommand(CompleteRemovalEncoder.TEMPLATE_ID, 3))
                .isEqualTo(ResultCode.OK);
        assertThat(commands.end(1, 1, 1, 3, SpaceCommandSender.checksum(rows(3, 1))))
                .isEqualTo(ResultCode.UNKNOWN_CHUNK);
        assertThat(fixture.reason()).isEqualTo(Reason.UNKNOWN_CHUNK_IN_ROW);
        assertThat(commands.reportReply().found()).isEqualTo(3);
        assertThat(report(2, 1, rows(2, 1))).isEqualTo(ResultCode.OK);
    }
}
