package io.stowage.server.health;

import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.Survival;
import java.util.Locale;

/** The levels of failure domains for which failure tolerance is reported, the smallest first. */
public enum DomainLevel {
    CHUNK,
    NODE,
    BRICK,
    RACK,
    ZONE;

    /**
     * Returns the extent counts of the pool tier in {@code row}, grouped by how many failed domains of this level, such
     * as racks, they survive.
     */
    public Survival of(final SpreadRow row) {
        return switch (this) {
            case CHUNK -> row.chunks();
            case NODE -> row.nodes();
            case BRICK -> row.bricks();
            case RACK -> row.racks();
            case ZONE -> row.zones();
        };
    }

    /** Returns the level's name in lower case, such as {@code rack}. */
    public String noun() {
        return name().toLowerCase(Locale.ROOT);
    }
}
