package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.LayoutRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.engine.candidate.DomainPacking;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The failure domains of a pool's survival rule, with the free space of their hosts in one tier. It answers which
 * layouts can be placed, and where capacity is missing. A <i>host</i> is a node, or a chunk if segments may share a
 * node.
 *
 * <p>It counts chunks as placement does. Those that are being removed are left out. Those in an outage count, because
 * the rule yields until they return.
 */
public final class PoolDomains {
    private static final long WHOLE_PPM = 1_000_000;

    private final SurvivalRule rule;
    private final SurvivalSpace settings;
    private final List<Domain> domains;
    private final DomainPacking packing;

    /** @param hasFailed whether all its chunks are lost, report an error or are isolated. */
    private record Host(long sizeSegments, long freeSegments, boolean hasFailed) {}

    private record Domain(String name, List<Host> hosts) {

        long[] free(final LayoutRow layout) {
            return counted(layout).mapToLong(Host::freeSegments).toArray();
        }

        /** Returns the hosts that count. A failed one does only while the domain has too few others. */
        Stream<Host> counted(final LayoutRow layout) {
            final long living = hosts.stream().filter(host -> !host.hasFailed).count();
            return hosts.stream()
                    .sorted(Comparator.comparing(Host::hasFailed))
                    .limit(Math.max(living, layout.tolerance()));
        }
    }

    /**
     * The capacity that one failure domain lacks.
     *
     * @param lacksNodes whether the domain has that much free space, but on too few nodes.
     */
    public record Addition(String domain, long bytes, boolean lacksNodes) {
        /** Returns a phrase such as {@code 2 TiB in rack z1/r3}. */
        public String text() {
            return Figures.bytes(bytes) + " in " + domain
                    + (lacksNodes ? " (on its full nodes or a new one: too few of its nodes have free space)" : "");
        }
    }

    /** Collects the domains of a pool's tier. The fleet must have all chunks of the pool, and their nodes. */
    PoolDomains(
            final Fleet fleet, final int pool, final Tier tier, final SurvivalRule rule, final SurvivalSpace settings) {
        this.rule = rule;
        this.settings = settings;
        final List<ChunkRow> chunks = fleet.chunks(
                chunk -> chunk.pool() == pool && chunk.adminState() == AdminState.IN_USE && capacity(chunk, tier) > 0);
        domains = chunks.stream().collect(Collectors.groupingBy(chunk -> key(fleet, chunk.node()))).values().stream()
                .map(own ->
                        new Domain(RuleText.domain(rule, fleet, own.getFirst().node()), hosts(own, tier)))
                .sorted(Comparator.comparing(Domain::name))
                .toList();
        packing = new DomainPacking(Math.max(1, chunks.size()));
    }

    /** Returns what identifies a node's domain. Its name does not, because two nodes may have the same one. */
    private Object key(final Fleet fleet, final int id) {
        final NodeRow node = fleet.node(id);
        if (node == null
                || rule == SurvivalRule.NODE
                || (rule == SurvivalRule.BRICK && node.brick().isEmpty())) {
            return id;
        }
        return List.of(
                node.zone(),
                rule == SurvivalRule.ZONE ? "" : node.rack(),
                rule == SurvivalRule.BRICK ? node.brick() : "");
    }

    private List<Host> hosts(final List<ChunkRow> chunks, final Tier tier) {
        return chunks.stream()
                .collect(Collectors.groupingBy(chunk -> settings.areNodesApart() ? chunk.node() : chunk.chunk()))
                .values()
                .stream()
                .map(own -> host(own, tier))
                .toList();
    }

    private Host host(final List<ChunkRow> chunks, final Tier tier) {
        final boolean haveAllFailed = chunks.stream().allMatch(PoolDomains::hasFailed);
        final List<ChunkRow> counted = chunks.stream()
                .filter(chunk -> haveAllFailed || !hasFailed(chunk))
                .toList();
        return new Host(
                counted.stream().mapToLong(chunk -> segments(chunk, tier, 0)).sum(),
                counted.stream()
                        .mapToLong(chunk -> segments(chunk, tier, allocated(chunk, tier)))
                        .sum(),
                haveAllFailed);
    }

    private static boolean hasFailed(final ChunkRow chunk) {
        return chunk.health() == Health.LOST
                || chunk.health() == Health.WARNING
                || chunk.isolation() == Isolation.SUBHEALTH;
    }

    private static long allocated(final ChunkRow chunk, final Tier tier) {
        return tier == Tier.CAPACITY ? chunk.capacityAllocated() : chunk.performanceAllocated();
    }

    /** Returns how many segments of new data fit on a chunk beside the allocated bytes. */
    private long segments(final ChunkRow chunk, final Tier tier, final long allocated) {
        final long limit = (long) (capacity(chunk, tier) * usableShare());
        return Math.max(0, limit - allocated) / settings.extentBytes();
    }

    private double usableShare() {
        return Math.max(1, WHOLE_PPM - settings.newDataHeadroomPpm()) / (double) WHOLE_PPM;
    }

