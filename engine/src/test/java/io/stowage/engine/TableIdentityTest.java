package io.stowage.engine;

import static io.stowage.engine.SafetyFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.AcceptTableEncoder;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckTableEncoder;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TableCheck;
import io.stowage.codecs.TableState;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.engine.state.FeatureLevel;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which extent tables are accepted, and what is recorded about them. */
class TableIdentityTest {
    private static final long ID = 77;
    private static final Table CURRENT = own(ID, 5, 50);
    private static final Table OLD = own(ID, 4, 99);
    private static final Table NEXT = own(ID, 6, 1);
    private static final Table OTHER = own(ID + 1, 9, 1);
    private static final Table FOREIGN = new Table(TableState.IDENTIFIED, 2, ID, NEXT.version());
    private static final Table UNMARKED = new Table(TableState.UNMARKED, 0, 0, 11);
    private static final Table EMPTY = new Table(TableState.EMPTY, 0, 0, 1);
    private static final Table UNMOUNTED = new Table(TableState.EMPTY_WITH_SEGMENTS, 0, 0, 1);

    private record Table(TableState state, int sender, long id, long version) {}

    private SafetyFixture fixture = new SafetyFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldRefuseWrongTablesWithoutChangingTheState() {
        connect(EM, 1, CURRENT);
        fixture.restartFromSnapshot();

        assertRefused(EM, OLD, Reason.TABLE_OUTDATED, CURRENT.version());
        assertRefused(EM, own(ID, 5, 51), Reason.TABLE_OUTDATED, CURRENT.version());
        assertRefused(EM, UNMARKED, Reason.TABLE_OUTDATED, CURRENT.version());
        assertRefused(EM, OTHER, Reason.TABLE_DIFFERENT, CURRENT.version());
        assertRefused(EM, FOREIGN, Reason.TABLE_FOREIGN, CURRENT.version());
        assertRefused(EM, UNMOUNTED, Reason.TABLE_EMPTY, CURRENT.version());
        assertRefused(3, FOREIGN, Reason.TABLE_FOREIGN, 0);
        assertRefused(3, UNMOUNTED, Reason.TABLE_EMPTY, 0);
    }

    @Test
    void shouldReplyWithThePreviousRecordAndStoreOnlyIdentities() {
        assertThat(previousOnConnect(UNMARKED)).isZero();
        assertThat(previousOnConnect(CURRENT)).isZero();
        final long hash = fixture.engine.stateHash();
        assertThat(send(TableCheck.CHECK, EM, 9, NEXT, 0)).isEqualTo(ResultCode.OK);
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);

