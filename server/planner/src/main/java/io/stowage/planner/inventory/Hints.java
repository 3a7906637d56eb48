package io.stowage.planner.inventory;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * User options that supply what an inventory's files omit or leave ambiguous. Null means "not given".
 *
 * @param fillPpm the usage of disks for which the files give none, in parts per million.
 * @param isOnePool whether all device classes form a single pool.
 * @param rackFrom the bucket type, property or heading that gives a node's rack.
 * @param root the root of Ceph's CRUSH tree to read.
 * @param columns table headings, keyed by the kind of column.
 * @param unit the unit of table sizes that have none.
 * @param usedUnit the unit of used or free space that has none.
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
    /** The value of {@code --rack-from} or {@code --zone-from} that ignores racks or zones. */
    static final String NONE = "none";

    /** The decimal separator of a table. */
    public enum DecimalMark {
        POINT,
        COMMA
    }

    /** Creates an instance with no option set. */
    public Hints() {
        this(null, null, false, null, null, null, Map.of(), null, null, null);
    }
}
