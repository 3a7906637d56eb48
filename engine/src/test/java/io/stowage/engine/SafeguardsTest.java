package io.stowage.engine;

import static io.stowage.codecs.Safeguard.MISSING;
import static io.stowage.codecs.Safeguard.NOT_STATED;
import static io.stowage.codecs.Safeguard.PRESENT;
import static io.stowage.codecs.Safeguard.WAIVED;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.DeclareLostDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.TableState;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that new clients need their safeguards, that registered ones stay admitted, and that no doubtful disk loses a chunk. */
class SafeguardsTest {
    private static final String IP = "10.0.0.2";
    private static final int PORT = 10_000;
    private static final int SCHEMA_OF_0_8 = 8;

    private EngineFixture fixture = new EngineFixture();
    private long incarnation;

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource({
        "EMPTY, PRESENT,    PRESENT, NONE",
        "EMPTY, NOT_STATED, WAIVED,  NONE",
        "NONE,  WAIVED,     MISSING, NONE",
        "EMPTY, PRESENT,    MISSING, NO_FENCING",
        "NONE,  MISSING,    WAIVED,  NO_TABLE_IDENTITY",
        "NONE,  PRESENT,    PRESENT, NO_TABLE_IDENTITY"
    })
    void shouldAdmitANewManagerOnlyWithEachSafeguardOrItsWaiver(
            final TableState table, final Safeguard identity, final Safeguard fencing, final Reason refusal) {
        final ResultCode result = connect(table, identity, fencing);

        assertThat(fixture.reason()).isEqualTo(refusal);
        assertThat(result).isEqualTo(refusal == Reason.NONE ? ResultCode.OK : ResultCode.MALFORMED);
        assertThat(fixture.removeEm(1)).isEqualTo(refusal == Reason.NONE ? ResultCode.OK : ResultCode.UNKNOWN_EM);
    }

    @Test
    void shouldAdmitARunningManagerThatTheServerHasForgotten() {
        assertThat(connect(message -> message.fencing(MISSING).reconnects(BooleanType.TRUE)))
                .isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldListTheClientsOfAnUpgradedClusterUntilEachHasItsSafeguardOrAWaiver() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_8);
        assertThat(register(MISSING)).isEqualTo(ResultCode.OK);
        keepAlive();
        assertThat(connect(TableState.NONE, MISSING, MISSING)).isEqualTo(ResultCode.OK);
        storeASegment();
        assertThat(faults()).isEmpty();

        fixture.raiseLevel(FeatureLevel.V0_9);

        assertThat(faults()).containsExactly("1 NO_TABLE_IDENTITY 1", "1 NO_STORED_ID 1");
        assertThat(register(MISSING)).isEqualTo(ResultCode.OK);
        assertThat(connect(TableState.UNMARKED, PRESENT, MISSING)).isEqualTo(ResultCode.OK);
        assertThat(connect(message -> message.reconnects(BooleanType.TRUE)))
                .as("the HTTPS listener reconnects for it")
                .isEqualTo(ResultCode.OK);
        final byte[] snapshot = SnapshotFormatTest.takeSnapshot(fixture.engine);
        fixture.engine.load(new UnsafeBuffer(snapshot), 0, snapshot.length);
        assertThat(faults()).containsExactly("1 NO_FENCING 1", "1 NO_STORED_ID 1");

