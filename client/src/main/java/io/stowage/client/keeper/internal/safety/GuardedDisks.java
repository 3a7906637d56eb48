package io.stowage.client.keeper.internal.safety;

import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.guard.Action.Overwrite;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.trust.Fencing;
import io.stowage.client.keeper.internal.writes.CopyProgress;
import io.stowage.client.keeper.internal.writes.CopySteps;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * The only class that holds or calls the application's {@link Disks}. It deletes or overwrites a segment only with a
 * {@link Permit} for exactly that, and has the permit judged again just before the call. Every other class gets the
 * {@link #readOnly} view.
 */
@SuppressWarnings("doclint:missing")
public final class GuardedDisks {
    private final Disks disks;
    private final DiskAccess access;
    private final Permits permits;
    private final Fencing fencing;

    public GuardedDisks(final Disks disks, final Permits permits, final Fencing fencing) {
        this.disks = disks;
        access = readOnly(disks);
        this.permits = permits;
        this.fencing = fencing;
    }

    /** Returns the calls that change no segment. */
    public static DiskAccess readOnly(final Disks disks) {
        return new ReadOnly(disks);
    }

    public CompletableFuture<?> delete(final Permit permit, final Chunk chunk) {
        if (!(permit.action() instanceof Action.Deletion deletion)
                || deletion.place().chunk() != chunk.id()) {
            throw mismatch(permit);
        }
        permits.requireCurrent(permit);
        final Tier tier = deletion.place().tier();
        if (fencing.isUsed()) {
            return disks.deleteFenced(chunk, tier, permit.extentId(), fencing.next());
        }
        return disks instanceof TieredDisks tiered
                ? tiered.delete(chunk, tier, permit.extentId())
                : disks.delete(chunk, permit.extentId());
    }

    public CompletableFuture<Long> copy(final Permit permit, final Copy copy, final CopyProgress progress) {
        requireMatch(
                permit, copy.extent(), copy.sources(), placesOf(copy.extent().kind(), List.of(copy.destination())));
        permits.requireCurrent(permit);
        progress.setSteps(new GuardedSteps(permit));
        return progress.verify(disks.copy(copy));
    }

    public CompletableFuture<Long> convert(
            final Permit permit, final Conversion conversion, final CopyProgress progress) {
        final Extent extent = conversion.extent();
        requireMatch(
                permit,
                extent,
                conversion.sources().subList(0, extent.kind().needed()),
                conversion.isInPlace() ? List.of() : placesOf(conversion.target(), conversion.destinations()));
        permits.requireCurrent(permit);
        progress.setSteps(new GuardedSteps(permit));
        return progress.verify(((TieredDisks) disks).convert(conversion));
    }

    private List<Place> placesOf(final ExtentKind kind, final List<Chunk> chunks) {
        return chunks.stream()
                .map(chunk -> new Place(chunk.id(), access.tierOf(kind)))
                .toList();
    }

    private static void requireMatch(
            final Permit permit, final Extent extent, final List<Chunk> sources, final List<Place> destinations) {
        final boolean matches = permit.extentId() == extent.id()
                && permit.action() instanceof Overwrite overwrite
                && overwrite.sources().equals(sources.stream().map(Chunk::id).toList())
                && overwrite.destinations().equals(destinations);
        if (!matches) {
            throw mismatch(permit);
        }
    }

    private static IllegalArgumentException mismatch(final Permit permit) {
        return new IllegalArgumentException("the permit is for " + permit.action() + " of extent " + permit.extentId());
    }

    private final class GuardedSteps implements CopySteps {
        private final Permit permit;

        GuardedSteps(final Permit permit) {
            this.permit = permit;
        }

        /** This is the step that empties the destinations, at least a poll after the permit was issued. */
        @Override
        public CompletableFuture<?> create(final BlockCopier copier, final Extent now) {
            permits.require(permit.extentId(), now, permit.action());
            return copier.create();
        }

        @Override
        public CompletableFuture<Long> copyBlock(
                final BlockCopier copier, final Extent now, final long offset, final int length) {
            permits.require(permit.extentId(), now, new Action.CopyStep());
            return copier.copyBlock(offset, length);
        }

        @Override
        public CompletableFuture<?> seal(final BlockCopier copier, final Extent now, final long generation) {
            permits.require(permit.extentId(), now, new Action.CopyStep());
            return copier.seal(generation);
        }
    }

    private static final class ReadOnly implements DiskAccess {
        private final Disks disks;

        ReadOnly(final Disks disks) {
            this.disks = disks;
        }

        @Override
        public boolean isTiered() {
            return disks instanceof TieredDisks;
        }

        @Override
        public boolean usesFencing() {
            return disks.usesFencing();
        }

        @Override
        public boolean replacesAtomically() {
            return disks.replacesAtomically();
        }

        @Override
        public CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
            return disks.fence(chunk, epoch);
        }

        @Override
        public CompletableFuture<List<StoredSegment>> listSegments(final Chunk chunk, final Tier tier) {
            return disks instanceof TieredDisks tiered ? tiered.list(chunk, tier) : disks.list(chunk);
        }

        @Override
        public CompletableFuture<Map<Long, Integer>> listShardIndexes(final Chunk chunk, final Tier tier) {
            // A mock or proxy that does not know the method returns null.
            return Objects.requireNonNullElse(
                    disks.listShardIndexes(chunk, tier), CompletableFuture.completedFuture(Map.of()));
        }
    }
}
