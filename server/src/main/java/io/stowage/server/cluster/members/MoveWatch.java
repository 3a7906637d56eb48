package io.stowage.server.cluster.members;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ServerException;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a member when a new member list assigns it another address. The others will contact it there, and its
 * replacement must not find it still running. A leader stops only once enough other members are reachable to elect a
 * successor immediately.
 */
public final class MoveWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MoveWatch.class);
    private static final long CHECK_INTERVAL_MS = 200;
    /** The delay before stopping, so that the client that set the list gets its reply. */
    private static final long LINGER_MS = 500;

    private static final long CLOSE_TIMEOUT_MS = 20_000;
    private static final int CHECKS_TO_REPORT = 25;
    private static final String NOTHING_TO_DO = "";

    private final ClusterMemberContext ctx;
    private final MemberNameResolver names;
    private final ReachableFollowers others;
    private final BooleanSupplier isLeader;
    private final Consumer<String> onMoved;
    private final String startedWith;
    private final @Nullable InetAddress startedAt;
    private final PeriodicTask task = PeriodicTask.shared(CHECK_INTERVAL_MS, this::check, this::onError);
    private int blockedChecks;

    /**
     * Creates the watch, and notes the member's current address so that a later move to another host can be detected.
     * Call before newer member lists are applied.
     *
     * @param names the resolver, which has the stored list and will receive newer ones.
     * @param onMoved called once, with the member's new host.
     * @throws ServerException if the stored list places the member on another machine, or at a host that does not
     *     resolve.
     */
    public MoveWatch(
            final ClusterMemberContext ctx,
            final MemberNameResolver names,
            final File clusterDirectory,
            final BooleanSupplier isLeader,
            final Consumer<String> onMoved) {
        this.ctx = ctx;
        this.names = names;
        this.others = new ReachableFollowers(clusterDirectory, ctx.elections().queryTimeoutNs());
        this.isLeader = isLeader;
        this.onMoved = onMoved;
        this.startedWith = names.list().host(ctx.memberId());
        this.startedAt = names.address(ctx.memberId());
        requireLocalAddress();
    }

    private void requireLocalAddress() {
        if (startedWith.isEmpty()) {
            return;
        }
        final long generation = names.list().generation();
        if (startedAt == null) {
            throw new ServerException("this member's host " + startedWith + " in the member list of generation "
                    + generation + " does not resolve; correct it in DNS or /etc/hosts");
        }
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.bind(new InetSocketAddress(startedAt, 0));
        } catch (final IOException elsewhere) {
            throw new ServerException(
                    "member " + ctx.memberId() + " has moved: the member list of generation " + generation
                            + " has it at "
                            + startedWith + ", which is not this machine; start it there, or move it back with"
                            + " 'stowage cluster members --set " + ctx.memberId() + "=HOST' and 'stowage cluster"
                            + " replace-member " + ctx.memberId() + "'",
                    elsewhere);
        }
    }

    /** Starts the watch and returns it. Close it before the consensus module. */
    public MoveWatch start() {
        task.start();
        return this;
    }

    private void check() {
        final String obstacle = hasMoved() ? obstacle() : NOTHING_TO_DO;
        if (obstacle != null) {
            report(obstacle);
        } else if (task.pause(LINGER_MS) && hasMoved()) {
            task.end();
            stopMember();
        }
    }

    /**
     * Treats an error in the periodic check as a failed name lookup, which is logged only if it persists. The check is
     * retried at the next interval.
     */
    private void onError(final Throwable error) {
        report("its host name cannot be resolved (" + error + ")");
    }

    /**
     * Returns whether both this member's host in the member list and its resolved address have changed since startup. A
     * DNS change alone is not a move.
     */
    private boolean hasMoved() {
        return !names.list().host(ctx.memberId()).equals(startedWith)
                && !Objects.equals(names.address(ctx.memberId()), startedAt);
    }

    /**
     * Returns why a member that was assigned another host cannot stop yet, or null if it can. Either the new host does
     * not resolve, or the member is the leader and too few others are reachable to elect a successor.
     */
    private @Nullable String obstacle() {
        final String host = names.host(ctx.memberId());
        if (names.address(ctx.memberId()) == null) {
            return "the host " + host
                    + " does not resolve, and this member continues until it does; correct it in DNS or /etc/hosts";
        }
        if (!isLeader.getAsBoolean()) {
            return null;
        }
        final int needed = ctx.members().size() / 2 + 1;
        final int reachable = others.ids().size();
        return reachable >= needed
                ? null
                : "it is due to move to " + host + ", and remains the leader until " + needed
                        + " other members are reachable to elect a new one (now " + reachable + "); start them";
    }

    private void stopMember() {
        final String host = names.host(ctx.memberId());
        LOGGER.info(
                "member {} stops here: the member list of generation {} has it at {}, and it listens at {}; seed it there"
                        + " with 'stowage cluster replace-member {}', and start it there",
                ctx.memberId(),
                names.list().generation(),
                host,
                startedAt,
                ctx.memberId());
        onMoved.accept(host);
    }

    /**
     * Logs {@code obstacle}, the reason why a member that was assigned another host cannot stop yet, once it has been
     * blocked for 25 checks in a row. An empty string resets the count. The delay lets followers be seen as reachable.
     */
    private void report(final String obstacle) {
        blockedChecks = NOTHING_TO_DO.equals(obstacle) ? 0 : blockedChecks + 1;
        if (blockedChecks == 0) {
            others.reset();
        } else if (blockedChecks == CHECKS_TO_REPORT) {
            LOGGER.warn(
                    "member {}, by the member list of generation {}: {}",
                    ctx.memberId(),
                    names.list().generation(),
                    obstacle);
        }
    }

    /** Stops watching for a change of this member's host, even if one is pending, and waits for a running check. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
