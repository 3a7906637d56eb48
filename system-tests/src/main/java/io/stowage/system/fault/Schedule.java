package io.stowage.system.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Generates an endless sequence of rounds of overlapping faults from a seed. The first fault of a round cycles through
 * all kinds in shuffled order, so that every kind is covered.
 */
public final class Schedule {
    private final SplittableRandom random;
    private final List<FaultKind> kinds;
    private final List<FaultKind> remaining = new ArrayList<>();

    public Schedule(final long seed, final Set<FaultKind> kinds) {
        random = new SplittableRandom(seed);
        this.kinds = kinds.stream().sorted().toList();
    }

    public List<Fault> nextRound() {
        if (remaining.isEmpty()) {
            remaining.addAll(kinds);
            Collections.shuffle(remaining, random);
        }
        final Fault first = fault(remaining.removeLast(), 0);
        final List<Fault> round = new ArrayList<>(List.of(first));
        final List<FaultKind> others = new ArrayList<>(kinds);
        others.removeIf(kind -> !kind.canBeAdded() || kind == first.kind());
        Collections.shuffle(others, random);
        final int count = first.kind().isStaged() ? 0 : Math.min(random.nextInt(3), others.size());
        for (final FaultKind kind : others.subList(0, count)) {
            round.add(fault(kind, random.nextLong(first.durationMs())));
        }
        return round;
    }

    private Fault fault(final FaultKind kind, final long delayMs) {
        final long durationMs = switch (kind) {
            case KILL, POWER_CUT, POWER_CUT_OF_ALL, POWER_CUT_IN_SNAPSHOT, POWER_CUT_IN_ELECTION ->
                random.nextLong(200, 6000);
            case DEPOSED_LEADER,
                    REFUSED_SENDS,
                    UNANSWERED_ARP,
                    SMALL_MTU,
                    LOST_LARGE_PACKETS,
                    FLIPPED_BIT,
                    GREEDY_CLIENT -> random.nextLong(5000, 8000);
            case WIPED_VOTER, FOREIGN, SLOW_DISK, FULL_DISK, DNS, FLAPPING_LINK -> random.nextLong(12_000, 25_000);
            // Outlasts the 60 s for which starting members wait for an absent one.
            case WIPED_MAJORITY -> random.nextLong(70_000, 75_000);
            // Covers durations below and above the election timeout (1 s) and the liveness timeout (10 s).
            default -> random.nextLong(500, 15_000);
        };
        // A flapping link matters most on the leader, which may win one election after another.
        final boolean isLeader = kind == FaultKind.FLAPPING_LINK ? random.nextInt(5) > 0 : random.nextBoolean();
        return new Fault(kind, delayMs, durationMs, isLeader ? 0 : random.nextInt(1, 3), random.nextLong());
    }
}
