package io.stowage.common.explain;

import io.stowage.client.ResultText;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.common.text.Text;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.explain.Explanation.Asked;
import io.stowage.engine.explain.Explanation.Extent;
import io.stowage.engine.explain.Explanation.Funnel;
import io.stowage.engine.explain.Explanation.Headroom;
import io.stowage.engine.explain.Explanation.Item;
import io.stowage.engine.explain.Explanation.Lack;
import io.stowage.engine.explain.Explanation.Slots;
import io.stowage.engine.state.CopyLimit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Explains in words and numbers why an item of a reservation was refused or only partly granted. */
public final class RefusalExplanation {
    private RefusalExplanation() {}

    /** Returns the sentences that explain an item's refusal, without full stops. */
    public static List<String> of(final Explanation explanation, final Item item) {
        final Asked request = item.asked();
        final String ofReclassifying = request.purpose() == Purpose.RECLASSIFY ? reclassifying(item) : "";
        if (!ofReclassifying.isEmpty()) {
            return List.of(ofReclassifying);
        }
        return switch (item.reason()) {
            case ELEVATE_LOAD_EXCEEDED ->
                List.of("an extent needs " + Text.bytes(item.found()) + ", and the pool's PERFORMANCE tier has "
                        + Text.bytes(item.expected()) + " left below ELEVATE_LOAD_PPM");
            case REBUILD_HEADROOM -> headroom(item);
            case CHUNKS_SILENT, SPACE_UNSETTLED -> transientRefusal(explanation, item);
            case SPREAD_AWAITED, LOCAL_NODE_UNAVAILABLE, LOCALITY_SUSPENDED, REPLICA_IS_LOCAL ->
                List.of(ResultText.of(item.result(), item.reason(), 0, 0));
            case SURVIVAL_DOMAIN_FULL, SURVIVAL_IMPOSSIBLE ->
                List.of(SurvivalExplanation.refusal(
                        item.reason(), Objects.requireNonNull(SurvivalExplanation.of(item), "placement was tried")));
            case SOURCES_SILENT, SOURCES_LOST -> tooFewSources(item);
            case UNKNOWN_POOL ->
                List.of("there is no pool " + request.pool() + "; the pools are " + Phrases.list(explanation.pools()));
            case UNKNOWN_ZONE ->
                List.of("there is no zone " + request.zone() + "; the zones are " + Phrases.list(explanation.zones()));
            case UNKNOWN_CHUNK_IN_ROW ->
                List.of((request.unknown().isEmpty()
                                ? "there is no chunk " + request.replace()
                                : "there is no such chunk: " + Phrases.list(request.unknown()))
                        + ", listed as holding a segment of the extent");
            case PREFERS_EXCLUDED -> List.of("chunk " + request.prefer() + " is both preferred and excluded");
            case BAD_RESILIENCY ->
                List.of(
                        item.found() > item.expected()
                                ? "an extent can have at most " + item.expected()
                                        + " segments, including existing ones, not " + item.found()
                                : "specify either replicas or erasure coding, not both " + request.replicas()
                                        + " replicas and " + request.data() + "+" + request.parity() + " shards");
            case BAD_SIZE ->
                List.of(
                        request.extents() < 1
                                ? "no extents were requested"
                                : "a segment of " + Text.count(request.segmentBytes()) + " bytes is out of range");
            case BAD_ENUM -> List.of("a field has a value that this version does not know");
            case TOO_MANY_ITEMS ->
                List.of(Text.count(item.found()) + " segments, excluded or existing chunks exceed the limit of "
                        + Text.count(item.expected()) + "; split the request");
            case DUPLICATE_ROW ->
                List.of("chunk " + item.found() + " is listed twice, but can hold only one segment of an extent");
            case LICENCE_EXPIRED ->
                List.of("the licence had expired by " + Instant.ofEpochMilli(explanation.timestampMs()));
            case LIMIT_REACHED ->
                List.of("the server's reservation table is full; send a space report, or restart the server with a"
                        + " higher limit");
            default ->
                switch (item.result()) {
                    case NO_SOURCE -> noSource(item);
                    case NO_SLOT -> noSlot(item);
                    default -> missing(explanation, item);
                };
        };
    }

