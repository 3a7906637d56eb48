package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MoveNodeEncoder;
import io.stowage.codecs.NodesQueryEncoder;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterNodeEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which registrations and moves change a node's location, and which differences are reported. */
class NodeLocationTest {
    private static final int VERSION_0_8 = 8;
    private static final int CURRENT = RegisterNodeEncoder.SCHEMA_VERSION;

    private final EngineFixture fixture = new EngineFixture(FeatureLevel.V0_8);
    private final LocalEngine local = fixture.local;

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldApplyADaemonsCorrection() {
        upgrade();
        register(1, CURRENT, "west", "r1");

        assertThat(register(1, CURRENT, "east", "r2")).isEqualTo(ResultCode.OK);
        assertThat(locations()).containsExactly("east/r2");
        assertThat(register(1, VERSION_0_8, "east", "r3")).isEqualTo(ResultCode.OK);
        assertThat(locations()).containsExactly("east/r3");
        assertThat(differences()).isEmpty();
    }

    @Test
    void shouldKeepAnOperatorsLocationAndNameTheDifference() {
        upgrade();
        register(1, CURRENT, "west", "r1");
        move(1, "west", "r2");

        assertThat(register(1, CURRENT, "east", "r3")).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.NODE_DIFFERS);
        assertThat(locations()).containsExactly("west/r2");
        assertThat(differences()).containsExactly("east/r3");

        register(1, CURRENT, "west", "r2");
        assertThat(differences()).isEmpty();
    }

    @Test
    void shouldTreatANodeFromBeforeTheUpgradeAsMovedUnlessItHasNoLocation() {
        register(1, VERSION_0_8, "west", "r1");
        register(2, VERSION_0_8, "default", "default");
        upgrade();

        register(1, CURRENT, "east", "r2");
        register(2, CURRENT, "east", "r2");

        assertThat(locations()).containsExactly("west/r1", "east/r2");
        assertThat(differences()).containsExactly("east/r2");
        move(1, "east", "r2");
        assertThat(differences()).isEmpty();
    }

    @Test
    void shouldNeverReplaceAKnownLocationByADefault() {
        upgrade();
        register(1, CURRENT, "west", "r1");

        assertThat(register(1, CURRENT, "", "")).isEqualTo(ResultCode.OK);
        assertThat(register(1, VERSION_0_8, "default", "default")).isEqualTo(ResultCode.OK);
        assertThat(register(1, VERSION_0_8, "zone-1", "rack-1")).isEqualTo(ResultCode.OK);
        assertThat(locations()).containsExactly("west/r1");
        assertThat(differences()).isEmpty();

        register(1, CURRENT, "", "r2");
        move(1, "", "");
        assertThat(locations()).containsExactly("west/r2");
    }

    @Test
    void shouldTakeAnOldAgentsDefaultAsUnknownUnlessRacksAreNamedThatWay() {
        upgrade();
        register(1, CURRENT, "zone-1", "r1");
        register(2, VERSION_0_8, "zone-1", "rack-1");
        register(2, VERSION_0_8, "zone-1", "rack-1");
        register(3, VERSION_0_8, "zone-1", "rack-2");
        register(4, VERSION_0_8, "zone-1", "rack-1");

        assertThat(locations()).containsExactly("zone-1/r1", "default/default", "zone-1/rack-2", "zone-1/rack-1");
    }

    @Test
    void shouldNameAnOldDefaultOnlyBesideOtherRacks() {
        register(1, VERSION_0_8, "zone-1", "rack-1");
        upgrade();
        register(1, CURRENT, "", "");
        assertThat(differences()).isEmpty();

        register(2, CURRENT, "zone-1", "r2");
        assertThat(differences()).containsExactly("");

        move(1, "zone-1", "rack-1");
        register(1, CURRENT, "", "");
        assertThat(differences()).isEmpty();
    }

    @Test
    void shouldLetADaemonGoOnWhoseNewRackIsALookalike() {
        upgrade();
        register(1, CURRENT, "west", "r1");
        register(2, CURRENT, "west", "r2");

        register(2, CURRENT, "west", "R1");

        assertThat(fixture.reason()).isEqualTo(Reason.NODE_DIFFERS);
        assertThat(differences()).containsExactly("west/R1");
    }

    private void upgrade() {
        local.raiseLevel(FeatureLevel.V0_9);
    }

    private ResultCode register(final int node, final int version, final String zone, final String rack) {
        final RegisterNodeEncoder command = local.begin(new RegisterNodeEncoder(), new Sender(Role.CHUNK, 0, 1, 7))
                .name("n" + node)
                .zone(zone)
                .rack(rack);
        command.dataIp().high(0).low(0xFFFFL << 32 | 10L << 24 | node);
        new MessageHeaderEncoder().wrap(local.buffer(), 0).version(version);
        return local.submit(command.encodedLength());
    }

    private void move(final int node, final String zone, final String rack) {
        local.require(local.submit(local.begin(new MoveNodeEncoder(), fixture.operator())
                .node(node)
                .zone(zone)
                .rack(rack)
                .encodedLength()));
    }

    private List<String> locations() {
        local.submit(local.begin(new NodesQueryEncoder(), fixture.operator())
                .after(0)
                .pageSize(0)
                .encodedLength());
        final List<String> locations = new ArrayList<>();
        local.reply(new NodesReplyDecoder()).rows().forEach(row -> locations.add(row.zone() + '/' + row.rack()));
        return locations;
    }

    private List<String> differences() {
        local.submit(local.begin(new TroublesQueryEncoder(), fixture.operator()).encodedLength());
        final List<String> reported = new ArrayList<>();
        for (final TroublesReplyDecoder.RowsDecoder row :
                local.reply(new TroublesReplyDecoder()).rows()) {
            if (row.kind() == TroubleKind.LOCATION_DIFFERS) {
                reported.add(row.text());
            }
        }
        return reported;
    }
}
