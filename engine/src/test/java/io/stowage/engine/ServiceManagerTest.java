package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunkCapabilitiesEnabledDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MaintenanceChangedDecoder;
import io.stowage.codecs.MaintenanceEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.TopologyStableDecoder;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.state.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/**
 * Tests the events for a stable topology and maintenance that a service manager receives, and the event for chunk
 * capabilities.
 */
class ServiceManagerTest {
    private static final long STABLE_MS = 5_000;

    private static final class Fixture extends EngineFixture {
        private final List<String> received = new ArrayList<>();

        Fixture(final int level) {
            super(level);
            setConfig(ConfigKey.TOPOLOGY_STABLE_MS, STABLE_MS);
            registerNode("10.0.0.1", "n1", "z1", "r1");
        }

        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
            super.onEvent(role, id, buffer, offset, length);
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
            if (role == Role.SERVICE_MANAGER && header.templateId() == TopologyStableDecoder.TEMPLATE_ID) {
                received.add("stable "
                        + new TopologyStableDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .topologyVersion());
            } else if (role == Role.SERVICE_MANAGER && header.templateId() == MaintenanceChangedDecoder.TEMPLATE_ID) {
                final var event = new MaintenanceChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
                received.add("node " + event.node() + ' ' + event.on() + ' ' + event.until());
            }
        }

        void startMaintenance(final int node, final long untilMs) {
            local.require(local.submit(local.begin(new MaintenanceEncoder(), sender(Role.SERVICE_MANAGER, 0, 0))
                    .node(node)
                    .on(BooleanType.TRUE)
                    .until(untilMs)
                    .encodedLength()));
        }

        void addChunk(final long capabilities) {
            local.require(local.registerChunk(operator(), IpAddresses.parse("10.0.0.1"), 1, "", 0, capabilities));
        }

        void advanceSeconds(final int seconds) {
            for (int i = 0; i < seconds; i++) {
                tick(1_000);
            }
        }
    }

    @Test
    void shouldAnnounceEachStableTopologyOnce() {
        try (Fixture fixture = new Fixture(FeatureLevel.V0_4)) {
            fixture.advanceSeconds(4);
            fixture.registerNode("10.0.0.2", "n2", "z1", "r1");
            fixture.advanceSeconds(4);
            assertThat(fixture.received).isEmpty();

            fixture.advanceSeconds(10);
            assertThat(fixture.received).containsExactly("stable 2");

            fixture.registerNode("10.0.0.3", "n3", "z1", "r1");
            fixture.advanceSeconds(10);
            assertThat(fixture.received).containsExactly("stable 2", "stable 3");
        }
    }

    @Test
    void shouldFollowTheStatusWhenTheServerPausesOrTheDelayChanges() {
        try (Fixture fixture = new Fixture(FeatureLevel.V0_4)) {
            fixture.advanceSeconds(1);
            fixture.tick(600_000);
            assertThat(fixture.received).containsExactly("stable 1");

            fixture.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 3_600_000);
            fixture.advanceSeconds(2);
            assertThat(fixture.status().topologyStable()).isEqualTo(BooleanType.FALSE);
            fixture.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, STABLE_MS);
            fixture.advanceSeconds(2);
            assertThat(fixture.received).containsExactly("stable 1", "stable 1");
        }
    }

    @Test
    void shouldAnnounceEveryChangeOfMaintenanceAndNoRepetition() {
        try (Fixture fixture = new Fixture(FeatureLevel.V0_4)) {
            final long untilMs = fixture.local.nowMs() + 2_000;
            fixture.maintenance(1, false);
            fixture.startMaintenance(1, 0);
            fixture.startMaintenance(1, 0);
            fixture.startMaintenance(1, untilMs);
            fixture.advanceSeconds(3);

            assertThat(fixture.received).containsExactly("node 1 TRUE 0", "node 1 TRUE " + untilMs, "node 1 FALSE 0");
        }
    }

    @Test
    void shouldSendNoNewEventsBelowFeatureLevel4() {
        try (Fixture fixture = new Fixture(FeatureLevel.V0_3)) {
            fixture.maintenance(1, true);
            fixture.addChunk(5);
            fixture.advanceSeconds(10);

            assertThat(fixture.status().enabledCapabilities()).isEqualTo(5);
            assertThat(fixture.events).doesNotContain(ChunkCapabilitiesEnabledDecoder.TEMPLATE_ID);
            assertThat(fixture.received).isEmpty();
        }
    }

    @Test
    void shouldAnnounceChunkCapabilitiesToExtentManagers() {
        try (Fixture fixture = new Fixture(FeatureLevel.V0_4)) {
            fixture.addChunk(5);
            fixture.advanceSeconds(10);

            assertThat(fixture.events).containsOnlyOnce(ChunkCapabilitiesEnabledDecoder.TEMPLATE_ID);
        }
    }
}
