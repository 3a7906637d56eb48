package io.stowage.bench.placement.own;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.legacy.LegacyHeadroom;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;

/** Only chooses chunks, as the peers' policies do. Nothing is decoded, reserved or encoded. */
final class ChunkChoice {
    private static final int DEFAULT_POOL = 0;
    private static final int SPACE_CLASS = SpaceClass.of(SpaceClass.CAPACITY, 0, 0);

    private final PlacementRequest request = new PlacementRequest();
    private final PlacedSegments chosen = new PlacedSegments(Limits.MAX_SEGMENTS_PER_EXTENT);
    private final int[] chunkIds = new int[Limits.MAX_SEGMENTS_PER_EXTENT];
    private final Placement placement;

    ChunkChoice(final Tables tables) {
        placement = new Placement(tables, new CandidateIndex(tables, LegacyHeadroom::new));
    }

    /** Chooses the chunks of {@code count} extents, and returns for how many it succeeded. */
    int choose(final RequestShape shape, final int count) {
        int placed = 0;
        for (int i = 0; i < count; i++) {
            request.reset(DEFAULT_POOL, SPACE_CLASS, shape.segments(), shape.segmentBytes(), false, false);
            placement.begin(request);
            placement.beginExtent();
            if (placement.chooseExtent(chosen, 0)) {
                for (int segment = 0; segment < shape.segments(); segment++) {
                    chunkIds[segment] = placement.id(chosen.position(segment));
                }
                placed++;
            }
        }
        return placed;
    }
}
