package io.stowage.sim.protocol;

import io.stowage.client.frame.OfferCode;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.sim.simulation.ExtentTable;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Segment;
import io.stowage.sim.simulation.World;
import java.util.List;

/**
 * Changes the segments in a simulated extent table (deleting them, making them thin, ending copies), and immediately
 * passes each change to the SDK's protocol.
 */
final class SegmentChanges {
    private final World world;
    private final ExtentTable table;
    private final ManagerProtocol protocol;

    SegmentChanges(final World world, final ExtentTable table, final ManagerProtocol protocol) {
        this.world = world;
        this.table = table;
        this.protocol = protocol;
    }

    /**
     * Deletes a segment from the table and notifies the SDK. For the destination of a running copy, aborts the copy.
     * For an unchanged segment that no space report has covered, releases its reservation, or keeps the segment if the
     * release cannot be sent now. Reports any other segment as removed.
     */
    void drop(final Segment segment, final long nowNs) {
        if (segment.isRx()) {
            abortCopy(segment, nowNs);
        } else if (!segment.isAsReserved() || !release(segment, nowNs)) {
            remove(segment);
        }
    }

    /**
     * Changes a segment to thin provisioning, and notifies the SDK. Does nothing if it is already thin or is the
     * destination of a running copy.
     */
    void makeThin(final Segment segment) {
        if (segment.isRx() || segment.isThin()) {
            return;
        }
        applyToLedger(
                () -> protocol.makeThin(segment.version(), segment.chunk, segment.spaceClass(), 1, segment.bytes));
        segment.makeThin();
        world.touched.add(segment.chunk);
        world.seen.add("segment made thin");
    }

    /** Completes or aborts each running copy with a probability of {@code perMille} in 1,000. */
    void endCopies(final int perMille, final long nowNs) {
        for (final Segment segment : List.copyOf(table.segments())) {
            if (segment.isRx() && world.chance(perMille)) {
                endCopy(segment, nowNs);
            }
        }
    }

    private void endCopy(final Segment destination, final long nowNs) {
        final Segment source = destination.source();
        if (source == null || !table.holds(source) || world.chance(200) || !table.copyOver(source, destination)) {
            abortCopy(destination, nowNs);
            return;
        }
        applyToLedger(() -> protocol.endReposition(
                destination.version(), destination.chunk, destination.spaceClass(), destination.bytes, true));
        destination.completeCopy();
        world.touched.add(destination.chunk);
        world.seen.add("reposition succeeded");
        remove(source);
    }

    /** Aborts a copy, either by releasing its unused reservation or by reporting that it failed. */
    private void abortCopy(final Segment destination, final long nowNs) {
        if (destination.usedBytes() == 0 && world.chance(500)) {
            final int[] chunks = {destination.chunk};
            final long code = protocol.freeForReposition(
                    destination.version(), destination.spaceClass(), destination.bytes, chunks, 0, 1, nowNs);
            if (code > 0) {
                table.remove(destination);
                world.seen.add("reposition given back");
                return;
            }
        }
        applyToLedger(() -> protocol.endReposition(
                destination.version(), destination.chunk, destination.spaceClass(), destination.bytes, false));
        table.remove(destination);
        world.seen.add("reposition failed");
    }

    /**
     * Tries to release a segment's reservation, and deletes the segment if the release was sent. Returns false if a
     * later space report has superseded the reservation, so that the caller must report the segment as removed.
     * Otherwise returns true, even if nothing could be sent.
     */
    private boolean release(final Segment segment, final long nowNs) {
        final int[] chunks = {segment.chunk};
        final long code = protocol.free(segment.version(), segment.spaceClass(), segment.bytes, chunks, 0, 1, nowNs);
        if (code > 0) {
            table.remove(segment);
            world.seen.add("segment given back");
        }
        return code != OfferCode.VERSION_ENDED;
    }

    private void remove(final Segment segment) {
        applyToLedger(() ->
                protocol.removeSegments(segment.version(), segment.chunk, segment.spaceClass(), 1, segment.bytes));
        table.remove(segment);
        world.seen.add("segment removed");
    }

    private static void applyToLedger(final Runnable change) {
        try {
            change.run();
        } catch (final IllegalArgumentException | IllegalStateException notHeld) {
            throw new InvariantBroken("client", "the ledger differs from the table: " + notHeld.getMessage());
        }
    }
}
