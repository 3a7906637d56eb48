package io.stowage.client.blocking.internal;

import java.util.List;

/**
 * The cluster's feature level: the version of the decision rules and storage formats in use.
 *
 * @param level the active level.
 * @param newestLevel the newest level that the responding server supports.
 * @param heldBy the members that have not agreed to the newest level, as zero-based indexes into the member list, or
 *     {@link #ALONE}.
 */
public record RulesStatus(int level, int newestLevel, List<Integer> heldBy) {
    /** The entry in {@code heldBy} that represents a standalone server. */
    public static final int ALONE = -1;

    /** Creates a status with an immutable copy of {@code heldBy}. */
    public RulesStatus {
        heldBy = List.copyOf(heldBy);
    }
}
