package io.stowage.tools;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An empty server on loopback, with TLS, against which the command cache is trained. It runs in another process, because
 * each class in that cache slows the start of every command.
 */
final class TrainingServer implements AutoCloseable {
    /** The server stops by itself after this time, in case the training is killed. */
    private static final String LIFETIME_SECONDS = "300";

    private static final String TIMEOUT_SECONDS = "60";
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Path directory;
    private final int tlsPort;
    private final Process process;

    /** Creates the server's files in a new directory, and starts it. */
    TrainingServer(final Path directory) throws IOException {
        this.directory = directory;
        start("init", "--dir", directory.toString(), "--tls", "--tls-name", "localhost")
                .onExit()
                .join();
        tlsPort = unusedPort();
        process = start(
                "serve",
                "--trial",
                "--dir=" + directory,
                "--seconds=" + LIFETIME_SECONDS,
                "-Dserver.endpoint=127.0.0.1:0",
                "-Dadmin.endpoint=127.0.0.1:0",
                "-Dtls.endpoint=127.0.0.1:" + tlsPort,
                "-Dsession.max-sessions=16",
                aeronDirectory());
    }

    /** Runs the {@code stowage} command in another JVM, without the user's settings from the environment. */
    static Process start(final String... args) throws IOException {
        final String java =
                Path.of(System.getProperty("java.home"), "bin", "java").toString();
        final List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("--") || option.startsWith("-Dchronicle."))
                .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Stowage.class.getName()));
        command.addAll(List.of(args));
        final ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().clear();
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder.start();
    }

    /** Waits until the server listens, and returns false if it has exited instead. */
    boolean awaitListener() {
        while (process.isAlive()) {
            try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), tlsPort)) {
                return true;
            } catch (final IOException notYet) {
                LockSupport.parkNanos(POLL_NS);
            }
        }
        return false;
    }

    /** Returns the options with which a command connects over TLS, with the operator's certificate. */
    List<String> overTls() {
        return List.of(
                "--dir=" + directory.resolve("clients/operator"),
                "--tls",
                "--connect=localhost:" + tlsPort,
                "--timeout=" + TIMEOUT_SECONDS);
    }

    /** Returns the options with which a command connects through shared memory. */
    List<String> overIpc() {
        return List.of("--dir=" + directory, "--connect=ipc", aeronDirectory(), "--timeout=" + TIMEOUT_SECONDS);
    }

    private String aeronDirectory() {
        return "-Dmedia.aeron-directory=" + directory.resolve("aeron");
    }

    private static int unusedPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Kills the server, whose files are of no further use. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
