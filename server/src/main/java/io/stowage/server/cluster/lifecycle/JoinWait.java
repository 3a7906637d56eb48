package io.stowage.server.cluster.lifecycle;

import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.lifecycle.MemberSettings.Bootstrap;
import io.stowage.server.cluster.log.LogState.Condition;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the waiting times to {@link JoinRules}, for a member that may not vote yet, and explains the wait. */
final class JoinWait {
    private static final Logger LOGGER = LoggerFactory.getLogger(JoinWait.class);
    private static final long RETRY_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Members that start together wait for each other briefly, which is not worth a line. */
    private static final long LOG_DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    /** Election timeouts in which the others can replace this member, if it was their leader. */
    private static final int TIMEOUTS_TO_ELECT = 3;

    private final MemberSettings settings;
    private final long startNs;
    private long nextFetchNs;
    private String awaited = "the other members";
    private long awaitedSinceNs;
    private String logged = "";
    private boolean hasWarnedOfMajority;

    JoinWait(final MemberSettings settings, final long nowNs) {
        this.settings = settings;
        startNs = nowNs;
        // For one election timeout, the leader may still count this member's previous process in its majority.
        nextFetchNs = nowNs + settings.electionTimeoutNs();
    }

    /** A member whose log is complete fetches only to save time or to replace damage. That must not cost the majority. */
    boolean shouldKeepCompleteLog(final MemberObservation seen, final JoinRules rules, final long nowNs) {
        return isLogComplete(seen)
                && rules.confirmedLeader().isEmpty()
                && nowNs - startNs >= TIMEOUTS_TO_ELECT * settings.electionTimeoutNs();
    }

    JoinRules.Decision decide(final MemberObservation seen, final JoinRules rules, final long nowNs) {
        final Optional<String> duplicate = seen.peers().duplicateAddress(nowNs);
        if (duplicate.isPresent()) {
            return new JoinRules.Wait("the end of another process that runs as this member, at " + duplicate.get());
        }
        if (isLogComplete(seen) && rules.confirmedLeader().isEmpty()) {
            return new JoinRules.Wait("a leader to fetch the state from");
        }
        if (settings.bootstrap() == Bootstrap.NEVER
                && rules.knowsNoHistory()
                && rules.confirmedLeader().isEmpty()) {
            return new JoinRules.Wait(
                    "a member that has the state, because this one has served before; if none is left,"
                            + " restore the state or start afresh, as docs/operating/backup.md describes");
        }
        final boolean mayLeaveOutMembers = seen.own().hasHistory() || settings.bootstrap() == Bootstrap.WITH_MAJORITY;
        return rules.decide(isStartupOver(nowNs) && mayLeaveOutMembers);
    }

    boolean mayFetch(final long nowNs) {
        return nowNs - nextFetchNs > 0;
    }

    /** Returns whether the member would still choose to fetch from this leader. */
    boolean confirms(
            final JoinRules.Fetch leader, final MemberObservation seen, final JoinRules rules, final long nowNs) {
        return decide(seen, rules, nowNs) instanceof final JoinRules.Fetch current
                && current.term() == leader.term()
                && current.identity().matches(leader.identity());
    }

    void onFetchFailed(final long nowNs) {
        nextFetchNs = nowNs + RETRY_PAUSE_NS;
        awaited = "the state, which it is fetching from the leader";
    }

    /** Returns whether no majority replies, although the time for the members to start has passed. */
    boolean isMajorityOverdue(final JoinRules rules, final long nowNs) {
        return isStartupOver(nowNs) && !rules.reachesMajority();
    }

    String awaited() {
        return awaited;
    }

    void report(final JoinRules.Wait wait, final MemberObservation seen, final JoinRules rules, final long nowNs) {
        if (!hasWarnedOfMajority && isMajorityOverdue(rules, nowNs)) {
            hasWarnedOfMajority = true;
            LOGGER.warn(
                    "member {} reaches no majority of the members (members that reply: {}); start them, and check hosts, ports and firewalls",
                    settings.id(),
                    replying(rules));
        }
        final String cause = seen.logCause().isEmpty() ? "its log is far behind" : seen.logCause();
        final String what = wait.awaited() + " (" + cause + "; members that reply: " + replying(rules) + ")";
        if (!what.equals(awaited)) {
            awaited = what;
            awaitedSinceNs = nowNs;
        } else if (!what.equals(logged) && nowNs - awaitedSinceNs > LOG_DELAY_NS) {
            logged = what;
            LOGGER.info("member {} does not vote yet, and waits for {}", settings.id(), what);
        }
    }

    private boolean isStartupOver(final long nowNs) {
        return nowNs - startNs > settings.startupTimeoutNs();
    }

    private static boolean isLogComplete(final MemberObservation seen) {
        return seen.own().condition() == Condition.INTACT || seen.awaitsRepair();
    }

    private static String replying(final JoinRules rules) {
        final String ids = rules.peers().stream()
                .map(PeerState::member)
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return ids.isEmpty() ? "none" : ids;
    }
}
