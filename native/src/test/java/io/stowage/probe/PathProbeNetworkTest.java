package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the path probe between two network namespaces, where the kernel drops packets. */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
final class PathProbeNetworkTest {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    @TempDir
    private Path directory;

    @Test
    void shouldSeeThePacketsThatTheNetworkDrops() throws Exception {
        Command.assumeInstalled("nft");
        try (HostPair hosts = HostPair.connect()) {
            // given
            final Path rules = Files.writeString(directory.resolve("rules"), """
                    table inet loss {
                      chain input {
                        type filter hook input priority 0;
                        udp dport 9000 numgen inc mod 5 == 0 drop
                      }
                    }
                    """);
            final Command nft =
                    Command.run("ip", "netns", "exec", hosts.remote().name(), "nft", "-f", rules.toString());
            assumeTrue(nft.exitCode() == 0, "this kernel drops no packets by rule: " + nft.output());

            // when
            final PathReport report = measure(hosts, 50, 40);

            // then
            assertThat(report.packetCount()).isEqualTo(50);
            assertThat(report.lossPerMille()).isEqualTo(Reading.measured(200));
            assertThat(report.medianNs()).isInstanceOf(Reading.Measured.class);
        }
    }

    @Test
    void shouldLoseAllPacketsWithoutALink() throws Exception {
        try (HostPair hosts = HostPair.connect()) {
            // given
            hosts.remote().ip("link set far down");

            // when
            final PathReport report = measure(hosts, 20, 0);

            // then
            assertThat(report.packetCount()).isEqualTo(20);
            assertThat(report.lossPerMille()).isEqualTo(Reading.measured(1000));
        }
    }

    /**
     * Sends {@code packetCount} probes using a simulated clock, waits for {@code replyCount} replies, and lets the
     * rest time out.
     */
    private static PathReport measure(final HostPair hosts, final int packetCount, final int replyCount)
            throws Exception {
        final InetSocketAddress peer = new InetSocketAddress("10.0.0.2", 9000);
        final PathProbe.Context context = new PathProbe.Context()
                .localAddress(new InetSocketAddress("10.0.0.1", 0))
                .intervalNs(INTERVAL_NS)
                // Long enough that no packet times out before all are sent.
                .answerLimitNs(packetCount * INTERVAL_NS);
        try (EchoResponder responder = hosts.remote().call(() -> EchoResponder.listen(peer));
                PathProbe probe = hosts.local().call(context::conclude)) {
            probe.peers(List.of(peer));
            for (int i = 0; i < packetCount; i++) {
                probe.poll(i * INTERVAL_NS);
            }
            final long lastNs = (packetCount - 1) * INTERVAL_NS;
            Waiting.until(count -> count >= replyCount, () -> {
                responder.poll();
                probe.poll(lastNs);
                return probe.reports().getFirst().packetCount();
            });
            probe.poll(lastNs + packetCount * INTERVAL_NS);
            return probe.reports().getFirst();
        }
    }
}