        for (final Table table : List.of(EMPTY, new Table(TableState.NONE, 0, 0, 0), CURRENT, NEXT)) {
            assertThat(previousOnConnect(table)).isEqualTo(CURRENT.version());
            assertThat(reply().tableId()).isEqualTo(ID);
            assertThat(reply().checksTables()).isEqualTo(BooleanType.TRUE);
        }
        assertThat(previousOnConnect(NEXT)).isEqualTo(NEXT.version());
    }

    @Test
    void shouldRefuseAnEmptyTableIfNoDiskWithItsDataWasListed() {
        fixture.reportSegments(2, 1, 1);

        assertThat(send(TableCheck.CHECK, EM, 2, EMPTY, 0)).isEqualTo(ResultCode.OK);
        assertThat(send(TableCheck.CHECK, EM, 2, EMPTY, 2, 1, 3)).isEqualTo(ResultCode.OK);
        assertThat(send(TableCheck.CHECK, EM, 2, EMPTY, 3, 1, 2, 999)).isEqualTo(ResultCode.FENCED);
        assertThat(fixture.reason()).isEqualTo(Reason.TABLE_UNVERIFIED);
        assertThat(send(TableCheck.CHECK, EM, 2, EMPTY, 2, 3)).as("truncated").isEqualTo(ResultCode.FENCED);
        fixture.connectEm(2, 1);
        assertThat(send(TableCheck.CHECK, 2, 2, EMPTY, 2, 3)).as("no totals").isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRecordOnlySuccessorsFromTheCurrentIncarnation() {
        connect(EM, 2, CURRENT);
        fixture.restartFromSnapshot();

        assertThat(connect(EM, 1, OLD)).isEqualTo(ResultCode.FENCED);
        assertThat(send(TableCheck.CHANGE, EM, 1, NEXT, 0)).isEqualTo(ResultCode.FENCED);
        assertThat(fixture.faults()).as("a replaced process raises no finding").isEmpty();
        assertThat(send(TableCheck.CHANGE, EM, 3, NEXT, 0)).isEqualTo(ResultCode.UNKNOWN_EM);
        assertThat(send(TableCheck.START, 2, 1, FOREIGN, 0)).isEqualTo(ResultCode.UNKNOWN_EM);
        assertThat(send(TableCheck.CHANGE, EM, 2, EMPTY, 0)).isEqualTo(ResultCode.MALFORMED);
        assertThat(send(TableCheck.CHANGE, EM, 2, own(0, 7, 1), 0)).isEqualTo(ResultCode.MALFORMED);
        assertThat(send(TableCheck.NULL_VAL, EM, 2, NEXT, 0)).isEqualTo(ResultCode.MALFORMED);
        assertThat(send(TableCheck.CHANGE, EM, 2, NEXT, 0)).isEqualTo(ResultCode.OK);
        assertThat(send(TableCheck.CHANGE, EM, 2, NEXT, 0)).as("repeated").isEqualTo(ResultCode.OK);
        assertThat(send(TableCheck.CHANGE, EM, 2, CURRENT, 0)).isEqualTo(ResultCode.FENCED);
        assertThat(send(TableCheck.START, EM, 2, OTHER, 0)).isEqualTo(ResultCode.FENCED);
        assertRefused(EM, CURRENT, Reason.TABLE_OUTDATED, NEXT.version());
    }

    @Test
    void shouldAcceptTheNamedTableUntilTheNextStart() {
        connect(EM, 1, CURRENT);
        accept(EM, OLD.version());
        fixture.restartFromSnapshot();
        send(TableCheck.CHANGE, EM, 1, CURRENT, 0);

        assertRefused(EM, OTHER, Reason.TABLE_DIFFERENT, CURRENT.version());
        assertThat(previousOnConnect(OLD)).isEqualTo(CURRENT.version());
        assertThat(previousOnConnect(OLD)).as("not recorded").isEqualTo(CURRENT.version());
        assertThat(send(TableCheck.START, EM, 1, NEXT, 0)).isEqualTo(ResultCode.OK);
        assertThat(fixture.faults()).isEmpty();
        assertRefused(EM, OLD, Reason.TABLE_OUTDATED, NEXT.version());
    }

    @Test
    void shouldAcceptAndWithdrawForAnUnregisteredManager() {
        accept(3, FOREIGN.version());
        assertThat(send(TableCheck.CHECK, 3, 1, FOREIGN, 0)).isEqualTo(ResultCode.OK);
        assertRefused(EM, FOREIGN, Reason.TABLE_FOREIGN, 0);

        accept(3, 0);
        assertRefused(3, FOREIGN, Reason.TABLE_FOREIGN, 0);
    }

    @Test
    void shouldAcceptAnotherLineageOnceAfterARestore() {
        connect(EM, 1, CURRENT);
        accept(EM, OLD.version());
        restore();

        assertRefused(EM, OLD, Reason.TABLE_OUTDATED, CURRENT.version());
        assertRefused(EM, FOREIGN, Reason.TABLE_FOREIGN, CURRENT.version());
        assertThat(previousOnConnect(OTHER)).as("no lineage to continue").isZero();
        assertRefused(EM, NEXT, Reason.TABLE_DIFFERENT, OTHER.version());
    }

    @Test
    void shouldNotVouchForATableAfterARestore() {
        connect(EM, 1, CURRENT);
        restore();

        assertThat(previousOnConnect(CURRENT)).isZero();
        assertThat(previousOnConnect(CURRENT)).isEqualTo(CURRENT.version());
    }

    private void restore() {
        fixture.apply(
                0,
                buffer -> new RaiseChunkIdsEncoder()
                        .wrapAndApplyHeader(buffer, 0, fixture.headerEncoder)
                        .firstNewChunk(100)
                        .encodedLength());
        fixture.restartFromSnapshot();
    }

    @Test
    void shouldForgetARemovedManager() {
        connect(EM, 1, CURRENT);
        accept(EM, FOREIGN.version());
        connect(EM, 1, OLD);
        fixture.removeEm(EM);

        assertThat(fixture.faults()).isEmpty();
        assertRefused(EM, FOREIGN, Reason.TABLE_FOREIGN, 0);
        assertThat(previousOnConnect(OLD)).isZero();
    }

    @Test
    void shouldListARefusalUntilTheRightManagerHasKeptRunning() {
        connect(EM, 2, FOREIGN);
        connect(3, 1, FOREIGN);
        fixture.tick(1_000);
        fixture.heartbeat(EM, _ -> {});
        assertThat(fixture.faults()).hasSize(2);

        fixture.tick(3_599_000);
        assertThat(fixture.faults()).singleElement().asString().startsWith("TABLE_REFUSED 1 ");
        fixture.heartbeat(EM, _ -> {});
        assertThat(fixture.faults()).isEmpty();
    }

    @Test
    void shouldCheckNothingAtLevel5() {
        fixture.close();
        fixture = new SafetyFixture(FeatureLevel.V0_5);

        assertThat(previousOnConnect(CURRENT)).isZero();
        assertThat(previousOnConnect(FOREIGN)).isZero();
        assertThat(reply().checksTables()).isEqualTo(BooleanType.FALSE);
        send(TableCheck.CHECK, EM, 1, CURRENT, 0);
        assertThat(fixture.reason()).isEqualTo(Reason.NOT_AVAILABLE);
        accept(EM, 1);
        assertThat(fixture.reason()).isEqualTo(Reason.NOT_AVAILABLE);

        fixture.raiseLevel(FeatureLevel.V0_6);
        fixture.heartbeat(EM, _ -> {});
        assertThat(fixture.local.reply(new EmHeartbeatReplyDecoder()).checksTables())
                .isEqualTo(BooleanType.TRUE);
        assertThat(send(TableCheck.CHANGE, EM, 1, OLD, 0)).isEqualTo(ResultCode.OK);
    }

    private void assertRefused(final int em, final Table table, final Reason reason, final long recorded) {
        final long hash = fixture.engine.stateHash();
        fixture.sessionId++;
        assertThat(send(TableCheck.CHECK, em, 0, table, 0)).isEqualTo(ResultCode.FENCED);
        assertThat(fixture.reason()).isEqualTo(reason);
        assertThat(connect(em, 9, table)).isEqualTo(ResultCode.FENCED);
        assertThat(fixture.reason()).isEqualTo(reason);
        assertThat(fixture.commandReply().expected()).isEqualTo(recorded);
        assertThat(fixture.commandReply().found()).isEqualTo(table.version());
        fixture.sessionClosed(fixture.sessionId--);
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
        assertThat(fixture.faults()).contains("TABLE_REFUSED " + em + ' ' + recorded + ' ' + table.version());
    }

    private static Table own(final long id, final long changes, final long random) {
        return new Table(TableState.IDENTIFIED, EM, id, TableVersions.of(changes, random));
    }

    private long previousOnConnect(final Table table) {
        fixture.local.require(connect(EM, 1, table));
        return reply().tableVersion();
    }

    private ConnectEmReplyDecoder reply() {
        return fixture.local.reply(new ConnectEmReplyDecoder());
    }

    private ResultCode connect(final int em, final long incarnation, final Table table) {
        return fixture.local.submit(fixture.local
                .begin(new ConnectEmEncoder(), fixture.em(em, incarnation))
                .tableState(table.state())
                .tableSender(table.sender())
                .tableId(table.id())
                .tableVersion(table.version())
                .encodedLength());
    }

    private ResultCode send(
            final TableCheck mode,
            final int em,
            final long incarnation,
            final Table table,
            final int silentCount,
            final int... silent) {
        final CheckTableEncoder check = fixture.local
                .begin(new CheckTableEncoder(), fixture.em(em, incarnation))
                .mode(mode)
                .tableState(table.state())
                .tableSender(table.sender())
                .tableId(table.id())
                .tableVersion(table.version())
                .silentChunks(silentCount);
        final CheckTableEncoder.SilentEncoder rows = check.silentCount(silent.length);
        Arrays.stream(silent).forEach(chunk -> rows.next().chunk(chunk));
        return fixture.local.submit(check.encodedLength());
    }

    private void accept(final int em, final long version) {
        fixture.local.submit(fixture.local
                .begin(new AcceptTableEncoder(), fixture.operator())
                .em(em)
                .tableVersion(version)
                .encodedLength());
    }
}
