package io.stowage.server.health;

import io.stowage.client.blocking.internal.LayoutRow;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The layouts in one tier of a pool, if a figure of free space must say for which of them it holds. That is needless if
 * all extents have two replicas, or all have three.
 *
 * @param layouts the one with the least free space first; empty if they need no mention.
 */
public record PoolLayouts(List<LayoutRow> layouts) {
    public static final PoolLayouts PLAIN = new PoolLayouts(List.of());

    static PoolLayouts of(final List<LayoutRow> inUse) {
        final boolean isPlain = inUse.size() == 1 && isCommon(inUse.getFirst());
        if (isPlain || inUse.stream().anyMatch(layout -> layout.newBytes() == LayoutRow.NOT_MEASURED)) {
            return PLAIN;
        }
        return new PoolLayouts(inUse.stream()
                .sorted(Comparator.comparingLong(LayoutRow::newBytes))
                .toList());
    }

    /** Returns whether the layout is two or three replicas, whose free space is shown for every pool. */
    public static boolean isCommon(final LayoutRow layout) {
        return layout.needed() == 1 && (layout.width() == 2 || layout.width() == 3);
    }

    /** Returns a name such as {@code 3 replicas} or {@code 4+2}. */
    public static String name(final LayoutRow layout) {
        final String name = layout.needed() == 1
                ? Figures.count(layout.width(), "replica")
                : layout.needed() + "+" + layout.tolerance();
        return layout.known() || layout.width() <= 3 ? name : name + " (assumed)";
    }

    public boolean isPlain() {
        return layouts.isEmpty();
    }

    /** Returns a list such as {@code 768 MiB at 4+2, 105 GiB at 3 replicas}. */
    String rawFree() {
        return layouts.stream()
                .map(layout ->
                        (layout.newBytes() == 0 ? "none" : Figures.bytes(layout.newBytes())) + " for " + name(layout))
                .collect(Collectors.joining(", "));
    }

    /** Returns the words to add to a figure that holds only for the most demanding layout, with a leading space. */
    public String qualifier() {
        return layouts.size() < 2 ? "" : " for the most demanding layout";
    }

    /** Returns the clause to add to an estimate of a rebuild, which treats all extents as the widest. */
    public String rebuildCaveat() {
        return layouts.size() < 2 ? "" : "; that holds for the widest extents, and more of the others may be rebuilt";
    }
}