    /**
     * Explains a refused request to change the space class of existing segments in place, for example from thin to
     * thick. Returns an empty string if the general explanation applies.
     */
    private static String reclassifying(final Item item) {
        final Asked request = item.asked();
        return switch (item.reason()) {
            case CHUNKS_FULL ->
                "one of " + Phrases.chunks(request.existing())
                        + " lacks the free space, or has reached PRIORITIZED_SHARE_PPM";
            case CHUNKS_UNUSABLE ->
                "one of " + Phrases.chunks(request.existing()) + " is not in service, or not in that pool";
            case BAD_RESILIENCY -> "reclassifying needs one existing chunk for each replica or shard";
            case BAD_SIZE -> request.extents() > 1 ? "each extent is reclassified in an item of its own" : "";
            default -> "";
        };
    }

    /**
     * Returns the sentences that explain a transient refusal. If the item's {@code found} value is nonzero, the request
     * would have used free space that is reserved for rebuilds.
     */
    private static List<String> transientRefusal(final Explanation explanation, final Item item) {
        final List<String> lines = new ArrayList<>(item.found() > 0 ? headroom(item) : missing(explanation, item));
        lines.add(ResultText.of(item.result(), item.reason(), 0, 0));
        return lines;
    }

    private static List<String> tooFewSources(final Item item) {
        final String needed = Text.count(item.expected(), "segment") + " must be read, and ";
        return List.of(
                item.reason() == Reason.SOURCES_LOST
                        ? needed + "the extent has " + item.found()
                                + " left: its data is lost, unless a LOST chunk comes back"
                        : needed + "the extent has " + item.found()
                                + " on responsive chunks; bring the unresponsive chunks back");
    }

    private static List<String> noSource(final Item item) {
        return List.of(
                item.asked().existing().isEmpty()
                        ? "the request lists no chunk with a remaining segment"
                        : "none of " + Phrases.chunks(item.asked().existing())
                                + " is responsive; bring one of them back as a source");
    }

    /**
     * Returns the sentences that explain NO_SLOT: the source or destination chunks already run their maximum number of
     * concurrent copies, or their nodes are at a limit.
     */
    private static List<String> noSlot(final Item item) {
        final Slots slots = Objects.requireNonNull(item.slots(), "it takes slots");
        if (slots.nodeLimit() != CopyLimit.NONE) {
            return nodeLimit(slots);
        }
        final String sources = slots.sources().stream()
                .map(each -> "chunk " + each.chunk() + " runs " + each.held())
                .collect(Collectors.joining(", "));
        return List.of(
                slots.free() == Slots.NOT_ASKED
                        ? "too few source chunks have a free slot: " + sources + "; each may run " + slots.limit()
                        : "every possible destination already runs its limit of "
                                + Text.count(slots.limit(), "reposition"),
                "the copy waits until one of them finishes");
    }

    private static List<String> nodeLimit(final Slots slots) {
        final String node = "the node of " + (slots.free() == Slots.NOT_ASKED ? "a source" : "a possible destination");
        return slots.nodeLimit() == CopyLimit.CAP
                ? List.of(
                        node
                                + " has used what COPY_BYTES_PER_SECOND_PER_NODE allows, or keeps the rest for more urgent copies",
                        "the copy waits until the cap allows it")
                : List.of(
                        node
                                + " has as many bytes in flight as its link allows, or keeps the rest for more urgent copies",
                        "the copy waits until another copy on that link finishes");
    }

    private static List<String> headroom(final Item item) {
        final Headroom kept = item.headroom();
        final List<String> lines = new ArrayList<>();
        lines.add(
                "extent " + item.extents().size() + ' ' + ShortfallText.beyondHeadroom(item.found(), item.expected()));
        if (kept != null && kept.keptBytes() > 0) {
            lines.add(ShortfallText.reservedForRebuilds(kept.keptBytes()));
        }
        return lines;
    }

