package io.stowage.common.explain;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.wire.Refusals;
import io.stowage.common.text.Text;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.explain.Explanation.Asked;
import io.stowage.engine.explain.Explanation.Funnel;
import io.stowage.engine.explain.Explanation.HeldBack;
import io.stowage.engine.explain.Explanation.Item;
import io.stowage.engine.explain.Explanation.Place;
import io.stowage.engine.explain.Explanation.Survival;
import io.stowage.engine.state.CopyLimit;
import io.stowage.server.health.SettingText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds remedies for a refused reservation item, each verified by a {@link Trial}. They are listed cheapest first:
 * change the request, return chunks to service, change a setting, add hardware.
 */
public final class Remedies {
    private static final long MIB = 1L << 20;
    private static final long MILLION = 1_000_000;
    private static final long PPM_PER_PERCENT = 10_000;
    private static final int MAX_CHUNKS = 64;

    private final Explanation explanation;
    private final int itemIndex;
    private final Item item;
    private final Asked request;
    private final Trial trial;
    private final List<Remedy> remedies = new ArrayList<>();

    private Remedies(final Explanation explanation, final int itemIndex, final Trial trial) {
        this.explanation = explanation;
        this.itemIndex = itemIndex;
        this.trial = trial;
        item = explanation.items().get(itemIndex);
        request = item.asked();
    }

    /**
     * A change with which the item would have been granted.
     *
     * @param text a description, such as {@code asking for 2 replicas}.
     * @param command the command that makes the change; empty for a change to the request or the hardware.
     */
    public record Remedy(String text, String command) {}

    /**
     * Returns changes with which the refused request item would have been granted; empty unless {@link #mayHelp} is
     * true for it.
     */
    public static List<Remedy> of(final Explanation explanation, final int itemIndex, final Trial trial) {
        return new Remedies(explanation, itemIndex, trial).all();
    }

    /**
     * Returns whether a refused request item may have a remedy: it lacked space or failure domains, or hit the limit on
     * concurrent copies, for a reason that is not transient.
     */
    public static boolean mayHelp(final Item item) {
        if (Refusals.passes(item.reason())) {
            return false;
        }
        return item.result() == ResultCode.NO_SLOT
                || item.result() == ResultCode.NO_SPACE
                || item.result() == ResultCode.NO_DOMAIN
                || (item.result() == ResultCode.PARTIAL && item.reason() != Reason.LIMIT_REACHED);
    }

    private List<Remedy> all() {
        if (!mayHelp(item)) {
            return List.of();
        }
        if (item.slots() != null && item.result() == ResultCode.NO_SLOT) {
            moreSlots(item.slots().limit());
            noCopyCap(item.slots().nodeLimit());
            return List.copyOf(remedies);
        }
        if (explanation.reposition() == null) {
            fewerReplicas();
            fewerShards();
            fewerExtents();
            tryRequest("asking for preferred instead of strict spread", "", request.isStrict(), preferred());
            smallerSegments();
            tryRequest(
                    "asking for THICK segments",
                    "",
                    request.provision() == Provision.THIN,
                    ofClass(Provision.THICK, request.priority()));
            tryRequest(
                    "asking for NORMAL priority",
                    "",
                    request.priority() == Priority.PRIORITIZED,
                    ofClass(request.provision(), Priority.NORMAL));
        }
        tryRequest(
                "not excluding " + Phrases.chunks(request.excluded()),
                "",
                !request.excluded().isEmpty(),
                withoutExclusion());
        release();
        spreadByChunk();
        cheaperHeadroom();
        lessHeadroom();
        moreChunks();
        return List.copyOf(remedies);
    }

    private void tryRequest(final String text, final String command, final boolean isDifferent, final Asked change) {
        if (isDifferent && trial.grants(change, explanation, itemIndex)) {
            remedies.add(new Remedy(text, command));
        }
    }

    private void fewerReplicas() {
        for (int replicas = request.replicas() - 1; replicas > 0; replicas--) {
            final int count = replicas;
            if (trial.grants(replicas(count), explanation, itemIndex)) {
                remedies.add(new Remedy("asking for " + Text.count(count, "replica"), ""));
                return;
            }
        }
    }

