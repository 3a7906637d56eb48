package io.stowage.tools.node.stop;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.StopResult;
import io.stowage.codecs.Health;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Lines;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.drain.StopSet;
import io.stowage.tools.node.stop.RollLog.Event;
import io.stowage.tools.node.stop.StopCheck.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Performs a rolling restart, one group of nodes at a time. Throughout, it holds the stop lock, which lets only one
 * operator at a time take nodes down. Every wait renews the lock, and aborts the restart if the lock was lost.
 */
final class Roll {
    /**
     * The command name recorded in the cluster's stop lock after a rolling restart has failed. A resumed restart takes
     * over only a lock with this name.
     */
    static final String STOPPED = "node roll (stopped)";

    private static final long FIRST_PAUSE_MS = 50;
    private static final long MAX_PAUSE_MS = 2_000;

    private final StopSession session;
    private final Supplier<Quorum> members;
    private final RollOptions options;
    private final RollLog log;

    /** The nodes of the current group. */
    private StopSet set = StopSet.EMPTY;

    private int failureStatus = ExitCode.FAILED;
    private boolean wasPermanentlyBlocked;

    Roll(final StopSession session, final Supplier<Quorum> members, final RollOptions options, final RollLog log) {
        this.session = session;
        this.members = members;
        this.options = options;
        this.log = log;
    }

    /**
     * Restarts the given groups of nodes in order, and returns the exit code.
     *
     * @param all all groups of the cluster.
     * @param isResumed whether to take over the lock and node maintenance that this user's failed rolling restart left.
     */
    int run(final List<RollGroup> groups, final List<RollGroup> all, final boolean isResumed) {
        boolean isHeld = isResumed && adopt(groups.getFirst());
        // Outside the try block: a refusal of the lock leaves nothing to clean up or to resume.
        long releasedMs = isHeld ? 0 : endHold();
        int next = 0;
        RollGroup group = groups.getFirst();
        try {
            if (!isHeld) {
                awaitRedundancy(group, releasedMs);
            }
            while (next < groups.size()) {
                group = groups.get(next);
                restart(group, isHeld);
                isHeld = false;
                next++;
                releasedMs = endHold();
                awaitRedundancy(group, releasedMs);
                log.print(Event.DONE, group, "done (" + next + " of " + groups.size() + ')');
            }
        } catch (final ToolException | StowageException failure) {
            stop(group, failure, next < groups.size() ? groups.get(next).reference(all) : "");
            return failureStatus;
        }
        log.print(Event.FINISHED, null, "the roll is complete" + release());
        return ExitCode.OK;
    }

    /**
     * Takes over the lock left by this user's failed rolling restart, if there is one. Returns whether that lock still
     * keeps this group's nodes in maintenance.
     */
    private boolean adopt(final RollGroup group) {
        final StopLock lock = session.lock().orElse(null);
        if (lock == null || !lock.holder().equals(StopSession.holder(STOPPED))) {
            return false;
        }
        session.adopt(lock);
        set = session.call(group::stopSet);
        return set.isHeldBy(lock);
    }

    /**
     * Takes or renews the cluster-wide lock for stopping nodes with an empty node set. This keeps the lock, but ends
     * the maintenance of the nodes that it covered. Returns the server's time just before that, in milliseconds.
     */
    private long endHold() {
        final long nowMs = serverTimeMs();
        session.send(StopMode.LOCK, StopSet.EMPTY);
        return nowMs;
    }

    private void awaitRedundancy(final RollGroup group, final long sinceMs) {
        await(group, () -> {
            session.send(StopMode.LOCK, StopSet.EMPTY);
            return session.call(state -> RollWaits.redundancy(state, sinceMs));
        });
    }