    private static long capacity(final ChunkRow chunk, final Tier tier) {
        return tier == Tier.CAPACITY ? chunk.capacityBytes() : chunk.performanceBytes();
    }

    public int count() {
        return domains.size();
    }

    /** Returns whether the domains have enough hosts for an extent that meets the rule, whatever their free space. */
    public boolean canProtect(final LayoutRow layout) {
        return domains.stream()
                        .mapToInt(domain -> Math.min(layout.tolerance(), domain.hosts.size()))
                        .sum()
                >= layout.width();
    }

    /** Returns whether the rule and the chunks' free space allow one more extent. */
    public boolean accepts(final LayoutRow layout) {
        return domains.stream()
                        .mapToLong(domain -> Math.min(
                                layout.tolerance(),
                                Arrays.stream(domain.free(layout))
                                        .filter(free -> free > 0)
                                        .count()))
                        .sum()
                >= layout.width();
    }

    /** Returns the raw bytes of a layout that the best packing would fit on the hosts, if they were empty. */
    long usableBytes(final LayoutRow layout) {
        packing.clear();
        for (final Domain domain : domains) {
            domain.counted(layout).mapToLong(Host::sizeSegments).forEach(packing::addHost);
            packing.endDomain();
        }
        return packing.best(layout.width(), layout.tolerance()) * layout.width() * settings.extentBytes();
    }

    /** Explains why {@link #accepts} is false. */
    public String whyRefused(final LayoutRow layout) {
        final String limit = RuleText.limit(rule, layout);
        if (layout.tolerance() == 0) {
            return limit;
        }
        if (canProtect(layout)) {
            return limit + ", and too few " + hostNoun() + "s have free space in "
                    + names(domain -> Arrays.stream(domain.free(layout))
                                    .filter(free -> free > 0)
                                    .count()
                            < Math.min(layout.tolerance(), domain.hosts.size()));
        }
        final int needed = Math.ceilDiv(layout.width(), layout.tolerance());
        return limit
                + (count() < needed
                        ? ", so they need " + Figures.count(needed, RuleText.noun(rule)) + ", and the pool has "
                                + count()
                        : ", and there are too few " + hostNoun() + "s in "
                                + names(domain -> domain.hosts.size() < layout.tolerance()));
    }

    private String hostNoun() {
        return settings.areNodesApart() ? "node" : "chunk";
    }

    private String names(final Predicate<Domain> which) {
        final List<String> names =
                domains.stream().filter(which).map(Domain::name).toList();
        return names.isEmpty() ? "the pool" : RuleText.list(names);
    }

    /**
     * Estimates where capacity must be added so that {@code bytes} more raw data of a layout fit, the largest amount
     * first. The layout must be one that the domains {@link #canProtect}.
     *
     * <p>It raises the fullest domains to a common level of usable free space, and searches for the lowest level at
     * which placement reaches that amount.
     */
    public List<Addition> additions(final LayoutRow layout, final long bytes) {
        final long extents = Math.max(1, Math.ceilDiv(bytes, layout.width() * settings.extentBytes()));
        final List<long[]> free =
                domains.stream().map(domain -> domain.free(layout)).toList();
        long low = 0;
        long high = layout.width() * extents;
        while (low < high) {
            final long level = (low + high) >>> 1;
            packing.clear();
            for (final long[] hosts : free) {
                Arrays.stream(raised(hosts, extents, level)).forEach(packing::addHost);
                packing.endDomain();
            }
            if (packing.extents(layout.width(), layout.tolerance()) >= extents) {
                high = level;
            } else {
                low = level + 1;
            }
        }
        final List<Addition> additions = new ArrayList<>();
        for (int i = 0; i < free.size(); i++) {
            final long now = Arrays.stream(free.get(i)).sum();
            final long added = Arrays.stream(raised(free.get(i), extents, low)).sum() - now;
            if (added > 0) {
                additions.add(new Addition(
                        domains.get(i).name,
                        (long) (added * settings.extentBytes() / usableShare()),
                        now - usable(free.get(i), extents) >= added));
            }
        }
        additions.sort(Comparator.comparingLong(Addition::bytes).reversed());
        return additions;
    }

    /** Returns the hosts' free segments after their usable sum has been raised to {@code level}, as far as it can be. */
    private static long[] raised(final long[] hosts, final long extents, final long level) {
        final long usable = usable(hosts, extents);
        final long gap = hosts.length * extents - usable;
        final double share = gap == 0 ? 0 : Math.clamp((double) (level - usable) / gap, 0, 1);
        return Arrays.stream(hosts)
                .map(free -> free + (long) Math.ceil(share * Math.max(0, extents - free)))
                .toArray();
    }

    /** Returns the free segments that this many extents can use, since a host takes only one segment of each. */
    private static long usable(final long[] hosts, final long extents) {
        return Arrays.stream(hosts).map(free -> Math.min(free, extents)).sum();
    }
}
