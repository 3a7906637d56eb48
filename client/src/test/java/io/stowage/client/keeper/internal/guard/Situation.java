package io.stowage.client.keeper.internal.guard;

import io.stowage.client.keeper.internal.guard.Evidence.Disk;
import io.stowage.client.keeper.internal.guard.Evidence.Loss;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
import io.stowage.client.keeper.internal.guard.Evidence.Presence;
import io.stowage.client.keeper.internal.guard.Evidence.Segment;
import io.stowage.client.keeper.internal.guard.Evidence.Stray;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Builds {@link Evidence}. It starts with a healthy extent of generation 5 on chunks 1 to 3, a proven table, and five
 * disks that were listed after the action was planned.
 */
final class Situation {
    static final long GENERATION = 5;
    static final long PLANNED_AT = 10;
    static final long LISTED_AT = 20;

    private final int needed;
    private final Map<Integer, Disk> disks = new HashMap<>();
    private final Map<Integer, Long> ahead = new HashMap<>();
    private final Set<Integer> stale = new HashSet<>();
    private final Set<Integer> missing = new HashSet<>();
    private final Set<Integer> unconfirmed = new HashSet<>();
    private final List<Stray> strays = new ArrayList<>();
    private Presence presence = Presence.PRESENT;
    private Evidence.Table table = new Evidence.Table(true, true, false, false, 0);
    private Evidence.Keeper keeper = new Evidence.Keeper(true, false, false, false);
    private int segmentCount = 3;
    private boolean shardsDiffer;

    private Situation(final int needed) {
        this.needed = needed;
        IntStream.rangeClosed(1, 5).forEach(chunk -> listedAt(chunk, LISTED_AT));
    }

    static Situation replicas() {
        return new Situation(1);
    }

    /** A 2+1 erasure code. */
    static Situation shards() {
        return new Situation(2);
    }

    static Place at(final int chunk) {
        return new Place(chunk, Tier.CAPACITY);
    }

    Situation segments(final int count) {
        segmentCount = count;
        return this;
    }

    Situation absent(final Presence how) {
        presence = how;
        return this;
    }

    /** The table has the segment as stale, and its disk lists it with this generation. */
    Situation stale(final int chunk, final long generation) {
        stale.add(chunk);
        return stray(new Stray(at(chunk), generation, chunk - 1, 0, true, false, false));
    }

    /** The table has the segment as stale, and its disk does not list it. */
    Situation staleAndGone(final int chunk) {
        stale.add(chunk);
        return this;
    }

    Situation leftover(final int chunk, final long generation) {
        return stray(new Stray(at(chunk), generation, -1, PLANNED_AT, true, false, false));
    }

    Situation stray(final Stray stray) {
        strays.add(stray);
        return this;
    }

    Situation missing(final Integer... chunks) {
        missing.addAll(List.of(chunks));
        return this;
    }

    Situation unconfirmed(final int chunk) {
        unconfirmed.add(chunk);
        return this;
    }

    Situation ahead(final int chunk, final long generation) {
        ahead.put(chunk, generation);
        return this;
    }

    Situation shardsDiffer() {
        shardsDiffer = true;
        return this;
    }

    Situation listedAt(final int chunk, final long moment) {
        return disk(chunk, new Disk(true, Loss.NONE, true, moment, true));
    }

    Situation unverified(final int chunk) {
        return disk(chunk, new Disk(true, Loss.NONE, true, LISTED_AT, false));
    }

    Situation unlistable(final int chunk, final long listedAt) {
        return disk(chunk, new Disk(true, Loss.NONE, false, listedAt, true));
    }

    Situation down(final Loss loss, final int... chunks) {
        IntStream.of(chunks).forEach(chunk -> disk(chunk, new Disk(false, loss, false, 0, false)));
        return this;
    }

    private Situation disk(final int chunk, final Disk disk) {
        disks.put(chunk, disk);
        return this;
    }

    Situation unrecorded() {
        table = new Evidence.Table(true, false, false, false, 0);
        return this;
    }

    Situation unproven(final int neverListed) {
        table = new Evidence.Table(false, true, false, false, neverListed);
        return this;
    }

    Situation suspect(final boolean isThisExtent) {
        table = new Evidence.Table(false, true, true, isThisExtent, 0);
        return this;
    }

    Situation withoutLease() {
        keeper = new Evidence.Keeper(false, false, false, false);
        return this;
    }

    Situation copying() {
        keeper = new Evidence.Keeper(true, true, false, false);
        return this;
    }

    Situation writing() {
        keeper = new Evidence.Keeper(true, false, true, false);
        return this;
    }

    Situation atomic() {
        keeper = new Evidence.Keeper(true, false, false, true);
        return this;
    }

    Evidence evidence() {
        final List<Segment> segments = IntStream.rangeClosed(1, presence == Presence.PRESENT ? segmentCount : 0)
                .mapToObj(chunk -> new Segment(
                        chunk,
                        stale.contains(chunk),
                        ahead.getOrDefault(chunk, GENERATION),
                        missing.contains(chunk),
                        !unconfirmed.contains(chunk)))
                .toList();
        final Evidence.Entry entry = new Evidence.Entry(
                presence, Tier.CAPACITY, GENERATION, needed, needed > 1, segments, ahead.isEmpty(), shardsDiffer);
        return new Evidence(1, entry, strays, disks, table, keeper);
    }
}