    private void restart(final RollGroup group, final boolean isResumed) {
        final List<String> membersUp = new ArrayList<>();
        wasPermanentlyBlocked = false;
        await(group, () -> hold(group, isResumed, membersUp));
        // A chunk that was down before cannot be expected back, unless an earlier attempt has stopped it.
        final List<ChunkRow> before = set.chunks(session.call(Fleet::of)).stream()
                .filter(chunk -> isResumed ? chunk.health() != Health.LOST : !FleetSearch.isDead(chunk))
                .toList();
        final BootIds boots = session.call(BootIds::of);
        if (options.evidence() == RollWaits.Evidence.REBOOT) {
            session.call(state -> boots.require(state, before));
        }
        runCommand(group);
        final long endedMs = serverTimeMs();
        final Map<Integer, Long> firstKeepAliveMs = new HashMap<>();
        await(group, () -> {
            renewHold();
            // Read first, so that the chunks' state is not older than the reboot.
            final BootIds now = session.call(BootIds::of);
            return RollWaits.chunks(
                            session.call(Fleet::of),
                            before,
                            chunk -> now.hasRebootedSince(boots, chunk),
                            endedMs,
                            firstKeepAliveMs,
                            options.evidence())
                    .or(() -> missingMembers(membersUp));
        });
        log.print(Event.BACK, group, Text.count(before.size(), "chunk") + " back in service");
    }

    /**
     * Makes one attempt to put the group's nodes in maintenance, provided that all data stays readable and writable, and the cluster
     * keeps its majority without them. Returns what to wait for, or empty on success.
     *
     * @param isResumed whether a failed rolling restart left these nodes in maintenance.
     * @param membersUp is filled with the names of the cluster members that are running.
     */
    private Optional<String> hold(final RollGroup group, final boolean isResumed, final List<String> membersUp) {
        // Nodes that a failed attempt left in maintenance may be down, and must stay in maintenance.
        final boolean keepsHold = isResumed && session.isHolding();
        if (!keepsHold) {
            set = session.call(group::stopSet);
            final StopReport report = session.awaitAnswer(StopMode.LOCK, set).orElseThrow();
            failIfPermanentlyBlocked(report);
            final Optional<String> wait = session.call(state -> RollWaits.approval(state, report));
            if (wait.isPresent()) {
                return wait;
            }
        }
        final Quorum quorum = members.get();
        if (quorum.majorityLoss(set).isPresent()) {
            session.send(keepsHold ? StopMode.HOLD : StopMode.LOCK, set);
            return quorum.majorityLoss(set).map(loss -> "members: " + loss);
        }
        membersUp.clear();
        membersUp.addAll(quorum.up());
        final StopReport report = session.awaitAnswer(StopMode.HOLD, set).orElseThrow();
        final boolean isUnchanged = session.call(group::stopSet).ids().equals(set.ids());
        if (report.answer() == Answer.YES && isUnchanged) {
            log.print(Event.HELD, group, "holding " + set.names() + "; running the command", "nodes", set.ids());
            report.cautions().forEach(caution -> log.print(Event.CAUTION, group, caution));
            return Optional.empty();
        }
        if (!keepsHold || !isUnchanged) {
            session.send(StopMode.LOCK, set);
        }
        return Optional.of(isUnchanged ? "a yes: " + report.summary() : "a stable set of nodes");
    }

    /**
     * Aborts the rolling restart if waiting cannot make it safe to stop the group. This needs two such results in a
     * row, because a repair may finish between the safety check and the state query.
     */
    private void failIfPermanentlyBlocked(final StopReport report) {
        final boolean isPermanentlyBlocked = session.call(state -> RollWaits.isPermanentlyBlocked(state, report, set));
        if (isPermanentlyBlocked && wasPermanentlyBlocked) {
            failureStatus = report.exitCode();
            throw new ToolException((report.answer() == Answer.NO
                            ? "it may not stop"
                            : "it is not known whether it may stop")
                    + ", and waiting will not change that: " + report.summary()
                    + ". Roll in smaller groups, as with --by node, or spread the data wider"
                    + (report.objectsOnlyToWrites() ? ". If writes may wait or fail, add --allow-blocked-writes" : ""));
        }
        wasPermanentlyBlocked = isPermanentlyBlocked;
    }

