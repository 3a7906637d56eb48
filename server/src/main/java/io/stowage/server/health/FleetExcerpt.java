package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.client.blocking.internal.SelectedQueries;
import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.client.blocking.internal.UsableRoomRow;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Selection;
import io.stowage.codecs.TroubleKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the chunks and nodes that the health findings need: those with problems, and the healthy ones that a finding
 * names. A new finding that reads other rows must add them here.
 */
final class FleetExcerpt {
    /** Beyond this many lookups, a full listing takes about as many queries even in the largest fleet. */
    private static final int MAX_LOOKUPS = 256;

    private final BlockingQueries state;
    private final Map<Integer, ChunkRow> chunks = new LinkedHashMap<>();
    private final Map<Integer, NodeRow> nodes = new LinkedHashMap<>();

    private FleetExcerpt(final BlockingQueries state) {
        this.state = state;
    }

    /** Queries the excerpt. {@code state} should cache its replies, because the caller needs the same ones. */
    static Fleet of(final BlockingQueries state, final Moves moves) {
        final List<TroubleRow> faults = new ClusterQueries(state).troubles();
        if (faults.stream().anyMatch(FleetExcerpt::needsAllChunks)
                || !moves.blocked().isEmpty()) {
            return Fleet.of(state);
        }
        final FleetExcerpt excerpt = new FleetExcerpt(state);
        excerpt.addChunks(new FleetQueries(state).problems());
        if (!excerpt.chunks.isEmpty()) {
            excerpt.addNodes(new FleetQueries(state).problems().nodes());
        }
        if (Outage.mayIncludeARack(excerpt.fleet())) {
            excerpt.addNodes(state.nodes());
        }
        faults.forEach(fault -> excerpt.addChunk(chunkOf(fault)));
        excerpt.addWorstLosses();
        excerpt.addRuledPools();
        excerpt.addMissingNodes(faults);
        return excerpt.fleet();
    }

    private Fleet fleet() {
        return new Fleet(List.copyOf(chunks.values()), List.copyOf(nodes.values()), state.pools());
    }

    private static boolean needsAllChunks(final TroubleRow fault) {
        return fault.kind() == TroubleKind.STATE_RESTORED || fault.kind() == TroubleKind.NODE_NEEDED;
    }

    /** Returns the ID of the chunk that a fault names, or 0. */
    private static int chunkOf(final TroubleRow fault) {
        return switch (fault.kind()) {
            case DISK_GONE, DISK_MAYBE_EMPTY, REGISTRATION_REFUSED, CAPACITY_UNLICENSED, IN_MEMORY -> fault.subject();
            case SAFEGUARD_MISSING -> fault.reason() == Reason.NO_STORED_ID ? fault.subject() : 0;
            case DISK_FAULT -> (int) fault.found();
            default -> 0;
        };
    }

    private void addWorstLosses() {
        final List<LossRow> losses = new CapacityQueries(state).worstLosses();
        final boolean areNodesApart = MinSpread.isNode(state.config());
        for (final HeadroomRow tier : new CapacityQueries(state).headroom()) {
            final @Nullable WorstLoss worst = WorstLoss.of(tier, losses, Fleet.NONE, areNodesApart);
            if (worst == null || worst.isFullyRebuildable()) {
                continue;
            }
            if (worst.needsWholePool()) {
                addChunks(new FleetQueries(state).selected(Selection.POOL, tier.pool()));
            }
            addChunk(worst.loss().chunk());
        }
    }

    /** Adds the pools for which a finding says which failure domains lack nodes or space under the survival rule. */
    private void addRuledPools() {
        final SurvivalSpace survival = SurvivalSpace.of(state);
        for (final HeadroomRow tier : new CapacityQueries(state).headroom()) {
            final boolean mayBeNearlyFull =
                    tier.allocatedBytes() >= SpaceFindings.NEARLY_FULL * (tier.allocatedBytes() + tier.newBytes());
            survival.of(tier.pool(), tier.tier())
                    .filter(row -> UnprotectedFindings.applies(row) || (survival.limitsDomains(row) && mayBeNearlyFull))
                    .ifPresent(row -> addChunks(new FleetQueries(state).selected(Selection.POOL, row.pool())));
        }
    }

    /** Adds the nodes with a doubtful location, with stranded space or in a full domain, and those of chunks that are healthy or have recovered since they were listed. */
    private void addMissingNodes(final List<TroubleRow> faults) {
        final List<Integer> missing = Stream.of(
                        faults.stream()
                                .filter(fault -> fault.kind() == TroubleKind.LOCATION_UNKNOWN
                                        || fault.kind() == TroubleKind.LOCATION_DIFFERS)
                                .map(TroubleRow::subject),
                        chunks.values().stream().map(ChunkRow::node),
                        new CapacityQueries(state).usableRoom().stream().map(UsableRoomRow::strandedNode),
                        new CapacityQueries(state).survivalSpace().stream().map(SurvivalSpaceRow::fullDomainNode))
                .flatMap(ids -> ids)
                .filter(node -> node != 0 && !nodes.containsKey(node))
                .distinct()
                .toList();
        if (missing.size() > MAX_LOOKUPS) {
            addNodes(state.nodes());
        } else {
            missing.forEach(node -> addNodes(
                    new FleetQueries(state).selected(Selection.NODE, node).nodes()));
        }
    }

    private void addChunk(final int id) {
        if (id != 0 && !chunks.containsKey(id)) {
            addChunks(new FleetQueries(state).selected(Selection.CHUNK, id));
        }
    }

    private void addChunks(final SelectedQueries selected) {
        selected.chunks().forEach(chunk -> chunks.putIfAbsent(chunk.chunk(), chunk));
    }

    private void addNodes(final List<NodeRow> rows) {
        rows.forEach(node -> nodes.putIfAbsent(node.node(), node));
    }
}
