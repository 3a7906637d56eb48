package io.stowage.common.explain;

import io.stowage.codecs.ResultCode;
import io.stowage.common.text.Json;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.explain.Explanation.Asked;
import io.stowage.engine.explain.Explanation.Candidate;
import io.stowage.engine.explain.Explanation.Extent;
import io.stowage.engine.explain.Explanation.Funnel;
import io.stowage.engine.explain.Explanation.Headroom;
import io.stowage.engine.explain.Explanation.Item;
import io.stowage.engine.explain.Explanation.Segment;
import io.stowage.engine.explain.Explanation.Slots;
import io.stowage.engine.explain.Explanation.Survival;
import io.stowage.engine.placement.PlacementTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Renders a placement explanation as JSON: the full trace of every item, together with the human-readable sentences.
 */
public final class ExplanationJson {
    private final Explanation explanation;
    private final int itemIndex;
    private final List<Remedies.Remedy> remedies;

    public ExplanationJson(final Explanation explanation, final int itemIndex, final List<Remedies.Remedy> remedies) {
        this.explanation = explanation;
        this.itemIndex = itemIndex;
        this.remedies = remedies;
    }

    public Map<String, @Nullable Object> page() {
        final List<Object> items = new ArrayList<>();
        for (int i = 0; i < explanation.items().size(); i++) {
            final Item item = explanation.items().get(i);
            final Map<String, @Nullable Object> json = item(item, i);
            json.put(
                    "extents",
                    item.extents().stream().map(extent -> extent(item, extent)).toList());
            items.add(json);
        }
        return page(items);
    }

    /**
     * Returns the JSON for only the selected request item, with its remedies but without the per-extent traces, which
     * can take megabytes.
     */
    Map<String, @Nullable Object> brief() {
        return page(
                explanation.items().isEmpty()
                        ? List.of()
                        : List.of(item(explanation.items().get(itemIndex), itemIndex)));
    }

    private Map<String, @Nullable Object> page(final List<Object> items) {
        return Json.object(
                "position", explanation.position(),
                "time", explanation.timestampMs(),
                "em", explanation.em(),
                "version", explanation.version(),
                "reposition", explanation.reposition(),
                "result", explanation.result(),
                "reason", explanation.reason(),
                "expected", explanation.expected(),
                "found", explanation.found(),
                "message", explanation.items().isEmpty() ? RefusalExplanation.ofWholeRequest(explanation) : null,
                "items", items);
    }

    private Map<String, @Nullable Object> item(final Item item, final int i) {
        final Funnel f = item.funnel();
        final Headroom h = item.headroom();
        return Json.object(
                "item", i + 1,
                "asked", request(item.asked()),
                "words", Phrases.describeRequest(explanation, item.asked()),
                "result", item.result(),
                "reason", item.reason(),
                "expected", item.expected(),
                "found", item.found(),
                "granted", item.granted(),
                "funnel", f == null ? null : funnel(f),
                "headroom",
                        h == null
                                ? null
                                : Json.object(
                                        "level", h.level(),
                                        "keptBytes", h.keptBytes(),
                                        "leftBytes", h.leftBytes(),
                                        "lossHeldBytes", h.heldBytes(),
                                        "lossRebuiltBytes", h.rebuiltBytes(),
                                        "lossMissingBytes", h.missingBytes(),
                                        "largest", h.largest() == null ? null : Phrases.domain(h.level(), h.largest())),
                "survival", survival(SurvivalExplanation.of(item)),
                "missing", item.result() == ResultCode.OK ? List.of() : RefusalExplanation.of(explanation, item),
                "waysOut",
                        i == itemIndex
                                ? remedies.stream()
                                        .map(remedy -> Json.object("text", remedy.text(), "command", remedy.command()))
                                        .toList()
                                : List.of(),
                "sources", item.sources(),
                "slots", item.slots() == null ? null : slots(item.slots()));
    }

    private static @Nullable Map<String, @Nullable Object> survival(final @Nullable Survival s) {
        return s == null
                ? null
                : Json.object(
                        "rule", s.rule(),
                        "tolerance", s.tolerance(),
                        "perDomain", s.perDomain(),
                        "fullDomain", SurvivalExplanation.fullDomain(s));
    }

