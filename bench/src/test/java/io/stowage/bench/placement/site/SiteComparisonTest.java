package io.stowage.bench.placement.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.bench.placement.figure.UnequalSites;
import io.stowage.bench.placement.own.EnginePlacer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares Stowage and the models of other systems on sites where a few nodes have most of the capacity. */
class SiteComparisonTest {
    private static final List<Site> SITES = List.of(
            new Site(List.of(150, 50, 50, 50), 2, 2, 0),
            new Site(List.of(200, 200, 70, 70, 60), 1, 3, 0),
            new Site(List.of(200, 200, 180, 100, 90, 80, 70, 60), 4, 4, 2));

    @Test
    void shouldPlaceAllThatFitsAndLeaveNoMoreThanATenthForARebuild() {
        final UnequalSites ours = SiteComparison.run("", "", SITES, EnginePlacer::new);

        assertThat(ours.meanPlaced()).isEqualTo(1);
        assertThat(ours.worstPlaced()).isEqualTo(1);
        assertThat(ours.sitesBelow99Percent()).isZero();
        assertThat(ours.losses()).isEqualTo(17);
        assertThat(ours.meanPlacedWithRoom()).isBetween(0.89, 0.95);
        assertThat(ours.segmentsWithoutPlace()).isStrictlyBetween(0L, ours.segmentsLost());
    }

    @ParameterizedTest
    @EnumSource
    void shouldStrandSpaceAndFailRebuildsWithOtherRules(final Rule rule) {
        final UnequalSites theirs =
                SiteComparison.run("", "", SITES, (site, keepsHeadroom) -> new ModelPlacer(rule, site, keepsHeadroom));

        assertThat(theirs.meanPlaced()).isBetween(0.5, 0.99);
        assertThat(theirs.worstPlaced()).isLessThan(theirs.meanPlaced());
        assertThat(theirs.sitesBelow99Percent()).isPositive();
        assertThat(theirs.losses()).isEqualTo(17);
        assertThat(theirs.lossesRebuilt()).isLessThan(17);
        assertThat(theirs.segmentsWithoutPlace()).isPositive();
    }

    @Test
    void shouldComputeTheOptimalExtentCount() {
        assertThat(SITES).extracting(Site::fitting).containsExactly(150L, 200L, 133L);
    }

    @Test
    void shouldMakeAnySiteWithANodeToSpare() {
        for (long seed = 0; seed < 500; seed++) {
            final Site site = Site.random(seed);

            assertThat(site).isEqualTo(Site.random(seed));
            assertThat(site.capacities()).hasSizeBetween(Math.max(4, site.width() + 1), 16);
            assertThat(site.capacities()).allMatch(capacity -> capacity >= 50 && capacity <= 200);
            assertThat(site.zones()).isBetween(1, 4);
        }
    }
}
