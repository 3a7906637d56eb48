package io.stowage.tools.node.stop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.NodeRow;
import io.stowage.tools.drain.StopSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuorumTest {
    private static final List<NodeRow> NODES = IntStream.rangeClosed(1, 4)
            .mapToObj(node -> new NodeRow(node, "n" + node, "10.0.0." + node, "z1", "r1", "", 1, false, 0))
            .toList();

    @Test
    void shouldCountStoppingAndDownMembersOnce() {
        final Quorum quorum = new Quorum(List.of(member(1, true), member(2, true), member(3, false)), true);

        assertThat(quorum.majorityLoss(set(3, 4))).isEmpty();
        assertThat(quorum.majorityLoss(set(1)).orElseThrow())
                .contains("on these nodes: member 1; already down: member 3");
        assertThat(quorum.allUp().majorityLoss(set(1))).isEmpty();
        assertThat(quorum.allUp().majorityLoss(set(1, 3))).isPresent();
        assertThat(quorum.unknownLocationWarning()).isEmpty();
    }

    @Test
    void shouldWarnIfMemberLocationsAreUnknown() {
        final Quorum.Member elsewhere = new Quorum.Member("member 9", Set.of(), true);

        assertThat(new Quorum(List.of(member(1, true), elsewhere), true)
                        .unknownLocationWarning()
                        .orElseThrow())
                .contains("no node has the address or name of member 9");
        assertThat(new Quorum(List.of(), true).unknownLocationWarning().orElseThrow())
                .contains("locations of Stowage's members are unknown");
        assertThat(new Quorum(List.of(), false).unknownLocationWarning()).isEmpty();
    }

    @Test
    void shouldFindTheNodeOfAMemberByAddressOrName() {
        final NodeRow named = new NodeRow(5, "LocalHost", "10.0.0.5", "z1", "r1", "", 1, false, 0);

        assertThat(Quorum.nodesAt("10.0.0.2", NODES)).containsExactly(2);
        assertThat(Quorum.nodesAt("10.0.0.9", NODES)).isEmpty();
        assertThat(Quorum.nodesAt("localhost", List.of(named))).containsExactly(5);
    }

    @Test
    void shouldTruncateAndSanitiseTheLockHoldersName() {
        assertThat(StopSession.holder("j\u00fcrgen\n@" + "h".repeat(80), "node roll"))
                .hasSize(64)
                .startsWith("j?rgen?@h")
                .endsWith("h: node roll");
    }

    private static Quorum.Member member(final int node, final boolean isUp) {
        return new Quorum.Member("member " + node, Set.of(node), isUp);
    }

    private static StopSet set(final int... nodes) {
        return new StopSet(
                0, IntStream.of(nodes).mapToObj(node -> NODES.get(node - 1)).toList());
    }
}
