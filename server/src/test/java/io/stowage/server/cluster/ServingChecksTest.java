package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterControl;
import io.netty.channel.Channel;
import io.stowage.client.TlsFiles;
import io.stowage.faults.Authority;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.session.Secrets;
import io.stowage.server.tls.Caller;
import io.stowage.server.tls.HttpsSide;
import io.stowage.server.tls.ListenerHost;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests leaders that keep sending heartbeats, but do not serve. */
@Timeout(300)
@Tag("slow")
class ServingChecksTest {
    @TempDir
    private Path directory;

    private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
    private final Map<Integer, ListenerHost> listeners = new ConcurrentHashMap<>();

    @Test
    void shouldHandOverIfTheListenerOrTheLogStalls() throws IOException {
        final Authority authority = new Authority(directory.resolve("ca"));
        final Authority.Issued files = authority.server();
        try (TestCluster cluster =
                new TestCluster(directory, 3, Secrets.generate(new SecureRandom())).withLongElectionTimeout()) {
            for (int id = 0; id < 3; id++) {
                final ClusterMemberContext ctx = cluster.context(id);
                ctx.media().livenessTimeoutNs(TimeUnit.SECONDS.toNanos(10));
                ctx.config()
                        .set(Key.TLS_ENDPOINT, "localhost:0")
                        .set(Key.TLS_CERTIFICATE, files.certificate().toString())
                        .set(Key.TLS_KEY, files.key().toString());
                cluster.start(id, ctx.https(host -> {
                    listeners.put(ctx.memberId(), host);
                    return new BlockingHttps();
                }));
            }
            cluster.client().open(TestCluster.CLUSTER).close();
            final ClusterMember first = cluster.awaitLeader();

            // A client that abandons its session is no fault of the leader's.
            final ListenerHost listener = Objects.requireNonNull(listeners.get(first.memberId()));
            listener.awaitsEngine(true);
            cluster.await(() -> !listener.awaitsEngine(), "the probe opens no session");

            try (Socket socket = new TlsFiles(authority.ca(), null, null)
                    .read()
                    .getSocketFactory()
                    .createSocket("localhost", first.tlsPort())) {
                socket.getOutputStream().write(0);
                cluster.await(() -> !first.isLeader(), "a blocked listener causes no handover");
                assertThat(first.notReadyReason()).contains("the TLS listener's thread");
            } finally {
                unblocked.complete(true);
            }
            final ClusterMember second = cluster.awaitLeaderOtherThan(first.memberId());
            cluster.await(() -> first.notReadyReason().isEmpty(), "it does not recover");

            try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(second.aeronDirectoryName()))) {
                cluster.await(
                        () -> ClusterControl.ToggleState.SUSPEND.toggle(
                                ClusterControl.findControlToggle(aeron.countersReader(), 0)),
                        "the log is not suspended");
            }
            cluster.await(() -> second.notReadyReason().contains("commits nothing"), "it stays ready");
            cluster.await(() -> !second.isLeader(), "a stalled log causes no handover");
        }
    }

    private final class BlockingHttps implements HttpsSide {
        @Override
        public void accept(final Channel channel, final Caller caller) {
            unblocked.join();
        }

        @Override
        public void close() {}
    }
}
