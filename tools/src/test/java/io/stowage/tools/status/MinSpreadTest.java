package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.health.MinSpread;
import io.stowage.server.health.Observation;
import io.stowage.server.health.WorstLoss;
import io.stowage.tools.status.AllStatesTest.Site;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the status and health text for a cluster like the one that {@code stowage up} creates: one node with three
 * chunks and {@code MIN_SPREAD = CHUNK}, so that replicas share the node.
 */
class MinSpreadTest {
    private static final long TIB = 1L << 40;

    private final Site site = new Site(1, TIB);

    @BeforeEach
    void oneNode() {
        site.run("{'command':'setConfig','key':'MIN_SPREAD','value':0}");
        addChunk(2, 1);
        addChunk(3, 1);
        site.run("{'command':'connectEm','em':21,'incarnation':1}");
        site.run("{'command':'reserveForAllocation','em':21,'version':1,'items':"
                + "[{'tier':'CAPACITY','provision':'THICK','replicas':3}]}");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldWarnOnceThereAreSeveralNodes() {
        assertThat(site.health()).isEqualTo("OK");

        addChunk(4, 2);
        addChunk(5, 3);
        assertThat(site.health().replaceAll("\\s+", " "))
                .startsWith("WARN MIN_SPREAD_CHUNK")
                .contains("3 nodes", "'stowage config set MIN_SPREAD NODE'");

        site.run("{'command':'setConfig','key':'MIN_SPREAD','value':1}");
        assertThat(site.health()).doesNotContain("MIN_SPREAD");
    }

    @Test
    void shouldEndAProvisionalSettingAtTheThirdNode() {
        site.run("{'command':'setConfig','key':'MIN_SPREAD','value':0,'untilEnoughNodes':true}");
        addChunk(4, 2);
        assertThat(areNodesApartAfterATick()).isFalse();

        addChunk(5, 3);
        assertThat(areNodesApartAfterATick()).isTrue();

        site.run("{'command':'setConfig','key':'MIN_SPREAD','value':0}");
        assertThat(areNodesApartAfterATick()).isFalse();
    }

    @Test
    void shouldKeepAProvisionalSettingWhileWiderExtentsNeedIt() {
        site.run("{'command':'setConfig','key':'MIN_SPREAD','value':0,'untilEnoughNodes':true}");
        addChunk(4, 2);
        site.run("{'command':'reserveForAllocation','em':21,'version':1,'items':"
                + "[{'tier':'CAPACITY','provision':'THICK','replicas':4}]}");
        addChunk(5, 3);

        assertThat(areNodesApartAfterATick()).isFalse();
    }

    private boolean areNodesApartAfterATick() {
        site.runUnchecked("{'tick':100}");
        return MinSpread.isNode(site.queries.config());
    }

    @Test
    void shouldSuggestAnotherChunkRatherThanANode() {
        assertThat(loss())
                .isEqualTo(
                        "if a chunk is lost, it can be rebuilt only on an additional chunk: extents have up to 3 segments,"
                                + " and each needs a chunk of its own");
    }

    /**
     * Changing the setting moves no replicas, so the text must state the rule without claiming that existing replicas
     * follow it.
     */
    @Test
    void shouldNotClaimThatExistingReplicasAreApartOnceTheSettingHasChanged() {
        site.run("{'command':'setConfig','key':'MIN_SPREAD','value':1}");

        assertThat(loss()).endsWith("extents have up to 3 segments, and each needs a node of its own");
    }

    private String loss() {
        final Observation observation = Observation.of(site.queries, List.of());
        final WorstLoss loss = observation.worstLoss(observation.headroom().getFirst());
        return Objects.requireNonNull(loss).text(false);
    }

    private void addChunk(final int chunk, final int node) {
        site.run("{'command':'registerChunk','ip':'10.0.0.%d','port':%d}".formatted(node, 10_300 + chunk));
        site.keepAlive(chunk, TIB, false);
    }
}
