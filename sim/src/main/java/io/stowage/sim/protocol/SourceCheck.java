package io.stowage.sim.protocol;

import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks that a copy is granted only if it has enough readable sources: the segment itself, one replica, or k shards.
 * Also checks that data is never reported as lost while enough of its segments are on chunks that are not lost.
 */
final class SourceCheck {
    private SourceCheck() {}

    static void check(
            final DecodedItem wanted,
            final boolean recovers,
            final int replaced,
            final ResultCode result,
            final Reason reason,
            final List<Integer> ranked,
            final Map<Integer, EngineView.ChunkRow> chunks) {
        final int needed = Math.max(1, wanted.dataShards());
        final List<Health> others = new ArrayList<>();
        wanted.existing().forEach(chunk -> others.add(health(chunk, chunks)));
        final boolean isReadThere = !recovers && isAlive(health(replaced, chunks));
        final boolean isReadable =
                isReadThere || others.stream().filter(SourceCheck::isAlive).count() >= needed;
        final long left =
                others.stream().filter(health -> health != Health.LOST).count();
        final boolean isRight = switch (result) {
            case OK -> isReadable && (isReadThere || ranked.size() >= needed);
            case NO_SOURCE ->
                !isReadable && (reason == Reason.SOURCES_SILENT || (reason == Reason.SOURCES_LOST && left < needed));
            default -> true;
        };
        if (!isRight) {
            throw new InvariantBroken(
                    "sources",
                    "%s %s, reading %s, to %s from a chunk that is %s, with sources that are %s: %s"
                            .formatted(
                                    result,
                                    reason,
                                    ranked,
                                    recovers ? "recover" : "move",
                                    health(replaced, chunks),
                                    others,
                                    wanted));
        }
    }

    private static Health health(final int chunk, final Map<Integer, EngineView.ChunkRow> chunks) {
        final EngineView.ChunkRow row = chunks.get(chunk);
        return row == null ? Health.LOST : row.health();
    }

    private static boolean isAlive(final Health health) {
        return health == Health.HEALTHY || health == Health.WARNING;
    }
}
