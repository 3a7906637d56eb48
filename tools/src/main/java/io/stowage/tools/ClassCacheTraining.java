package io.stowage.tools;

import io.stowage.common.config.Settings;
import io.stowage.engine.Engine;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.ProcessOutput;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.JarURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarFile;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Loads the classes of common commands during the launcher's training run, so that they are included in the JVM's class
 * cache.
 *
 * <p>For the command cache, it runs read-only commands against the same server as the original command. It repeats them
 * against a {@link TrainingServer}, so that the cache serves TLS and shared memory whichever came first. The server cache
 * is trained on a dedicated server, which is started a second time to load its snapshot, and on a cluster of one
 * member with TLS.
 */
final class ClassCacheTraining {

    private static final List<List<String>> COMMANDS = List.of(
            List.of("status"),
            List.of("status", "--json"),
            List.of("chunk", "list"),
            List.of("node", "list"),
            List.of("pool", "list"),
            List.of("topology"),
            List.of("health"),
            List.of("cluster", "status"),
            List.of("alloc", "--help"),
            List.of("free", "--help"));

    /** Prefixes of the classes that {@code alloc} needs when it sends a request. */
    private static final List<String> ALLOCATION =
            List.of("io/stowage/tools/alloc/", "io/stowage/client/space/Reserve", "io/stowage/client/blocking/Alloc");

    /** Prefixes of the classes that a server needs once clients connect, or as a cluster member. */
    private static final List<String> SERVING = List.of("io/stowage/server/", "io/stowage/engine/");

    private ClassCacheTraining() {}

    /**
     * Takes the training server's command line. For the command cache, it takes a directory for temporary files instead,
     * followed by the line of a client command, which is not run again.
     */
    public static void main(final String[] args) {
        ProcessOutput.install();
        System.exit(
                args[0].equals("serve")
                        ? trainServer(args)
                        : trainClient(Path.of(args[0]), connectionOptions(Arrays.copyOfRange(args, 1, args.length))));
    }

    private static int trainServer(final String... args) {
        final int status = Stowage.run(Terminal.ofProcess(), args);
        if (status == ExitCode.OK) {
            Stowage.run(nullTerminal(), args);
            trainMember(Path.of(args[List.of(args).indexOf("--dir") + 1], "training"));
            load(SERVING, StandaloneServer.class, Engine.class);
        }
        return status;
    }

    private static int trainClient(final Path files, final List<String> server) {
        if (!runCommands(server)) {
            return ExitCode.FAILED; // A cache without the classes of this server's sessions would stay slow.
        }
        trainTransports(files);
        load(ALLOCATION, Stowage.class, io.stowage.client.StowageClient.class);
        return ExitCode.OK;
    }

    private static void trainTransports(final Path files) {
        try (TrainingServer server = new TrainingServer(files)) {
            if (server.awaitListener()) {
                runCommands(server.overTls());
                runCommands(server.overIpc());
            }
        } catch (final IOException portOrDiskUnavailable) {
            return; // Commands then load the classes of other transports from the jars.
        }
    }

    /** Runs the commands with the given options, unless the first one fails. Returns whether it succeeded. */
    private static boolean runCommands(final List<String> server) {
        for (final List<String> command : COMMANDS) {
            final List<String> line = new ArrayList<>(command);
            line.addAll(server);
            if (Stowage.run(Terminal.ofProcess(), line.toArray(String[]::new)) != ExitCode.OK
                    && command.equals(COMMANDS.getFirst())) {
                return false;
            }
        }
        return true;
    }

    /** Starts a member on loopback twice, and sends it a command over TLS each time. */
    private static void trainMember(final Path files) {
        final Path directory = files.resolve("member-0");
        final String operator = files.resolve("clients/operator").toString();
        try {
            initInOtherProcess(files);
            final Settings settings = Settings.load(
                    directory.resolve(Settings.FILE),
                    Map.of(
                            "media.aeron-directory",
                            files.resolve("aeron").toString(),
                            "admin.endpoint",
                            "127.0.0.1:0",
                            "session.max-sessions",
                            "16",
                            "cluster.log-term-bytes",
                            "8MiB",
                            "cluster.log-segment-bytes",
                            "8MiB"));
            for (int start = 0; start < 2; start++) {
                try (ClusterMember member =
                        ClusterMember.launch(ServerSettings.memberContext(settings, directory, null))) {
                    Stowage.run(
                            nullTerminal(), "pool", "create", "pool-" + start, "--dir", operator, "--timeout", "60");
                    URI.create(member.adminUrl() + "/readyz")
                            .toURL()
                            .openConnection(Proxy.NO_PROXY)
                            .getHeaderFields();
                }
            }
        } catch (final IOException | RuntimeException portOrDiskUnavailable) {
            return; // Members then load their remaining classes from the jars.
        }
    }

    /** With the certificate authority in the cache, each start would verify the signatures of Bouncy Castle's jars. */
    private static void initInOtherProcess(final Path files) throws IOException {
        TrainingServer.start("init", "--dir", files.toString(), "--tls", "--members", "0=127.0.0.1:" + unusedPort())
                .onExit()
                .join();
    }

    private static int unusedPort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Returns the options in {@code args} that select the server. */
    static List<String> connectionOptions(final String... args) {
        final Map<String, OptionSpec> options =
                CommandSpec.forAnnotatedObject(new ConnectOptions()).optionsMap();
        final List<String> found = new ArrayList<>();
        for (int i = 0; i < args.length; i++) {
            // The value may be attached, as in --dir=DIR and -dDIR.
            final String name = args[i].replaceFirst("(?s)^(--[^=]+|-.).*", "$1");
            final OptionSpec option = options.get(name);
            if (option != null || name.equals("-D")) {
                found.add(args[i]);
                if (name.equals(args[i]) && (option == null || option.arity().max() > 0) && i + 1 < args.length) {
                    found.add(args[++i]);
                }
            }
        }
        return found;
    }

    private static Terminal nullTerminal() {
        final PrintWriter discard = new PrintWriter(Writer.nullWriter());
        return new Terminal(discard, discard, Reader.nullReader(), false, false, false);
    }

    private static void load(final List<String> prefixes, final Class<?>... ofJars) {
        for (final Class<?> ofJar : ofJars) {
            final URL own = Objects.requireNonNull(ofJar.getResource(ofJar.getSimpleName() + ".class"));
            try {
                if (own.openConnection() instanceof JarURLConnection connection) {
                    load(prefixes, connection.getJarFile());
                }
            } catch (final IOException | ReflectiveOperationException e) {
                return; // The cache only misses a few classes.
            }
        }
    }

    private static void load(final List<String> prefixes, final JarFile jar) throws ClassNotFoundException {
        for (final String name : jar.stream().map(entry -> entry.getName()).toList()) {
            if (name.endsWith(".class")
                    && prefixes.stream().anyMatch(name::startsWith)
                    && !name.endsWith("-info.class")) {
                Class.forName(
                        name.substring(0, name.length() - ".class".length()).replace('/', '.'));
            }
        }
    }
}
