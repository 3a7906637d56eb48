package io.stowage.bench.placement.own;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.former.FormerHeadroom;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.nio.ByteOrder;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;

/**
 * The engine's placement by itself, over the tables of a snapshot: it chooses, as the policies of others do when they are called,
 * and nothing is decoded, reserved or answered.
 */
final class ChoiceDecider implements Decider {
    private static final int DEFAULT_POOL = 0;
    private static final int SNAPSHOT_HEADER_LENGTH = 64;
    private static final int TABLE_HEADER_LENGTH = 16;

    private final Tables tables;
    private final PlacementRequest request = new PlacementRequest();
    private final PlacedSegments chosen = new PlacedSegments(Limits.MAX_SEGMENTS_PER_EXTENT);
    private final Ask ask;
    private final int[] locations;
    private final Placement placement;

    ChoiceDecider(final OwnCluster own, final Ask ask) {
        this.ask = ask;
        locations = new int[ask.segments()];
        tables = new Tables(own.limits());
        load(own, tables.savedAt(RulesLevel.NEWEST));
        tables.rebuildIndexes();
        placement = new Placement(tables, new CandidateIndex(tables, FormerHeadroom::new));
    }

    private static void load(final OwnCluster own, final List<RowTable> tables) {
        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        final int[] length = {0};
        own.snapshot((buffer, offset, count) -> {
            snapshot.putBytes(length[0], buffer, offset, count);
            length[0] += count;
        });
        int at = SNAPSHOT_HEADER_LENGTH;
        for (final RowTable table : tables) {
            final int tableLength = snapshot.getInt(at, ByteOrder.LITTLE_ENDIAN);
            table.copyFrom(snapshot, at + TABLE_HEADER_LENGTH, tableLength, RulesLevel.NEWEST);
            at += TABLE_HEADER_LENGTH + tableLength;
        }
    }

    @Override
    public int decide(final int count) {
        int whole = 0;
        for (int i = 0; i < count; i++) {
            whole += choose() ? 1 : 0;
        }
        return whole;
    }

    private boolean choose() {
        request.reset(
                DEFAULT_POOL,
                SpaceClass.of(SpaceClass.CAPACITY, 0, 0),
                ask.segments(),
                ask.segmentBytes(),
                false,
                false);
        placement.begin(request);
        placement.beginExtent();
        if (!placement.chooseExtent(chosen, 0)) {
            return false;
        }
        for (int segment = 0; segment < ask.segments(); segment++) {
            locations[segment] = placement.id(chosen.position(segment));
        }
        return true;
    }

    @Override
    public void forget() {
        // Nothing was reserved.
    }

    @Override
    public void close() {
        tables.close();
    }
}
