package io.stowage.client.keeper;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.Require;
import io.stowage.sim.store.Store;
import io.stowage.sim.store.TieredMemoryDisks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A {@link Store} with two tiers and a policy for each extent. Its delays are shorter than the defaults, and it
 * validates each saved change of an extent's tier or space class.
 */
final class PolicyCluster implements AutoCloseable {
    static final ExtentKind FAST = fast(Provision.THICK, Priority.NORMAL);
    static final ExtentKind PINNED = fast(Provision.THICK, Priority.PRIORITIZED);
    static final ExtentKind CODED = ExtentKind.erasureCode(Store.THICK, Store.MIB / 2, 2, 1);
    static final ExtentPolicy TIERED = ExtentPolicy.tiered(FAST, CODED);

    static final long SLOW_IDLE_MS = 240_000;
    static final long NORMAL_IDLE_MS = 120_000;
    static final long WINDOW_MS = 20_000;
    static final long ATTACHMENT_MS = 60_000;
    static final long PERIOD_MS = 5_000;

    /** An extent before and after a table update that changed its kind or its chunks. */
    record Change(Extent before, Extent after) {
        boolean isConversion() {
            return !before.kind().equals(after.kind());
        }
    }

    final Store store;
    final TieredMemoryDisks disks;
    final List<Change> changes = new ArrayList<>();
    Consumer<Change> onChange = _ -> {};

    /** How many of an extent's new segments may lack the latest data when its move to another tier is saved. */
    int missingAtSave;

    private final Map<Long, ExtentPolicy> policies = new HashMap<>();
    private final Map<Long, Long> relocations = new HashMap<>();
    private final List<String> racks = new ArrayList<>();
    private final List<Integer> zones = new ArrayList<>();
    private long lastId;

    private final class Table extends MemoryTable {
        @Override
        public MemoryTable emptyLikeThis() {
            return new Table();
        }

        @Override
        public ExtentPolicy policy(final Extent extent) {
            return policyOf(extent.id());
        }

        @Override
        public void save(final Extent after) throws IOException {
            final Extent before = extent(after.id());
            super.save(after);
            if (before != null
                    && !(before.kind().equals(after.kind()) && chunks(before).equals(chunks(after)))) {
                check(new Change(before, after));
            }
        }
    }

    PolicyCluster(final long seed) {
        this(seed, _ -> {});
    }

