package io.stowage.server.health;

import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.codecs.FailureDomain;
import java.util.List;
import java.util.stream.Stream;

/** Interprets and describes the free space of a pool's tier. */
public final class PoolFreeSpace {
    private PoolFreeSpace() {}

    /** Returns whether the pool tier in {@code row} has enough free space to rebuild at least one lost chunk. */
    public static boolean canRebuildChunk(final HeadroomRow row) {
        return row.losableZones() + row.losableRacks() + row.losableBricks() + row.losableNodes() + row.losableChunks()
                > 0;
    }

    /** Describes the space available to new data in a pool tier, followed by the {@code limits} of its survival rule. */
    public static List<String> available(final HeadroomRow row, final PoolLayouts layouts, final List<String> limits) {
        if (!layouts.isPlain()) {
            final String kept = row.kept() == FailureDomain.NONE ? "" : "; more is reserved for rebuilds";
            return Stream.concat(Stream.of("raw for new data: " + layouts.rawFree() + kept), limits.stream())
                    .toList();
        }
        final boolean isRefusedByRule = row.newBytes() == 0 && row.keptBytes() == 0 && !limits.isEmpty();
        return Stream.concat(Stream.of(isRefusedByRule ? "new data is refused" : availableText(row)), limits.stream())
                .toList();
    }

    /** Describes the space available to new data in the pool tier in {@code row}, and what limits it. */
    public static String availableText(final HeadroomRow row) {
        final boolean isKept = row.kept() != FailureDomain.NONE;
        if (row.newBytes() == 0) {
            return "new data is refused: "
                    + (isKept ? "the rest is reserved for rebuilds" : "too few nodes have space for an extent");
        }
        return Figures.bytes(row.newBytes()) + " raw for new data"
                + (isKept
                        ? "; the rest is reserved for rebuilds"
                        : row.configured() == FailureDomain.NONE
                                ? "; nothing is reserved for rebuilds (REBUILD_HEADROOM is NONE)"
                                : "");
    }
}
