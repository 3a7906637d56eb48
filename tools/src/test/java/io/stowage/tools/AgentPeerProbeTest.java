package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.probe.PathProbe;
import io.stowage.probe.PathReport;
import io.stowage.probe.Reading;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an agent answers its peers' network probes regardless of which of its disks are present. */
@Timeout(300)
class AgentPeerProbeTest {
    private static final String IP = "127.0.0.1";

    @TempDir
    private Path directory = Path.of("");

    /** Peers keep probing the port of the replaced disk until they refresh their peer lists. */
    @Test
    void shouldAnswerProbesAfterTheFirstDiskIsReplaced() throws IOException, InterruptedException {
        final int port = FreePorts.inARow(3);
        try (TestServer server = TestServer.launch(directory)) {
            assertThat(server.clusterId()).isNotEmpty();
            assertThat(agent(port, "0.1", "a", "b").status()).isZero();

            final Thread restarted = new Thread(() -> agent(port, "60", "new", "b"));
            restarted.start();

            assertThat(isAnswered(port)).isTrue();
            restarted.interrupt();
            restarted.join();
        }
    }

    private Cli.Result agent(final int port, final String seconds, final String first, final String second) {
        return Cli.run(
                "agent",
                "--dir",
                directory.toString(),
                "--seconds",
                seconds,
                "--data-ip",
                IP,
                "--first-port",
                Integer.toString(port),
                "--chunk-dir",
                directory.resolve(first).toString(),
                "--chunk-dir",
                directory.resolve(second).toString());
    }

    private static boolean isAnswered(final int port) throws IOException {
        final InetAddress address = InetAddress.getLoopbackAddress();
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        try (PathProbe probe = new PathProbe.Context()
                .localAddress(new InetSocketAddress(address, 0))
                .windowCount(10)
                .conclude()) {
            probe.peers(List.of(new InetSocketAddress(address, port)));
            while (System.nanoTime() - endNs < 0) {
                probe.poll(System.nanoTime());
                for (final PathReport report : probe.reports()) {
                    if (report.medianNs() instanceof Reading.Measured<Long>) {
                        return true;
                    }
                }
            }
            return false;
        }
    }
}
