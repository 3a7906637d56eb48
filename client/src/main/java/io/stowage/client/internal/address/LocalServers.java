package io.stowage.client.internal.address;

import io.stowage.client.StowageException;
import io.stowage.client.internal.files.SecretsInFile;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SessionProof;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a client that was given no secret find that of a server which the same user runs on this machine. Each server
 * has a file in shared memory, which only its user can read. It holds no secret, but these lines:
 *
 * <pre>
 *   the network and process namespaces, in which the following lines have their meaning
 *   the process ID
 *   the process's start time, in clock ticks since the boot
 *   the path of the secrets file
 *   the server's addresses, one on each line: HOST:PORT, or the directory of its media driver
 * </pre>
 */
@SuppressWarnings("doclint:missing")
public final class LocalServers {
    private static final Path DIRECTORY = Path.of("/dev/shm");
    private static final Path SELF = Path.of("/proc/self");
    private static final String PREFIX = "stowage-server-";
    private static final int FIRST_ADDRESS = 4;

    /** The index of the start time among the fields of {@code /proc/PID/stat} that follow the program's name. */
    private static final int START_FIELD = 19;

    private static final Pattern ENDPOINT = Pattern.compile("(\\[[^]]+]|[\\w.-]+):\\d+");
    private static final Set<String> THIS_MACHINE =
            Set.of("127.0.0.1", "[::1]", "[0:0:0:0:0:0:0:1]", "0.0.0.0", "[::]", "[0:0:0:0:0:0:0:0]");

    private LocalServers() {}

    /** The file of a running server, which closing removes. */
    public record Announcement(Path file) implements AutoCloseable {
        /** Adds an address: a channel, {@code HOST:PORT}, or the directory of a media driver. */
        public void add(final String address) throws IOException {
            Files.write(file, normalised(address), StandardOpenOption.APPEND);
        }

        @Override
        public void close() throws IOException {
            Files.deleteIfExists(file);
        }
    }

    private record Entry(Path file, String pid, long startTicks, Path secrets, List<String> addresses) {
        boolean isRunning() {
            return startTicks == startOf(SELF.resolveSibling(pid));
        }
    }

    /** Announces a server in this process, so far without addresses. Removes the files of this user's killed servers. */
    public static Announcement announce(final Path secrets) throws IOException {
        for (final Entry entry : entries()) {
            if (!entry.isRunning()) {
                Files.deleteIfExists(entry.file());
            }
        }
        // It has a random name and mode 600, so other users can neither take its place nor read it.
        final Path file = Files.createTempFile(DIRECTORY, PREFIX, "");
        Files.write(
                file,
                List.of(
                        namespaces(),
                        Files.readSymbolicLink(SELF).toString(),
                        Long.toString(startOf(SELF)),
                        secrets.toAbsolutePath().toString()));
        return new Announcement(file);
    }

    /**
     * Returns the secrets file of this user's server at an address, or null if there is none.
     *
     * @param address a channel, or for shared memory the directory of the media driver.
     */
    public static @Nullable Path secretsFile(final String address) {
        final List<String> wanted = normalised(address);
        return entries().stream()
                .filter(entry -> !Collections.disjoint(entry.addresses(), wanted) && entry.isRunning())
                // Of two servers with one port, the later is about to fail.
                .min(Comparator.comparingLong(Entry::startTicks))
                .map(Entry::secrets)
                .filter(Files::exists)
                .orElse(null);
    }

    /** Returns a role's secret from the {@link #secretsFile}; empty if there is none, or it cannot be read. */
    public static byte[] secret(final String address, final Role role) {
        final Path file = secretsFile(address);
        if (file == null) {
            return new byte[0];
        }
        try {
            final SecretsInFile secrets = new SecretsInFile(file);
            final byte[] own = secrets.of(role);
            final byte[] operator = secrets.of(Role.OPERATOR);
            return role == Role.READ_ONLY && own.length == 0 && operator.length > 0
                    ? SessionProof.readOnlySecret(operator)
                    : own;
        } catch (final StowageException unreadable) {
            return new byte[0];
        }
    }

    private static List<String> normalised(final String address) {
        if (address.startsWith("/")) {
            return List.of(Path.of(address).normalize().toString());
        }
        return ENDPOINT.matcher(address)
                .results()
                .map(found -> THIS_MACHINE.contains(found.group(1))
                        ? "localhost" + found.group().substring(found.group(1).length())
                        : found.group())
                .toList();
    }

    private static List<Entry> entries() {
        final List<Entry> entries = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(DIRECTORY, PREFIX + '*')) {
            for (final Path file : files) {
                Stream.ofNullable(read(file)).forEach(entries::add);
            }
        } catch (final IOException | DirectoryIteratorException noSharedMemory) {
            return List.of();
        }
        return List.copyOf(entries);
    }

    /** Returns null unless the file is this user's, complete, and from these namespaces. Anyone can create files there. */
    private static @Nullable Entry read(final Path file) {
        try {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    || (int) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS) != userId()) {
                return null;
            }
            final List<String> lines = Files.readAllLines(file);
            return lines.size() < FIRST_ADDRESS || !lines.getFirst().equals(namespaces())
                    ? null
                    : new Entry(
                            file,
                            lines.get(1),
                            Long.parseLong(lines.get(2)),
                            Path.of(lines.get(3)),
                            lines.subList(FIRST_ADDRESS, lines.size()));
        } catch (final IOException | IllegalArgumentException removedOrDamaged) {
            return null;
        }
    }

    private static int userId() throws IOException {
        return (int) Files.getAttribute(SELF, "unix:uid");
    }

    private static String namespaces() throws IOException {
        return Files.readSymbolicLink(SELF.resolve("ns/net")) + " " + Files.readSymbolicLink(SELF.resolve("ns/pid"));
    }

    /** Returns a process's start time, or -1 if it has ended. Unlike the JDK's, it does not change with the clock. */
    private static long startOf(final Path process) {
        try {
            final String stat = Files.readString(process.resolve("stat"));
            return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_FIELD]);
        } catch (final IOException ended) {
            return -1;
        }
    }
}
