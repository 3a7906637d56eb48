package io.stowage.server.cluster.log;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.stowage.server.PeriodicTask;
import io.stowage.server.ServerException;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.cluster.session.MemberCredentials;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a member that starts can get from what it has to what the others have. The others remove what their snapshots cover; a
 * member whose log ends before theirs begins would ask for ever for what nobody has, and Aeron Cluster would not say so.
 *
 * <p>Asks the archives of the other members until it is settled, on a thread of its own.
 */
public final class LogReach implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogReach.class);
    private static final String THREAD_NAME = "stowage-log-reach";
    private static final long ASK_INTERVAL_MS = 1_000;
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long CLOSE_TIMEOUT_MS = 20_000;

    private final ClusterMemberContext ctx;
    private final Supplier<AeronArchive.Context> archive;
    private final long end;
    private final Consumer<ServerException> onUnreachable;
    private final PeriodicTask task = new PeriodicTask(THREAD_NAME, ASK_INTERVAL_MS, this::look, this::onError);
    private boolean isWarned;

    private LogReach(
            final ClusterMemberContext ctx,
            final Supplier<AeronArchive.Context> archive,
            final long end,
            final Consumer<ServerException> onUnreachable) {
        this.ctx = ctx;
        this.archive = archive;
        this.end = end;
        this.onUnreachable = onUnreachable;
    }

    /**
     * Looks at what this member has, before its consensus module starts.
     *
     * @param archive how to reach the member's own, which runs.
     * @return position up to which it has the log; 0 where it has none.
     * @throws ServerException if it has not all that a start needs.
     */
    public static long requireWhole(
            final Supplier<AeronArchive.Context> archive, final File clusterDirectory, final ClusterMemberContext ctx) {
        if (isEmpty(clusterDirectory)) {
            return 0;
        }
        try (AeronArchive own = AeronArchive.connect(archive.get());
                RecordingLog recordings = new RecordingLog(clusterDirectory, false)) {
            final RecordingLog.Entry term = recordings.findLastTerm();
            if (term == null) {
                return 0;
            }
            final long recordingId = recordings.findLastTermRecordingId();
            final RecordingLog.Entry snapshot = recordings.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            final long needed = snapshot == null ? 0 : snapshot.logPosition;
            final long start = own.getStartPosition(recordingId);
            if (start > needed) {
                throw new ServerException("the log in " + ctx.directory() + " begins at position " + start
                        + ", but this member has no snapshot there (its newest is at " + needed + "): " + remedy(ctx));
            }
            final long end = own.getMaxRecordedPosition(recordingId);
            if (end < Math.max(needed, term.termBaseLogPosition) || isEmpty(own, recordings, needed)) {
                throw new ServerException("this member's latest entries are missing from "
                        + ctx.directory().resolve("archive") + ", as after a power loss with journal.sync = process: "
                        + remedy(ctx));
            }
            return end;
        } catch (final ArchiveException e) {
            if (e.errorCode() != ArchiveException.UNKNOWN_RECORDING) {
                throw e;
            }
            throw new ServerException(
                    "the log of this member is not in " + ctx.directory().resolve("archive") + " (" + e.getMessage()
                            + "): " + remedy(ctx),
                    e);
        }
    }

    /** Whether a member has never taken part. */
    public static boolean isEmpty(final File clusterDirectory) {
        return !new File(clusterDirectory, RecordingLog.RECORDING_LOG_FILE_NAME).exists();
    }

    /** Whether a part of the snapshot at this position, the consensus module's or the engine's, has nothing in it. */
    private static boolean isEmpty(final AeronArchive archive, final RecordingLog recordings, final long position) {
        return recordings.entries().stream()
                .filter(entry -> entry.isValid
                        && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT
                        && entry.logPosition == position)
                .anyMatch(entry ->
                        archive.getStopPosition(entry.recordingId) == archive.getStartPosition(entry.recordingId));
    }

    /**
     * Starts to ask the others.
     *
     * @param archive       how to reach its own.
     * @param end           position up to which it has the log.
     * @param onUnreachable told if the others begin after it.
     * @return to be closed before the media driver.
     */
    public static LogReach start(
            final ClusterMemberContext ctx,
            final Supplier<AeronArchive.Context> archive,
            final long end,
            final Consumer<ServerException> onUnreachable) {
        final LogReach reach = new LogReach(ctx, archive, end, onUnreachable);
        if (ctx.members().size() > 1) {
            reach.task.start();
            reach.task.wake();
        }
        return reach;
    }

    private void look() {
        if (isSettled()) {
            task.end();
        }
    }

    private void onError(final Throwable error) {
        LOGGER.warn(
                "could not ask the other members whether they have the log that this member needs; retrying", error);
    }

    /**
     * Whether there is nothing more to ask: the others have what this member needs, or it follows, or it was told that it cannot. As long as
     * only some begin after its log, those that lead may be among them, and the rest may cut theirs.
     */
    private boolean isSettled() {
        final List<String> beyond = new ArrayList<>();
        int answers = 0;
        for (final MemberEndpoints.Member member : ctx.members().members()) {
            if (member.id() == ctx.memberId() || task.isEnded()) {
                continue;
            }
            final RecordedLog log = RecordedLog.ask(
                    ctx.media().aeronDirectoryName(),
                    member.archive(),
                    ctx.members().member(ctx.memberId()).host(),
                    ANSWER_TIMEOUT_NS,
                    new MemberCredentials(ctx.clusterId(), ctx.memberId(), ctx.sessions()));
            answers += log == null ? 0 : 1;
            if (log != null && log.start() > end) {
                beyond.add("that of member " + member.id() + " begins at " + log.start());
            }
        }
        if (beyond.isEmpty() || task.isEnded()) {
            return answers > 0;
        }
        // Whoever follows has found what it needs, and what the others have removed since then it has.
        if (isFollowing()) {
            return true;
        }
        final boolean isHopeless = answers == beyond.size();
        tell(String.join(", ", beyond), isHopeless);
        return isHopeless;
    }

    /** Whether the log of this member has grown since its start. */
    private boolean isFollowing() {
        try (AeronArchive own = AeronArchive.connect(archive.get())) {
            return RecordedLog.in(own).end() > end;
        } catch (final AeronException busy) {
            return false;
        }
    }

    private void tell(final String beyond, final boolean isHopeless) {
        final String text = "this member has the log up to position " + end + ", and " + beyond + ": " + remedy(ctx);
        if (isHopeless) {
            onUnreachable.accept(new ServerException(text));
        } else if (!isWarned) {
            isWarned = true;
            LOGGER.warn("{}; it continues as long as another member is the leader", text);
        }
    }

    private static String remedy(final ClusterMemberContext ctx) {
        return "it cannot catch up by itself; move cluster, archive, journal and snapshots out of " + ctx.directory()
                + ", run 'stowage cluster replace-member " + ctx.memberId() + "' there, and start it again";
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
