package io.stowage.sim.protocol;

import io.stowage.codecs.CompleteRemovalDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.DeclareLostDecoder;
import io.stowage.codecs.IsolateDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RemoveChunkDecoder;
import io.stowage.codecs.Tier;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.HeadroomRules;
import io.stowage.model.space.Settings;
import io.stowage.model.space.SpaceModel;
import io.stowage.model.space.Terms;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks two guarantees about the space kept free for rebuilds, against the engine's headroom query.
 *
 * <p>S10 (growth): adding a chunk or capacity never reduces the space available to new data.
 *
 * <p>S11 (loss): new data is refused to keep space for a rebuild only if no more than the configured share of the
 * remaining usable capacity is free, however many chunks were lost, isolated or removed.
 */
final class HeadroomInvariants {
    /** The number of segments per extent assumed for a pool that has no known extents. */
    private static final int DEFAULT_WIDTH = 3;

    private final EngineView view;
    private final ReferenceModelCheck modelCheck;
    private final SpaceModel model;
    private List<EngineView.HeadroomRow> before = List.of();

    HeadroomInvariants(final EngineView view, final ReferenceModelCheck modelCheck) {
        this.view = view;
        this.modelCheck = modelCheck;
        model = modelCheck.model();
    }

    /**
     * Prepares {@link #after} for a command that is about to be applied. If {@code frame} registers a chunk or raises
     * the capacity of one of {@code chunks}, saves the space available to new data, which must not shrink. Otherwise
     * discards the saved value.
     */
    void before(final byte[] frame, final Set<Integer> chunks) {
        before = switch (FrameFields.templateId(frame)) {
            case RegisterChunkDecoder.TEMPLATE_ID -> view.headroom();
            case KeepAliveDecoder.TEMPLATE_ID -> {
                final KeepAliveDecoder keepAlive = new KeepAliveDecoder()
                        .wrapAndApplyHeader(new UnsafeBuffer(frame), 0, new MessageHeaderDecoder());
                yield chunks.contains((int) keepAlive.chunk()) ? headroomOfGrowingTiers(keepAlive) : List.of();
            }
            default -> List.of();
        };
    }

    /**
     * Returns every pool's space for new data, before the keepalive is applied, in the tiers in which it will raise its
     * chunk's capacity. Omits a tier in which that chunk has more allocated than its current capacity.
     */
    private List<EngineView.HeadroomRow> headroomOfGrowingTiers(final KeepAliveDecoder keepAlive) {
        final int chunk = (int) keepAlive.chunk();
        final Map<Tier, Long> capacity = new EnumMap<>(Tier.class);
        keepAlive.tiers().forEach(tier -> capacity.merge(tier.tier(), tier.total() - tier.failed(), Long::sum));
        capacity.keySet()
                .removeIf(tier ->
                        capacity.getOrDefault(tier, 0L) <= model.capacity(chunk, tier) || isOverfull(chunk, tier));
        return capacity.isEmpty()
                ? List.of()
                : view.headroom().stream()
                        .filter(row -> capacity.containsKey(row.tier()))
                        .toList();
    }

    /**
     * Returns whether the chunk's capacity in a tier is below its allocated bytes, excluding incoming copies. The
     * excess counts again when the chunk grows back, so growth may then reduce the space for new data, as an exception
     * to S10.
     */
    private boolean isOverfull(final int chunk, final Tier tier) {
        final Terms terms = model.terms(chunk, tier);
        return terms.allocated() - terms.thickRx() - terms.thinRx() > model.capacity(chunk, tier);
    }

    /**
     * Checks that a command that added capacity did not reduce the space for new data (S10), and that one that took
     * chunks out of service does not block new data needlessly (S11).
     */
    void after(final byte[] frame, final byte[] answer, final Map<Integer, EngineView.ChunkRow> chunks) {
        if (!before.isEmpty()) {
            requireNoLess(view.headroom());
            before = List.of();
        }
        switch (FrameFields.templateId(frame)) {
            case IsolateDecoder.TEMPLATE_ID,
                    MaintenanceDecoder.TEMPLATE_ID,
                    DeclareLostDecoder.TEMPLATE_ID,
                    RemoveChunkDecoder.TEMPLATE_ID,
                    CompleteRemovalDecoder.TEMPLATE_ID -> {
                if (FrameFields.isOk(answer)) {
                    check(chunks);
                }
            }
            default -> {}
        }
    }

    private void requireNoLess(final List<EngineView.HeadroomRow> after) {
        for (final EngineView.HeadroomRow old : before) {
            for (final EngineView.HeadroomRow row : after) {
                final boolean isSame = row.pool() == old.pool() && row.tier() == old.tier();
                final boolean isLess =
                        row.extentsOfTwo() < old.extentsOfTwo() || row.extentsOfThree() < old.extentsOfThree();
                // The same keepalive may also report that more data was written.
                if (isSame && isLess && row.allocated() <= old.allocated()) {
                    throw new InvariantBroken("S10", "expected no less than " + old + ", found " + row);
                }
            }
        }
    }

    /**
     * Checks, for each pool and tier, that engine and model agree on the number of segments of the widest extent in
     * use, and that the space kept for rebuilds does not block new data needlessly (S11).
     */
    void check(final Map<Integer, EngineView.ChunkRow> chunks) {
        for (final EngineView.HeadroomRow row : view.headroom()) {
            requireWidest(row);
            requireJustifiedRefusal(row, chunks);
        }
    }

    private void requireWidest(final EngineView.HeadroomRow row) {
        final int widest =
                modelCheck.widths().inUse(row.pool(), row.tier()).stream().reduce(0, Math::max);
        if (row.widest() != widest) {
            throw new InvariantBroken("twin", "expected the widest extent to have " + widest + ", found " + row);
        }
    }

    private void requireJustifiedRefusal(
            final EngineView.HeadroomRow row, final Map<Integer, EngineView.ChunkRow> chunks) {
        final int hosts = model.settings().value(ConfigKey.MIN_SPREAD) == 1 ? row.nodes() : row.chunks();
        final int width = Math.max(1, Math.min(row.widest() == 0 ? DEFAULT_WIDTH : row.widest(), hosts));
        final long extent = width * model.settings().value(ConfigKey.EXTENT_BYTES);
        if (row.newBytes() >= extent || row.newBytes() + row.keptBytes() < extent) {
            return;
        }
        final Cluster cluster = modelCheck.grantCheck().cluster(chunks);
        final HeadroomRules headroom = new HeadroomRules(cluster, row.pool(), row.tier());
        final long usableBytes = headroom.fitting(
                cluster.inPool(row.pool()).stream().filter(Chunk::isReady).toList(), width);
        // The segments of lost chunks must be rebuilt in this space too.
        final long free = usableBytes - headroom.allocatedBytes();
        if (free > Settings.ppm(usableBytes, headroom.maxHeadroomPpm()) + extent) {
            throw new InvariantBroken(
                    "S11",
                    "new data is refused for a rebuild, though " + free + " of " + usableBytes + " are free: " + row);
        }
    }
}
