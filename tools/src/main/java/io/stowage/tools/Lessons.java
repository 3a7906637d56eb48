package io.stowage.tools;

import io.stowage.engine.Engine;
import io.stowage.server.StandaloneServer;
import io.stowage.tools.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarFile;

/**
 * Lets the run of which the launcher makes its cache of classes load what other common commands need too. Asks the same server as the command before, and
 * changes nothing there. The cache for servers is made of a server of its own, which is started a second time, from its snapshot.
 */
final class Lessons {
    /** Set by the launcher. */
    static final String PROPERTY = "launcher.learns";

    private static final List<List<String>> COMMANDS = List.of(
            List.of("status"),
            List.of("chunk", "list"),
            List.of("node", "list"),
            List.of("health"),
            List.of("alloc", "--help"),
            List.of("free", "--help"));

    /** What 'alloc' needs once it asks. */
    private static final List<String> ALLOCATION =
            List.of("io/stowage/tools/alloc/", "io/stowage/client/space/Reserve", "io/stowage/client/blocking/Alloc");

    /** What a server needs once clients come, or as a member of a cluster. */
    private static final List<String> SERVING = List.of("io/stowage/server/", "io/stowage/engine/");

    private static final Set<String> WHERE =
            Set.of("-c", "--connect", "--secrets", "--cluster", "--timeout", "-d", "--dir", "--config", "-D");

    private Lessons() {}

    static void learn(final String... args) {
        if (args[0].equals("serve")) {
            Stowage.run(nobody(), args);
            load(SERVING, StandaloneServer.class, Engine.class);
            return;
        }
        final List<String> server = server(args);
        for (final List<String> command : COMMANDS) {
            final List<String> line = new ArrayList<>(command);
            line.addAll(server);
            Stowage.run(nobody(), line.toArray(String[]::new));
        }
        load(ALLOCATION, Stowage.class, io.stowage.client.StowageClient.class);
    }

    /** The options that say which server is meant. */
    private static List<String> server(final String... args) {
        final List<String> found = new ArrayList<>();
        for (int i = 0; i < args.length; i++) {
            final int equals = args[i].indexOf('=');
            if (WHERE.contains(args[i]) && i + 1 < args.length) {
                found.addAll(List.of(args[i], args[++i]));
            } else if (equals > 0 && WHERE.contains(args[i].substring(0, equals))) {
                found.add(args[i]);
            }
        }
        return found;
    }

    private static Terminal nobody() {
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        return new Terminal(nowhere, nowhere, Reader.nullReader(), false, false, false);
    }

    private static void load(final List<String> prefixes, final Class<?>... ofJars) {
        for (final Class<?> ofJar : ofJars) {
            final URL own = Objects.requireNonNull(ofJar.getResource(ofJar.getSimpleName() + ".class"));
            try {
                if (own.openConnection() instanceof JarURLConnection connection) {
                    load(prefixes, connection.getJarFile());
                }
            } catch (final IOException | ReflectiveOperationException e) {
                return; // The cache has a few classes less.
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
