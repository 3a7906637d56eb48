package io.stowage.planner.inventory;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the user says about an inventory where its files leave something open. Null: not given.
 *
 * @param fillPpm   usage of the disks for which the files give none, in parts per million.
 * @param isOnePool whether all classes of disks hold the same data.
 * @param rackFrom  the bucket type, property or heading that gives a node's rack.
 * @param root      of Ceph's CRUSH tree.
 * @param columns   headings of a table, by what their columns hold.
 * @param unit      of sizes in a table that have none.
 * @param usedUnit  of used or free space in a table that has none.
 */
public record Hints(
        @Nullable Redundancy redundancy,
        @Nullable Long fillPpm,
        boolean isOnePool,
        @Nullable String rackFrom,
        @Nullable String zoneFrom,
        @Nullable String root,
        Map<String, String> columns,
        @Nullable String unit,
        @Nullable String usedUnit,
        @Nullable DecimalMark decimal) {
    /** For {@code --rack-from} and {@code --zone-from}: there is no such place. */
    static final String NONE = "none";

    /** The decimal separator of a table. */
    public enum DecimalMark {
        POINT,
        COMMA
    }

    /** No hints. */
    public Hints() {
        this(null, null, false, null, null, null, Map.of(), null, null, null);
    }
}
