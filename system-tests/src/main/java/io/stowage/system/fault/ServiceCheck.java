package io.stowage.system.fault;

import io.stowage.system.client.Workload;
import io.stowage.system.machine.Machine;
import io.stowage.system.machine.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Checks that writes go on during a round's faults, unless those have affected a majority. It keeps a fault in place
 * until they do, or until a generous deadline. Thread-safe.
 */
public final class ServiceCheck {
    private static final int WRITES = 10;
    private static final int REPLIES_PER_CLIENT = 3;

    /** Far above a failover, but too short for a stalled leader to exit and restart. */
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final int minority;
    private final Workload workload;
    private final Timeline timeline;
    private final Set<Machine> affected = ConcurrentHashMap.newKeySet();

    public ServiceCheck(final int minority, final Workload workload, final Timeline timeline) {
        this.minority = minority;
        this.workload = workload;
        this.timeline = timeline;
    }

    /** Counts the machines as unsound for the rest of the round, and returns them. */
    List<Machine> affect(final List<Machine> machines) {
        affected.addAll(machines);
        return machines;
    }

    Machine affect(final Machine machine) {
        affected.add(machine);
        return machine;
    }

    /** Waits until every client has been served again, and logs the longest pause since the injection. */
    void await(final FaultKind kind, final long injectedNs) {
        final long sinceNs = timeline.nowNs();
        if (!Timeline.await(DEADLINE, () -> affected.size() > minority || isServing(sinceNs))) {
            timeline.violation(
                    kind + ": a sound majority does not serve " + workload.unserved(sinceNs, REPLIES_PER_CLIENT));
        } else if (affected.size() <= minority) {
            final long[] times = workload.history().writeTimesSince(injectedNs);
            final long pauseNs = IntStream.range(0, times.length)
                    .mapToLong(i -> times[i] - (i == 0 ? injectedNs : times[i - 1]))
                    .max()
                    .orElseThrow();
            timeline.log(kind + ": " + times.length + " writes during the fault, longest pause " + pauseNs / 1_000_000
                    + " ms");
        }
    }

    private boolean isServing(final long sinceNs) {
        return workload.history().writeTimesSince(sinceNs).length >= WRITES
                && workload.unserved(sinceNs, REPLIES_PER_CLIENT).isEmpty();
    }
}
