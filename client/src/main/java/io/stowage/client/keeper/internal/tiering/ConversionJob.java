package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.JobStatus;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.copy.JobLifecycle;
import io.stowage.client.keeper.internal.copy.SourceChoice;
import io.stowage.client.keeper.internal.guard.Action.Overwrite;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.keeper.internal.writes.CopyProgress;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.CommandKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one attempt to convert an extent to another tier, space class or replica count. Each method whose
 * name begins with {@code on} is one transition.
 *
 * <pre>
 *  state      holds                            is left by
 *  WAITING    nothing                          Conversions, once it may start and has a slot
 *  REQUESTED  its slot, if it needs one        the server's reply, in ConversionReservations
 *  REFUSED    the same                         Conversions, which ends it
 *  RESERVED   its slot and space               ConversionCopier, on the guard's verdict
 *  COPYING    these, and the extent's copy     the application's result
 *  VERIFYING  the same                         the destinations' listings
 *  SAVING     the same                         the table's outcome
 * </pre>
 *
 * The ledger counts both layouts from the reservation until the save. Nothing else is stored, so after a crash the table
 * has one layout, and the disk comparisons find the other.
 */
final class ConversionJob {
    /**
     * The chunks of the new layout.
     *
     * @param version the space version under which the ledger counts them; 0 if nothing is reserved.
     */
    record Reservation(List<Integer> destinations, long version) {}

    /** A call to the application, and the incarnations that the destinations' daemons had when it began. */
    record Attempt(Conversion conversion, CopyProgress progress, List<Long> incarnations) {}

    private final long extent;
    private final ConversionPlan plan;

    /** The {@link Listings#sequence} at which this job was created. */
    private final long plannedAt;

    private final JobLifecycle lifecycle = new JobLifecycle(JobStatus.Type.CONVERSION);
    private ConversionSlots.@Nullable Slot slot;
    private int preferredZone;
    private Reservation reservation = new Reservation(List.of(), 0);

    /** The save that makes the extent's generation durable before the copy; null until it is submitted. */
    private @Nullable TableChange flush;

    /** Null until the application is called, which a change of the replica count never does. */
    private @Nullable Attempt attempt;

    /** Since when this job has been waiting with no quota at all for moves to the PERFORMANCE tier; null if it is not. */
    private @Nullable Long noQuotaSinceNs;

    ConversionJob(final long extent, final ConversionPlan plan, final long plannedAt) {
        this.extent = extent;
        this.plan = plan;
        this.plannedAt = plannedAt;
    }

    // Transitions

    /** Stays WAITING or RESERVED, for a new reason. */
    void onHeldUp(final String reason) {
        lifecycle.transition(state(), reason);
    }

    void onRequested(final int zone) {
        preferredZone = zone;
        lifecycle.transition(JobState.REQUESTED, "the server has not answered its request for space");
    }

    void onRefused(final String reason) {
        lifecycle.transition(JobState.REFUSED, reason);
    }

    void onReserved(final Reservation granted) {
        reservation = granted;
        lifecycle.transition(JobState.RESERVED, "it has the space that it needs");
    }

    void onCopyStarted(final Attempt started) {
        attempt = started;
        lifecycle.transition(JobState.COPYING, "it is being converted on chunks " + destinations());
    }

    void onCopied() {
        lifecycle.transition(JobState.VERIFYING, "chunks " + destinations() + " must list the new segments");
    }

    void onSaving() {
        lifecycle.transition(JobState.SAVING, "the outcome of its save in the table is not known");
    }

    void onEnded(final String reason) {
        lifecycle.transition(JobState.ENDED, reason);
    }

    // Resources

    @Nullable
    TableChange flush() {
        return flush;
    }

    void setFlush(final TableChange submitted) {
        flush = submitted;
    }

    boolean hasSlot() {
        return slot != null;
    }

