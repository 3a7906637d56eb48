package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.DiskFault;
import io.stowage.codecs.DiskGoneEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Troubles;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests faults that clients cannot resolve themselves, such as a missing disk or a refused registration or report. The
 * engine lists each for as long as it lasts.
 */
class TroublesTest {
    private static final String NEW_NODE_HAS_NO_LOCATION = "LOCATION_UNKNOWN 4 NONE 1";
    private static final int PORT = 10_000;

    private EngineFixture fixture = new EngineFixture();

    @BeforeEach
    void threeChunks() {
        for (int number = 1; number <= 3; number++) {
            fixture.healthyChunk(number, 20 * GIB);
        }
        fixture.connectEm(1, 1);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldListADiskFaultUntilItIsWithdrawnOrNoLongerRepeated() {
        diskFault(DiskFault.READ_ONLY);
        diskFault(DiskFault.DUPLICATE);
        assertThat(fixture.status().lost()).isZero();
        assertThat(faults()).hasSize(2).allMatch(row -> row.matches("DISK_FAULT \\d+ NONE 2 .*"));

        diskFault(DiskFault.NONE);
        assertThat(faults()).singleElement().asString().endsWith("DUPLICATE");

        advanceSeconds(31);
        assertThat(faults()).isEmpty();
    }

    @Test
    void shouldMarkAChunkLostAsSoonAsItsDiskIsGone() {
        assertThat(diskGone("10.0.0.3")).isEqualTo(ResultCode.OK);
        assertThat(fixture.status().lost()).isEqualTo(1);
        assertThat(faults()).containsExactly("DISK_GONE 2 NONE 0 no /disk");

        fixture.keepAlive(2, 1, -1, 20 * GIB, 0);
        assertThat(fixture.status().lost()).isZero();
        assertThat(faults()).isEmpty();
    }

    @Test
    void shouldWaitForADiskWhileItsNodeIsInMaintenance() {
        fixture.maintenance(2, true);
        diskGone("10.0.0.3");
        assertThat(fixture.status().lost()).isZero();
        assertThat(fixture.status().disconnected()).isEqualTo(1);

        fixture.maintenance(2, false);
        diskGone("10.0.0.3");
        assertThat(fixture.status().lost()).isEqualTo(1);
    }

    @Test
    void shouldNotLoseADiskThatIsAliveInAnotherNode() {
        diskGone("10.0.0.3");
        assertThat(fixture.registerChunk("10.0.9.2", PORT, Role.CHUNK, 2, 2)).isEqualTo(ResultCode.OK);
        fixture.keepAlive(2, 2, -1, 20 * GIB, 0);

        assertThat(diskGone("10.0.0.3")).isEqualTo(ResultCode.UNKNOWN_CHUNK);
        assertThat(fixture.status().healthy()).isEqualTo(3);
        assertThat(faults()).containsExactly(NEW_NODE_HAS_NO_LOCATION);
    }

    @Test
    void shouldListADuplicateDiskUntilItRegistersOrStopsTrying() {
        assertThat(fixture.registerChunk("10.0.9.2", PORT, Role.CHUNK, 2, 2)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.registerChunk("10.0.9.3", PORT, Role.CHUNK, 3, 2)).isEqualTo(ResultCode.CONFLICT);
        assertThat(faults())
                .containsExactly(
                        "REGISTRATION_REFUSED 2 CHUNK_ELSEWHERE 0", "REGISTRATION_REFUSED 3 CHUNK_ELSEWHERE 0");

        diskGone("10.0.0.3");
        assertThat(fixture.registerChunk("10.0.9.2", PORT, Role.CHUNK, 2, 2)).isEqualTo(ResultCode.OK);
        assertThat(faults())
                .filteredOn(row -> row.startsWith("REG"))
                .containsExactly("REGISTRATION_REFUSED 3 CHUNK_ELSEWHERE 0");

        advanceSeconds(31);
        assertThat(faults()).containsExactly(NEW_NODE_HAS_NO_LOCATION);
    }

    @Test
    void shouldListARefusedReportUntilOneIsAccepted() {
        fixture.report(1, 1, new Row(9, Provision.THICK, 1, GIB));
        assertThat(faults()).containsExactly("REPORT_REFUSED 1 UNKNOWN_CHUNK_IN_ROW 9");

        assertThat(fixture.report(1, 2, new Row(1, Provision.THICK, 1, GIB))).isEqualTo(ResultCode.OK);
        assertThat(faults()).isEmpty();
    }

    @Test
    void shouldEvictTheOldestFaultWhenFull() {
        final int last = Troubles.CAPACITY + 10;
        for (int number = 4; number <= last; number++) {
            fixture.healthyChunk(number, GIB);
            fixture.tick(1);
            diskGone("10.0.0." + (number + 1));
        }

        assertThat(faults())
                .hasSize(Troubles.CAPACITY)
                .contains("DISK_GONE " + last + " NONE 0 no /disk")
                .doesNotContain("DISK_GONE 4 NONE 0 no /disk");
    }

    @Test
    void shouldTimeOutAChunkThatNeverSentAKeepAlive() {
        fixture.setConfig(ConfigKey.RECOVER_DELAY_MS, 40_000);
        fixture.registerChunk("10.0.9.9", PORT);

        advanceSeconds(5);
        assertThat(fixture.status().disconnected()).isZero();
        advanceSeconds(20);
        assertThat(fixture.status().disconnected()).isEqualTo(1);
        advanceSeconds(20);
        assertThat(fixture.status().lost()).isEqualTo(1);
    }

    @Test
    void shouldIgnoreGoneDisksAndInitializingChunksUpToLevel2() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_2);
        threeChunks();
        fixture.registerChunk("10.0.9.9", PORT);

