package io.stowage.server.host;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.TextReader;
import io.stowage.engine.Engine;
import io.stowage.server.HostContext;
import io.stowage.server.ServerException;
import io.stowage.server.StandaloneServer;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.lifecycle.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which data directory a host may start on. With the wrong one it would promise the same space twice, vote twice, or begin with
 * nothing. {@link #open} has the refusals that files tell; {@link #requireNothingLost} and {@link #requireSound} have those that take a server's
 * journal and its replayed state.
 *
 * <pre>
 *   journal.lock, journal.mark   who owns it, its cluster, the level of its rules
 *   journal, snapshots           the state of a server; of a member, its own copy
 *   cluster, archive             what a member's consensus module remembers; the recorded log and its snapshots
 *   limits.conf                  the limits that it was written with: {@link LimitsFile}
 *   given-away                   its state has gone to others
 *   member-number                whose it is; outside the folders that are copied to other members
 *   cluster/diverged             its state is not the log's; goes when that folder is replaced
 * </pre>
 */
public final class HostDirectory {
    /** What to do with a member whose state is not that of a majority. */
    public static final String DIVERGED_ADVICE =
            "reseed it from the other members with 'stowage cluster replace-member', or start it with"
                    + " only its configuration and secrets in the data directory";

    private static final Logger LOGGER = LoggerFactory.getLogger(HostDirectory.class);
    private static final String GIVEN_AWAY = "given-away";
    private static final String MEMBER_NUMBER = "member-number";
    private static final String DIVERGED = "cluster/diverged";

    private HostDirectory() {}

    /**
     * Takes the directory of a host, which is created if it is not there.
     *
     * @param opened keeps the lock, also where the directory is refused.
     * @throws ServerException                            if the host must not go on with it; the message names the way.
     * @throws io.stowage.server.journal.JournalException if it is in use, cannot be written, or is of a newer release.
     */
    static JournalDirectoryLock open(final HostContext<?> ctx, final ResourceStack opened) {
        final Path directory = ctx.directory();
        // The lock comes first: nothing else may be touched in a directory of another process.
        final JournalDirectoryLock lock = opened.keep(
                JournalDirectoryLock.acquire(directory, ctx.journal().epochClock()));
        requireNotGivenAway(directory);
        if (ctx instanceof ClusterMemberContext member) {
            requireNotOfServer(directory);
            claimForCluster(directory, lock, member.clusterId());
            requireNotOfOtherMember(directory, member.memberId());
            requireNotDiverged(directory);
        } else {
            requireNotOfMember(directory);
        }
        return lock;
    }

    /** Refuses a server's journal that has lost what was acknowledged; before anything is made of it. */
    public static void requireNothingLost(final Path directory, final Journal journal) {
        if (journal.lostSinceClose()) {
            throw new ServerException("the journal in " + directory + " ends at position "
                    + journal.recovery().position()
                    + " but was longer when it was closed: acknowledged commands are missing; restore its files"
                    + " from a backup, or remove the file journal.mark there to continue without them");
        }
    }

    /** Refuses the state that a server has replayed, before it writes anything. */
    public static void requireSound(final StandaloneServer.Context ctx, final Engine engine) {
        final Path directory = ctx.directory();
        if (engine.position() > 0 && !engine.isStarted()) {
            throw new ServerException("the journal in " + directory
                    + " does not begin with the start of a cluster; it belongs to another program, or its"
                    + " beginning is missing: restore it from a backup");
        }
        if (engine.isStarted() && ctx.startAfresh().length > 0) {
            throw new ServerException("the directory " + directory
                    + " already has a state and cannot be started afresh: start the server without that option, or"
                    + " choose an empty directory");
        }
        if (engine.isStarted()) {
            requireCluster(directory, new UUID(engine.clusterHigh(), engine.clusterLow()), ctx.clusterId());
        }
        requireSpace(directory, ctx.journal().minFreeBytes());
    }

    /** Whether a member, or a backup of a cluster, has its state there: true where a log of the cluster is known. */
    public static boolean hasClusterState(final Path directory) {
        return has(directory, "cluster/recording.log");
    }

    /** Whether a server that stands alone, or the journal of a member, has its state there: true where there is a journal or a snapshot. */
    public static boolean hasServerState(final Path directory) {
        return has(directory, "journal") || has(directory, "snapshots");
    }

    /** Notes that others go on with the state; nothing else of the directory changes. */
    public static void giveAway(final Path directory, final String to) throws IOException {
        DurableFiles.replace(directory.resolve(GIVEN_AWAY), to + "\n");
    }

    /**
     * Makes a directory a member's.
     *
     * @throws ServerException if it cannot be written.
     */
    public static void keepMemberNumber(final Path directory, final int member) {
        final Path file = directory.resolve(MEMBER_NUMBER);
        try {
            DurableFiles.keep(file, member + "\n");
        } catch (final IOException e) {
            throw numberFailed(file, e);
        }
    }

    /** The member that last ran on a directory; none if no member did, or its file cannot be read. */
    public static OptionalInt memberNumber(final Path directory) {
        try {
            return OptionalInt.of(Integer.parseInt(
                    TextReader.read(directory.resolve(MEMBER_NUMBER)).strip()));
        } catch (final IOException | NumberFormatException none) {
            return OptionalInt.empty();
        }
    }

    /** Keeps a member from another start on this state. A failure is only reported, for the member stops in any case. */
    public static void markDiverged(final Path directory, final String what) {
        final Path mark = directory.resolve(DIVERGED);
        try {
            DurableFiles.write(mark, what + '\n', StandardOpenOption.CREATE);
        } catch (final IOException e) {
            LOGGER.error("cannot write the marker file {}: {}; do not start this member again", mark, e.getMessage());
        }
    }

    private static void requireNotGivenAway(final Path directory) {
        final Path mark = directory.resolve(GIVEN_AWAY);
        if (Files.exists(mark)) {
            try {
                throw new ServerException("the state in " + directory + " was handed over to other servers ("
                        + TextReader.read(mark).strip()
                        + "), and running both would reserve the same space twice: start those instead. If they are"
                        + " permanently retired, remove " + mark);
            } catch (final IOException e) {
                throw new ServerException("the file " + mark + " cannot be read: " + e.getMessage(), e);
            }
        }
    }

    private static void requireNotOfMember(final Path directory) {
        if (hasClusterState(directory)) {
            throw new ServerException("the directory " + directory
                    + " belongs to a cluster member: start it with that member's configuration, or convert it to a"
                    + " standalone server: stowage cluster adopt --from " + directory + " --dir NEW");
        }
    }

    private static void requireNotOfServer(final Path directory) {
        final boolean wasMember = hasClusterState(directory) || has(directory, MEMBER_NUMBER);
        if (!wasMember && hasServerState(directory)) {
            throw new ServerException("the directory " + directory
                    + " holds the state of a standalone server, which a member would ignore: move it back, and"
                    + " convert it to a cluster there: stowage cluster adopt --from DIR --members LIST --dir NEW");
        }
    }

    /** A directory of no cluster yet becomes this one's; that of another is refused. */
    private static void claimForCluster(final Path directory, final JournalDirectoryLock lock, final UUID cluster) {
        final UUID found = new UUID(lock.mark().clusterHigh(), lock.mark().clusterLow());
        if (found.equals(new UUID(0, 0))) {
            lock.cluster(cluster.getMostSignificantBits(), cluster.getLeastSignificantBits());
        } else {
            requireCluster(directory, found, cluster);
        }
    }

    private static void requireCluster(final Path directory, final UUID found, final @Nullable UUID wanted) {
        if (wanted != null && !wanted.equals(found)) {
            throw new ServerException("the directory " + directory + " belongs to cluster " + found + ", not " + wanted
                    + "; choose that cluster's directory, or correct the configured cluster");
        }
    }

    /** Under another number its votes and its log could count twice. A directory without a number, or without what a member remembers, is nobody's. */
    private static void requireNotOfOtherMember(final Path directory, final int member) {
        final Path file = directory.resolve(MEMBER_NUMBER);
        if (!Files.exists(file) || !(has(directory, "cluster") || has(directory, "archive"))) {
            return;
        }
        try {
            final String found = TextReader.read(file).strip();
            if (!found.equals(Integer.toString(member))) {
                throw new ServerException("the directory " + directory + " belongs to member " + found
                        + ", not to member "
                        + member + " (" + file + "): as another member it could vote twice; correct the number, or give"
                        + " member " + member + " a directory of its own");
            }
        } catch (final IOException e) {
            throw numberFailed(file, e);
        }
    }

    private static void requireNotDiverged(final Path directory) {
        final Path mark = directory.resolve(DIVERGED);
        if (!Files.exists(mark)) {
            return;
        }
        String what;
        try {
            what = TextReader.read(mark).strip();
        } catch (final IOException e) {
            what = "this cannot be read: " + e.getMessage() + "; " + DIVERGED_ADVICE;
        }
        throw new ServerException(
                "this member stopped because its state cannot be trusted: " + what + " (" + mark + ')');
    }

    /** A mapped file that finds no block takes the process down, and the first batch of a run is written before anything is reserved. */
    private static void requireSpace(final Path directory, final long neededBytes) {
        final long free;
        try {
            free = Files.getFileStore(directory).getUsableSpace();
        } catch (final IOException e) {
            throw new ServerException(
                    "the free space of " + directory + " cannot be read (" + e + "); check the file system", e);
        }
        if (free < neededBytes) {
            throw new ServerException("the disk of " + directory + " has " + free + " bytes free, but " + neededBytes
                    + " are needed to start (journal.min-free-bytes): free space and start again; nothing was changed");
        }
    }

    private static boolean has(final Path directory, final String name) {
        return Files.exists(directory.resolve(name));
    }

    private static ServerException numberFailed(final Path file, final IOException e) {
        return new ServerException(
                "the file " + file + ", which identifies the owner of this directory, cannot be read or written ("
                        + e.getMessage() + "); check permissions and free space",
                e);
    }
}