    /** Tries to take the slot that the plan needs. {@code readable} are the chunks that it may be charged to. */
    boolean acquireSlot(final ManagerProtocol protocol, final ConversionSlots slots, final List<Integer> readable) {
        final CommandKind quota = plan.step().quota;
        if (quota == null) {
            return true;
        }
        slot = slots.tryAcquire(protocol, quota, readable);
        return slot != null;
    }

    void releaseSlot(final ManagerProtocol protocol, final ConversionSlots slots) {
        if (slot != null) {
            slots.release(protocol, slot);
            slot = null;
        }
    }

    /** Returns for how long there has been no quota without a break; 0 unless that is so now. */
    long noQuotaNs(final boolean lacksQuota, final long nowNs) {
        noQuotaSinceNs = lacksQuota ? Objects.requireNonNullElse(noQuotaSinceNs, nowNs) : null;
        return noQuotaSinceNs == null ? 0 : nowNs - noQuotaSinceNs;
    }

    void cancel() {
        if (attempt != null) {
            attempt.progress.cancel();
        }
    }

    /**
     * Cancels the running copy if a source chunk is lost or, in a move between tiers, a destination chunk is down, in
     * maintenance or has restarted. If it serves as a repair, only the sources that it reads count. Returns true only
     * if this call cancelled it.
     */
    boolean cancelIfObsolete(final ManagerProtocol protocol, final ChunkMap chunks) {
        final Attempt running = Objects.requireNonNull(attempt);
        final boolean hasLostSource = running.conversion.sources().stream()
                .limit(plan.isRepair() ? plan.from().needed() : plan.from().segments())
                .anyMatch(source -> chunks.isLost(source.id()));
        final boolean cancels =
                !running.progress.isCancelled() && (hasLostSource || !areDestinationsValid(protocol, chunks));
        if (cancels) {
            cancel();
        }
        return cancels;
    }

    // Queries

    long extent() {
        return extent;
    }

    ConversionPlan plan() {
        return plan;
    }

    long plannedAt() {
        return plannedAt;
    }

    JobState state() {
        return lifecycle.state();
    }

    JobStatus status() {
        return lifecycle.status();
    }

    int preferredZone() {
        return preferredZone;
    }

    List<Integer> destinations() {
        return reservation.destinations;
    }

    long version() {
        return reservation.version;
    }

    /** Returns whether the application has been called. */
    boolean hasCopy() {
        return attempt != null;
    }

    boolean isCancelled() {
        return attempt != null && attempt.progress.isCancelled();
    }

    boolean isStalled() {
        return attempt != null && attempt.progress.isStalled();
    }

    boolean isAbandoned() {
        return attempt != null && attempt.progress.isAbandoned();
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
        return destinations().stream().map(chunks::incarnation).toList();
    }

    /**
     * Returns whether every destination chunk of a move between tiers is alive, is not in maintenance, and has not
     * restarted since the move began. Always true if the extent stays in its tier. A restarted disk is checked against
     * the table, which lacks the new segments; a node in maintenance may have been cleared to stop without counting
     * them.
     */
    boolean areDestinationsValid(final ManagerProtocol protocol, final ChunkMap chunks) {
        return plan.isInPlace()
                || (currentIncarnations(chunks).equals(Objects.requireNonNull(attempt).incarnations)
                        && destinations().stream().allMatch(id -> chunks.isAlive(id) && !protocol.isInMaintenance(id)));
    }

    /** Describes this conversion to the guard. One that serves as a repair has no other destination. */
    Overwrite overwrite(final List<Integer> sources, final DiskAccess disks) {
        final int needed = plan.from().needed();
        return new Overwrite(
                sources.size() < needed ? List.of() : sources.subList(0, needed),
                plan.isInPlace()
                        ? List.of()
                        : destinations().stream()
                                .map(id -> new Place(id, disks.tierOf(plan.target())))
                                .toList(),
                plannedAt,
                plan.isRepair());
    }
}