    PolicyCluster(final long seed, final Consumer<KeeperSettings> options) {
        disks = new TieredMemoryDisks(new Random(seed));
        store = new Store(0, disks, new Table(), settings -> {
            settings.maxCopies = new KeeperSettings().maxCopies;
            settings.slowIdleNs = TimeUnit.MILLISECONDS.toNanos(SLOW_IDLE_MS);
            settings.normalIdleNs = TimeUnit.MILLISECONDS.toNanos(NORMAL_IDLE_MS);
            settings.elevationWindowNs = TimeUnit.MILLISECONDS.toNanos(WINDOW_MS);
            settings.attachmentDelayNs = TimeUnit.MILLISECONDS.toNanos(ATTACHMENT_MS);
            settings.policyScanIntervalNs = TimeUnit.MILLISECONDS.toNanos(PERIOD_MS);
            options.accept(settings);
        });
        store.configure(ConfigKey.BALANCE_PERIOD_MS, PERIOD_MS);
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, PERIOD_MS);
    }

    static ExtentKind fast(final Provision provision, final Priority priority) {
        return ExtentKind.replicas(SpaceClass.of(Tier.PERFORMANCE, provision, priority), Store.MIB, 3);
    }

    static List<Integer> chunks(final Extent extent) {
        return extent.segments().stream().map(Segment::chunk).toList();
    }

    /** Adds nodes with one chunk each, whose id equals the node's, and waits until the keeper knows them. */
    void addNodes(final int count, final long capacityMib, final long performanceMib) {
        store.fastBytes = performanceMib * Store.MIB;
        for (int i = 0; i < count; i++) {
            store.addDisk(disks.all.size() + 1, capacityMib * Store.MIB);
            racks.add(store.rack);
        }
        store.await("the keeper knows them", () -> store.keeper.chunk(disks.all.size()) != null);
        while (zones.size() < racks.size()) {
            zones.add(location(zones.size() + 1).zone());
        }
    }

    String rackOf(final int node) {
        return racks.get(node - 1);
    }

    int zoneOf(final int node) {
        return zones.get(node - 1);
    }

    Location location(final int chunk) {
        return Objects.requireNonNull(store.keeper.location(chunk));
    }

    CompletableFuture<Extent> allocate(final ExtentPolicy policy) {
        lastId = store.nextId();
        policies.put(lastId, policy);
        return store.keeper.allocate(lastId, policy, store.nowNs());
    }

    long lastId() {
        return lastId;
    }

    /** Allocates extents, writes each once, and returns their ids. */
    List<Long> fill(final int count, final ExtentPolicy policy) {
        final List<CompletableFuture<Extent>> allocations = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            allocations.add(allocate(policy));
        }
        store.await("all are allocated", () -> allocations.stream().allMatch(CompletableFuture::isDone));
        final List<Long> ids =
                allocations.stream().map(each -> each.join().id()).toList();
        ids.forEach(id -> Require.that(store.write(id), () -> "cannot write extent " + id));
        return ids;
    }

    ExtentPolicy policyOf(final long id) {
        return policies.getOrDefault(id, ExtentPolicy.NONE);
    }

    /** Changes the policy of extents without notifying the keeper, which finds it in its next scan. */
    void setPolicy(final Collection<Long> ids, final ExtentPolicy policy) {
        for (final long id : ids) {
            if (policyOf(id).attachedNode() != policy.attachedNode()
                    || policyOf(id).preferredZone() != policy.preferredZone()) {
                relocations.put(id, store.nowNs());
            }
            policies.put(id, policy);
        }
    }

    /**
     * Advances the time by {@code ms} milliseconds, rounded up to whole seconds, and reports an access to each extent
     * in {@code ids} once a second.
     */
    void use(final Collection<Long> ids, final long ms) {
        for (long left = ms; left > 0; left -= 1_000) {
            ids.forEach(id -> store.keeper.touch(id, store.nowNs()));
            store.runFor(1_000);
        }
    }

    List<Long> ofKind(final Collection<Long> ids, final ExtentKind kind) {
        return ids.stream().filter(id -> store.extent(id).kind().equals(kind)).toList();
    }

    void awaitKind(final Collection<Long> ids, final ExtentKind kind) {
        store.await(ids + " are " + kind, () -> ofKind(ids, kind).size() == ids.size());
    }

    /**
     * Waits until no change of an extent's tier or space class is running or queued, and then calls
     * {@link Store#awaitConsistent}.
     */
    void awaitConsistent() {
        store.await("no conversion is left", () -> store.keeper.policyStatus().converting() == 0);
        store.awaitConsistent();
    }

    PoolTiersRow tiers() {
        return new CapacityQueries(store.queries()).poolTiers().getFirst();
    }

    double fastPercent() {
        return 100.0 * tiers().performanceAllocatedBytes() / tiers().performanceBytes();
    }

    /**
     * Returns the IDs of the extents whose kind, such as the tier or space class, has changed, once for each change.
     */
    List<Long> converted() {
        return changes.stream()
                .filter(Change::isConversion)
                .map(change -> change.after().id())
                .toList();
    }

    /**
     * Asserts that no acknowledged write is lost, and that each chunk's allocated bytes on the server cover its saved
     * thick segments plus those being written by a move between tiers.
     */
    void assertSafe() {
        for (final Extent extent : store.table.extents()) {
            Require.that(
                    store.goodSegments(extent) >= extent.kind().needed(),
                    () -> "an acknowledged write is lost: " + extent);
        }
        for (final SpaceRow row : store.queries().space()) {
            final long written = disks.running.stream()
                    .filter(each -> !each.isInPlace() && each.target().tier() == row.tier())
                    .filter(each -> isThick(each.target().spaceClass()))
                    .filter(each -> each.destinations().stream().anyMatch(chunk -> chunk.id() == row.chunk()))
                    .mapToLong(each -> each.target().segmentBytes())
                    .sum();
            Require.that(
                    row.allocated() >= store.bytes(row, PolicyCluster::isThick) + written,
                    () -> "the server does not count both layouts of a conversion: " + row);
        }
    }

    private static boolean isThick(final int spaceClass) {
        return SpaceClass.provision(spaceClass) == Provision.THICK;
    }

    private void check(final Change change) {
        changes.add(change);
        final Extent after = change.after();
        if (change.before().kind().tier() != after.kind().tier()) {
            Require.that(
                    store.goodSegments(after) >= after.kind().segments() - missingAtSave,
                    () -> "an incomplete layout is saved: " + change);
            Require.that(
                    after.kind().tier() != Tier.CAPACITY
                            || !policyOf(after.id()).isPinned(),
                    () -> "a pinned extent sinks: " + change);
        } else if (change.isConversion()
                && after.segments().size() == change.before().segments().size()) {
            Require.that(
                    after.segments().equals(change.before().segments()),
                    () -> "a conversion within a tier moves segments: " + change);
        }
        onChange.accept(change);
    }

    @Override
    public void close() {
        store.close();
    }
}