    /**
     * Suggests narrower erasure codes with which the request is granted: one with fewer parity shards, and one with
     * fewer but larger data shards.
     */
    private void fewerShards() {
        for (int parity = request.parity() - 1; parity > 0; parity--) {
            if (trial.grants(shards(request.data(), parity, request.segmentBytes()), explanation, itemIndex)) {
                remedies.add(new Remedy("asking for EC " + request.data() + "+" + parity, ""));
                break;
            }
        }
        for (int data = request.data() - 1; data > 0; data--) {
            final long bytes = Math.ceilDiv(request.segmentBytes() * request.data(), data);
            if (trial.grants(shards(data, request.parity(), bytes), explanation, itemIndex)) {
                remedies.add(new Remedy(
                        "asking for EC " + data + "+" + request.parity() + ", with shards of " + Text.bytes(bytes),
                        ""));
                return;
            }
        }
    }

    private void fewerExtents() {
        final boolean isHeadroom = item.reason() == Reason.REBUILD_HEADROOM;
        final Explanation.Extent last =
                item.extents().isEmpty() ? null : item.extents().getLast();
        final boolean isStuck =
                last != null && (isHeadroom || last.segments().getLast().chosen() == null);
        final int fitting = item.extents().size() - (isStuck ? 1 : 0);
        if (fitting > 0 && fitting < request.extents()) {
            tryRequest(
                    "asking for " + Text.count(fitting, "extent")
                            + (request.isPartial() ? "" : ", or for what fits (a partial grant)"),
                    "",
                    true,
                    extents(fitting));
        }
    }

