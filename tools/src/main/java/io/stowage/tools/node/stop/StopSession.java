package io.stowage.tools.node.stop;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.StopRequest;
import io.stowage.client.blocking.StopResult;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Running;
import io.stowage.tools.drain.StopSet;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Sends the requests that check whether nodes may stop, and that take the cluster-wide lock for stopping them. It
 * retries during a leader failover. It also detects a lost lock, which the server would otherwise silently grant again.
 */
final class StopSession {
    /**
     * How long {@code node may-stop} and dry runs retry while the server is unreachable, as during a leader election.
     */
    static final long FAILOVER_MS = 60_000;

    /**
     * How long the server keeps a lock-free {@code may-stop} check after its last request. A killed command counts
     * towards the limit on concurrent checks for this long.
     */
    private static final long CHECK_MS = 20_000;

    private static final long MAX_HOLD_MS = TimeUnit.DAYS.toMillis(7);
    private static final long MIN_HOLD_MS = 10_000;
    private static final long FIRST_PAUSE_MS = 20;
    private static final long MAX_PAUSE_MS = 1_000;

    /**
     * How long to wait for an extent manager to count the extents that a stop would affect; the same as the server's
     * timeout.
     */
    private static final long COUNT_NS = TimeUnit.SECONDS.toNanos(30);

    private final BlockingOperator operator;
    private final Running running;
    private final long durationMs;
    private long retryTimeoutNs;
    private long owner = new SecureRandom().nextLong(1, Long.MAX_VALUE);
    private String holder;
    private boolean hasLock;
    private boolean isHolding;

    /** The holder that the lock may still show, because the request that replaces it has had no reply yet. */
    private String formerHolder;

    private boolean isInterrupted;
    private StopWaivers waivers = new StopWaivers();

    /**
     * Creates a session with a random lock ID, without contacting the server.
     *
     * @param command the command name that other operators see in the lock.
     * @param durationMs how long each request keeps the check or the lock.
     * @param retryTimeoutMs how long to retry while the server is unreachable.
     */
    StopSession(
            final BlockingOperator operator,
            final Running running,
            final String command,
            final long durationMs,
            final long retryTimeoutMs) {
        this.operator = operator;
        this.running = running;
        this.durationMs = durationMs;
        retryTimeoutNs = TimeUnit.MILLISECONDS.toNanos(retryTimeoutMs);
        holder = holder(command);
        formerHolder = holder;
    }

    /** Creates a session for checks that take no lock. */
    static StopSession forChecks(final BlockingOperator operator, final Running running) {
        return new StopSession(operator, running, "node may-stop", CHECK_MS, FAILOVER_MS);
    }

    /** Applies the waivers to all later requests. */
    StopSession with(final StopWaivers given) {
        waivers = given;
        return this;
    }

    StopWaivers waivers() {
        return waivers;
    }

    /** Returns the lock holder name for this user and machine, such as {@code ada@admin1: node roll}. */
    static String holder(final String command) {
        return holder(System.getProperty("user.name", "") + '@' + hostName(), command);
    }

    /** Builds a holder name in printable ASCII, truncating the user part to fit the protocol's name length. */
    static String holder(final String user, final String command) {
        final String plain = user.replaceAll("[^!-~]", "?");
        final String suffix = ": " + command;
        return plain.substring(0, Math.min(plain.length(), Protocol.MAX_NAME_LENGTH - suffix.length())) + suffix;
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (final UnknownHostException unresolved) {
            // Its message begins with the name that could not be resolved.
            return String.valueOf(unresolved.getMessage()).replaceFirst(":.*", "");
        }
    }

    /** Validates the value of {@code --hold}, and returns it in milliseconds. */
    static long holdMs(final CommandSpec spec, final double minutes) {
        final long ms = Math.round(minutes * TimeUnit.MINUTES.toMillis(1));
        if (ms < MIN_HOLD_MS || ms > MAX_HOLD_MS) {
            throw new ParameterException(spec.commandLine(), "--hold must be between 10 seconds and 7 days, as in 30m");
        }
        return ms;
    }

    /**
     * Formats the random number that identifies a lock's owner as the hexadecimal lock ID that operators pass to
     * commands.
     */
    static String id(final long owner) {
        return HexFormat.of().toHexDigits(owner);
    }

    /** Describes a lock's holder and expiry. */
    static String describe(final StopLock lock) {
        return "the stop lock is held by '" + lock.holder() + "' until " + deadline(lock.leftMs())
                + (lock.nodes() == 0 ? "" : ", with " + Text.count(lock.nodes(), "node") + " in maintenance");
    }

    /** Formats an expiry, as in {@code 2026-01-05T10:30:00Z (30 min from now)}. */
    static String deadline(final long leftMs) {
        return Instant.now().plusMillis(leftMs).truncatedTo(ChronoUnit.SECONDS) + " (" + Text.duration(leftMs)
                + " from now)";
    }

    String id() {
        return id(owner);
    }

    /** Returns whether the last reply confirmed that the nodes are held in maintenance. */
    boolean isHolding() {
        return isHolding;
    }

