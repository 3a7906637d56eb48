package io.stowage.server.cluster.start;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.join.JoinGate;
import io.stowage.server.cluster.lifecycle.LeaderSuspicion;
import io.stowage.server.cluster.lifecycle.LeaderSuspicion.Verdict;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a follower's {@link LeaderConnection} on a thread that sleeps until the connection ends. Thread-safe. */
final class LeaderExitWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LeaderExitWatch.class);
    private static final long RETRY_DELAY_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    /** If the leader's machine does not report the closed UDP port, silence for this part of the election timeout counts. */
    private static final int PROBE_TIMEOUT_DIVISOR = 4;

    record Leader(int member, long term) {}

    private final ClusterMemberContext ctx;
    private final MemberNameResolver names;
    private final JoinGate gate;
    private final PeriodicTask task;
    private int ownTlsPort;
    private volatile @Nullable Leader followed;
    private volatile @Nullable Leader ended;
    private volatile @Nullable LeaderConnection connection;

    LeaderExitWatch(
            final ClusterMemberContext ctx,
            final MemberNameResolver names,
            final JoinGate gate,
            final ErrorHandler errors) {
        this.ctx = ctx;
        this.names = names;
        this.gate = gate;
        task = new PeriodicTask("stowage-leader-watch", RETRY_DELAY_MS, this::run, errors);
    }

    /** Starts the thread. Without this call, no leader is ever reported. */
    void start(final int tlsPort) {
        ownTlsPort = tlsPort;
        task.start();
    }

    /** Sets the leader to watch, or null for none. */
    void follow(final @Nullable Leader leader) {
        followed = leader;
        ended = null;
        CloseHelper.close(connection);
        task.wake();
    }

    /** Returns whether the process of this leader has ended. Does not allocate. */
    boolean hasEnded(final Leader leader) {
        final Leader reported = ended;
        return reported != null && reported.term() == leader.term();
    }

    private void run() {
        final Leader leader = followed;
        if (leader == null) {
            return;
        }
        final InetAddress address = names.address(leader.member());
        final int tlsPort = MemberLeadership.tlsPortOf(ctx, leader.member(), ownTlsPort);
        if (address == null || tlsPort <= 0 || tlsPort > Character.MAX_VALUE || hasEnded(leader)) {
            return;
        }
        final int consensusPort = ctx.members().member(leader.member()).consensusPort();
        try (LeaderConnection opened = new LeaderConnection(
                new InetSocketAddress(address, tlsPort),
                gate.newProbe(new InetSocketAddress(address, consensusPort)),
                ctx.elections().electionTimeoutNs() / PROBE_TIMEOUT_DIVISOR)) {
            connection = opened;
            watch(leader, opened);
        } catch (final IOException | UnsupportedAddressTypeException unreachable) {
            LOGGER.debug("cannot probe member {}", leader.member(), unreachable);
        }
    }

    /** Returns when the leader has changed or ended, or cannot be watched now. The next run looks up its address again. */
    private void watch(final Leader leader, final LeaderConnection opened) {
        final LeaderSuspicion suspicion = new LeaderSuspicion(System.nanoTime());
        while (isFollowed(leader)) {
            final Verdict before = suspicion.verdict();
            opened.connect(suspicion);
            if (suspicion.verdict() != before && isFollowed(leader)) {
                report(leader, suspicion.verdict());
            }
            if (suspicion.verdict() != Verdict.WATCHED) {
                return;
            }
            opened.awaitEnd();
            final long delayNs = suspicion.nextDelayNs(System.nanoTime());
            if (delayNs > 0) {
                task.pause(TimeUnit.NANOSECONDS.toMillis(delayNs));
            }
        }
    }

    private boolean isFollowed(final Leader leader) {
        final Leader current = followed;
        return current != null && current.term() == leader.term() && !task.isEnded();
    }

    private void report(final Leader leader, final Verdict verdict) {
        switch (verdict) {
            case WATCHED -> LOGGER.info("watching the process of member {} through its TLS port", leader.member());
            case UNWATCHED ->
                LOGGER.info(
                        "the TLS port of member {} is unreachable; its failure would take the election timeout",
                        leader.member());
            case ENDED -> {
                ended = leader;
                ctx.media().wakeups().onControlActivity();
                LOGGER.info(
                        "member {} refuses connections and answers no probe: starting an election", leader.member());
            }
        }
    }

    @Override
    public void close() {
        task.end();
        follow(null);
        task.close(CLOSE_TIMEOUT_MS);
    }
}
