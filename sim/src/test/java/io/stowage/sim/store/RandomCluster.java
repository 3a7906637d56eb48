package io.stowage.sim.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.SurvivalRule;
import io.stowage.sim.store.MoveOracle.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A {@link Store} of 3 to 12 unequal nodes in one to three racks or zones, up to 95 % full of one to three kinds of extents. */
final class RandomCluster implements AutoCloseable {
    private static final long PERIOD_MS = 5_000;
    private static final int NOISE_POINTS = 2;

    /**
     * The number of balance periods without a copy after which a balanced cluster counts as settled. It exceeds the
     * time between two space reports.
     */
    private static final int QUIET_PERIODS = 16;

    /**
     * The number of balance periods without a copy after which any cluster counts as settled. It exceeds the time after
     * which balance counts as blocked.
     */
    private static final int STALLED_PERIODS = 72;

    private static final int MAX_PERIODS = 1_500;

    final Store store;
    final List<Site> sites = new ArrayList<>();
    final List<ExtentKind> kinds;

    private final Random random;
    private final int domains;
    private final boolean areZones;
    private final boolean isThin;
    private int nodes;

    /** When the cluster gets a survival rule. */
    private enum Rule {
        NONE,
        FROM_THE_START,
        AFTER_FILLING
    }

    /**
     * Creates and fills a cluster. If it is thin, each disk's measured fill has a random error of up to two percentage
     * points, which changes every period.
     */
    RandomCluster(final Random random, final boolean isThin) {
        this(random, isThin, Rule.NONE);
    }

    /**
     * Creates a cluster of two to four racks or zones, whose data must survive the loss of one.
     *
     * @param isFilledFirst whether the rule is set only after the data has been written.
     */
    static RandomCluster withSurvivalRule(final Random random, final boolean isFilledFirst) {
        return new RandomCluster(random, false, isFilledFirst ? Rule.AFTER_FILLING : Rule.FROM_THE_START);
    }

    private RandomCluster(final Random random, final boolean isThin, final Rule rule) {
        this.random = random;
        this.isThin = isThin;
        store = new Store(0, random);
        store.configure(ConfigKey.BALANCE_PERIOD_MS, PERIOD_MS);
        store.configure(ConfigKey.TOPOLOGY_STABLE_MS, PERIOD_MS);
        store.configure(ConfigKey.RECOVER_DELAY_MS, 2 * PERIOD_MS);
        store.thinBytesPerSegment = isThin ? Store.MIB * 3 / 4 : 0;
        domains = (rule == Rule.NONE ? 1 : 2) + random.nextInt(3);
        areZones = random.nextBoolean();
        for (int i = (rule == Rule.NONE ? 3 : 5) + random.nextInt(10); i > 0; i--) {
            addNode();
        }
        final int spaceClass = isThin ? Store.THIN : Store.THICK;
        final List<ExtentKind> possible = Stream.of(
                        ExtentKind.replicas(spaceClass, Store.MIB, 2),
                        ExtentKind.replicas(spaceClass, Store.MIB, 3),
                        ExtentKind.erasureCode(spaceClass, Store.MIB, 2, 1),
                        ExtentKind.erasureCode(spaceClass, Store.MIB, 2, 2),
                        ExtentKind.erasureCode(spaceClass, Store.MIB, 4, 2))
                .filter(kind -> kind.segments() <= nodes)
                .filter(kind -> rule != Rule.FROM_THE_START || canProtect(kind) || kind.segments() == 2)
                .toList();
        kinds = random.ints(1 + random.nextInt(3), 0, possible.size())
                .mapToObj(possible::get)
                .toList();
        if (rule == Rule.FROM_THE_START) {
            requireSurvival();
        }
        fill(20 + random.nextInt(76));
        if (rule == Rule.AFTER_FILLING) {
            requireSurvival();
        }
    }

    private void requireSurvival() {
        store.configure(ConfigKey.SURVIVE_LOSS_OF, (areZones ? SurvivalRule.ZONE : SurvivalRule.RACK).value());
    }

    private boolean canProtect(final ExtentKind kind) {
        final int tolerance = kind.segments() - kind.needed();
        return IntStream.range(0, domains)
                        .mapToLong(domain -> sites.stream()
                                .filter(site -> site.domain() == domain)
                                .map(Site::node)
                                .distinct()
                                .limit(tolerance)
                                .count())
                        .sum()
                >= kind.segments();
    }

    void addNode() {
        final int domain = random.nextInt(domains);
        nodes++;
        for (int i = random.nextInt(3) == 0 ? 2 : 1; i > 0; i--) {
            addDisk(nodes, domain);
        }
    }

    void addDisk(final int node, final int domain) {
        store.zone = areZones ? "z" + domain : "z";
        store.rack = "r" + domain;
        sites.add(new Site(store.addDisk(node, (60 + random.nextInt(140)) * Store.MIB), node, domain));
    }