    Optional<StopLock> lock() {
        return call(state -> state.safety().stopLock());
    }

    /**
     * Takes over the ID of an existing lock for stopping nodes, so that this session's later requests renew or release
     * it. Sends nothing.
     */
    void adopt(final StopLock lock) {
        owner = lock.owner();
        formerHolder = lock.holder();
        hasLock = true;
        isHolding = lock.nodes() > 0;
    }

    /** Changes the command name that other operators see in the lock, from the next request on. */
    void rename(final String command) {
        holder = holder(command);
    }

    /**
     * Asks the server whether the nodes may stop, and polls until the answer is no longer pending. Depending on
     * {@code mode}, this also takes the cluster-wide lock and puts them in maintenance. Returns empty if a
     * {@code CHECK} is refused because too many are running; other refusals throw.
     */
    Optional<StopReport> awaitAnswer(final StopMode mode, final StopSet set) {
        final long startNs = System.nanoTime();
        for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
            final StopResult result = send(mode, set);
            if (!result.outcome().isOk()) {
                return Optional.empty();
            }
            if (result.answer() != StopAnswer.PENDING) {
                final StopReport report = call(state -> StopReport.of(state, set, result));
                if (!report.awaitsCount() || System.nanoTime() - startNs > COUNT_NS) {
                    return Optional.of(report);
                }
            }
            pause(pauseMs);
        }
    }

    /**
     * Asks the server once whether the nodes may stop. Depending on {@code mode}, this also takes or renews the lock
     * and puts them in maintenance. Throws if the lock was lost or the request is refused, except for BUSY in
     * {@code CHECK} mode, which is returned.
     */
    StopResult send(final StopMode mode, final StopSet set) {
        final StopRequest request = new StopRequest(
                owner,
                mode,
                durationMs,
                holder,
                set.domain(),
                set.domain() == 0 ? set.ids() : List.of(),
                waivers.allowsBlockedWrites());
        final StopResult result = call(state -> {
            requireLock(state);
            return state.safety().checkStop(request, waivers.ignoresUnexplained());
        });
        final Outcome outcome = result.outcome();
        if (outcome.reason() == Reason.STOP_LOCK_HELD) {
            throw new ToolException(lock().map(StopSession::describe).orElse("the stop lock was held a moment ago")
                    + "; try again later, or end it with 'stowage node unlock --force' if its holder is gone");
        } else if (!outcome.isOk() && (mode != StopMode.CHECK || outcome.result() != ResultCode.BUSY)) {
            throw new ToolException(outcome.text());
        }
        hasLock = mode != StopMode.CHECK;
        formerHolder = holder;
        isHolding = result.held();
        return result;
    }

    private void requireLock(final BlockingOperator state) {
        if (!hasLock) {
            return;
        }
        final StopLock lock = state.safety().stopLock().orElse(null);
        if (lock == null
                || lock.owner() != owner
                || !(lock.holder().equals(holder) || lock.holder().equals(formerHolder))) {
            hasLock = false;
            isHolding = false;
            // Switch to a new ID, so that this session's release cannot end a lock that another process took over.
            owner = new SecureRandom().nextLong(1, Long.MAX_VALUE);
            throw new ToolException("the stop lock was lost: "
                    + (lock == null ? "it has expired, or an operator has ended it" : describe(lock)));
        }
    }

    /**
     * Ends this session's check, releases its lock, and ends the maintenance that the lock kept nodes in. Returns false
     * if the request failed; all three then expire on their own.
     */
    boolean release() {
        try {
            call(state -> state.safety()
                    .checkStop(StopRequest.release(owner))
                    .outcome()
                    .orThrow());
            hasLock = false;
            isHolding = false;
            return true;
        } catch (final StowageException | ToolException unreachable) {
            return false;
        }
    }

    /**
     * Runs idempotent requests, retrying while the server does not reply. Throws on a refusal, or once the retry
     * timeout has passed. After an interrupt or such a timeout, later calls make only one attempt.
     */
    <T> T call(final Function<BlockingOperator, T> requests) {
        final long startNs = System.nanoTime();
        while (true) {
            try {
                return requests.apply(operator);
            } catch (final StowageException failure) {
                if (failure.result() != ResultCode.NULL_VAL) {
                    throw failure;
                } else if (System.nanoTime() - startNs > retryTimeoutNs) {
                    // The cleanup that follows must not wait as long again.
                    retryTimeoutNs = 0;
                    throw failure;
                }
                pause(MAX_PAUSE_MS / 4);
            }
        }
    }

    /**
     * Waits, and keeps the session open.
     *
     * @throws ToolException after Ctrl-C or SIGTERM.
     */
    void pause(final long ms) {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        do {
            // Clears the interrupt flag, which would otherwise close the connection that the cleanup needs.
            isInterrupted |= Thread.interrupted() || !running.shouldContinue();
            if (isInterrupted) {
                throw new ToolException("interrupted");
            }
            operator.poll();
            Progress.pause();
        } while (System.nanoTime() - endNs < 0 || Thread.currentThread().isInterrupted());
    }
}