    private static Map<String, @Nullable Object> request(final Asked a) {
        return Json.object(
                "extents", a.extents(),
                "replicas", a.replicas(),
                "ecData", a.data(),
                "ecParity", a.parity(),
                "segmentBytes", a.segmentBytes(),
                "tier", a.tier(),
                "provision", a.provision(),
                "priority", a.priority(),
                "purpose", a.purpose(),
                "partial", a.isPartial(),
                "strictSpread", a.isStrict(),
                "prefer", a.prefer(),
                "preferZone", a.zone(),
                "pool", a.pool(),
                "exclude", a.excluded(),
                "existing", a.existing(),
                "replace", a.replace());
    }

    private static Map<String, @Nullable Object> funnel(final Funnel f) {
        return Json.object(
                "pool", f.poolName(),
                "registered", f.registered(),
                "inPool", f.inPool(),
                "inUse", f.inUse(),
                "healthy", f.healthy(),
                "notIsolated", f.notIsolated(),
                "tier", f.tier(),
                "space", f.space(),
                "spread", f.spread(),
                "nodes", f.nodes(),
                "racks", f.racks(),
                "zones", f.zones());
    }

    private static Map<String, @Nullable Object> slots(final Slots s) {
        final boolean wasChecked = s.free() != Slots.NOT_ASKED;
        return Json.with("limit", s.limit())
                .with("free", wasChecked ? s.free() : null)
                .with("reachable", wasChecked ? s.reachable() : null)
                .with("nodeLimit", s.nodeLimit().name())
                .with(
                        "sources",
                        s.sources().stream()
                                .map(each -> Json.object("chunk", each.chunk(), "held", each.held()))
                                .toList());
    }

    private List<Object> extent(final Item item, final Extent extent) {
        final List<Object> segments = new ArrayList<>();
        for (int i = 0; i < extent.segments().size(); i++) {
            segments.add(segment(item, extent.segments().get(i), i == 0));
        }
        return segments;
    }

    private Map<String, @Nullable Object> segment(final Item item, final Segment s, final boolean isFirst) {
        if (s.chosen() == null) {
            return Json.object("chunk", null);
        }
        return Json.object(
                "chunk", s.chosen().place().chunk(),
                "why", ChoiceExplanation.of(explanation, item, s, isFirst),
                "scope", scope(s.steps().getLast().scope()),
                "group", group(s.steps().getLast().group()),
                "level", level(s.steps().getLast().level()),
                "preferred", s.isPreferred(),
                "candidates", s.groupSize(),
                "chosen", candidate(s.chosen()),
                "drawn",
                        ChoiceExplanation.losers(s).stream()
                                .map(ExplanationJson::candidate)
                                .toList(),
                "others", s.others().stream().map(ExplanationJson::candidate).toList());
    }

    private static Map<String, @Nullable Object> candidate(final Candidate c) {
        return Json.object(
                "chunk", c.place().chunk(),
                "node", c.place().node(),
                "name", c.place().nodeName(),
                "ip", c.place().ip(),
                "zone", c.place().zone(),
                "rack", c.place().rack(),
                "brick", c.place().brick(),
                "capacityBytes", c.place().capacityBytes(),
                "allocatedBytes", c.place().allocatedBytes(),
                "prioritizedShare", c.prioritizedShare(),
                "healthScore", c.place().score(),
                "load", c.load(),
                "roomBytes", c.roomBytes(),
                "running", c.running());
    }

    private static String scope(final int scope) {
        return switch (scope) {
            case PlacementTrace.SCOPE_PREFERRED_ZONE -> "PREFERRED_ZONE";
            case PlacementTrace.SCOPE_OTHER_ZONES -> "OTHER_ZONES";
            case PlacementTrace.SCOPE_PREFERRED_CHUNK -> "PREFERRED_CHUNK";
            case PlacementTrace.SCOPE_CRITICAL -> "CRITICAL_NODE";
            case PlacementTrace.SCOPE_MOVE -> "MOVE";
            default -> "POOL";
        };
    }

    private static String group(final int group) {
        return switch (group) {
            case PlacementTrace.GROUP_BELOW_HIGH_WATER -> "BELOW_HIGH_WATER";
            case PlacementTrace.GROUP_AMPLE -> "AMPLE";
            default -> "TIGHT";
        };
    }

    private static String level(final int level) {
        return switch (level) {
            case TopologyOrder.ZONE -> "ZONE";
            case TopologyOrder.RACK -> "RACK";
            case TopologyOrder.BRICK -> "BRICK";
            case TopologyOrder.NODE -> "NODE";
            default -> "CHUNK";
        };
    }
}
