package io.stowage.engine.explain;

import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.command.CommandShape;
import io.stowage.engine.command.Frame;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.explain.Explanation.Asked;
import io.stowage.engine.explain.Explanation.Candidate;
import io.stowage.engine.explain.Explanation.Extent;
import io.stowage.engine.explain.Explanation.Funnel;
import io.stowage.engine.explain.Explanation.Headroom;
import io.stowage.engine.explain.Explanation.Item;
import io.stowage.engine.explain.Explanation.Segment;
import io.stowage.engine.explain.Explanation.Step;
import io.stowage.engine.explain.Explanation.Survival;
import io.stowage.engine.placement.DomainLimit;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.placement.PlacementTrace;
import io.stowage.engine.placement.RegionChoice;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.PoolConfigTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Traces one reservation while it is applied, and builds its {@link Explanation}. Each instance is used once.
 * Runners-up are found for only one extent per item, because that scans all candidates.
 */
public final class Explainer implements PlacementTrace, ReplySink {
    private static final int RUNNERS_UP = 4;
    private static final RequestedItems NOTHING = new RequestedItems(0, 0, null, false, List.of());

    private final ConfigTable config;
    private final PoolConfigTable overrides;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final Placement placement;
    private final TopologyNames names;
    private final CandidateScan scan;
    private final long detailedExtent;
    private final List<Item> items = new ArrayList<>();
    private final List<Extent> extents = new ArrayList<>();
    private final List<Segment> segments = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<Integer> drawnPositions = new ArrayList<>();
    private final List<Candidate> drawn = new ArrayList<>();
    private final List<Long> grantedOf = new ArrayList<>();
    private final List<Long> bytesOf = new ArrayList<>();
    private final List<List<Integer>> sourcesOf = new ArrayList<>();
    private RequestedItems requested = NOTHING;
    private int pool;
    private int spaceClass;
    private boolean protects;
    private long segmentBytes;
    private int lowestLevel;
    private int segmentsApart;
    private @Nullable Survival survival;
    private @Nullable Funnel funnel;
    private @Nullable Headroom headroom;
    private ResultCode result = ResultCode.NULL_VAL;
    private Reason reason = Reason.NONE;
    private long expected;
    private long found;

    /**
     * Creates a tracer that explains the placement decisions of one reservation.
     *
     * @param detailedExtent the index, within each request item, of the extent whose next-best chunks are listed.
     */
    public Explainer(
            final Tables tables, final CandidateIndex index, final Placement placement, final long detailedExtent) {
        config = tables.config;
        overrides = tables.poolConfig;
        pools = tables.pools;
        chunks = tables.chunks;
        limits = tables.limits;
        this.index = index;
        this.placement = placement;
        names = new TopologyNames(tables);
        scan = new CandidateScan(tables, placement, new HeadroomMeasure(tables, index), names);
        this.detailedExtent = detailedExtent;
    }

    /**
     * Decodes the reservation request to be explained, unless it is malformed. Call it before the request is applied.
     *
     * @throws IllegalArgumentException if the frame is not a reservation.
     */
    public void read(final DirectBuffer buffer, final int offset, final int length) {
        final int templateId = length < Frame.COMMAND_HEADER_OFFSET ? 0 : Frame.templateId(buffer, offset);
        if (templateId != ReserveForAllocationDecoder.TEMPLATE_ID
                && templateId != ReserveForRepositionDecoder.TEMPLATE_ID) {
            throw new IllegalArgumentException("the entry is not a reservation; give the position of one");
        }
        if (CommandShape.check(buffer, offset, length) == Reason.NONE) {
            requested = templateId == ReserveForAllocationDecoder.TEMPLATE_ID
                    ? RequestedItems.allocation(names, buffer, offset)
                    : RequestedItems.reposition(names, buffer, offset);
        }
    }

    @Override
    public void onExtent(final PlacementRequest request) {
        endExtent();
        if (extents.isEmpty() && segments.isEmpty()) {
            final Asked item = requested.items().get(items.size());
            // The limits on thin data do not apply to repositions.
            spaceClass = SpaceClass.of(
                    item.tier().value(),
                    requested.reposition() == null ? item.provision().value() : Provision.THICK.value(),
                    item.priority().value());
            protects = request.protects();
            segmentBytes = request.bytes();
            pool = request.pool();
            funnel = scan.funnel(request.pool(), spaceClass, request.bytes(), protects);
            headroom = requested.reposition() == null && !protects ? scan.headroom(request.pool(), spaceClass) : null;
        }
    }

    private void endExtent() {
        if (!segments.isEmpty()) {
            extents.add(new Extent(lowestLevel, segmentsApart, List.copyOf(segments), survival));
            segments.clear();
        }
    }

    @Override
    public void onStep(final int scope, final int group, final int level, final long weight) {
        steps.add(new Step(scope, group, level, weight, placement.guard().level()));
    }

