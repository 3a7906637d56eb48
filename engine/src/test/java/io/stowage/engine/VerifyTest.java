package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.RepositionKind;
import io.stowage.engine.SpaceCommandSender.Item;
import io.stowage.engine.SpaceCommandSender.SpaceKey;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.Replies;
import io.stowage.engine.dispatch.CommandDispatcher;
import io.stowage.engine.legacy.LegacyHeadroom;
import io.stowage.engine.snapshot.SnapshotLoader;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.InvariantViolation;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableCorruption;
import io.stowage.model.space.Amount;
import java.util.List;
import java.util.Map;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that {@link Engine#verify} detects any accounting total that is off by one. */
class VerifyTest {
    private static final int EM = 1;

    private final EngineFixture fixture = new EngineFixture();
    private final SpaceCommandSender commands = new SpaceCommandSender(fixture);
    private final Tables tables = new Tables(Limits.small());
    private final CommandDispatcher dispatcher =
            new CommandDispatcher(tables, new CandidateIndex(tables, LegacyHeadroom::new), new Replies());

    @BeforeEach
    void populateTables() {
        for (int i = 1; i <= 3; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        fixture.connectEm(EM, 1);
        final List<Map.Entry<SpaceKey, Amount>> rows = List.of(
                Map.entry(new SpaceKey(1, 0), new Amount(2, 2 * EXTENT, 1, EXTENT)),
                Map.entry(new SpaceKey(2, 2), new Amount(3, 3 * EXTENT, 0, 0)));
        commands.begin(EM, 1, 2);
        commands.rows(EM, 1, 2, rows, -1);
        commands.end(EM, 1, 2, 2, SpaceCommandSender.checksum(rows));
        final Item item = new Item(0);
        item.prefer = 3;
        item.replace = 2;
        commands.reserve(EM, 1, 2, item);
        commands.reposition(EM, 1, 2, RepositionKind.MIGRATE, item);
        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        final int[] length = {0};
        fixture.engine.snapshot((buffer, offset, count) -> {
            snapshot.putBytes(length[0], buffer, offset, count);
            length[0] += count;
        });
        new SnapshotLoader(snapshot, 0, length[0]).load(tables);
    }

    @AfterEach
    void close() {
        fixture.close();
        tables.close();
    }

    @Test
    void shouldAcceptAConsistentState() {
        dispatcher.verify();
    }

    /** Adds one to each accounting term of a chunk's row in turn. */
    @Test
    void shouldDetectEveryCorruptTerm() {
        int found = 0;
        for (int offset = 32; offset < 128; offset += Long.BYTES) {
            for (int tier = 0; tier < 2; tier++) {
                assertDetected(tables.chunkSpace, 0, tier * 128 + offset, "row 0 holds");
                found++;
            }
        }
        for (final RowTable reserved : tables.chunkSpace.parts()) {
            for (int offset = 0; offset < 64; offset += Long.BYTES) {
                assertDetected(reserved, 0, offset, "row 0 holds");
                found++;
            }
        }
        assertThat(found).isEqualTo(2 * 20);
    }

    @Test
    void shouldDetectACapacityThatDiffersFromTheClusterTotal() {
        assertDetected(tables.chunkSpace, 0, 0, "cluster capacity: row 0 holds");
        assertDetected(tables.chunkSpace, 1, 128, "cluster capacity: row 1 holds");
    }

    @Test
    void shouldDetectRowsThatDifferFromTheirTotals() {
        for (int row = 0; row < 2; row++) {
            for (final int offset : new int[] {24, 32}) {
                assertDetected(tables.spaceRows, row, offset, "reported bytes of an extent manager: row 0 holds");
            }
            for (final int offset : new int[] {40, 44}) {
                assertIntDetected(tables.spaceRows, row, offset, 1, "segments of a chunk: row ");
            }
            assertIntDetected(tables.spaceRows, row, 12, 1, "no space row is staged between commands");
        }
        assertDetected(tables.reservations, 0, 16, "bytes reserved under a version: row 0 holds");
        assertDetected(tables.reservations, 0, 32, "rx reserved under a version: row 0 holds");
    }

    private void assertDetected(final RowTable table, final int row, final int offset, final String invariant) {
        TableCorruption.addLong(table, row, offset, 1);
        assertThatThrownBy(() -> dispatcher.verify())
                .as("%s, row %d, offset %d", table.name(), row, offset)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining(invariant);
        TableCorruption.addLong(table, row, offset, -1);
        dispatcher.verify();
    }

    private void assertIntDetected(
            final RowTable table, final int row, final int offset, final int change, final String invariant) {
        TableCorruption.addInt(table, row, offset, change);
        assertThatThrownBy(() -> dispatcher.verify())
                .as("%s, row %d, offset %d", table.name(), row, offset)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining(invariant);
        TableCorruption.addInt(table, row, offset, -change);
        dispatcher.verify();
    }
}
