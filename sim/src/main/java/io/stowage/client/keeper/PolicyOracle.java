package io.stowage.client.keeper;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Checks the moves of a {@link PolicyCluster} of one chunk a node: none undoes the work of a more urgent kind, and they end. It leaves out the moves of extents whose
 * chunks or policies have just changed, because they may be repairs or rest on the former policy.
 */
final class PolicyOracle {
    /** Longer than a move waits and runs. */
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(30);

    private static final long REST_MS = 150_000;

    /** What has occurred. */
    final Set<String> seen = new TreeSet<>();

    private final PolicyCluster cluster;
    private final Store store;
    private final Map<Integer, Long> faultyAtNs = new HashMap<>();
    private long drainedAtNs = -RECENT_NS;

    PolicyOracle(final PolicyCluster cluster) {
        this.cluster = cluster;
        store = cluster.store;
        cluster.onChange = change -> {
            if (change.isConversion()) {
                noteConversion(change.before().kind(), change.after().kind());
            } else {
                checkMove(change.before(), change.after());
            }
        };
    }

    /** Call it after each step. */
    void noteFaults() {
        store.queries().chunks().forEach(row -> {
            drainedAtNs = row.adminState() == AdminState.IN_USE ? drainedAtNs : store.nowNs();
            if (row.adminState() != AdminState.IN_USE || !cluster.disks.of(row.chunk()).isUp) {
                faultyAtNs.put(row.chunk(), Long.MAX_VALUE);
            } else {
                faultyAtNs.computeIfPresent(row.chunk(), (_, atNs) -> Math.min(atNs, store.nowNs()));
            }
        });
        if (cluster.tiers().drain() == DrainMode.FAST) {
            seen.add("FAST");
        }
    }

    private void noteConversion(final ExtentKind from, final ExtentKind to) {
        if (isPinned(from) != isPinned(to)) {
            seen.add(isPinned(to) ? "pinned" : "unpinned");
        } else {
            seen.add(from.tier() == to.tier() ? "made thin" : to.tier() == Tier.CAPACITY ? "sunk" : "elevated");
        }
    }

    private static boolean isPinned(final ExtentKind kind) {
        return SpaceClass.priority(kind.spaceClass()) == Priority.PRIORITIZED;
    }

    private void checkMove(final Extent before, final Extent after) {
        final boolean mayBeRepair = before.segments().stream()
                .anyMatch(segment -> segment.isStale()
                        || faultyAtNs.getOrDefault(segment.chunk(), -RECENT_NS) > store.nowNs() - RECENT_NS);
        // A move that frees space for a drain may reduce the spread, and only this tier is ever full.
        final boolean mayFreeSpace =
                before.kind().tier() == Tier.PERFORMANCE && drainedAtNs > store.nowNs() - RECENT_NS;
        if (mayBeRepair || mayFreeSpace || cluster.relocatedAtNs(before.id()) > store.nowNs() - RECENT_NS) {
            return;
        }
        final int order = Arrays.compare(flaws(after), flaws(before));
        Require.that(order <= 0, () -> "a move lowers the spread: from " + before + " to " + after);
        final int node = cluster.policyOf(before.id()).attachedNode();
        if (order < 0) {
            seen.add("spread");
        } else if (before.kind().dataShards() == 0 && after.isCurrentOn(node) && !before.isCurrentOn(node)) {
            seen.add("made local");
        } else if (before.kind().dataShards() == 0 && before.kind().tier() == Tier.CAPACITY) {
            // That tier stays far below the fill at which balance may evict.
            Require.that(
                    after.isCurrentOn(node) == before.isCurrentOn(node),
                    () -> "a move evicts a local replica: from " + before + " to " + after);
        }
    }

    /** The shortfall in the preferred zone, and the pairs of segments that share a zone or a rack. */
    private long[] flaws(final Extent extent) {
        final List<Integer> chunks = PolicyCluster.chunks(extent);
        final int zone = cluster.policyOf(extent.id()).preferredZone();
        long pairs = 0;
        for (int i = 0; i < chunks.size(); i++) {
            for (final int other : chunks.subList(0, i)) {
                pairs += cluster.zoneOf(other) == cluster.zoneOf(chunks.get(i)) ? 1 : 0;
                pairs += cluster.rackOf(other).equals(cluster.rackOf(chunks.get(i))) ? 1 : 0;
            }
        }
        final long inZone =
                chunks.stream().filter(chunk -> cluster.zoneOf(chunk) == zone).count();
        return new long[] {zone == 0 ? 0 : Math.max(0, 2 - inZone), pairs};
    }

    /** Without faults and accesses, conversions and moves end. Then no space is leaked, and each extent is in a tier of its policy unless the PERFORMANCE tier refuses it. */
    void awaitRest() {
        noteFaults();
        for (int round = 0, changes = -1; changes != cluster.changes.size(); round++) {
            Require.that(round < 10, () -> "moves and conversions do not end: " + cluster.changes.getLast());
            changes = cluster.changes.size();
            store.pass(REST_MS);
        }
        store.awaitOrder();
        int unpinned = 0;
        for (final Extent extent : store.table.extents()) {
            final ExtentPolicy policy = cluster.policyOf(extent.id());
            if (policy.isPinned()) {
                unpinned += isPinned(extent.kind()) ? 0 : 1;
            } else {
                Require.that(
                        policy.kindIn(extent.kind().tier()) != null,
                        () -> "an extent stays in a tier that its policy does not allow: " + extent);
                Require.that(!isPinned(extent.kind()), () -> "an extent stays pinned: " + extent);
            }
        }
        Require.that(
                store.keeper.policyStatus().refusedPins() == unpinned,
                () -> "refused pins are miscounted: " + store.keeper.policyStatus());
    }
}