    @Override
    public void onCandidate(final int position, final double load) {
        drawnPositions.add(position);
        drawn.add(candidate(position, load));
    }

    private Candidate candidate(final int position, final double load) {
        final int chunk = index.order().chunk(position);
        return new Candidate(
                names.place(chunk, SpaceClass.tier(spaceClass)),
                load,
                limits.freeBytes(chunk, spaceClass, protects),
                chunks.runningCommands(chunk),
                prioritizedShare(chunk));
    }

    private double prioritizedShare(final int chunk) {
        if (SpaceClass.tier(spaceClass) != SpaceClass.PERFORMANCE
                || SpaceClass.priority(spaceClass) != SpaceClass.PRIORITIZED) {
            return 0;
        }
        final long limit = limits.prioritizedLimit(chunk);
        return (double) (limit - limits.prioritizedFreeBytes(chunk) + segmentBytes) / limit;
    }

    @Override
    public void onChosen(final int chunk, final boolean preferred) {
        lowestLevel = placement.lowestLevel();
        segmentsApart = placement.segmentsApart();
        survival = placement.survival().applies() ? survival(placement.survival(), chunk == RowTable.NONE) : null;
        final int group = steps.isEmpty() ? GROUP_TIGHT : steps.getLast().group();
        final Group members = new Group(chunk);
        final boolean detailed = extents.size() == detailedExtent && chunk != RowTable.NONE;
        if (detailed) {
            placement.choice().visitGroup(group, members);
        }
        if (members.chosen == null && chunk != RowTable.NONE) {
            members.choose();
        }
        segments.add(new Segment(
                List.copyOf(steps),
                members.chosen,
                preferred,
                List.copyOf(drawn),
                members.size,
                detailed ? members.best(group) : List.of()));
        steps.clear();
        drawn.clear();
        drawnPositions.clear();
    }

    private Survival survival(final DomainLimit limit, final boolean isRefused) {
        final int full = isRefused ? limit.chunkOfFullDomain() : RowTable.NONE;
        return new Survival(
                limit.rule(),
                limit.tolerance(),
                limit.perDomain(),
                limit.domains(),
                full == RowTable.NONE ? null : names.place(full, SpaceClass.tier(spaceClass)));
    }

    /** Collects the candidates from which a chunk was chosen. */
    private final class Group implements RegionChoice.GroupVisitor {
        private final int chosenChunk;
        private final List<Integer> positions = new ArrayList<>();
        private final List<Double> loads = new ArrayList<>();
        private @Nullable Candidate chosen;
        private int size;

        private Group(final int chosenChunk) {
            this.chosenChunk = chosenChunk;
        }

        @Override
        public void onChunk(final int position, final double chunkLoad) {
            size++;
            if (index.order().chunk(position) == chosenChunk) {
                chosen = candidate(position, chunkLoad);
            } else if (!drawnPositions.contains(position)) {
                positions.add(position);
                loads.add(chunkLoad);
            }
        }

        /**
         * Stores the location and load of the chunk that placement already chose in {@code chosen}. It makes no choice
         * itself.
         */
        private void choose() {
            final int position = index.order().position(chosenChunk);
            chosen = candidate(position, placement.choice().loadAt(position));
        }

        /**
         * Returns up to {@code RUNNERS_UP} candidates that were neither chosen nor randomly sampled, best first: by
         * free space if {@code group} is {@code GROUP_TIGHT}, otherwise by load. Ties keep the topology order.
         */
        private List<Candidate> best(final int group) {
            final List<Integer> ranked = new ArrayList<>();
            for (int i = 0; i < positions.size(); i++) {
                int at = ranked.size();
                while (at > 0 && isBetter(group, i, ranked.get(at - 1))) {
                    at--;
                }
                if (at < RUNNERS_UP) {
                    ranked.add(at, i);
                    if (ranked.size() > RUNNERS_UP) {
                        ranked.removeLast();
                    }
                }
            }
            return ranked.stream()
                    .map(i -> candidate(positions.get(i), loads.get(i)))
                    .toList();
        }

        private boolean isBetter(final int group, final int i, final int other) {
            if (group == GROUP_TIGHT) {
                return freeBytes(positions.get(i)) > freeBytes(positions.get(other));
            }
            return placement.choice().isBetter(positions.get(i), loads.get(i), positions.get(other), loads.get(other));
        }

        private long freeBytes(final int position) {
            return limits.freeBytes(index.order().chunk(position), spaceClass, protects);
        }
    }

    @Override
    public void onItem(
            final ResultCode itemResult, final Reason itemReason, final long itemExpected, final long itemFound) {
        endExtent();
        items.add(new Item(
                requested.items().get(items.size()),
                itemResult,
                itemReason,
                itemExpected,
                itemFound,
                0,
                funnel,
                headroom,
                List.copyOf(extents),
                List.of(),
                itemResult == ResultCode.OK ? null : slots(),
                poolRules()));
        extents.clear();
        funnel = null;
        headroom = null;
    }

