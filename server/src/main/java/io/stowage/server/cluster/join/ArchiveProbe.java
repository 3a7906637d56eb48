package io.stowage.server.cluster.join;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.cluster.session.MemberCredentials;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.lifecycle.PeriodicTask;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.agrona.ErrorHandler;

/**
 * Queries selected members' archives for the range of the log that they retain, while this member has no leader. It is
 * apart from the other queries, because an unresponsive archive blocks it for seconds.
 */
final class ArchiveProbe implements AutoCloseable {
    private static final long INTERVAL_MS = 2_000;
    private static final long REPLY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long CLOSE_TIMEOUT_MS = 20_000;

    private final ClusterMemberContext ctx;
    private final IntPredicate isWanted;
    private final Map<Integer, RecordedLog> logs = new ConcurrentHashMap<>();
    private final PeriodicTask task;

    ArchiveProbe(final ClusterMemberContext ctx, final IntPredicate isWanted, final ErrorHandler errors) {
        this.ctx = ctx;
        this.isWanted = isWanted;
        task = PeriodicTask.shared(INTERVAL_MS, this::queryArchives, errors);
    }

    void start() {
        task.start();
    }

    /**
     * Returns the log range that each other member's archive retains, by member ID. Members that were skipped or did
     * not reply in the latest round are omitted.
     */
    Map<Integer, RecordedLog> logs() {
        return Map.copyOf(logs);
    }

    private void queryArchives() {
        for (final MemberEndpoints.Member member :
                ctx.members().without(ctx.memberId()).members()) {
            final RecordedLog log = task.isEnded() || !isWanted.test(member.id())
                    ? null
                    : RecordedLog.query(RecordedLog.remoteContext(
                                    ctx.media().aeronDirectoryName(),
                                    member.archive(),
                                    ctx.members().member(ctx.memberId()).host(),
                                    REPLY_TIMEOUT_NS)
                            .credentialsSupplier(
                                    new MemberCredentials(ctx.clusterId(), ctx.memberId(), ctx.sessions())));
            logs.compute(member.id(), (id, old) -> log);
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
