package io.stowage.examples.blockstore;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.client.space.ExtentSettings;
import io.stowage.codecs.Provision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates, reads, writes and deletes volumes. One lock guards table and keeper, so one request runs at a time; whoever has to wait lets go of it.
 *
 * <p>A write goes to all current replicas, and is answered when two have it and the table knows of the one that has not.
 */
final class Volumes implements AutoCloseable {
    private static final int REPLICAS_FOR_A_WRITE = 2;
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(3);

    /** A copy passes through this process, and takes about three times its segment: 100 MiB for all. */
    private static final int MAX_COPIES = 8;

    /** So much of a thick volume is asked for at once. */
    private static final long ALLOCATION_BYTES = 64L * Volume.EXTENT_BYTES;

    private final Table table;
    private final Daemons daemons;
    private final ExtentKeeper keeper;

    Volumes(final SessionContext session, final Table table) {
        this.table = table;
        daemons = new Daemons(session.senderId());
        keeper = ExtentKeeper.connect(new ExtentKeeper.Context(session, table, daemons)
                .maxCopies(MAX_COPIES)
                // Much more often than a large store would: whoever tries this one wants to see it happen.
                .settings(new ExtentSettings().reportIntervalNs(TimeUnit.SECONDS.toNanos(2)))
                .compareIntervalNs(TimeUnit.SECONDS.toNanos(10)));
    }

    /** Lets the keeper work, until the server refuses it for good. */
    synchronized void run() throws IOException, InterruptedException {
        deleteExtents();
        while (!keeper.isStopped()) {
            wait(keeper.poll() > 0 ? 1 : 10);
        }
    }

    @Override
    public synchronized void close() {
        keeper.close();
    }

    synchronized Map<String, Volume> all() {
        return new TreeMap<>(table.volumes());
    }

    synchronized KeeperStatus status() {
        return keeper.status();
    }

    /**
     * A thin volume gets each extent with its first write, a thick one all now: if there is no room for all, nothing is left of it. Asked again, it completes what a
     * crash has left half done.
     */
    synchronized Volume create(final String name, final long bytes, final Provision provision)
            throws IOException, InterruptedException {
        final boolean isNew = !table.volumes().containsKey(name);
        if (isNew) {
            Thread.sleep(1);
            table.add(new Volume(System.currentTimeMillis(), name, bytes, provision));
        }
        final Volume volume = Objects.requireNonNull(table.volumes().get(name));
        if (volume.bytes() != bytes || volume.provision() != provision) {
            throw new IllegalStateException("there is another volume " + name + "; delete it first");
        }
        try {
            for (long offset = 0; provision == Provision.THICK && offset < bytes; offset += ALLOCATION_BYTES) {
                allocate(volume, offset, Math.min(bytes, offset + ALLOCATION_BYTES), System.nanoTime());
            }
        } catch (final StowageException | IOException failure) {
            if (isNew) {
                table.delete(volume);
                deleteExtents();
            }
            throw failure;
        }
        return volume;
    }

    synchronized void delete(final String name) throws IOException {
        final Volume volume = table.volumes().get(name);
        if (volume != null) {
            table.delete(volume);
            deleteExtents();
        }
    }

    private void deleteExtents() throws IOException {
        for (final Extent extent : table.extents()) {
            if (table.wasDeleted(extent.id())) {
                keeper.delete(extent.id());
            }
        }
    }

    /** Reads within one extent. */
    synchronized byte[] read(final Volume volume, final long offset, final int length)
            throws IOException, InterruptedException {
        for (final long startNs = System.nanoTime(); ; pause(startNs)) {
            final Extent extent = extent(volume, offset);
            if (extent == null || extent.generation() == 0) {
                return new byte[length];
            }
            for (final Chunk chunk : replicas(extent)) {
                final var answer = daemons.read(chunk, extent, (int) (offset % Volume.EXTENT_BYTES), length);
                if (succeeds(answer, extent, chunk)) {
                    return Arrays.copyOf(answer.join().body(), length);
                }
            }
        }
    }

