package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.FeatureLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a pool's widest and narrowest extent widths reflect existing extents and not deleted ones. */
class ExtentWidthsTest {
    private static final int CHUNKS = 8;
    private static final Row ONE_SEGMENT = new Row(1, Provision.THICK, 1, EXTENT);

    private EngineFixture fixture = new EngineFixture();

    @BeforeEach
    void aPoolAndTwoExtentManagers() {
        for (int number = 1; number <= CHUNKS; number++) {
            fixture.healthyChunk(number, 20 * GIB);
        }
        fixture.connectEm(1, 1);
        fixture.connectEm(2, 1);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldForgetAWidthThatWasGrantedButNotReported() {
        fixture.reserve(1, 1, Provision.THICK, 3, 1);
        fixture.reserve(1, 1, Provision.THICK, 7, 1);
        assertThat(widest()).isEqualTo(7);

        report(1, 2, 1 << 3, ONE_SEGMENT);

        assertThat(widest()).isEqualTo(3);
    }

    @Test
    void shouldKeepWidthsGrantedWhileAReportWasInFlight() {
        fixture.reserve(1, 1, Provision.THICK, 3, 1);
        fixture.reserve(1, 2, Provision.THICK, 6, 1);
        fixture.reserve(1, 3, Provision.THICK, 5, 1);

        report(1, 2, 1 << 3, ONE_SEGMENT);
        assertThat(widest()).isEqualTo(6);

        report(1, 3, 1 << 3, ONE_SEGMENT);
        assertThat(widest()).isEqualTo(5);

        report(1, 4, 1 << 3, ONE_SEGMENT);
        assertThat(widest()).isEqualTo(3);
    }

    @Test
    void shouldKeepAnOlderClientsWidthsUntilItReportsNoSegments() {
        fixture.reserve(1, 1, Provision.THICK, 7, 1);

        fixture.report(1, 2, ONE_SEGMENT);
        assertThat(widest()).isEqualTo(7);

        fixture.report(1, 3);
        assertThat(widest()).isZero();
    }

    @Test
    void shouldKeepTheWidthsOfEachExtentManagerApart() {
        fixture.reserve(1, 1, Provision.THICK, 7, 1);
        fixture.reserve(2, 1, Provision.THICK, 4, 1);

        report(2, 2, 1 << 2, ONE_SEGMENT);
        assertThat(widest()).isEqualTo(7);

        fixture.removeEm(1);
        assertThat(widest())
                .as("the second manager reports width 2 after a grant of width 4")
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({FeatureLevel.V0_3 + ", 3", FeatureLevel.V0_4 + ", 1"})
    void shouldCountANarrowedExtentAsTheNarrowest(final int level, final int narrowest) {
        fixture.close();
        fixture = new EngineFixture(level);
        aPoolAndTwoExtentManagers();
        fixture.reserve(1, 1, Provision.THICK, 3, 2);

        for (int version = 2; version <= 3; version++) {
            report(1, version, 1 << 1 | 1 << 3 | 1 << 7, ONE_SEGMENT);
            assertThat(narrowest()).isEqualTo(narrowest);
            assertThat(widest()).isEqualTo(3);
        }
        report(1, 4, 1 << 3, ONE_SEGMENT);
        assertThat(narrowest()).isEqualTo(3);
    }

    @Test
    void shouldNotCountANarrowExtentThatWasGrantedInAnotherPool() {
        fixture.local.require(fixture.local.submit(fixture.local
                .begin(new CreatePoolEncoder(), fixture.operator())
                .name("scratch")
                .encodedLength()));
        fixture.local.require(fixture.local.registerChunk(
                fixture.operator(), IpAddresses.parse("10.9.0.1"), 10_000, "scratch", 0, 0));
        final int scratch = fixture.chunk();
        fixture.keepAlive(scratch, 1, -1, 20 * GIB, 0);
        fixture.reserve(1, 1, Provision.THICK, 3, 1);
        final ReserveForAllocationWriter single = fixture.local.allocation(fixture.em(1, 1), 1);
        single.item(0).pool(2).extents(1).replicas((short) 1);
        fixture.local.require(fixture.local.submit(single.encodedLength()));

        report(1, 2, 1 << 1 | 1 << 3, ONE_SEGMENT, new Row(scratch, Provision.THICK, 1, EXTENT));

        assertThat(narrowest()).isEqualTo(3);
    }

    @Test
    void shouldKeepWidthsAcrossAFeatureLevelUpgrade() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_2);
        aPoolAndTwoExtentManagers();
        fixture.reserve(1, 1, Provision.THICK, 3, 1);
        fixture.reserve(1, 1, Provision.THICK, 6, 1);
        fixture.report(1, 2, ONE_SEGMENT);

        fixture.raiseLevel(FeatureLevel.V0_3);
        assertThat(widest()).isEqualTo(6);

        report(1, 3, 1 << 3, ONE_SEGMENT);
        assertThat(widest()).isEqualTo(3);
    }

    /** Otherwise an engine's state would depend on whether it was restarted before the feature level rose. */
    @Test
    void shouldNotCarryReportStateAcrossAFeatureLevelUpgrade() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_2);
        aPoolAndTwoExtentManagers();
        fixture.reserve(1, 1, Provision.THICK, 6, 1);
        fixture.report(1, 2, ONE_SEGMENT);

        fixture.raiseLevel(FeatureLevel.V0_3);
        fixture.report(1, 3);

        assertThat(widest()).isZero();
    }

    private void report(final int em, final long version, final long widths, final Row... rows) {
        fixture.reportBegin(em, version);
        fixture.reportRows(em, version, rows);
        fixture.reportEnd(em, version, rows.length, EngineFixture.checksum(rows), widths);
    }

    /** Returns the narrowest extent width of extent manager 1 on chunk 1. */
    private int narrowest() {
        fixture.local.submit(fixture.local
                .begin(new EmsQueryEncoder(), fixture.operator())
                .ofChunk(1)
                .encodedLength());
        return fixture.local.reply(new EmsReplyDecoder()).rows().next().chunkNarrowest();
    }

    private int widest() {
        fixture.query(buffer -> {
            final HeadroomQueryEncoder encoder =
                    Blank.message(new HeadroomQueryEncoder(), buffer, fixture.headerEncoder);
            fixture.header(encoder.header(), Role.OPERATOR, 0, 0);
            return encoder.encodedLength();
        });
        return new HeadroomReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .rows()
                .next()
                .widest();
    }
}
