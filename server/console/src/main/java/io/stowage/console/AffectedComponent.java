package io.stowage.console;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.common.text.Text;
import io.stowage.server.health.Concern;
import io.stowage.server.health.Fleet;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A component that a health finding affects. A node or rack whose chunks are all affected is listed in place of them.
 *
 * @param link the URL fragment that opens the component on the console's map; empty if it is not on the map.
 * @param detail the problem with the component; may be empty.
 */
public record AffectedComponent(String name, String link, String detail) {
    private static final String CHUNK = "chunk";
    private static final String NODE = "node";

    /**
     * Lists the components that a health finding affects. A node or rack with several chunks, all affected, replaces
     * those chunks. Concerns that are not about chunks come first, because they are few and usually the cause.
     */
    static List<AffectedComponent> of(final List<Concern> concerns, final Fleet fleet) {
        final Map<Integer, Integer> hitOnNode = new HashMap<>();
        ids(concerns, CHUNK).forEach(chunk -> hitOnNode.merge(fleet.nodeOf(chunk), 1, Integer::sum));
        final Map<List<String>, Integer> hitInRack = new HashMap<>();
        final Map<List<String>, Integer> rackSizes = new HashMap<>();
        for (final NodeRow node : fleet.nodes()) {
            hitInRack.merge(rack(node), hitOnNode.getOrDefault(node.node(), 0), Integer::sum);
            rackSizes.merge(rack(node), node.chunks(), Integer::sum);
        }
        final List<AffectedComponent> others = new ArrayList<>();
        final Set<AffectedComponent> chunks = new LinkedHashSet<>();
        for (final Concern concern : concerns) {
            final NodeRow node = concern.kind().equals(CHUNK) ? fleet.node(fleet.nodeOf(concern.id())) : null;
            if (node == null) {
                others.add(of(concern, concern.kind().equals(NODE) ? "#node=" + concern.id() : ""));
                continue;
            }
            final int inRack = rackSizes.getOrDefault(rack(node), 0);
            final int onNode = node.chunks();
            if (hitInRack.getOrDefault(rack(node), 0) == inRack && inRack > onNode) {
                chunks.add(new AffectedComponent(
                        "rack " + node.rack(),
                        "#zone=" + encoded(node.zone()) + "&rack=" + encoded(node.rack()),
                        "all " + Text.count(inRack, CHUNK)));
            } else if (hitOnNode.getOrDefault(node.node(), 0) == onNode && onNode > 1) {
                chunks.add(new AffectedComponent(
                        "node " + fleet.nodeName(node.node()),
                        "#node=" + node.node(),
                        "all " + Text.count(onNode, CHUNK)));
            } else {
                chunks.add(of(concern, "#chunk=" + concern.id()));
            }
        }
        others.addAll(chunks);
        return others;
    }

    static List<Integer> chunksOf(final List<Concern> concerns, final Fleet fleet) {
        final Set<Integer> chunks = ids(concerns, CHUNK);
        final Set<Integer> nodes = ids(concerns, NODE);
        return fleet.chunks().stream()
                .filter(chunk -> chunks.contains(chunk.chunk()) || nodes.contains(chunk.node()))
                .map(ChunkRow::chunk)
                .toList();
    }

    private static AffectedComponent of(final Concern concern, final String link) {
        return new AffectedComponent(
                Concern.of(concern.kind(), concern.id(), concern.name()).text(), link, concern.detail());
    }

    private static Set<Integer> ids(final List<Concern> concerns, final String kind) {
        return concerns.stream()
                .filter(each -> each.kind().equals(kind))
                .map(Concern::id)
                .collect(Collectors.toSet());
    }

    private static List<String> rack(final NodeRow node) {
        return List.of(node.zone(), node.rack());
    }

    private static String encoded(final String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}
