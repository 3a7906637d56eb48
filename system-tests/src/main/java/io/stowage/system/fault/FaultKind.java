package io.stowage.system.fault;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

/** The kinds of fault that the suite injects. {@link Injector} implements each of them. */
public enum FaultKind {
    PARTITION,
    ONE_WAY_PARTITION,
    DEPOSED_LEADER,
    PAUSE,
    KILL,
    POWER_CUT,
    POWER_CUT_OF_ALL,
    POWER_CUT_IN_SNAPSHOT,
    POWER_CUT_IN_ELECTION,
    WIPED,
    WIPED_VOTER,
    WIPED_MAJORITY,
    WIPED_ALL,
    FOREIGN,
    SLOW_DISK,
    FULL_DISK,
    READ_ONLY_DISK,
    LOST_SHARED_MEMORY,
    DNS,
    REFUSED_SENDS,
    UNANSWERED_ARP,
    FLAPPING_LINK,
    SMALL_MTU,
    LOST_LARGE_PACKETS,
    CHANGED_ADDRESSES,
    FLIPPED_BIT,
    GREEDY_CLIENT,
    BACKUP;

    /**
     * Returns whether this kind may be injected in addition to the first fault of a round. False for kinds that replace
     * or damage a data directory, make a disk read-only, or must run alone.
     */
    boolean canBeAdded() {
        return this != WIPED && this != FOREIGN && this != READ_ONLY_DISK && this != FLIPPED_BIT && !isStaged();
    }

    /** Returns whether this kind sets up a specific scenario that a concurrent fault would disturb. */
    boolean isStaged() {
        return this == DEPOSED_LEADER
                || this == WIPED_VOTER
                || this == WIPED_MAJORITY
                || this == WIPED_ALL
                || this == CHANGED_ADDRESSES;
    }

    public static FaultKind parse(final String name) {
        return Stream.of(values())
                .filter(kind -> kind.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown fault " + name + "; the faults are " + Arrays.toString(values())));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