    /**
     * Returns the per-chunk limit on concurrent copies, and its usage, for the request item just refused; null if the
     * request is not subject to that limit. A refusal changes nothing, so the current values still apply.
     */
    private Explanation.@Nullable Slots slots() {
        if (!requested.takesSlots()) {
            return null;
        }
        final Asked item = requested.items().get(items.size());
        final List<Integer> sources = new ArrayList<>(item.existing());
        if (requested.reposition() == RepositionKind.MIGRATE) {
            sources.addFirst(item.replace());
        }
        return funnel == null ? scan.slots(sources) : scan.slots(sources, pool, spaceClass, segmentBytes, protects);
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        switch (Frame.templateId(buffer, offset)) {
            case ReserveForAllocationReplyDecoder.TEMPLATE_ID ->
                readReply(new ReserveForAllocationReplyDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ReserveForRepositionReplyDecoder.TEMPLATE_ID ->
                readReply(new ReserveForRepositionReplyDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> {
                final CommandReplyDecoder reply = new CommandReplyDecoder().wrapAndApplyHeader(buffer, offset, header);
                result = reply.header().result();
                reason = reply.header().reason();
                expected = reply.expected();
                found = reply.found();
            }
        }
    }

    private void readReply(final ReserveForAllocationReplyDecoder reply) {
        result = reply.header().result();
        reason = reply.header().reason();
        expected = reply.expected();
        found = reply.found();
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder item : reply.items()) {
            bytesOf.add(item.segmentBytes());
            grantedOf.add(item.extents());
            item.chunks().forEach(each -> {});
            sourcesOf.add(List.of());
        }
    }

    private void readReply(final ReserveForRepositionReplyDecoder reply) {
        result = reply.header().result();
        reason = reply.header().reason();
        expected = reply.expected();
        found = reply.found();
        for (final ReserveForRepositionReplyDecoder.ItemsDecoder item : reply.items()) {
            bytesOf.add(item.segmentBytes());
            grantedOf.add(item.destination() == 0 ? 0L : 1L);
            final List<Integer> ranked = new ArrayList<>();
            item.ranked().forEach(each -> ranked.add((int) each.chunk()));
            sourcesOf.add(List.copyOf(ranked));
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        // A replay has no event subscribers.
    }

    /** Returns the recorded explanation. Call it after the reservation has been applied. */
    public Explanation explanation(final long position, final long timestampMs) {
        final List<Item> answered = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            answered.add(withReply(items.get(i), i));
        }
        return new Explanation(
                position,
                timestampMs,
                requested.em(),
                requested.version(),
                requested.reposition(),
                result,
                reason,
                expected,
                found,
                rules(),
                names.pools(),
                names.zones(),
                List.copyOf(answered));
    }

    private Item withReply(final Item item, final int i) {
        return new Item(
                item.asked().withSegmentBytes(bytesOf.get(i)),
                item.result(),
                item.reason(),
                item.expected(),
                item.found(),
                grantedOf.get(i),
                item.funnel(),
                item.headroom(),
                item.extents(),
                sourcesOf.get(i),
                item.slots(),
                item.rules());
    }

    private Explanation.PoolRules poolRules() {
        final int row = funnel == null ? poolOfChunks(requested.items().get(items.size())) : pool;
        return new Explanation.PoolRules(
                row == RowTable.NONE ? 0 : pools.id(row),
                row == RowTable.NONE ? "" : names.poolOfRow(row),
                config.value(Setting.HIGH_WATER_PPM, row),
                config.value(Setting.THIN_WATERMARK_PPM, row),
                config.value(Setting.OVERSUBSCRIPTION_PPM, row),
                Setting.PER_POOL.stream()
                        .filter(setting -> overrides.get(row, setting) != PoolConfigTable.NO_OVERRIDE)
                        .map(Setting::key)
                        .toList());
    }

    /** Returns the row of the pool in which the item's extent has segments, or {@link RowTable#NONE}. */
    private int poolOfChunks(final Asked item) {
        return Stream.concat(Stream.of(item.replace()), item.existing().stream())
                .map(chunks::findById)
                .filter(chunk -> chunk != RowTable.NONE)
                .map(chunks::pool)
                .findFirst()
                .orElse(RowTable.NONE);
    }

    private Explanation.Rules rules() {
        return new Explanation.Rules(
                config.value(Setting.EXTENT_BYTES),
                config.value(Setting.MIN_SPREAD) != 0,
                config.value(Setting.LOCALITY_LOAD_PPM),
                (int) config.value(Setting.PLACEMENT_CHOICES),
                config.value(Setting.HEADROOM_NEW_PPM),
                config.value(Setting.HEADROOM_PROTECT_PPM));
    }
}
