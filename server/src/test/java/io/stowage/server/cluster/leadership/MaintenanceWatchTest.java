package io.stowage.server.cluster.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopMode;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.server.FrameBuilder;
import io.stowage.server.cluster.TestCluster;
import io.stowage.server.host.HostEntryFrames;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MaintenanceWatchTest {
    private static final int OWN = 2;
    private static final int OTHER = 1;

    private final Engine engine = new Engine(Limits.small());
    private final FrameBuilder frames = new FrameBuilder().as(TestCluster.CLUSTER, Role.OPERATOR, 0);
    private final MaintenanceWatch watch = new MaintenanceWatch("own", null);

    @BeforeEach
    void registerNodes() {
        final HostEntryFrames host = new HostEntryFrames();
        final int length = host.clusterStart(
                TestCluster.CLUSTER.getMostSignificantBits(), TestCluster.CLUSTER.getLeastSignificantBits(), 3);
        apply(HostEntryFrames.HOST_SESSION, host.buffer(), length);
        apply(frames.registerNode("10.0.0.1", "other"));
        apply(frames.registerNode("10.0.0.2", "own"));
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void shouldYieldWhenItsNodeEntersMaintenance() {
        assertThat(yieldsAfter(watch, frames.maintenance(OWN, true))).isTrue();
    }

    @Test
    void shouldYieldOnceForEachHoldOfItsNode() {
        final HostEntryFrames host = new HostEntryFrames();
        final int length = host.raiseLevel(FeatureLevel.V0_4, 0);
        apply(HostEntryFrames.HOST_SESSION, host.buffer(), length);
        assertThat(yieldsAfter(watch, frames.checkStop(8, StopMode.CHECK, OWN))).isFalse();
        assertThat(yieldsAfter(watch, frames.checkStop(7, StopMode.HOLD, OTHER)))
                .isFalse();
        assertThat(yieldsAfter(watch, frames.checkStop(7, StopMode.LOCK, OWN))).isFalse();

        assertThat(yieldsAfter(watch, frames.checkStop(7, StopMode.HOLD, OWN))).isTrue();
        assertThat(yieldsAfter(watch, frames.checkStop(8, StopMode.CHECK, OWN))).isFalse();
        assertThat(yieldsAfter(watch, frames.checkStop(7, StopMode.HOLD, OWN))).isFalse();

        assertThat(yieldsAfter(watch, frames.checkStop(7, StopMode.RELEASE, OWN)))
                .isFalse();
        assertThat(yieldsAfter(watch, frames.checkStop(7, StopMode.HOLD, OWN))).isTrue();
        assertThat(yieldsAfter(
                        watch, frames.headerOnly(CheckStopDecoder.TEMPLATE_ID, MessageHeaderDecoder.SCHEMA_ID, 40, 48)))
                .isFalse();
    }

    @Test
    void shouldIdentifyItsNodeById() {
        assertThat(yieldsAfter(new MaintenanceWatch("2", null), frames.maintenance(OWN, true)))
                .isTrue();
    }

    @Test
    void shouldYieldIfItsNodeReusesATableRow() {
        // given: the third node reuses the first node's table row
        apply(frames.removeNode(OTHER));
        apply(frames.registerNode("10.0.0.3", "third"));

        // when, then
        assertThat(yieldsAfter(new MaintenanceWatch("third", null), frames.maintenance(3, true)))
                .isTrue();
    }

    @Test
    void shouldNotYieldForUnrelatedCommands() {
        assertThat(yieldsAfter(watch, frames.maintenance(OTHER, true))).isFalse();
        assertThat(yieldsAfter(watch, frames.maintenance(OWN, false))).isFalse();
        assertThat(yieldsAfter(watch, frames.maintenance(0, true))).isFalse();
        assertThat(yieldsAfter(watch, frames.maintenance(77, true))).isFalse();
        assertThat(yieldsAfter(watch, frames.registerNode("10.0.0.3", "third"))).isFalse();
        assertThat(yieldsAfter(
                        watch,
                        frames.headerOnly(MaintenanceDecoder.TEMPLATE_ID, MessageHeaderDecoder.SCHEMA_ID, 40, 48)))
                .isFalse();
    }

    @Test
    void shouldIdentifyItsNodeByAddressIfNoneIsConfigured() throws UnknownHostException {
        final InetAddress own = InetAddress.getByName("10.0.0.2");
        assertThat(yieldsAfter(new MaintenanceWatch("", own), frames.maintenance(OTHER, true)))
                .isFalse();
        assertThat(yieldsAfter(new MaintenanceWatch("", own), frames.maintenance(OWN, true)))
                .isTrue();
        assertThat(yieldsAfter(new MaintenanceWatch("other", own), frames.maintenance(OWN, true)))
                .isFalse();
    }

    @Test
    void shouldNotYieldIfItsNodeIsUnknown() {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        assertThat(yieldsAfter(new MaintenanceWatch("", loopback), frames.maintenance(OWN, true)))
                .isFalse();
        assertThat(yieldsAfter(new MaintenanceWatch("", null), frames.maintenance(OWN, true)))
                .isFalse();
    }

    @Test
    void shouldYieldOnceIfElectedDuringMaintenance() {
        assertThat(watch.shouldTransfer(engine)).isFalse();

        apply(frames.maintenance(OWN, true));
        assertThat(watch.shouldTransfer(engine)).isTrue();
        assertThat(watch.shouldTransfer(engine)).isFalse();

        apply(frames.maintenance(OWN, false));
        assertThat(watch.shouldTransfer(engine)).isFalse();

        apply(frames.maintenance(OWN, true));
        assertThat(watch.shouldTransfer(engine)).isTrue();
    }

    private boolean yieldsAfter(final MaintenanceWatch watching, final UnsafeBuffer frame) {
        apply(frame);
        return watching.shouldTransfer(engine, frame, 0, frame.capacity());
    }

    private void apply(final UnsafeBuffer frame) {
        apply(1, frame, frame.capacity());
    }

    private void apply(final long session, final DirectBuffer buffer, final int length) {
        final long position = LogPosition.after(engine.position(), length);
        engine.onEntry(position, 1_000, session, buffer, 0, length, ReplySink.NONE);
    }
}
