package io.stowage.engine;

import static io.stowage.engine.SafetyFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SafetyChangedDecoder;
import io.stowage.codecs.SpreadReportState;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.FeatureLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the engine states how many failures the data survives only while the spread reports are current. */
class SpreadReportTest {
    private final SafetyFixture fixture = new SafetyFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private SpreadReportState state() {
        fixture.local.submit(
                fixture.local.begin(new EmsQueryEncoder(), fixture.operator()).encodedLength());
        return fixture.local.reply(new EmsReplyDecoder()).rows().next().spreadReport();
    }

    private void assertSpreadUnknown(final SpreadReportState expectedState) {
        assertThat(fixture.spread().known()).isEqualTo(BooleanType.FALSE);
        assertThat(fixture.spread().nodes().two()).isZero();
        assertThat(state()).isEqualTo(expectedState);
    }

    @Test
    void shouldKnowTheSpreadOnlyFromACurrentReport() {
        assertSpreadUnknown(SpreadReportState.NOT_SUPPORTED);
        fixture.heartbeat(EM, heartbeat -> heartbeat.reportsSpread(BooleanType.TRUE));
        assertSpreadUnknown(SpreadReportState.OUTDATED);

        fixture.reportSpread(_ -> {});
        fixture.tick(20_000);

        assertThat(fixture.spread().known()).isEqualTo(BooleanType.TRUE);
        assertThat(fixture.spread().nodes().two()).isEqualTo(20);
        assertThat(fixture.spread().ageMs()).isBetween(20_000L, 20_100L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"topology", "silence", "restart of the extent manager", "restart of the server", "age"})
    void shouldMarkTheReportOutdatedAfter(final String change) {
        fixture.reportSpread(_ -> {});

        switch (change) {
            case "topology" -> fixture.moveNode(1, "z", "r2");
            case "silence" -> {
                fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 1_000);
                fixture.tick(2_000);
            }
            case "restart of the extent manager" -> fixture.connectEm(EM, 2);
            case "restart of the server" -> fixture.sessionClosed(0);
            default -> {
                fixture.tick(180_000);
                fixture.heartbeat(EM, _ -> {});
            }
        }

        assertSpreadUnknown(SpreadReportState.OUTDATED);
    }

    @Test
    void shouldIgnoreAReportWithAnOldSafetyVersion() {
        final long version = fixture.safetyVersion();
        fixture.events.clear();
        fixture.moveNode(1, "z", "r2");

        assertThat(fixture.events).containsOnlyOnce(SafetyChangedDecoder.TEMPLATE_ID);
        assertThat(fixture.reportSpread(version, 0, _ -> {})).isEqualTo(ResultCode.OK);
        assertSpreadUnknown(SpreadReportState.OUTDATED);
    }

    @Test
    void shouldNotRelyOnAnUnresponsiveExtentManager() {
        fixture.reportSpread(_ -> {});
        fixture.tick(31_000);

        assertSpreadUnknown(SpreadReportState.UNRESPONSIVE);
    }

    @Test
    void shouldShowExtentsAtRiskEvenIfAReportIsMissing() {
        fixture.connectEm(2, 1);
        fixture.reportSpread(row -> row.racks().none(4));
        assertThat(fixture.spread().known()).as("the second one has no data").isEqualTo(BooleanType.TRUE);

        fixture.reserve(2, 1, Provision.THICK, 3, 1);

        assertThat(fixture.spread().known()).isEqualTo(BooleanType.FALSE);
        assertThat(fixture.spread().racks().none()).isEqualTo(4);
    }

    @Test
    void shouldLowerTheLosableDomainsOnlyWhereAReportDisprovesThem() {
        fixture.addChunk(7, "r4");
        final long racks = headroom().losableRacks();
        final long nodes = headroom().losableNodes();

        fixture.reportSpread(row -> row.racks().none(1));

        assertThat(racks).isPositive();
        assertThat(headroom().losableRacks()).isZero();
        assertThat(headroom().losableNodes()).isEqualTo(nodes).isGreaterThan(2);
    }

    private HeadroomReplyDecoder.RowsDecoder headroom() {
        fixture.local.submit(fixture.local
                .begin(new HeadroomQueryEncoder(), fixture.operator())
                .encodedLength());
        return fixture.local.reply(new HeadroomReplyDecoder()).rows().next();
    }

    @Test
    void shouldRefuseAnInvalidReportAndChangeNothing() {
        final long version = fixture.safetyVersion();
        final long hash = fixture.engine.stateHash();

        assertThat(fixture.reportSpread(version + 1, 0, _ -> {})).isEqualTo(ResultCode.MALFORMED);
        assertThat(fixture.reportSpread(0, 0, _ -> {})).isEqualTo(ResultCode.MALFORMED);
        assertThat(fixture.reportSpread(version, 0, row -> row.pool(99))).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reportSpread(version, 0, row -> row.tier(Tier.NULL_VAL)))
                .isEqualTo(ResultCode.MALFORMED);

        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
    }

    @Test
    void shouldAcceptReportsOnlyFromLevel4() {
        try (SafetyFixture old = new SafetyFixture(FeatureLevel.V0_3)) {
            assertThat(old.safetyVersion()).isZero();
            assertThat(old.reportSpread(1, 0, _ -> {})).isEqualTo(ResultCode.CONFLICT);
            assertThat(old.events).doesNotContain(SafetyChangedDecoder.TEMPLATE_ID);

            old.raiseLevel(FeatureLevel.V0_4);

            assertThat(old.events).contains(SafetyChangedDecoder.TEMPLATE_ID);
            old.reportSpread(_ -> {});
            assertThat(old.spread().known()).isEqualTo(BooleanType.TRUE);
        }
    }
}
