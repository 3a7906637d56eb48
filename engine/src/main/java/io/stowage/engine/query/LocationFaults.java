package io.stowage.engine.query;

import io.stowage.codecs.TroubleKind;
import io.stowage.engine.state.AssumedLocations;
import io.stowage.engine.state.DefaultNames;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.LocatedBy;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.ReportedLocationTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.Troubles.Trouble;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;
import org.agrona.concurrent.UnsafeBuffer;

/** Lists the nodes whose location is not known, or is not the one that their daemon reports. */
final class LocationFaults {
    /** The most nodes that are named for each kind of fault. All are counted. */
    private static final int MAX_NAMED = 16;

    private final DomainTable domains;
    private final NodeTable nodes;
    private final ReportedLocationTable reported;
    private final AssumedLocations assumed;
    private final IntPredicate isUnlocated;
    private final IntPredicate differs = this::differs;
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[Names.LENGTH]);

    LocationFaults(final Tables tables) {
        domains = tables.domains;
        nodes = tables.nodes;
        reported = tables.reportedLocations;
        assumed = tables.assumedLocations;
        isUnlocated = nodes::isUnlocated;
    }

    void addTo(final Troubles faults) {
        add(faults, TroubleKind.LOCATION_UNKNOWN, isUnlocated);
        add(faults, TroubleKind.LOCATION_DIFFERS, differs);
    }

    private void add(final Troubles faults, final TroubleKind kind, final IntPredicate isAffected) {
        int count = 0;
        for (int node = 0; node < nodes.highWater(); node++) {
            count += isAffected.test(node) ? 1 : 0;
        }
        // The last entry is kept for the summary of a restore.
        int left = Math.min(Math.min(count, MAX_NAMED), Troubles.CAPACITY - 1 - faults.count());
        for (int node = 0; left > 0; node++) {
            if (isAffected.test(node)) {
                final Trouble fault = faults.add(kind, nodes.id(node));
                fault.found = count;
                if (kind == TroubleKind.LOCATION_DIFFERS) {
                    describe(node, fault.text);
                }
                left--;
            }
        }
    }

    private boolean differs(final int node) {
        if (!reported.has(node)) {
            return false;
        }
        final int zone = nodes.statedZone(node);
        final int rack = nodes.statedRack(node);
        // An old agent's default is a failure domain that may not exist. That matters only beside other domains.
        final boolean isChosen = nodes.locatedBy(node) == LocatedBy.OPERATOR;
        final boolean mayBeOldZone = !isChosen && domains.hasName(zone, DefaultNames.OLD_ZONE) && assumed.zones() > 1;
        final boolean mayBeOldRack =
                !isChosen && domains.hasName(rack, DefaultNames.OLD_RACK) && domains.nodes(zone) > domains.nodes(rack);
        return differs(node, DomainTable.ZONE, zone, mayBeOldZone)
                || differs(node, DomainTable.RACK, rack, mayBeOldRack)
                || differs(node, DomainTable.BRICK, nodes.statedBrick(node), false);
    }

    private boolean differs(final int node, final int level, final int domain, final boolean ifUnreported) {
        if (!isReported(node, level)) {
            return ifUnreported;
        }
        return domain == RowTable.NONE || !domains.hasTrimmedName(domain, name, 0);
    }

    /** Copies the reported name at a level into {@link #name}, and returns whether there is one. */
    private boolean isReported(final int node, final int level) {
        reported.copyName(node, level, name, 0);
        return !Names.isEmpty(name, 0) && (level == DomainTable.BRICK || !DefaultNames.UNKNOWN.isAt(name, 0));
    }

    /** Writes the reported names, joined by slashes, as far as they fit. */
    private void describe(final int node, final byte[] text) {
        int length = 0;
        for (int level = DomainTable.ZONE; level <= DomainTable.BRICK; level++) {
            if (isReported(node, level)) {
                if (length > 0 && length < text.length) {
                    text[length++] = '/';
                }
                for (int i = 0; i < Names.LENGTH && name.getByte(i) != 0 && length < text.length; i++) {
                    text[length++] = name.getByte(i);
                }
            }
        }
    }
}
