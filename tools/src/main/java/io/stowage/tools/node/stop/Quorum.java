package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.MemberRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Lines;
import io.stowage.common.text.Text;
import io.stowage.tools.drain.StopSet;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether Stowage's own members keep a majority if some storage nodes stop. A member is assumed to run on the
 * node with the same data IP or host name, because the replicated state does not record its node and its
 * {@code cluster.node} setting is not visible to clients.
 *
 * @param members empty for a standalone server, or if the members are unknown.
 * @param isCluster false for a standalone server.
 */
record Quorum(List<Member> members, boolean isCluster) {
    /**
     * One cluster member.
     *
     * @param name its display name.
     * @param nodes the IDs of the nodes that it may run on.
     */
    record Member(String name, Set<Integer> nodes, boolean isUp) {}

    /** Probes all members and matches them to storage nodes. This takes seconds if a member is down. */
    static Quorum of(final BlockingOperator operator, final ServerConnection connection) {
        if (operator.leaderMember() == MemberAnswer.NONE) {
            return new Quorum(List.of(), false);
        }
        final List<NodeRow> nodes = operator.nodes();
        final Map<Integer, String> moved = operator.memberList().rows().stream()
                .filter(row -> !row.host().isEmpty())
                .collect(Collectors.toMap(MemberRow::member, MemberRow::host));
        final List<Member> members = new ArrayList<>();
        Map<Integer, String> tlsHosts = null;
        for (final MemberAnswer each : connection.censusIfKnown(moved).answers()) {
            Set<Integer> at = nodesAt(moved.getOrDefault(each.member(), hostOf(each.endpoint())), nodes);
            if (at.isEmpty() && connection.isTls()) {
                // Members often use a private network, and only their TLS listeners are on the nodes' network.
                tlsHosts = tlsHosts == null ? connection.api().hosts() : tlsHosts;
                final String host = tlsHosts.get(each.member());
                at = host == null ? at : nodesAt(host, nodes);
            }
            members.add(new Member("member " + each.member(), at, each.isHeard()));
        }
        return new Quorum(List.copyOf(members), true);
    }

    private static String hostOf(final String endpoint) {
        return endpoint.replaceFirst(":\\d+$", "").replaceAll("^\\[|]$", "");
    }

    static Set<Integer> nodesAt(final String host, final List<NodeRow> nodes) {
        final List<String> names =
                new ArrayList<>(List.of(host, host.replaceFirst("^([^.]*[a-zA-Z][^.]*)\\..*", "$1")));
        try {
            Stream.of(InetAddress.getAllByName(host)).forEach(address -> names.add(address.getHostAddress()));
        } catch (final UnknownHostException unresolved) {
            // The host may still match a node's name.
        }
        return names.stream()
                .flatMap(name -> FleetSearch.nodesNamed(nodes, name).stream())
                .map(NodeRow::node)
                .collect(Collectors.toSet());
    }

    /** Returns a copy in which all members are assumed to be up. */
    Quorum allUp() {
        return new Quorum(
                members.stream()
                        .map(each -> new Member(each.name(), each.nodes(), true))
                        .toList(),
                isCluster);
    }

    /**
     * Returns a message if these nodes host at least one cluster member, and no majority of members would be running
     * without them; otherwise empty.
     */
    Optional<String> majorityLoss(final StopSet set) {
        final List<String> stopping = names(each -> isIn(each, set));
        final List<String> down = names(each -> !each.isUp() && !isIn(each, set));
        if (stopping.isEmpty() || members.size() - stopping.size() - down.size() > members.size() / 2) {
            return Optional.empty();
        }
        return Optional.of("Stowage would lose the majority of its " + Text.count(members.size(), "member")
                + " (on these nodes: " + Lines.abbreviate(stopping)
                + (down.isEmpty() ? "" : "; already down: " + Lines.abbreviate(down)) + ')');
    }

    /**
     * Returns a warning if a cluster's members are unknown, or some could not be matched to storage nodes, so that the
     * majority check is incomplete.
     */
    Optional<String> unknownLocationWarning() {
        if (isCluster && members.isEmpty()) {
            return Optional.of(
                    "the locations of Stowage's members are unknown; check yourself that a majority stays up");
        }
        final List<String> unmatched = names(each -> each.nodes().isEmpty());
        return unmatched.isEmpty()
                ? Optional.empty()
                : Optional.of("no node has the address or name of " + Lines.abbreviate(unmatched)
                        + "; if they run on storage nodes, check yourself that a majority stays up");
    }

    /** Returns the names of the responsive members. */
    List<String> up() {
        return names(Member::isUp);
    }

    private static boolean isIn(final Member member, final StopSet set) {
        return set.nodes().stream().anyMatch(node -> member.nodes().contains(node.node()));
    }

    private List<String> names(final Predicate<Member> which) {
        return members.stream().filter(which).map(Member::name).toList();
    }
}