        diskGone("10.0.0.3");
        assertThat(fixture.reason()).isEqualTo(Reason.NOT_AVAILABLE);
        advanceSeconds(25);
        assertThat(fixture.status().disconnected() + fixture.status().lost()).isZero();
    }

    /** Advances time while chunks 1 to 3 send keepalives. */
    private void advanceSeconds(final int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (int chunk = 1; chunk <= 3; chunk++) {
                fixture.keepAlive(chunk, 1, -1, 20 * GIB, 0);
            }
            fixture.tick(1_000);
        }
    }

    private void diskFault(final DiskFault fault) {
        final ResultCode result = fixture.send(buffer -> {
            final DiskGoneEncoder gone = Blank.message(new DiskGoneEncoder(), buffer, fixture.headerEncoder);
            fixture.header(gone.header(), Role.CHUNK, 0, 1);
            final IpAddresses.Words ip = IpAddresses.parse("10.0.0.3");
            gone.ip().high(ip.high()).low(ip.low());
            return gone.faultPort(PORT).fault(fault).text(fault.name()).encodedLength();
        });
        assertThat(result).isEqualTo(ResultCode.OK);
    }

    private ResultCode diskGone(final String ip) {
        return fixture.send(buffer -> {
            final DiskGoneEncoder gone = Blank.message(new DiskGoneEncoder(), buffer, fixture.headerEncoder);
            fixture.header(gone.header(), Role.CHUNK, 0, 1);
            gone.ip()
                    .high(IpAddresses.parse(ip).high())
                    .low(IpAddresses.parse(ip).low());
            return gone.port(PORT).text("no /disk").encodedLength();
        });
    }

    private List<String> faults() {
        fixture.query(buffer -> {
            final TroublesQueryEncoder query = Blank.message(new TroublesQueryEncoder(), buffer, fixture.headerEncoder);
            fixture.header(query.header(), Role.OPERATOR, 0, 0);
            return query.encodedLength();
        });
        final List<String> rows = new ArrayList<>();
        for (final var row : new TroublesReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .rows()) {
            rows.add((row.kind() + " " + row.subject() + " " + row.reason() + " " + row.found() + " " + row.text())
                    .strip());
        }
        return rows;
    }

    @Test
    void shouldListALimitFromFourFifthsUntilItIsRaised() {
        fixture.logLimits(Limits.small().withExtentManagers(10));
        for (int em = 101; fixture.status().ems() < 8; em++) {
            assertThat(faults()).isEmpty();
            fixture.connectEm(em, 1);
        }
        assertThat(faults()).containsExactly("LIMIT_NEAR 0 NONE 8 limits.extent-managers");

        fixture.logLimits(Limits.small());
        assertThat(faults()).isEmpty();
    }
}
