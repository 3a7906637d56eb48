package io.stowage.engine.topology;

import io.stowage.engine.state.DefaultNames;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.LocatedBy;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/** Decides how much of a location that is sent for a node replaces the one that it has, from feature level 9 on. */
final class LocationRules {
    private final DomainTable domains;
    private final NodeTable nodes;

    LocationRules(final Tables tables) {
        domains = tables.domains;
        nodes = tables.nodes;
    }

    /**
     * Replaces the names that a daemon older than 0.9 may have sent only as its defaults. They give way to what is
     * known about the node. For a node without a location they are unknown, unless other racks are named that way too,
     * or no rack has a name.
     *
     * @param node the node's row, or {@link RowTable#NONE} for a new one.
     */
    void dropOldDefaults(final int node, final LocationNames names) {
        final boolean isOldZone = DefaultNames.OLD_ZONE.isAt(names.buffer, LocationNames.ZONE);
        final boolean isOldRack = DefaultNames.OLD_RACK.isAt(names.buffer, LocationNames.RACK);
        if (node == RowTable.NONE || hasNoLocation(node)) {
            if (isOldZone && isOldRack && areRacksNamedOtherwise()) {
                DefaultNames.UNKNOWN.writeTo(names.buffer, LocationNames.ZONE);
                DefaultNames.UNKNOWN.writeTo(names.buffer, LocationNames.RACK);
            }
            return;
        }
        if (isOldZone) {
            domains.copyName(nodes.statedZone(node), names.buffer, LocationNames.ZONE);
        }
        if (isOldRack) {
            domains.copyName(nodes.statedRack(node), names.buffer, LocationNames.RACK);
        }
    }

    private boolean areRacksNamedOtherwise() {
        for (int row = 0; row < domains.highWater(); row++) {
            if (domains.isUsed(row) && domains.level(row) == DomainTable.RACK && domains.isNamedLikeOldRack(row)) {
                return false;
            }
        }
        return domains.unknownOf(DomainTable.RACK) < domains.countOf(DomainTable.RACK);
    }

    /** Returns whether neither the zone nor the rack of a node is known. */
    boolean hasNoLocation(final int node) {
        return domains.isUnknown(nodes.statedZone(node)) && domains.isUnknown(nodes.statedRack(node));
    }

    /** Replaces an unknown zone or rack by the node's. */
    void keepKnown(final int node, final LocationNames names) {
        if (DefaultNames.UNKNOWN.isAt(names.buffer, LocationNames.ZONE)) {
            domains.copyName(nodes.statedZone(node), names.buffer, LocationNames.ZONE);
        }
        if (DefaultNames.UNKNOWN.isAt(names.buffer, LocationNames.RACK)) {
            domains.copyName(nodes.statedRack(node), names.buffer, LocationNames.RACK);
        }
    }

    /** Replaces a missing brick by the node's, if the node stays in its rack. */
    void keepBrick(final int node, final LocationNames names) {
        if (Names.isEmpty(names.buffer, LocationNames.BRICK)
                && nodes.statedBrick(node) != RowTable.NONE
                && isKept(nodes.statedRack(node), names)) {
            domains.copyName(nodes.statedBrick(node), names.buffer, LocationNames.BRICK);
        }
    }

    /** Returns whether a registration may move a node: it corrects a daemon's location, or only adds to what is known. */
    boolean mayMove(final int node, final LocatedBy sender, final LocationNames names) {
        return (sender == LocatedBy.DAEMON && nodes.locatedBy(node) == LocatedBy.DAEMON)
                || (isKept(nodes.statedZone(node), names)
                        && isKept(nodes.statedRack(node), names)
                        && (nodes.statedBrick(node) == RowTable.NONE
                                ? !names.hasBrick() || hasNoLocation(node)
                                : isKept(nodes.statedBrick(node), names)));
    }

    private boolean isKept(final int domain, final LocationNames names) {
        return domains.isUnknown(domain)
                || domains.hasTrimmedName(domain, names.buffer, LocationNames.offset(domains.level(domain)));
    }
}
