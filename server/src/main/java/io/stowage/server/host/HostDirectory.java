package io.stowage.server.host;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.SmallFiles;
import io.stowage.engine.Engine;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.StorageStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalInt;
import java.util.UUID;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a host may start on a data directory. On the wrong one, it would reserve the same space twice, vote
 * twice, or start with an empty state. {@link #open} has the checks that need only the files;
 * {@link #requireNothingLost} and {@link #requireValidState} check a server's journal and replayed state.
 *
 * <pre>
 *   journal.lock, journal.mark   owning process, cluster ID and feature level
 *   journal, snapshots           a server's state, or a member's local copy
 *   cluster, archive             a member's consensus state; the recorded log and its snapshots
 *   limits.conf                  the limits that the state was written with: {@code LimitsFile}
 *   history, last-backup         a server's random ID for backups; a file with the time of the last backup
 *   given-away                   marks a state that was handed over to other servers
 *   member-number                the member's ID; outside the directories that are copied to other members
 *   cluster/diverged             marks a state that does not match the log; removed with its directory
 * </pre>
 */
public final class HostDirectory {
    /** Advice for the operator of a member whose state differs from the majority's. */
    public static final String DIVERGED_ADVICE =
            "reseed it from the other members with 'stowage cluster replace-member', or start it with"
                    + " only its configuration and secrets in the data directory";

    private static final Logger LOGGER = LoggerFactory.getLogger(HostDirectory.class);
    static final String LAST_BACKUP = "last-backup";
    private static final String HISTORY = "history";
    private static final String GIVEN_AWAY = "given-away";
    private static final String MEMBER_NUMBER = "member-number";
    private static final String DIVERGED = "cluster/diverged";

    private HostDirectory() {}

    /**
     * Locks and validates a server's data directory, creating it if missing.
     *
     * @param opened receives the lock for closing, even if the directory is then refused.
     * @throws ServerException if the server must not use the directory; the message gives the remedy.
     * @throws io.stowage.server.journal.JournalException if it is in use, is not writable, or was written by a newer
     *     release.
     */
    static JournalDirectoryLock open(final HostContext<?> ctx, final ResourceStack opened) {
        final Path directory = ctx.directory();
        // Lock first: nothing may be touched in a directory that another process is using.
        final JournalDirectoryLock lock = opened.keep(
                JournalDirectoryLock.acquire(directory, ctx.journal().epochClock()));
        requireNotHandedOver(directory);
        final HostContext.Membership member = ctx.membership();
        if (member != null) {
            requireNoServerState(directory);
            claimForCluster(directory, lock, member.clusterId());
            requireSameMember(directory, member.memberId());
            requireNotDiverged(directory);
        } else {
            requireNoClusterState(directory);
        }
        if (!hasClusterState(directory) && (lock.isCopy() || !hasServerState(directory))) {
            IoUtil.deleteIfExists(directory.resolve(HISTORY).toFile());
            IoUtil.deleteIfExists(directory.resolve(LAST_BACKUP).toFile());
        }
        return lock;
    }

    /** Returns a text that changes when the state is restored or begins empty. All members have the same. */
    public static String history(final Path directory) {
        final Path file = directory.resolve(hasClusterState(directory) ? "cluster/identity" : HISTORY);
        try {
            if (file.endsWith(HISTORY) && Files.notExists(file)) {
                DurableFiles.replace(file, UUID.randomUUID() + "\n");
            }
            return Files.exists(file) ? SmallFiles.read(file).strip() : "restore 00000000\norigin 00000000";
        } catch (final IOException e) {
            throw numberFailed(file, e);
        }
    }

    static void saveBackupTime(final Path directory, final StorageStatus status) {
        try {
            if (status.lastBackupMs.get() != 0) {
                DurableFiles.replaceIfChanged(directory.resolve(LAST_BACKUP), status.lastBackupMs.get() + "\n");
            }
        } catch (final IOException e) {
            LOGGER.debug("the time of the last backup was not saved", e);
        }
    }

    /**
     * Throws if a server's journal is shorter than when it was last closed, so that acknowledged commands are missing.
     * Call before the journal is used.
     */
    public static void requireNothingLost(final Path directory, final Journal journal) {
        if (journal.lostSinceClose()) {
            throw new ServerException("the journal in " + directory + " ends at position "
                    + journal.recovery().position()
                    + " but was longer when it was closed: acknowledged commands are missing; restore its files"
                    + " from a backup, or remove the file journal.mark there to continue without them");
        }
    }

    /**
     * Throws if a server's replayed state is invalid or contradicts its settings, or if the disk is too full. Call
     * before the server writes anything.
     */
    public static void requireValidState(
            final HostContext<?> ctx,
            final Engine engine,
            final @Nullable UUID expectedCluster,
            final boolean startsAfresh) {
        final Path directory = ctx.directory();
        if (engine.position() > 0 && !engine.isStarted()) {
            throw new ServerException("the journal in " + directory
                    + " does not begin with the start of a cluster; it belongs to another program, or its"
                    + " beginning is missing: restore it from a backup");
        }
        if (engine.isStarted() && startsAfresh) {
            throw new ServerException("the directory " + directory
                    + " already has a state and cannot be started afresh: start the server without that option, or"
                    + " choose an empty directory");
        }
        if (engine.isStarted()) {
            requireCluster(directory, new UUID(engine.clusterHigh(), engine.clusterLow()), expectedCluster);
        }
        requireSpace(directory, ctx.journal().minFreeBytes());
    }

    /** Returns whether the directory holds the replicated log of a member or of a cluster backup. */
    public static boolean hasClusterState(final Path directory) {
        return has(directory, "cluster/recording.log");
    }

    /** Returns whether the directory holds a journal or snapshots, of either a standalone server or a member. */
    public static boolean hasServerState(final Path directory) {
        return has(directory, "journal") || has(directory, "snapshots");
    }

    /**
     * Writes a marker file that prevents any server from starting on this directory, because its state was handed over
     * to the servers described by {@code to}. Nothing else in the directory changes.
     */
    public static void markHandedOver(final Path directory, final String to) throws IOException {
        DurableFiles.replace(directory.resolve(GIVEN_AWAY), to + "\n");
    }

    /**
     * Writes the member's ID into its data directory, so that no other member can start on it.
     *
     * @throws ServerException if the file cannot be written.
     */
    public static void writeMemberNumber(final Path directory, final int member) {
        final Path file = directory.resolve(MEMBER_NUMBER);
        try {
            DurableFiles.replaceIfChanged(file, member + "\n");
        } catch (final IOException e) {
            throw numberFailed(file, e);
        }
    }

    /** Returns the ID of the member that last ran on the directory; empty if none did or the file is unreadable. */
    public static OptionalInt memberNumber(final Path directory) {
        final long member = number(directory.resolve(MEMBER_NUMBER));
        return member < 0 ? OptionalInt.empty() : OptionalInt.of((int) member);
    }

    static long number(final Path file) {
        try {
            return Long.parseLong(SmallFiles.read(file).strip());
        } catch (final IOException | NumberFormatException none) {
            return -1;
        }
    }

    /**
     * Writes a marker file, with the explanation {@code what}, that prevents a member from restarting on a state that
     * differs from the others'. A failure is only logged, because the member stops anyway.
     */
    public static void markDiverged(final Path directory, final String what) {
        final Path mark = directory.resolve(DIVERGED);
        try {
            DurableFiles.write(mark, what + '\n', StandardOpenOption.CREATE);
        } catch (final IOException e) {
            LOGGER.error(
                    "cannot write the marker file {}: {}; do not start this member again",
                    mark,
                    FileErrors.describe(e));
        }
    }

    private static void requireNotHandedOver(final Path directory) {
        final Path mark = directory.resolve(GIVEN_AWAY);
        if (Files.exists(mark)) {
            try {
                throw new ServerException("the state in " + directory + " was handed over to other servers ("
                        + SmallFiles.read(mark).strip()
                        + "), and running both would reserve the same space twice: start those instead. If they are"
                        + " permanently retired, remove " + mark);
            } catch (final IOException e) {
                throw new ServerException("the file " + mark + " cannot be read: " + FileErrors.describe(e, mark), e);
            }
        }
    }

    private static void requireNoClusterState(final Path directory) {
        if (hasClusterState(directory)) {
            throw new ServerException("the directory " + directory
                    + " belongs to a cluster member: start it with that member's configuration, or convert it to a"
                    + " standalone server: stowage cluster adopt --from " + directory + " --dir NEW");
        }
    }

    private static void requireNoServerState(final Path directory) {
        final boolean wasMember = hasClusterState(directory) || has(directory, MEMBER_NUMBER);
        if (!wasMember && hasServerState(directory)) {
            throw new ServerException("the directory " + directory
                    + " holds the state of a standalone server, which a member would ignore: move it back, and"
                    + " convert it to a cluster there: stowage cluster adopt --from DIR --members LIST --dir NEW");
        }
    }

    /** Records the cluster ID in a directory that has none yet. Throws if it belongs to another cluster. */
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

    /**
     * Throws if the directory belongs to another member, whose votes and log could then count twice. A directory
     * without a member ID or without consensus state has no owner.
     */
    private static void requireSameMember(final Path directory, final int member) {
        final Path file = directory.resolve(MEMBER_NUMBER);
        if (!Files.exists(file) || !(has(directory, "cluster") || has(directory, "archive"))) {
            return;
        }
        try {
            final String found = SmallFiles.read(file).strip();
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
            what = SmallFiles.read(mark).strip();
        } catch (final IOException e) {
            what = "this cannot be read: " + FileErrors.describe(e) + "; " + DIVERGED_ADVICE;
        }
        throw new ServerException(
                "this member stopped because its state cannot be trusted: " + what + " (" + mark + ')');
    }

    /**
     * Throws if the disk has too little free space. Writing to a mapped file on a full disk crashes the process, and
     * the first batch of a run is written before any space is reserved.
     */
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
                        + FileErrors.describe(e, file) + "); check permissions and free space",
                e);
    }
}