    /** Writes within one extent. Throws a {@link StowageException} where there is no room for it. */
    synchronized void write(final Volume volume, final long offset, final byte[] data)
            throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        if (extent(volume, offset) == null) {
            allocate(volume, offset, offset + 1, startNs);
        }
        for (; ; pause(startNs)) {
            final Extent extent = Objects.requireNonNull(extent(volume, offset));
            if (!keeper.isCopying(extent.id()) && write(extent, (int) (offset % Volume.EXTENT_BYTES), data)) {
                return;
            }
        }
    }

    /** The extents from one offset to another. */
    private void allocate(final Volume volume, final long from, final long to, final long startNs)
            throws IOException, InterruptedException {
        final List<CompletableFuture<Extent>> asked = new ArrayList<>();
        for (long offset = from; offset < to; offset += Volume.EXTENT_BYTES) {
            asked.add(keeper.allocate(volume.extentAt(offset), Volume.kind(volume.provision())));
        }
        final CompletableFuture<?> allocated = CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new));
        try {
            // Polls here, because run() may be asleep for 10 ms, before the request and again before the reply.
            for (keeper.poll(); !allocated.isDone(); keeper.poll()) {
                pause(startNs);
            }
        } finally {
            asked.forEach(each -> each.cancel(false));
        }
        // The volume may have been deleted meanwhile.
        deleteExtents();
        requireThere(volume);
        if (allocated.isCompletedExceptionally()) {
            final Throwable cause =
                    allocated.handle((_, failure) -> failure.getCause()).join();
            if (cause instanceof StowageException refused) {
                throw refused;
            }
            throw new IOException(cause);
        }
    }

    private boolean write(final Extent extent, final int offset, final byte[] data) throws IOException {
        // By the clock, so that it goes on rising after a restart.
        final long generation = Math.max(extent.generation() + 1, System.currentTimeMillis() * 1_000);
        final Map<Chunk, CompletableFuture<?>> writes = new HashMap<>();
        replicas(extent).forEach(chunk -> writes.put(chunk, daemons.write(chunk, extent, offset, data, generation)));
        final List<Integer> missed = new ArrayList<>(extent.currentChunks());
        for (final Map.Entry<Chunk, CompletableFuture<?>> write : writes.entrySet()) {
            if (succeeds(write.getValue(), extent, write.getKey())) {
                missed.remove(Integer.valueOf(write.getKey().id()));
            }
        }
        if (extent.currentChunks().size() - missed.size() < REPLICAS_FOR_A_WRITE) {
            return false;
        }
        final Extent written = Objects.requireNonNull(table.extent(extent.id())).withGeneration(generation);
        if (extent.generation() == 0) {
            // From now on a segment that is not on its disk is missing, and not just unwritten.
            table.save(written);
        }
        table.raise(written);
        for (final int chunk : missed) {
            keeper.markStale(extent.id(), chunk);
        }
        return true;
    }

    private boolean succeeds(final CompletableFuture<?> answer, final Extent extent, final Chunk chunk)
            throws IOException {
        try {
            answer.join();
            return true;
        } catch (final CompletionException failure) {
            if (failure.getCause() instanceof Daemons.StaleException) {
                keeper.markStale(extent.id(), chunk.id());
            }
            return false;
        }
    }

    /** Each request polls too: a stream of them could keep {@link #run} from the lock. */
    private @Nullable Extent extent(final Volume volume, final long offset) throws IOException {
        keeper.poll();
        requireThere(volume);
        return table.extent(volume.extentAt(offset));
    }

    private void requireThere(final Volume volume) throws IOException {
        if (table.wasDeleted(volume.extentAt(0))) {
            throw new IOException("volume " + volume.name() + " was deleted");
        }
    }

    /** Those that are alive first; a silent one may still answer. */
    private List<Chunk> replicas(final Extent extent) {
        return extent.currentChunks().stream()
                .map(keeper::chunk)
                .filter(Objects::nonNull)
                .sorted((one, other) -> Boolean.compare(other.isAlive(), one.isAlive()))
                .toList();
    }

    @SuppressWarnings("WaitNotInLoop") // Its callers loop.
    private void pause(final long startNs) throws IOException, InterruptedException {
        if (System.nanoTime() - startNs > PATIENCE_NS) {
            throw new IOException("too few replicas answer; see stowage health");
        }
        wait(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(1) ? 1 : 100);
    }
}