    private static List<String> missing(final Explanation explanation, final Item item) {
        final List<String> lines = new ArrayList<>();
        final Asked request = item.asked();
        final Funnel funnel = item.funnel();
        if (item.extents().isEmpty() || funnel == null) {
            return List.of(ResultText.of(item.result(), item.reason(), item.expected(), item.found()));
        }
        if (funnel.notIsolated() == 0) {
            final UnusableChunks unusable = new UnusableChunks();
            funnel.heldBack().forEach(held -> unusable.add(held.adminState(), held.health(), held.isMaintenance()));
            lines.add(unusable.why(funnel.registered()));
            if (!funnel.heldBack().isEmpty()) {
                lines.add(ShortfallText.unavailable(funnel.heldBack()));
            }
            return List.copyOf(lines);
        }
        final Extent last = item.extents().getLast();
        final long have = last.segments().size() - 1L;
        final boolean isReposition = explanation.reposition() != null;
        final int needed = isReposition ? 1 : last.segmentsApart();
        final String unit = unit(explanation, last);
        final String others = request.existing().isEmpty() ? "" : "other ";
        final String extent = request.extents() == 1
                ? isReposition ? "it" : "the extent"
                : "extent " + item.extents().size() + " of " + Text.count(request.extents());
        lines.add(extent + " needs " + needed + " " + others + (needed == 1 ? unit : unit + "s") + ' '
                + withFreeSpace(explanation, request) + "; " + ShortfallText.have(have));
        final String lacks = lacks(funnel, item.rules());
        if (!lacks.isEmpty()) {
            lines.add(lacks);
        }
        if (!funnel.heldBack().isEmpty()) {
            lines.add(ShortfallText.unavailable(funnel.heldBack()));
        }
        if (!request.excluded().isEmpty() && funnel.space() > funnel.spread()) {
            lines.add((funnel.space() - funnel.spread())
                    + " with enough space are excluded, or share a host with a segment of the extent");
        }
        return List.copyOf(lines);
    }

    private static String unit(final Explanation explanation, final Extent extent) {
        return switch (extent.lowestLevel()) {
            case TopologyOrder.ZONE -> "zone";
            case TopologyOrder.RACK -> "rack";
            case TopologyOrder.BRICK -> "brick";
            default -> explanation.rules().nodesApart() ? "node" : "chunk";
        };
    }

    private static String withFreeSpace(final Explanation explanation, final Asked request) {
        final boolean protects = request.purpose() == Purpose.TEMPORARY
                || explanation.reposition() == io.stowage.codecs.RepositionKind.RECOVER;
        return ShortfallText.withFreeSpace(
                request.segmentBytes(),
                protects
                        ? explanation.rules().protectPpm()
                        : explanation.rules().headroomPpm(),
                request.provision() == Provision.THIN);
    }

    private static String lacks(final Funnel funnel, final Explanation.PoolRules rules) {
        final List<String> parts = new ArrayList<>();
        add(parts, funnel, Lack.RESERVE, "down to the reserve");
        add(
                parts,
                funnel,
                Lack.THIN_WATERMARK,
                "up to the thin watermark of " + Phrases.share(rules.thinWatermarkPpm()));
        add(
                parts,
                funnel,
                Lack.OVERSUBSCRIPTION,
                "up to the thin oversubscription limit of " + Phrases.share(rules.oversubscriptionPpm()));
        add(parts, funnel, Lack.PRIORITIZED_SHARE, "up to the limit for prioritized data");
        return parts.isEmpty() ? "" : "out of space: " + String.join(", ", parts);
    }

    private static void add(final List<String> parts, final Funnel funnel, final Lack lack, final String text) {
        final int count = funnel.lacks().get(lack.ordinal());
        if (count > 0) {
            parts.add(Text.count(count, "chunk") + " filled " + text);
        }
    }

    /** Explains why a whole request was refused before its items were examined. */
    public static String ofWholeRequest(final Explanation explanation) {
        return ResultText.of(explanation.result(), explanation.reason(), explanation.expected(), explanation.found());
    }

    /** Formats the result, followed by the reason if there is one, as in {@code NO_SPACE / CHUNKS_FULL}. */
    public static String code(final ResultCode result, final Reason reason) {
        return reason == Reason.NONE || reason == Reason.NULL_VAL ? result.name() : result + " / " + reason;
    }
}
