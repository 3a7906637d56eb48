package io.stowage.server;

import io.stowage.codecs.wire.TextReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tells the data directory of a server that stands alone from that of a member of a cluster, and from one whose state was given to others. What would go on with
 * the wrong one would promise the same space twice, or begin with nothing.
 */
public final class DirectoryOwner {
    /** There once the state has gone elsewhere: says where to. */
    private static final String GIVEN_AWAY = "given-away";

    /** Every member leaves it, with its number. */
    private static final String OF_MEMBER = "member-number";

    private DirectoryOwner() {}

    /**
     * Refuses a directory that no server may go on with.
     *
     * @throws ServerException that names the way.
     */
    static void requireServer(final Path directory) {
        requireKept(directory);
        if (hasClusterState(directory)) {
            throw new ServerException("the directory " + directory
                    + " is that of a member of a cluster: start it with the configuration of"
                    + " that member, or make a server of its state: stowage cluster adopt --from " + directory
                    + " --dir NEW");
        }
    }

    /**
     * Refuses a directory that no member may go on with.
     *
     * @throws ServerException that names the way.
     */
    public static void requireMember(final Path directory) {
        requireKept(directory);
        final boolean wasMember = hasClusterState(directory) || Files.exists(directory.resolve(OF_MEMBER));
        if (!wasMember && hasServerState(directory)) {
            throw new ServerException("the directory " + directory
                    + " holds the state of a server that stood alone, and a member would begin"
                    + " without it: put it back where it was, and make members of it there: stowage cluster adopt --from DIR"
                    + " --members LIST --dir NEW");
        }
    }

    private static void requireKept(final Path directory) {
        final Path mark = directory.resolve(GIVEN_AWAY);
        if (Files.exists(mark)) {
            try {
                throw new ServerException("the state in " + directory + " was given to others ("
                        + TextReader.read(mark).strip()
                        + "), and both would promise the same space: start those. If they were given up for good, remove "
                        + mark);
            } catch (final IOException e) {
                throw new ServerException("the file " + mark + " cannot be read: " + e.getMessage(), e);
            }
        }
    }

    /** Whether a member, or a backup of a cluster, has its state there: true where a log of the cluster is known. */
    public static boolean hasClusterState(final Path directory) {
        return Files.exists(directory.resolve("cluster").resolve("recording.log"));
    }

    /** Whether a server that stands alone, or the journal of a member, has its state there: true where there is a journal or a snapshot. */
    public static boolean hasServerState(final Path directory) {
        return Files.exists(directory.resolve("journal")) || Files.exists(directory.resolve("snapshots"));
    }

    /**
     * Notes that others go on with the state.
     *
     * @param directory whose state was copied; nothing else of it changes.
     * @throws IOException if it cannot be written.
     */
    public static void giveAway(final Path directory, final String to) throws IOException {
        DurableFiles.replace(directory.resolve(GIVEN_AWAY), to + "\n");
    }
}