    /** Suggests the largest segment size, in whole MiB, that is granted, found by binary search. */
    private void smallerSegments() {
        long low = 0;
        long high = (request.segmentBytes() - 1) / MIB;
        while (low < high) {
            final long middle = (low + high + 1) / 2;
            if (trial.grants(bytes(middle * MIB), explanation, itemIndex)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        if (low > 0) {
            remedies.add(new Remedy("asking for segments of at most " + Text.count(low) + " MiB", ""));
        }
    }

    private void release() {
        final Funnel funnel = item.funnel();
        final List<HeldBack> released = funnel == null
                ? List.of()
                : funnel.heldBack().stream().filter(Phrases::canRelease).toList();
        // Return one more chunk to service at a time, and stop as soon as that is enough.
        for (int count = 1; count <= released.size(); count++) {
            final List<HeldBack> some = released.subList(0, count);
            if (trial.grantsAfter(t -> some.forEach(t::release), explanation, itemIndex)) {
                remedies.add(new Remedy(
                        some.stream().map(Phrases::release).distinct().collect(Collectors.joining(" and ")),
                        some.stream().map(Phrases::releaseCommand).distinct().collect(Collectors.joining("; "))));
                return;
            }
        }
    }

    private void moreSlots(final int limit) {
        if (trial.grantsAfter(
                t -> t.configure(item.rules(), ConfigKey.REPOSITION_LIMIT_PER_CHUNK, limit + 1L),
                explanation,
                itemIndex)) {
            remedies.add(new Remedy(
                    "letting chunks run more repositions at once",
                    setCommand(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, Integer.toString(limit + 1))));
        }
    }

    /** Returns the command that changes the value that applies to the item's pool. */
    private String setCommand(final ConfigKey key, final String value) {
        final Explanation.PoolRules rules = item.rules();
        return "stowage config set " + key + ' ' + value
                + (rules.overridden().contains(key) ? SettingText.poolOption(rules.name(), rules.pool()) : "");
    }

    private void noCopyCap(final CopyLimit nodeLimit) {
        if (nodeLimit == CopyLimit.CAP
                && trial.grantsAfter(
                        t -> t.configure(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, 0), explanation, itemIndex)) {
            remedies.add(new Remedy(
                    "removing the cap on each node's copies",
                    "stowage config set COPY_BYTES_PER_SECOND_PER_NODE NONE"));
        }
    }

    private void spreadByChunk() {
        if (explanation.rules().nodesApart()
                && trial.grantsAfter(t -> t.configure(ConfigKey.MIN_SPREAD, 0), explanation, itemIndex)) {
            remedies.add(new Remedy(
                    "letting the segments of an extent share a node", "stowage config set MIN_SPREAD CHUNK"));
        }
    }

    /**
     * Suggests the largest REBUILD_HEADROOM_MAX_PPM, in whole percent, with which the item is granted, found by binary
     * search.
     */
    private void cheaperHeadroom() {
        if (item.reason() != Reason.REBUILD_HEADROOM) {
            return;
        }
        int low = 0;
        int high = 100;
        while (low + 1 < high) {
            final int middle = (low + high) / 2;
            if (trial.grantsAfter(
                    t -> t.configure(item.rules(), ConfigKey.REBUILD_HEADROOM_MAX_PPM, middle * PPM_PER_PERCENT),
                    explanation,
                    itemIndex)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        if (low > 0) {
            remedies.add(new Remedy(
                    "reserving at most " + low + " % of the pool for rebuilds",
                    setCommand(ConfigKey.REBUILD_HEADROOM_MAX_PPM, low + "%")));
        }
    }

    private void lessHeadroom() {
        if (item.reason() != Reason.REBUILD_HEADROOM || item.headroom() == null) {
            return;
        }
        for (int level = item.headroom().level().ordinal() - 1; level >= 0; level--) {
            final int value = level;
            if (trial.grantsAfter(
                    t -> t.configure(item.rules(), ConfigKey.REBUILD_HEADROOM, value), explanation, itemIndex)) {
                final RebuildHeadroom.Level kept = RebuildHeadroom.Level.of(level);
                remedies.add(new Remedy(
                        kept == RebuildHeadroom.Level.NONE
                                ? "reserving no space for rebuilds"
                                : "reserving space to rebuild only a " + Phrases.name(kept),
                        setCommand(ConfigKey.REBUILD_HEADROOM, kept.name())));
                return;
            }
        }
    }

    private void moreChunks() {
        final Funnel funnel = item.funnel();
        if (funnel == null) {
            return;
        }
        final Place reference = funnel.largest();
        final long bytes = capacityFor(reference == null ? 0 : reference.capacityBytes());
        if (moreInTheFullDomain(bytes)) {
            return;
        }
        final int level = levelOfAddedChunks();
        if (level == TopologyOrder.ZONE && moreInAZone(reference, bytes)) {
            return;
        }
        final int count = fewest(
                chunks -> trial.grantsAfter(t -> add(t, chunks, level, reference, bytes), explanation, itemIndex));
        if (count > 0) {
            remedies.add(new Remedy(
                    "adding " + (count == 1 ? "a chunk" : count + " chunks") + " of " + Text.bytes(bytes)
                            + where(level, count, reference),
                    ""));
        }
    }

    /** Suggests adding nodes to the rack or zone whose lack of space the survival rule names, if that is enough. */
    private boolean moreInTheFullDomain(final long bytes) {
        final Survival survival = SurvivalExplanation.of(item);
        final Place full = survival == null ? null : survival.full();
        if (survival == null
                || full == null
                || item.reason() != Reason.SURVIVAL_DOMAIN_FULL
                || levelOf(survival) < TopologyOrder.RACK) {
            return false;
        }
        final int count = fewest(chunks ->
                trial.grantsAfter(t -> add(t, chunks, TopologyOrder.NODE, full, bytes), explanation, itemIndex));
        if (count > 0) {
            remedies.add(new Remedy(
                    "adding " + Text.count(count, "node") + " with a chunk of " + Text.bytes(bytes) + " to "
                            + SurvivalExplanation.fullDomain(survival),
                    ""));
        }
        return count > 0;
    }

    private static int levelOf(final Survival survival) {
        return survival.rule().value() - SurvivalRule.NODE.value();
    }

    /**
     * Suggests adding one chunk of {@code bytes} to an existing zone other than that of {@code reference}, if the
     * request would then be granted. Returns whether it found such a zone.
     */
    private boolean moreInAZone(final @Nullable Place reference, final long bytes) {
        for (final String each : explanation.zones()) {
            final String zone = each.substring(each.indexOf(' ') + 1);
            final boolean isOther = reference == null || !zone.equals(reference.zone());
            if (isOther
                    && trial.grantsAfter(
                            t -> t.addChunk(1, zone, "added-1", poolName(), request.tier(), bytes),
                            explanation,
                            itemIndex)) {
                remedies.add(new Remedy("adding a chunk of " + Text.bytes(bytes) + " in zone " + zone, ""));
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the topology level (such as node or rack) at which each suggested new chunk gets a failure domain of its
     * own, so that it satisfies the spread requirement without increasing the space reserved for rebuilds.
     */
    private int levelOfAddedChunks() {
        if (item.reason() == Reason.REBUILD_HEADROOM
                && item.headroom() != null
                && item.headroom().level() == RebuildHeadroom.Level.RACK) {
            return TopologyOrder.RACK;
        }
        final Survival survival = SurvivalExplanation.of(item);
        if (survival != null
                && (item.reason() == Reason.SURVIVAL_DOMAIN_FULL || item.reason() == Reason.SURVIVAL_IMPOSSIBLE)) {
            return levelOf(survival);
        }
        return item.extents().isEmpty()
                ? TopologyOrder.NODE
                : item.extents().getLast().lowestLevel();
    }

    /**
     * Returns the smallest count from 1 to {@code MAX_CHUNKS} that satisfies the monotonic predicate, or 0 if none
     * does.
     */
    private static int fewest(final IntPredicate helps) {
        int high = 1;
        while (!helps.test(high)) {
            high *= 2;
            if (high > MAX_CHUNKS) {
                return 0;
            }
        }
        int low = high / 2;
        while (low + 1 < high) {
            final int middle = (low + high) / 2;
            if (helps.test(middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }

    private static String where(final int level, final int count, final @Nullable Place reference) {
        return switch (level) {
            case TopologyOrder.ZONE -> count == 1 ? " in another zone" : " in " + count + " other zones";
            case TopologyOrder.RACK ->
                (count == 1 ? " in another rack" : " in " + count + " other racks")
                        + (reference == null ? "" : " of zone " + reference.zone());
            default -> count == 1 ? " on another node" : " on " + count + " other nodes";
        };
    }

    private void add(
            final Trial t, final int count, final int level, final @Nullable Place reference, final long bytes) {
        final String zone = reference == null ? "added" : reference.zone();
        final String rack = reference == null ? "added" : reference.rack();
        for (int i = 1; i <= count; i++) {
            t.addChunk(
                    i,
                    level == TopologyOrder.ZONE ? "added-" + i : zone,
                    level < TopologyOrder.RACK ? rack : "added-" + i,
                    poolName(),
                    request.tier(),
                    bytes);
        }
    }

    private String poolName() {
        final Funnel funnel = item.funnel();
        return funnel == null ? "" : funnel.poolName();
    }

    /**
     * Returns the capacity in bytes for an added chunk: at least that of the largest existing one, and enough for one
     * segment.
     */
    private long capacityFor(final long largest) {
        long bytes = Math.max(largest, MIB);
        final long free = MILLION - explanation.rules().headroomPpm();
        while (free > 0 && bytes / MILLION * free + bytes % MILLION * free / MILLION < request.segmentBytes()) {
            bytes *= 2;
        }
        return bytes;
    }

    private Asked replicas(final int replicas) {
        return with(request.extents(), replicas, request.segmentBytes(), request.isStrict(), request.excluded());
    }

    private Asked extents(final long extents) {
        return with(extents, request.replicas(), request.segmentBytes(), request.isStrict(), request.excluded());
    }

    private Asked bytes(final long bytes) {
        return with(request.extents(), request.replicas(), bytes, request.isStrict(), request.excluded());
    }

    private Asked preferred() {
        return with(request.extents(), request.replicas(), request.segmentBytes(), false, request.excluded());
    }

    private Asked withoutExclusion() {
        return with(request.extents(), request.replicas(), request.segmentBytes(), request.isStrict(), List.of());
    }

    private Asked with(
            final long extents,
            final int replicas,
            final long bytes,
            final boolean strict,
            final List<Integer> excluded) {
        return copy(extents, replicas, bytes, strict, excluded, request.provision(), request.priority());
    }

    private Asked ofClass(final Provision provision, final Priority priority) {
        return copy(
                request.extents(),
                request.replicas(),
                request.segmentBytes(),
                request.isStrict(),
                request.excluded(),
                provision,
                priority);
    }

    private Asked shards(final int data, final int parity, final long bytes) {
        return new Asked(
                request.extents(),
                request.replicas(),
                data,
                parity,
                bytes,
                request.tier(),
                request.provision(),
                request.priority(),
                request.purpose(),
                request.isPartial(),
                request.isStrict(),
                request.prefer(),
                request.zone(),
                request.zoneName(),
                request.pool(),
                request.poolName(),
                request.excluded(),
                request.existing(),
                request.unknown(),
                request.replace());
    }

    private Asked copy(
            final long extents,
            final int replicas,
            final long bytes,
            final boolean strict,
            final List<Integer> excluded,
            final Provision provision,
            final Priority priority) {
        return new Asked(
                extents,
                replicas,
                request.data(),
                request.parity(),
                bytes,
                request.tier(),
                provision,
                priority,
                request.purpose(),
                request.isPartial(),
                strict,
                request.prefer(),
                request.zone(),
                request.zoneName(),
                request.pool(),
                request.poolName(),
                excluded,
                request.existing(),
                request.unknown(),
                request.replace());
    }
}
