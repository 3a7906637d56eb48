package io.stowage.common.status;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.HolderRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.server.health.Blocker;
import io.stowage.server.health.Blockers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the extent managers that still have segments or reservations on draining chunks, and what prevents them from
 * moving these.
 */
public final class DrainBlockers {
    private static final int NAMED_MAX = 3;

    private final Map<Integer, HolderRow> holders = new TreeMap<>();
    private final List<Integer> nonEmptyChunks;
    private final Blockers blockers;

    public DrainBlockers(final BlockingQueries state, final Collection<Integer> chunks) {
        final Set<Integer> set = Set.copyOf(chunks);
        nonEmptyChunks = (set.isEmpty() ? List.<SpaceRow>of() : state.space())
                .stream()
                        .filter(row -> set.contains(row.chunk()) && holdsAnything(row))
                        .map(SpaceRow::chunk)
                        .distinct()
                        .toList();
        for (final int chunk : nonEmptyChunks) {
            new ManagerQueries(state).holders(chunk).forEach(row -> holders.merge(row.em(), row, DrainBlockers::sum));
        }
        blockers = Blockers.of(state, poolsOf(state, Set.copyOf(nonEmptyChunks)));
    }

    private static List<Integer> poolsOf(final BlockingQueries state, final Set<Integer> chunks) {
        return (chunks.isEmpty() ? List.<ChunkRow>of() : state.chunks())
                .stream()
                        .filter(row -> chunks.contains(row.chunk()))
                        .map(ChunkRow::pool)
                        .distinct()
                        .toList();
    }

    /**
     * Returns whether a tier of a chunk has any stored segments or reserved space, including space reserved in advance
     * for future extents.
     */
    public static boolean holdsAnything(final SpaceRow row) {
        return row.segments() + row.thickPending() + row.thickRx() + row.thinPending() + row.thinRx() + row.prefetched()
                > 0;
    }

    /** Returns the IDs of the chunks that are not empty yet. */
    public List<Integer> nonEmptyChunks() {
        return nonEmptyChunks;
    }

    public boolean isEmpty() {
        return holders.isEmpty();
    }

    /**
     * Lists the first few extent managers, as in {@code extent manager 21 (12 segments), 22 (3 segments, unresponsive
     * for 50 s)}.
     */
    public String text() {
        return "extent manager "
                + holders.values().stream().limit(NAMED_MAX).map(this::text).collect(Collectors.joining(", "))
                + (holders.size() > NAMED_MAX ? " and " + (holders.size() - NAMED_MAX) + " more" : "");
    }

    /**
     * Returns a line of advice for each extent manager that blocks the drain for a reason that will not clear by
     * itself. A line's text stays the same while its cause lasts.
     */
    public List<String> remedies() {
        return blockers()
                .filter(blocker -> !blocker.resolvesItself())
                .map(DrainBlockers::remedy)
                .toList();
    }

    public void addTo(final Lines lines) {
        lines.add("waits for", isEmpty() ? "" : text())
                .add(
                        "remedy",
                        blockers()
                                .sorted(Comparator.comparing(Blocker::cause))
                                .map(DrainBlockers::remedy)
                                .toList());
    }

    public List<Json.Fields> blockersJson() {
        return blockers()
                .map(blocker -> Json.with("em", blocker.em())
                        .with("cause", blocker.cause())
                        .with("detail", blocker.detail())
                        .with("hint", blocker.remedy()))
                .toList();
    }

    public List<Map<String, @Nullable Object>> json() {
        return holders.values().stream()
                .map(row -> Json.object(
                        "em", row.em(),
                        "segments", row.segments(),
                        "reservedBytes", row.reservedBytes(),
                        "silentMs", blockers.unresponsiveMs(row.em())))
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
        blockers.find(row.em(), row.segments() > 0)
                .ifPresent(blocker -> parts.add(blocker.detail().replace("has been unresponsive", "unresponsive")));
        return row.em() + " (" + String.join(", ", parts) + ')';
    }

    private Stream<Blocker> blockers() {
        return holders.values().stream().flatMap(row -> blockers.find(row.em(), row.segments() > 0).stream());
    }

    private static String remedy(final Blocker blocker) {
        return blocker.text() + "; " + blocker.remedy();
    }

    private static HolderRow sum(final HolderRow one, final HolderRow other) {
        return new HolderRow(
                one.em(),
                one.segments() + other.segments(),
                one.reservedBytes() + other.reservedBytes(),
                Math.min(one.narrowest(), other.narrowest()));
    }
}
