package io.stowage.sim.store;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * {@link MemoryDisks} that can also convert extents to another tier or layout. The new segments are written one after
 * another, so that a crash may leave any number of them behind.
 */
public final class TieredMemoryDisks extends MemoryDisks implements TieredDisks {
    public final List<Conversion> conversions = new ArrayList<>();

    /** The conversions that have not completed yet. */
    public final List<Conversion> running = new ArrayList<>();

    public TieredMemoryDisks(final Random random) {
        super(random);
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        conversions.add(conversion);
        running.add(conversion);
        final Extent extent = conversion.extent();
        CompletableFuture<Long> written =
                read(conversion.sources().subList(0, extent.kind().needed()), extent);
        for (final Chunk chunk : conversion.isInPlace() ? List.<Chunk>of() : conversion.destinations()) {
            written = written.thenCompose(
                    generation -> write(chunk, conversion.target().tier(), extent, generation));
        }
        return written.thenCompose(generation -> pause(extraDelayMs).thenApply(_ -> generation))
                .whenComplete((_, _) -> running.remove(conversion));
    }

    @Override
    public void forgetCalls() {
        super.forgetCalls();
        running.clear();
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        return super.list(chunk, tier);
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return super.delete(chunk, tier, extent);
    }
}
