package io.stowage.client.keeper;

import io.stowage.client.space.ExtentProtocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress and reserved resources of one extent's conversion to another tier or space class; see
 * {@link Conversions}.
 */
final class ConversionJob {
    enum State {
        WAITING,
        REQUESTED,
        /** The reservation was refused, or its reply was lost. */
        REFUSED,
        RESERVED,
        RUNNING
    }

    final long extent;
    final ConversionPlan plan;
    State state = State.WAITING;
    ConversionSlots.@Nullable Slot slot;

    /** The space version under which the ledger counts the destinations; 0 if it does not count them. */
    long version;

    int preferredZone;

    /**
     * Since when this job has been waiting with no quota at all for moves to the PERFORMANCE tier; null if it is not.
     */
    @Nullable
    Long noQuotaSinceNs;

    List<Integer> destinations = List.of();
    List<Long> incarnations = List.of();

    @Nullable
    Conversion conversion;

    ConversionJob(final long extent, final ConversionPlan plan) {
        this.extent = extent;
        this.plan = plan;
    }

    /**
     * Returns the readable chunks in order of preference, starting with the one that this job's concurrency slot is
     * charged to. Reads from it may fail, so the order rotates by one with each failure.
     */
    List<Integer> sources(final List<Integer> readable, final int failures) {
        final List<Integer> ids = new ArrayList<>(readable);
        final int owner = slot == null ? 0 : Math.max(0, ids.indexOf(slot.chunk()));
        Collections.rotate(ids, -owner - failures);
        return ids;
    }

    List<Long> currentIncarnations(final ChunkMap chunks) {
        return destinations.stream().map(chunks::incarnation).toList();
    }

    /**
     * Returns whether all destinations are alive, not in maintenance and not restarted since the conversion began;
     * always true for a conversion in place. The disk comparison after a restart did not check the new segments, and a
     * node in maintenance may have been cleared to stop on the basis of the old layout.
     */
    boolean areDestinationsValid(final ExtentProtocol protocol, final ChunkMap chunks) {
        return plan.isInPlace()
                || (currentIncarnations(chunks).equals(incarnations)
                        && destinations.stream().allMatch(id -> chunks.isAlive(id) && !protocol.isInMaintenance(id)));
    }

    /**
     * Cancels the running conversion if its result would be discarded or it delays a rebuild, and returns whether it
     * did. A conversion that is itself a repair tolerates the loss of sources that it does not read.
     */
    boolean cancelIfObsolete(final ExtentProtocol protocol, final ChunkMap chunks) {
        final Conversion running = Objects.requireNonNull(conversion);
        final boolean hasLostSource = running.sources().stream()
                .limit(plan.isRepair() ? plan.from().needed() : plan.from().segments())
                .anyMatch(source -> chunks.isLost(source.id()));
        final boolean cancels = !running.isCancelled() && (hasLostSource || !areDestinationsValid(protocol, chunks));
        if (cancels) {
            running.cancel();
        }
        return cancels;
    }
}
