package io.stowage.server.cluster.simulation;

import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.IntArrayList;

/** The clock, the random choices and the machines of one history, and the record of what was committed. */
final class World {
    static final int TICK_MS = 50;
    static final int ELECTION_TIMEOUT_MS = 1_000;
    static final int QUERY_TIMEOUT_MS = 2_000;
    static final int STARTUP_TIMEOUT_MS = 5_000;

    /** A member may act on what it knew this long ago: the age of a reply, a count of followers, and the hand-over. */
    private static final int UNNOTICED_MS = 6_000;

    /** A broken rule. */
    static final class Violation extends AssertionError {
        @Serial
        private static final long serialVersionUID = 1L;

        Violation(final String message) {
            super(message);
        }
    }

    final SplittableRandom random;
    final List<Machine> machines = new ArrayList<>();

    /** The term of each committed entry. A term and a position identify an entry. */
    final IntArrayList committed = new IntArrayList();

    /** The positions of the entries that ask for a snapshot, as raised limits do. */
    final NavigableSet<Integer> snapshotRequests = new TreeSet<>();

    final Set<String> events = new TreeSet<>();
    final NavigableMap<Integer, Machine> leaders = new TreeMap<>();
    long nowMs;
    long committedAtMs;

    World(final long seed) {
        random = new SplittableRandom(seed);
    }

    /** Starts just before the overflow, as {@link System#nanoTime} may. */
    long nowNs() {
        return Long.MAX_VALUE - nanos(20_000) + nanos(nowMs);
    }

    static long nanos(final long ms) {
        return TimeUnit.MILLISECONDS.toNanos(ms);
    }

    int majority() {
        return machines.size() / 2 + 1;
    }

    void onVote(final Machine voter) {
        require(
                voter.log.commonLength(committed) >= voter.acknowledged,
                "M1",
                "member " + voter.id + " votes without the log that it has acknowledged");
    }

    void onElected(final Machine leader, final int term) {
        require(leaders.put(term, leader) == null, "M1", "term " + term + " has two leaders");
        require(leader.log.commonLength(committed) == committed.size(), "M1", "a leader lacks committed entries");
    }

    /** Checks a member's decision to leave. A fault that it cannot have noticed yet is not held against it. */
    void onVoluntaryLeave(final Machine leaving, final String why) {
        events.add(why);
        final long remaining = machines.stream()
                .filter(other -> other.id != leaving.id)
                .filter(other -> other.isStaying() || nowMs - other.failedAtMs < UNNOTICED_MS)
                .count();
        require(remaining >= majority(), "M2", "member " + leaving.id + " takes away the majority by a " + why);
    }

    void require(final boolean holds, final String rule, final String violation) {
        if (!holds) {
            throw new Violation(rule + " at " + nowMs + " ms: " + violation + "; " + machines);
        }
    }
}