    private void runCommand(final RollGroup group) {
        final long startNs = System.nanoTime();
        boolean hasWarned = false;
        renewHold();
        try (RollProcess process = new RollProcess(options.command(), group, set)) {
            for (long pauseMs = FIRST_PAUSE_MS; process.exitStatus().isEmpty(); pauseMs = backOff(pauseMs)) {
                if (elapsedMs(startNs) > options.runMs()) {
                    throw new ToolException("the command was terminated after " + Text.duration(options.runMs()));
                }
                session.pause(pauseMs);
                if (renewHold().answer() == StopAnswer.NO && !hasWarned) {
                    hasWarned = true;
                    log.print(Event.CAUTION, group, "after another fault, some data now depends on these nodes");
                }
            }
            final int status = process.exitStatus().orElseThrow();
            if (status != 0) {
                throw new ToolException("the command failed with exit status " + status);
            }
        }
        log.print(Event.RAN, group, "the command has ended");
    }

    private StopResult renewHold() {
        // If an operator ends a node's maintenance, the lock no longer covers it. Count the nodes first, because a
        // renewal would add it again.
        final int held = session.lock().map(StopLock::nodes).orElse(0);
        final StopResult result = session.send(StopMode.HOLD, set);
        if (!result.held() || held != set.nodes().size()) {
            throw new ToolException("the hold was lost: the nodes of the group or their maintenance have changed");
        }
        return result;
    }

    private Optional<String> missingMembers(final List<String> expected) {
        final List<String> missing = new ArrayList<>(expected);
        missing.removeAll(members.get().up());
        return missing.isEmpty() ? Optional.empty() : Optional.of("Stowage's members: " + Lines.abbreviate(missing));
    }

    private void await(final RollGroup group, final Supplier<Optional<String>> obstacle) {
        final long startNs = System.nanoTime();
        for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = backOff(pauseMs)) {
            session.pause(0);
            final String what = obstacle.get().orElse(null);
            if (what == null) {
                return;
            } else if (elapsedMs(startNs) > options.waitMs()) {
                throw new ToolException("timed out after " + Text.duration(options.waitMs()) + " waiting for " + what);
            }
            log.waiting(group, what);
            session.pause(pauseMs);
        }
    }

    /**
     * Reports a failed rolling restart and how to resume it. The cluster-wide lock for stopping nodes is renewed if it
     * keeps nodes in maintenance, because they may be down; otherwise it is released.
     */
    private void stop(final RollGroup group, final RuntimeException failure, final String resumeFrom) {
        final String state = session.isHolding() ? keepHold() : release();
        log.print(
                Event.STOPPED,
                group,
                "the roll stopped at " + group + ": " + failure.getMessage() + state
                        + (resumeFrom.isEmpty()
                                ? ". The command has run for every group"
                                : ". To resume, repeat the command with --from " + quoted(resumeFrom)),
                "resumeFrom",
                resumeFrom,
                "lock",
                session.isHolding() ? session.id() : "");
    }

    private String keepHold() {
        try {
            session.rename(STOPPED);
            session.send(StopMode.HOLD, set);
        } catch (final ToolException | StowageException failure) {
            return session.isHolding()
                    ? ". The hold could not be renewed; end it with 'stowage node unlock " + session.id()
                            + "' before you resume"
                    : "";
        }
        return ". Its nodes stay in maintenance until " + StopSession.deadline(options.holdMs())
                + ", or until 'stowage node unlock " + session.id() + "'";
    }

    private String release() {
        return session.release()
                ? ""
                : ". The lock could not be released; do that with 'stowage node unlock " + session.id() + "'";
    }

    private static String quoted(final String word) {
        return word.matches("\\w[\\w./:-]*") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private long serverTimeMs() {
        return session.call(state -> state.status().timeMs());
    }

    private static long backOff(final long pauseMs) {
        return Math.min(2 * pauseMs, MAX_PAUSE_MS);
    }

    private static long elapsedMs(final long startNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }
}
