package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.status.StatusPage;
import io.stowage.common.text.OutputStyle;
import io.stowage.server.health.Observation;
import io.stowage.tools.status.AllStatesTest.Site;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the free space that {@code stowage status} shows for user data never exceeds what the engine grants. */
class FreeSpaceTest {
    private static final long GIB = 1L << 30;

    @Test
    void shouldShowAllocatableUserDataBeforeRawBytes() {
        try (Site site = new Site(3, 10 * GIB)) {
            site.keepAlive(1, 100 * GIB, false);
            assertThat(status(site))
                    .containsSubsequence("free      9.5 GiB at 3 replicas, or 18 GiB at 2\n", " raw", "capacity  ");

            site.run("{'command':'connectEm','em':21,'incarnation':1}");
            site.run(
                    "{'command':'reserveForAllocation','em':21,'version':1,'items':[{'tier':'CAPACITY','provision':'THICK','replicas':3,'extents':38}]}");
            assertThat(status(site)).contains("free      0 B at 3 replicas");
        }
    }

    @Test
    void shouldShowNoFreeSpaceForThreeReplicasOnTwoNodes() {
        try (Site site = new Site(2, 10 * GIB)) {
            assertThat(status(site)).contains("free      0 B at 3 replicas, or 9.5 GiB at 2\n");
        }
    }

    @Test
    void shouldNotBlameRebuildsForARemainderSmallerThanAnExtent() {
        try (Site site = new Site(3, GIB)) {
            site.run("{'command':'setConfig','key':'REBUILD_HEADROOM','value':0}");
            site.run("{'command':'connectEm','em':21,'incarnation':1}");
            site.run(
                    "{'command':'reserveForAllocation','em':21,'version':1,'items':[{'tier':'CAPACITY','provision':'THICK','replicas':3,'extents':3}]}");

            assertThat(status(site))
                    .contains("new data is refused: too few nodes have space for an extent")
                    .doesNotContainIgnoringCase("reserved for rebuilds", "kept");
        }
    }

    @Test
    void shouldNotCountAFaultyChunkAsHealthy() {
        try (Site site = new Site(3, GIB)) {
            site.keepAlive(1, GIB, true);

            assertThat(status(site)).contains("chunks    3: 2 healthy, 2 in service, 1 faulty\n");
        }
    }

    private static String status(final Site site) {
        return StatusPage.page(site.queries, Observation.of(site.queries, List.of()))
                .text(OutputStyle.PLAIN);
    }
}
