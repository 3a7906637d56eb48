package io.stowage.server.cluster.status;

import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.host.Host;
import io.stowage.server.lifecycle.DiskProbe;
import io.stowage.server.lifecycle.HostFailedException;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.tls.TlsListener;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends this member's status to the others, and collects theirs. Its thread never touches the disk, so it also reports a disk that hangs,
 * and stops the member if that lasts. */
public final class StatusExchange implements AutoCloseable {
    /** Decides by the schema version of a member's report whether that member takes part. */
    @FunctionalInterface
    public interface VersionCheck {
        boolean accepts(int member, int schemaVersion);
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(StatusExchange.class);
    private static final long POLL_INTERVAL_MS = 100;
    private static final long REPORT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * How many liveness timeouts a flush may hang before the member stops. This leaves time to transfer leadership, and
     * for {@code stowage health} to show the fault.
     */
    private static final int LIVENESS_TIMEOUTS_TO_EXIT = 6;

    private static final long RETRY_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final ClusterMemberContext ctx;
    private final MemberStatuses statuses;
    private final VersionCheck versions;
    private final BooleanSupplier isJoined;
    private final LongSupplier logPosition;
    private final @Nullable TlsListener tls;
    private final BooleanSupplier isEncrypted;
    private final String serverName;
    private final DiskProbe probe;
    private final LogDisk disk;
    private final PeriodicTask task;
    private volatile @Nullable StatusChannel channel;
    private long nextReportNs = System.nanoTime();
    private boolean hasFailed;

    private StatusExchange(
            final ClusterMemberContext ctx,
            final Host host,
            final MemberStatuses statuses,
            final VersionCheck versions,
            final BooleanSupplier isJoined,
            final LongSupplier logPosition) {
        this.ctx = ctx;
        this.statuses = statuses;
        this.versions = versions;
        this.isJoined = isJoined;
        this.logPosition = logPosition;
        tls = host.tls();
        isEncrypted = host.status()::requiresEncryption;
        final String configured = ctx.config().text(Key.TLS_MEMBER_NAME).strip();
        serverName = configured.isEmpty() ? ctx.members().member(ctx.memberId()).host() : configured;
        probe = host.diskProbe();
        disk = new LogDisk(ctx.directory());
        task = new PeriodicTask("stowage-member-status", POLL_INTERVAL_MS, this::exchange, host.errors());
    }

    /**
     * Starts to measure this member's disk and to exchange status reports with the other members. Call after the TLS
     * listener has opened, and close the result before the media driver.
     */
    public static StatusExchange start(
            final ClusterMemberContext ctx,
            final Host host,
            final MemberStatuses statuses,
            final VersionCheck versions,
            final BooleanSupplier isJoined,
            final LongSupplier logPosition) {
        final StatusExchange exchange = new StatusExchange(ctx, host, statuses, versions, isJoined, logPosition);
        exchange.probe.measureWith(exchange.disk);
        exchange.task.start();
        return exchange;
    }

    private void exchange() {
        try {
            final StatusChannel open = channel;
            if (open != null && open.poll(this::onFrame)) {
                open.sendLocally(() -> StatusFrame.encode(ctx.clusterId(), statuses.current(System.nanoTime())));
            } else {
                disconnect();
            }
            final long nowNs = System.nanoTime();
            if (nowNs - nextReportNs >= 0) {
                nextReportNs = nowNs + REPORT_INTERVAL_NS;
                report(nowNs);
                hasFailed = false;
            }
        } catch (final AeronException e) {
            if (!hasFailed && !task.isEnded()) {
                LOGGER.warn("cannot exchange status reports with the other members; retrying: {}", e.getMessage());
            }
            hasFailed = true;
            disconnect();
            task.pause(RETRY_MS);
        }
    }

    private void report(final long nowNs) {
        final MemberStatus own = new MemberStatus(
                ctx.memberId(),
                isJoined.getAsBoolean(),
                logPosition.getAsLong(),
                0,
                0,
                disk.freeBytes(),
                ctx.journal().minFreeBytes(),
                disk.latency().micros(nowNs),
                disk.latency().isSlow(nowNs),
                tls == null ? 0 : tls.expiry().toEpochMilli(),
                tls != null && !tls.isCertifiedFor(serverName),
                disk.possibleLossMs(),
                isEncrypted.getAsBoolean());
        final long blockedNs = probe.blockedNs(nowNs);
        if (blockedNs / LIVENESS_TIMEOUTS_TO_EXIT > ctx.media().livenessTimeoutNs()) {
            task.end();
            throw new HostFailedException(
                    "a flush to the disk of " + ctx.directory() + " has not completed in "
                            + TimeUnit.NANOSECONDS.toSeconds(blockedNs)
                            + " s; repair the disk, then restart the member",
                    null);
        }
        statuses.accept(own, nowNs);
        statuses.samplePosition(nowNs);

        final StatusChannel open = Objects.requireNonNullElseGet(channel, () -> new StatusChannel(ctx));
        channel = open;
        open.send(StatusFrame.encode(ctx.clusterId(), List.of(own)), System.nanoTime());
    }

    private void onFrame(final DirectBuffer buffer, final int offset, final int length, final Header ignored) {
        final MemberStatus status = StatusFrame.decode(ctx.clusterId(), buffer, offset, length);
        if (status != null
                && status.member() != ctx.memberId()
                && ctx.members().indexOf(status.member()) >= 0
                && versions.accepts(status.member(), StatusFrame.schemaVersion(buffer, offset))) {
            statuses.accept(status, System.nanoTime());
        }
    }

    private void disconnect() {
        CloseHelper.close(channel);
        channel = null;
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
        disconnect();
        disk.close();
    }
}
