package io.stowage.bench.recover;

import io.stowage.client.SessionContext;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.StoredSegment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** Copies each segment as one stream. That models an application's own copier, and the other systems. */
final class WholeCopies implements DataPath {
    /** The default of {@code COPY_DEADLINE_MS}, after which the server expects daemons to abandon a copy. */
    static final long COPY_TIMEOUT_MS = 120_000;

    private final Loss loss;
    private final Setup.Route route;
    private final Bandwidth bandwidth;
    private final Devices<Bandwidth.Device, Bandwidth.Device> devices;
    private final Copies copies;

    WholeCopies(final Loss loss, final Setup.Route route, final Bandwidth bandwidth) {
        this.loss = loss;
        this.route = route;
        this.bandwidth = bandwidth;
        devices = new Devices<>(loss.scenario(), Bandwidth.Device::new, Bandwidth.Device::new);
        copies = new Copies(loss, bandwidth::nowMs);
    }

    @Override
    public long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(bandwidth.nowMs());
    }

    @Override
    public void advance(final long limitNs) {
        bandwidth.advance(TimeUnit.NANOSECONDS.toMillis(limitNs));
    }

    @Override
    public List<DoubleSupplier> linkTotals() {
        return devices.links().<DoubleSupplier>map(link -> link::movedBytes).toList();
    }

    @Override
    public Copies copies() {
        return copies;
    }

    /** Starts to copy a segment of the extent with the given index in the loss. */
    void start(
            final int extent,
            final int[] sources,
            final int destination,
            final Devices.@Nullable Card<Bandwidth.Device> relay,
            final long timeoutMs,
            final Bandwidth.Listener listener) {
        final Copies.Running copy = copies.onStarted(sources, destination);
        final long bytes = loss.extents().get(extent).bytes();
        bandwidth.start(devices.path(sources, destination, relay), bytes, timeoutMs, (isComplete, durationMs) -> {
            copies.onEnded(copy, isComplete);
            listener.onEnd(isComplete, durationMs);
        });
    }

    @Override
    public ExtentKeeper.Context context(final SessionContext session, final SimulatedStore store, final Runnable wake) {
        return new ExtentKeeper.Context(session, store, new OwnDisks(store, wake)).withoutFencing();
    }

    /** Only copies take time. */
    private final class OwnDisks implements Disks {
        private final SimulatedStore store;
        private final Runnable wake;
        private final Devices.@Nullable Card<Bandwidth.Device> relay =
                route == Setup.Route.THROUGH_KEEPER ? devices.newCard() : null;

        OwnDisks(final SimulatedStore store, final Runnable wake) {
            this.store = store;
            this.wake = wake;
        }

        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            final long id = copy.extent().id();
            final int[] sources = copy.sources().stream()
                    .mapToInt(source -> SimulatedChunks.index(source.id()))
                    .toArray();
            final int destination = copy.destination().id();
            final CompletableFuture<Long> result = new CompletableFuture<>();
            start(
                    SimulatedStore.index(id),
                    sources,
                    SimulatedChunks.index(destination),
                    relay,
                    COPY_TIMEOUT_MS,
                    (isComplete, _) -> {
                        if (isComplete) {
                            store.write(destination, id, SimulatedStore.FIRST_GENERATION);
                            result.complete(SimulatedStore.FIRST_GENERATION);
                        } else {
                            result.completeExceptionally(new TimeoutException("the copy has timed out"));
                        }
                        wake.run();
                    });
            return result;
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return CompletableFuture.completedFuture(store.list(chunk.id()));
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            store.delete(chunk.id(), extent);
            return CompletableFuture.completedFuture(extent);
        }
    }
}
