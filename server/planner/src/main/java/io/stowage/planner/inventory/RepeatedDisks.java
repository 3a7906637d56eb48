package io.stowage.planner.inventory;

import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reconciles two entries for one disk, regardless of their order. Outputs saved one after the other differ slightly, so
 * the higher usage and the worse state count. A large difference means that one is outdated, and is an error.
 */
final class RepeatedDisks {
    /** The largest accepted difference, as a fraction of the disk's size. Sizes may be rounded to two digits. */
    private static final double MAX_DIFFERENCE = 0.05;

    private static final double NEGLIGIBLE_DIFFERENCE = 0.005;

    /** Down is worse than out, because the data still has to be rebuilt. */
    private static final List<Disk.State> BEST_TO_WORST =
            List.of(Disk.State.UP, Disk.State.MAINTENANCE, Disk.State.OUT, Disk.State.DRAINING, Disk.State.DOWN);

    private RepeatedDisks() {}

    /** Merges two entries with the same node and size. */
    static Disk merge(final Disk known, final Disk again, final InventoryBuilder builder) {
        if (hasUsage(known) && hasUsage(again)) {
            compare(known.title(), "usage", known.usedBytes(), again.usedBytes(), known.capacityBytes(), builder);
        }
        builder.note("Listed more than once, and counted once", known.title());
        final Disk fuller = again.usedBytes() > known.usedBytes() ? again : known;
        return fuller.withState(worse(known.title(), known.state(), again.state(), builder));
    }

    private static boolean hasUsage(final Disk disk) {
        return disk.usedBytes() > 0 || (disk.usedBytes() == 0 && disk.state() == Disk.State.UP);
    }

    /**
     * Merges the JSON entry {@code again} into {@code known}. Only fields of the same name are compared, because
     * commands differ in what they count as used.
     *
     * @param unit the bytes per unit of the fields.
     * @param sizes the alternative names of the size field.
     * @param figures the fields for used space, followed by those for free space.
     */
    static void merge(
            final String title,
            final ObjectNode known,
            final ObjectNode again,
            final long unit,
            final List<String> sizes,
            final List<String> figures,
            final InventoryBuilder builder) {
        final long knownSize = Fields.scaled(known, unit, sizes.toArray(String[]::new));
        final long size = Fields.scaled(again, unit, sizes.toArray(String[]::new));
        final List<String> common = Stream.concat(figures.stream(), sizes.stream())
                .filter(field -> known.hasNonNull(field) && again.hasNonNull(field))
                .toList();
        if (knownSize > 0 && size > 0) {
            common.forEach(field -> compare(
                    title,
                    field,
                    Fields.scaled(known, unit, field),
                    Fields.scaled(again, unit, field),
                    Math.max(knownSize, size),
                    builder));
        } else if (Math.min(knownSize, size) == 0 && knownSize != size) {
            throw conflict(title, "with and without a size");
        }
        if (!common.isEmpty()
                && Fields.scaled(again, unit, common.getFirst()) > Fields.scaled(known, unit, common.getFirst())) {
            common.forEach(field -> known.set(field, again.get(field)));
        }
        again.properties().forEach(field -> known.putIfAbsent(field.getKey(), field.getValue()));
    }

    private static void compare(
            final String title,
            final String what,
            final long bytes,
            final long otherBytes,
            final long sizeBytes,
            final InventoryBuilder builder) {
        final long difference = Math.abs(bytes - otherBytes);
        if (difference > Math.max(0, sizeBytes) * MAX_DIFFERENCE) {
            throw conflict(
                    title,
                    "with " + Text.bytes(bytes) + " and " + Text.bytes(otherBytes) + " as its "
                            + (what.toLowerCase(Locale.ROOT).endsWith("used") ? "usage" : what));
        }
        if (difference > Math.max(0, sizeBytes) * NEGLIGIBLE_DIFFERENCE) {
            builder.warn("Listed twice with different usage, of which the higher counts", title);
        }
    }

    /** Returns the worse of two states, with a warning if they differ. */
    static Disk.State worse(
            final String title, final Disk.State one, final Disk.State other, final InventoryBuilder builder) {
        if (one != other) {
            warnOfStates(title, builder);
        }
        return BEST_TO_WORST.indexOf(other) > BEST_TO_WORST.indexOf(one) ? other : one;
    }

    static void warnOfStates(final String title, final InventoryBuilder builder) {
        builder.warn("Listed twice with different states, of which the worse counts", title);
    }

    static ToolException conflict(final String title, final String difference) {
        return new ToolException(
                title + " is listed twice, " + difference + "; leave out the listing that is outdated");
    }
}
