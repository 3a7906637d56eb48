package io.stowage.client.keeper;

import io.stowage.client.keeper.internal.guard.Action.Overwrite;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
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
        RUNNING,
        /** A changed replica count is being saved, with an outcome that is not known yet. */
        SAVING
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

    /** The {@link Listings#sequence} at which this job was created. */
    final long since;

    ConversionJob(final long extent, final ConversionPlan plan, final long since) {
        this.since = since;
        this.extent = extent;
        this.plan = plan;
    }

    /**
     * Returns the chunk ids in {@code readable}, rotated into the order in which to read from them. The list starts at
     * the chunk that this job's concurrency slot is charged to, if any, and varies with the
     * {@code failures} so far, in case a source caused them.
     */
    List<Integer> sources(final List<Integer> readable, final int failures) {
        final List<Integer> ids = new ArrayList<>(readable);
        final int owner = slot == null ? 0 : Math.max(0, ids.indexOf(slot.chunk()));
        Collections.rotate(ids, -owner);
        return SourceChoice.order(ids, plan.from().needed(), failures);
    }

    List<Long> currentIncarnations(final ChunkMap chunks) {
        return destinations.stream().map(chunks::incarnation).toList();
    }

    /**
     * Returns whether every destination chunk of a move between tiers is alive, is not in maintenance, and has not
     * restarted since the move began. Always true if the extent stays in its tier. A restarted disk is checked against
     * the table, which lacks the new segments; a node in maintenance may have been cleared to stop without counting
     * them.
     */
    boolean areDestinationsValid(final ExtentProtocol protocol, final ChunkMap chunks) {
        return plan.isInPlace()
                || (currentIncarnations(chunks).equals(incarnations)
                        && destinations.stream().allMatch(id -> chunks.isAlive(id) && !protocol.isInMaintenance(id)));
    }

    /**
     * Cancels this job's running change of tier or space class if a source chunk is lost or, in a move between tiers, a
     * destination chunk is down, in maintenance or has restarted. If the change serves as a repair, only the sources
     * that it reads count. Returns true only if this call cancelled it.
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

    boolean isStalled() {
        return conversion != null && conversion.progress().isStalled();
    }

    /** Describes this conversion to the guard. One that serves as a repair has no other destination. */
    Overwrite overwrite(final List<Integer> sources, final DiskAccess disks) {
        final int needed = plan.from().needed();
        return new Overwrite(
                sources.size() < needed ? List.of() : sources.subList(0, needed),
                plan.isInPlace()
                        ? List.of()
                        : destinations.stream()
                                .map(id -> new Place(id, disks.tierOf(plan.target())))
                                .toList(),
                since,
                plan.isRepair());
    }
}
