package io.stowage.server.cluster.members;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.SmallFiles;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores the newest member list that a member knows, so that it can find the others before it has read the log. The
 * file is in the consensus module's directory and is replaced along with it, because a new log may be older or from
 * another cluster. After the list's version, each line has a member ID and, if the member has moved, its host:
 *
 * <pre>
 *   generation 5
 *   0
 *   1
 *   2 10.0.0.9
 *   end
 * </pre>
 *
 * <p>The file is replaced atomically.
 */
public final class MemberListFile {
    private static final String NAME = "member-list";
    private static final String GENERATION = "generation ";
    private static final String END = "end";

    private MemberListFile() {}

    /**
     * Returns the stored list, or {@link ListedHosts#NONE} if there is none.
     *
     * @throws ServerException if the file is unreadable or invalid.
     */
    public static ListedHosts read(final Path directory) {
        final Path file = file(directory);
        if (!Files.exists(file)) {
            return ListedHosts.NONE;
        }
        try {
            return parse(SmallFiles.read(file).lines().map(String::strip).toList());
        } catch (final IOException | IllegalArgumentException e) {
            throw new ServerException(
                    "the member list " + file + " cannot be read (" + FileErrors.describe(e, file)
                            + "); delete it, and check that the members' host names resolve to their current machines in"
                            + " DNS or /etc/hosts",
                    e);
        }
    }

    /**
     * Replaces the stored list.
     *
     * @param directory the member's data directory, or a staging copy of it.
     * @throws IOException if the file cannot be written, in which case the previous list remains.
     */
    public static void write(final Path directory, final ListedHosts list) throws IOException {
        Files.createDirectories(directory.resolve("cluster"));
        DurableFiles.replace(file(directory), text(list));
    }

    private static String text(final ListedHosts list) {
        final StringBuilder text =
                new StringBuilder(GENERATION).append(list.generation()).append('\n');
        list.hosts()
                .forEach((member, host) ->
                        text.append((member + " " + host).strip()).append('\n'));
        return text.append(END).append('\n').toString();
    }

    private static ListedHosts parse(final List<String> lines) {
        if (lines.size() < 2
                || !lines.getFirst().startsWith(GENERATION)
                || !lines.getLast().equals(END)) {
            throw new IllegalArgumentException("it is truncated");
        }
        final Map<Integer, String> hosts = new TreeMap<>();
        for (final String line : lines.subList(1, lines.size() - 1)) {
            final int space = line.indexOf(' ');
            final String member = space < 0 ? line : line.substring(0, space);
            hosts.put(Integer.parseInt(member), space < 0 ? "" : line.substring(space + 1));
        }
        return new ListedHosts(Long.parseLong(lines.getFirst().substring(GENERATION.length())), hosts);
    }

    private static Path file(final Path directory) {
        return directory.resolve("cluster").resolve(NAME);
    }
}
