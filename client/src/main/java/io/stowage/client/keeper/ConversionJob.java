package io.stowage.client.keeper;

import io.stowage.client.space.ExtentProtocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The state of one extent in {@link Conversions}. */
final class ConversionJob {
    enum State {
        WAITING,
        ASKED,
        /** The reservation was refused, or its reply was lost. */
        REFUSED,
        RESERVED,
        RUNNING
    }

    final long extent;
    final ConversionPlan plan;
    State state = State.WAITING;
    ConversionSlots.@Nullable Slot slot;

    /** Under which the ledger counts the destinations; 0: it does not. */
    long version;

    int preferredZone;

    /** Since when it has found the elevation quota at zero. */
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

    /** The chunk with the slot comes first. It may be unreadable, so after each failure the next one does. */
    List<Integer> sources(final List<Integer> readable, final int failures) {
        final List<Integer> ids = new ArrayList<>(readable);
        final int owner = slot == null ? 0 : Math.max(0, ids.indexOf(slot.chunk()));
        Collections.rotate(ids, -owner - failures);
        return ids;
    }

    List<Long> currentIncarnations(final ChunkMap chunks) {
        return destinations.stream().map(chunks::incarnation).toList();
    }

    /** The comparison that follows a restart has not looked for the new segments. A node in maintenance may have been cleared to stop because of the old ones. */
    boolean areDestinationsSound(final ExtentProtocol protocol, final ChunkMap chunks) {
        return plan.isInPlace()
                || (currentIncarnations(chunks).equals(incarnations)
                        && destinations.stream().allMatch(id -> chunks.isAlive(id) && !protocol.isInMaintenance(id)));
    }

    /** Cancels a running conversion that would be discarded, or holds up a rebuild. One that is a repair itself goes on while it has the sources that it reads. */
    boolean cancelIfObsolete(final ExtentProtocol protocol, final ChunkMap chunks) {
        final Conversion running = Objects.requireNonNull(conversion);
        final boolean hasLostSource = running.sources().stream()
                .limit(plan.isRepair() ? plan.from().needed() : plan.from().segments())
                .anyMatch(source -> chunks.isLost(source.id()));
        final boolean cancels = !running.isCancelled() && (hasLostSource || !areDestinationsSound(protocol, chunks));
        if (cancels) {
            running.cancel();
        }
        return cancels;
    }
}
