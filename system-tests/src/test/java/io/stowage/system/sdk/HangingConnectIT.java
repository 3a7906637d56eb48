package io.stowage.system.sdk;

import io.stowage.client.OperatorClient;
import io.stowage.client.OperatorListener;
import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a connection that hangs does not block a TLS client until its timeout. The client is a process, for its own hosts file. */
@Tag("slow")
class HangingConnectIT {
    @TempDir
    private Path directory;

    @Test
    void shouldFollowANameToItsNewAddress() throws IOException {
        try (ServerSocket old = listen("127.0.0.2", 0);
                ServerSocket moved = listen("127.0.0.3", old.getLocalPort())) {
            final Process client = connect("tls:member.test:" + old.getLocalPort());
            try (Socket _ = old.accept()) {
                Files.writeString(directory.resolve("hosts"), "127.0.0.3 member.test\n");

                moved.accept().close();
            } finally {
                client.destroyForcibly();
            }
        }
    }

    @Test
    void shouldRetryAMemberThatFailed() throws IOException {
        try (ServerSocket hanging = listen("127.0.0.2", 0);
                ServerSocket restarting = listen("127.0.0.3", 0)) {
            final Process client =
                    connect("tls:member.test:" + hanging.getLocalPort() + ",127.0.0.3:" + restarting.getLocalPort());
            try {
                restarting.accept().close();

                restarting.accept().close();
            } finally {
                client.destroyForcibly();
            }
        }
    }

    /** Returns a listener whose {@code accept} fails long before the client's timeout. */
    private static ServerSocket listen(final String address, final int port) throws IOException {
        final ServerSocket listener = new ServerSocket(port, 8, InetAddress.ofLiteral(address));
        listener.setSoTimeout(60_000);
        return listener;
    }

    private Process connect(final String channel) throws IOException {
        final Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 member.test\n");
        return Subprocess.of(Subprocess.JAVA, "@../tools/src/main/launcher/jvm.options", "-XX:TieredStopAtLevel=1")
                .arguments("-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=1")
                .arguments("-cp", System.getProperty("java.class.path"), Client.class.getName(), channel)
                .discardOutput()
                .start();
    }

    static final class Client {
        private Client() {}

        public static void main(final String[] args) {
            final long timeoutNs = TimeUnit.MINUTES.toNanos(5);
            final SessionContext session = new SessionContext()
                    .channel(args[0])
                    .tls(new TlsConnector(new TlsFiles(null, null, null)))
                    .role(Role.OPERATOR)
                    .connectTimeoutNs(timeoutNs);
            OperatorClient.connect(session, timeoutNs, new OperatorListener() {})
                    .close();
        }
    }
}