    /** Allocates and writes extents until the cluster is {@code percent} full, or an allocation is refused. */
    private void fill(final int percent) {
        long left = sites.stream().mapToLong(site -> site.segments(percent)).sum();
        while (left > 0) {
            final List<CompletableFuture<Extent>> allocations = new ArrayList<>();
            while (left > 0 && allocations.size() < 32) {
                // The first kind is the most common one.
                final ExtentKind kind = kinds.get(random.nextBoolean() ? 0 : random.nextInt(kinds.size()));
                allocations.add(store.allocate(kind));
                left -= kind.segments();
            }
            store.await("all are answered", () -> allocations.stream().allMatch(CompletableFuture::isDone));
            for (final CompletableFuture<Extent> each : allocations) {
                if (each.isCompletedExceptionally()) {
                    left = 0;
                } else {
                    assertThat(store.write(each.join().id())).isTrue();
                }
            }
            if (isThin) {
                // The server limits thin data by what the disks have measured.
                store.runFor(PERIOD_MS);
            }
        }
    }

    Site anyLiveSite() {
        final List<Site> live = sites.stream().filter(site -> site.disk().isUp).toList();
        return live.get(random.nextInt(live.size()));
    }

    List<Site> sitesOf(final int node) {
        return sites.stream().filter(site -> site.node() == node).toList();
    }

    void killNode() {
        final List<Site> dead = sitesOf(anyLiveSite().node());
        dead.forEach(site -> site.disk().isUp = false);
        store.await(
                "the node is lost",
                () -> store.chunkEvents.stream()
                                .filter(chunk -> chunk.health() == Health.LOST)
                                .count()
                        >= dead.size());
    }

    /**
     * Advances time until no segment has been copied for {@code STALLED_PERIODS}, or just for {@code QUIET_PERIODS} if
     * the pool is balanced and no failing disk holds data. Fails after {@code MAX_PERIODS}.
     */
    void settle() {
        for (int period = 0, quiet = 0; quiet < STALLED_PERIODS; period++) {
            assertThat(period).as("periods until the moves end").isLessThan(MAX_PERIODS);
            quiet = copiesIn(1) == 0 ? quiet + 1 : 0;
            if (quiet >= QUIET_PERIODS && balance().state() == BalanceState.EVEN && !hasDataOnFailingDisk()) {
                return;
            }
        }
    }

    private boolean hasDataOnFailingDisk() {
        return sites.stream()
                .anyMatch(site -> site.disk().isUp && site.disk().reportsFailure && oracle().held(site) > 0);
    }

    /**
     * Returns whether a copy only evens out the disks' fill: its source disk is neither dead nor failing, and it does
     * not improve the spread over racks or zones. Other copies may become possible at any time as the thin fill varies.
     */
    boolean isForBalance(final Copy copy) {
        final Site from = sites.get(copy.extent().segments().get(copy.index()).chunk() - 1);
        return from.disk().isUp && !from.disk().reportsFailure && spreadGain(copy) <= 0;
    }

    /** Returns how many fewer live siblings share the segment's rack or zone after the copy. */
    int spreadGain(final Copy copy) {
        final Site from = sites.get(copy.extent().segments().get(copy.index()).chunk() - 1);
        final Site to = sites.get(copy.destination().id() - 1);
        final List<Integer> domainsOfSiblings = copy.extent().segments().stream()
                .map(segment -> sites.get(segment.chunk() - 1))
                .filter(site -> site.disk().isUp && !site.equals(from))
                .map(Site::domain)
                .toList();
        return Collections.frequency(domainsOfSiblings, from.domain())
                - Collections.frequency(domainsOfSiblings, to.domain());
    }

    /** Returns the maximum error of a measured fill, in percentage points. */
    int noisePoints() {
        return isThin ? NOISE_POINTS : 0;
    }

    int copiesIn(final int periods) {
        final int before = store.disks.copies.size();
        for (int i = 0; i < periods; i++) {
            if (isThin) {
                sites.forEach(site -> site.disk().thinDriftBytes =
                        (long) (random.nextDouble(-NOISE_POINTS, NOISE_POINTS) / 100 * site.disk().bytes));
            }
            store.runFor(PERIOD_MS);
        }
        return store.disks.copies.size() - before;
    }

    BalanceRow balance() {
        return new MoveQueries(store.queries()).balance().pools().getFirst();
    }

    MoveOracle oracle() {
        return new MoveOracle(store, sites);
    }

    @Override
    public String toString() {
        final MoveOracle oracle = oracle();
        return "widths " + kinds.stream().map(ExtentKind::segments).toList() + "; chunk:domain/node held/size"
                + IntStream.range(0, sites.size())
                        .mapToObj(sites::get)
                        .map(site -> " %d:%d/%d %d/%d%s"
                                .formatted(
                                        site.disk().chunk,
                                        site.domain(),
                                        site.node(),
                                        oracle.held(site),
                                        site.segments(100),
                                        !site.disk().isUp ? " dead" : site.disk().reportsFailure ? " failing" : ""))
                        .collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        store.close();
    }
}
