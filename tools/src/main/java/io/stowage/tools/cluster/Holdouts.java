package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.HolderRow;
import io.stowage.client.blocking.ObstacleRow;
import io.stowage.client.blocking.RecoveryRow;
import io.stowage.tools.output.Json;
import io.stowage.tools.output.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The extent managers that leaving chunks wait for, and what keeps them. */
final class Holdouts {
    private static final int NAMED_MAX = 3;

    private final Map<Integer, HolderRow> holders = new TreeMap<>();
    private final Map<Integer, ObstacleRow> obstacles;
    private final Map<Integer, RecoveryRow> recovery;

    Holdouts(final BlockingOperator operator, final Collection<Integer> chunks) {
        for (final int chunk : chunks) {
            operator.holders(chunk).forEach(row -> holders.merge(row.em(), row, Holdouts::sum));
        }
        obstacles = operator.obstacles().stream().collect(Collectors.toMap(ObstacleRow::em, row -> row));
        recovery = operator.recovery().stream().collect(Collectors.toMap(RecoveryRow::em, row -> row));
    }

    boolean isEmpty() {
        return holders.isEmpty();
    }

    /** As in {@code extent manager 21 (12 segments), 22 (3 segments, silent for 50 s)}. */
    String text() {
        return "extent manager "
                + holders.values().stream().limit(NAMED_MAX).map(this::text).collect(Collectors.joining(", "))
                + (holders.size() > NAMED_MAX ? " and " + (holders.size() - NAMED_MAX) + " more" : "");
    }

    /** What no waiting mends; a line stays the same while its cause lasts. */
    List<String> remedies() {
        final List<String> lines = new ArrayList<>();
        for (final int em : holders.keySet()) {
            final ObstacleRow obstacle = obstacles.get(em);
            final RecoveryRow work = recovery.get(em);
            if (silentMs(em) > 0) {
                lines.add("extent manager " + em + " is silent, and nobody else moves its segments; start it, or give"
                        + " up all its data with 'stowage em remove " + em + "'");
            } else if (obstacle != null && obstacle.unrecoverable() > 0) {
                lines.add("extent manager " + em + " has segments of which too little is left to rebuild them; bring a"
                        + " lost disk back, or delete their extents");
            } else if (work != null && work.waitingForSpace() > 0) {
                lines.add("extent manager " + em + " finds no room or no source for some segments; add a disk or a"
                        + " node, or end a maintenance ('stowage explain' says which)");
            }
        }
        return lines;
    }

    List<Map<String, @Nullable Object>> json() {
        return holders.values().stream()
                .map(row -> Json.object(
                        "em", row.em(),
                        "segments", row.segments(),
                        "reservedBytes", row.reservedBytes(),
                        "silentMs", silentMs(row.em())))
                .toList();
    }

    private String text(final HolderRow row) {
        final List<String> parts = new ArrayList<>();
        if (row.segments() > 0) {
            parts.add(Text.count(row.segments(), "segment"));
        }
        if (row.reservedBytes() > 0) {
            parts.add(Text.bytes(row.reservedBytes()) + " reserved");
        }
        if (silentMs(row.em()) > 0) {
            parts.add("silent for " + Text.duration(silentMs(row.em())));
        }
        return row.em() + " (" + String.join(", ", parts) + ')';
    }

    private long silentMs(final int em) {
        final ObstacleRow obstacle = obstacles.get(em);
        return obstacle == null ? 0 : obstacle.silentMs();
    }

    private static HolderRow sum(final HolderRow one, final HolderRow other) {
        return new HolderRow(one.em(), one.segments() + other.segments(), one.reservedBytes() + other.reservedBytes());
    }
}
