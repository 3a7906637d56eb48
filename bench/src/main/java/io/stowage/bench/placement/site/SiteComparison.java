package io.stowage.bench.placement.site;

import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.figure.UnequalSites;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Fills small test clusters until the first refusal, once without and once with the free space that the policy keeps
 * for rebuilds. It then fails each node in turn, and tries to rebuild that node's segments.
 */
public final class SiteComparison {
    private static final double NEARLY_ALL = 0.99;

    private final Opener opener;
    private double placed;
    private double worst = 1;
    private int below;
    private double placedWithHeadroom;
    private int losses;
    private int rebuilt;
    private long lost;
    private long withoutPlace;

    /** A factory that applies a placement policy to an empty test cluster. */
    @FunctionalInterface
    public interface Opener {
        /**
         * Creates a placer for the empty test cluster {@code site}.
         *
         * @param keepsHeadroom whether new data must leave free space for rebuilds.
         */
        Placer open(Site site, boolean keepsHeadroom);
    }

    private SiteComparison(final Opener opener) {
        this.opener = opener;
    }

    /**
     * Measures how much a placement policy fits on each test cluster in {@code sites}, and how much it can rebuild
     * after each node's loss.
     *
     * @param policy the policy's name.
     * @param headroom a label for how it keeps space free for rebuilds.
     * @param opener creates its placers.
     */
    public static UnequalSites run(
            final String policy, final String headroom, final List<Site> sites, final Opener opener) {
        final SiteComparison all = new SiteComparison(opener);
        sites.forEach(all::fill);
        sites.forEach(all::loseEach);
        return new UnequalSites(
                policy,
                sites.size(),
                all.placed / sites.size(),
                all.worst,
                all.below,
                headroom,
                all.placedWithHeadroom / sites.size(),
                all.losses,
                all.rebuilt,
                all.lost,
                all.withoutPlace);
    }

    private void fill(final Site site) {
        try (Placer placer = opener.open(site, false)) {
            final double share = (double) extents(placer).size() / site.fitting();
            placed += share;
            worst = Math.min(worst, share);
            below += share < NEARLY_ALL ? 1 : 0;
        }
    }

    private void loseEach(final Site site) {
        try (Placer placer = opener.open(site, true)) {
            final List<int[]> extents = extents(placer);
            placedWithHeadroom += (double) extents.size() / site.fitting();
            for (int node = 0; node < site.capacities().size(); node++) {
                lose(placer, node, extents);
            }
        }
    }

    private void lose(final Placer placer, final int node, final List<int[]> extents) {
        final long before = withoutPlace;
        placer.lose(node);
        for (final int at : Cluster.shuffled(extents.size(), node)) {
            final int[] extent = extents.get(at);
            if (holds(extent, node)) {
                lost++;
                withoutPlace += placer.rebuild(extent) ? 0 : 1;
            }
        }
        placer.regain();
        losses++;
        rebuilt += withoutPlace == before ? 1 : 0;
    }

    private static boolean holds(final int[] extent, final int node) {
        return Arrays.stream(extent).anyMatch(each -> each == node);
    }

    private static List<int[]> extents(final Placer placer) {
        final List<int[]> all = new ArrayList<>();
        for (int[] next = placer.place(); next.length > 0; next = placer.place()) {
            all.add(next);
        }
        return all;
    }
}