        connect(TableState.UNMARKED, PRESENT, PRESENT);
        register(WAIVED);
        keepAlive();
        assertThat(faults()).isEmpty();
    }

    @Test
    void shouldAdmitAndListNewClientsOfTheLastRelease() {
        assertThat(register(_ -> fixture.headerEncoder.version(SCHEMA_OF_0_8))).isEqualTo(ResultCode.OK);
        keepAlive();
        assertThat(connect(_ -> fixture.headerEncoder.version(SCHEMA_OF_0_8))).isEqualTo(ResultCode.OK);
        storeASegment();

        assertThat(faults()).containsExactly("1 NO_TABLE_IDENTITY 1", "1 NO_STORED_ID 1");
    }

    @Test
    void shouldListOnlyTheFirstChunksOfAFleetAndCountAll() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_8);
        for (int number = 1; number <= 12; number++) {
            fixture.healthyChunk(number, GIB);
        }

        fixture.raiseLevel(FeatureLevel.V0_9);

        assertThat(faults()).hasSize(10).allMatch(fault -> fault.endsWith("NO_STORED_ID 12"));
    }

    @Test
    void shouldRefuseANewDaemonWithoutAStoredIdEvenOnAChunkThatWasRegisteredForIt() {
        assertThat(register(MISSING)).isEqualTo(ResultCode.MALFORMED);
        assertThat(fixture.reason()).isEqualTo(Reason.NO_STORED_ID);
        assertThat(fixture.status().chunks()).isZero();

        assertThat(register(NOT_STATED)).isEqualTo(ResultCode.OK);
        assertThat(register(MISSING)).isEqualTo(ResultCode.MALFORMED);
        assertThat(register(message -> message.storedId(MISSING).keepsId(BooleanType.TRUE)))
                .isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRefuseAPossiblyEmptyDiskForAsLongAsAChunkThatIsKnownByItsAddressHasSegments() {
        register(WAIVED);
        keepAlive();
        fixture.connectEm(1, 1);
        storeASegment();

        assertThat(registerPossiblyEmptyDisk()).isEqualTo(ResultCode.CONFLICT);

        assertThat(fixture.reason()).isEqualTo(Reason.DISK_MAYBE_EMPTY);
        assertThat(fixture.status().healthy()).isOne();
        assertThat(faults()).containsExactly("1 DISK_MAYBE_EMPTY 1");
        declareLost();
        assertThat(registerPossiblyEmptyDisk()).isEqualTo(ResultCode.CONFLICT);
        assertThat(register(message -> message.keepsId(BooleanType.TRUE))).isEqualTo(ResultCode.OK);
        assertThat(fixture.chunk()).as("the disk has the segments").isOne();
        assertThat(faults()).isEmpty();
    }

    @Test
    void shouldRefuseAPossiblyEmptyDiskUntilAChunkWithAStoredIdIsLost() {
        assertThat(registerPossiblyEmptyDisk()).isEqualTo(ResultCode.OK);
        keepAlive();
        fixture.connectEm(1, 1);
        storeASegment();

        assertThat(registerPossiblyEmptyDisk()).isEqualTo(ResultCode.CONFLICT);

        assertThat(fixture.status().lost()).isZero();
        declareLost();
        assertThat(registerPossiblyEmptyDisk()).isEqualTo(ResultCode.OK);
        assertThat(fixture.chunk()).isEqualTo(2);
        assertThat(faults()).isEmpty();
    }

    private ResultCode connect(final TableState table, final Safeguard identity, final Safeguard fencing) {
        return connect(message -> message.tableState(table)
                .tableVersion(table == TableState.NONE ? 0 : 1)
                .tableIdentity(identity)
                .fencing(fencing));
    }

    private ResultCode connect(final Consumer<ConnectEmEncoder> fields) {
        return fixture.send(buffer -> {
            final ConnectEmEncoder message = Blank.message(new ConnectEmEncoder(), buffer, fixture.headerEncoder);
            fixture.header(message.header(), Role.EXTENT_MANAGER, 1, 1);
            fields.accept(message);
            return message.encodedLength();
        });
    }

    private ResultCode register(final Safeguard storedId) {
        return register(message -> message.storedId(storedId));
    }

    private ResultCode registerPossiblyEmptyDisk() {
        return register(message -> message.storedId(PRESENT)
                .keepsId(BooleanType.TRUE)
                .emptyDisk(BooleanType.TRUE)
                .maybeEmpty(BooleanType.TRUE));
    }

    /** Registers as a daemon that has just started, and sends no ID. */
    private ResultCode register(final Consumer<RegisterChunkEncoder> fields) {
        return fixture.send(buffer -> {
            final RegisterChunkEncoder message =
                    new RegistrationWriter().chunk(buffer, IpAddresses.parse(IP), PORT, "");
            fixture.header(message.header(), Role.CHUNK, 0, ++incarnation);
            fixture.headerEncoder.wrap(buffer, 0);
            fields.accept(message);
            return message.encodedLength();
        });
    }

    private void keepAlive() {
        assertThat(fixture.keepAlive(1, incarnation, -1, 20 * GIB, 0)).isEqualTo(ResultCode.OK);
    }

    private void storeASegment() {
        assertThat(fixture.report(1, 1, new Row(1, Provision.THICK, 1, GIB))).isEqualTo(ResultCode.OK);
    }

    private void declareLost() {
        for (int second = 0; second < 20; second++) {
            fixture.tick(1_000);
        }
        assertThat(fixture.sendChunkCommand(DeclareLostDecoder.TEMPLATE_ID, 1)).isEqualTo(ResultCode.OK);
    }

    private List<String> faults() {
        fixture.local.submit(fixture.local
                .begin(new TroublesQueryEncoder(), fixture.operator())
                .encodedLength());
        final List<String> faults = new ArrayList<>();
        fixture.local
                .reply(new TroublesReplyDecoder())
                .rows()
                .forEach(row -> faults.add(row.subject() + " " + row.reason() + " " + row.found()));
        return faults;
    }
}
