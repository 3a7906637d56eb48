import io.stowage.client.SessionContext;
import io.stowage.client.chunk.*;
import io.stowage.client.keeper.*;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.*;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicLong;

record Store(SessionContext session, SqliteExtentTable table, Segments segments, ExtentKeeper keeper, AtomicLong counter, Set<Long> writing) implements AutoCloseable {
    static final int SIZE = 65536;
    static final ExtentKind KIND = ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), SIZE, 3);

    static Store open(SessionContext session, Path directory, Segments segments) throws IOException {
        var table = SqliteExtentTable.open(directory);
        try {
            var keeper = ExtentKeeper.connect(new ExtentKeeper.Context(session, table, segments).asyncTableChanges(true));
            // The incarnation is the start time, so even an empty table repeats no ID or generation.
            long last = Math.max(Long.parseLong(table.properties().getOrDefault("lastId", "0")), session.incarnation() * 1000);
            return new Store(session, table, segments, keeper, new AtomicLong(last), new HashSet<>());
        } catch (RuntimeException failure) {
            try (table) { throw failure; }
        }
    }

    int poll() {
        segments.queues().expire();
        return keeper.poll();
    }

    <T> T await(CompletableFuture<T> future) {
        while (!future.isDone()) session.idleStrategy().idle(poll());
        return future.join();
    }

    CompletableFuture<Extent> create() {
        long id = counter.incrementAndGet();
        return table.setPropertyAsync("lastId", Long.toString(id)).thenCompose(stored -> keeper.allocate(id, KIND));
    }

    CompletableFuture<Void> tryWrite(long id, long offset, byte[] data) {
        // One write to an extent at a time: a second would give its generation to a replica that missed the first.
        ExtentWrite write = writing.contains(id) ? null : keeper.tryWrite(id, offset, data.length);
        if (write == null) return null;  // also while a copy catches up; repeat after a poll
        writing.add(id);
        return CompletableFuture.completedFuture(table.extent(id))
                .thenCompose(extent -> writeReplicas(extent, offset, data))
                .whenComplete((result, failure) -> { write.close(); writing.remove(id); });
    }

    private CompletableFuture<Void> writeReplicas(Extent extent, long offset, byte[] data) {
        long generation = Math.max(extent.generation() + 1, counter.incrementAndGet());
        var missed = new ArrayList<Integer>();
        for (int chunk : extent.currentChunks()) {
            Chunk disk = keeper.chunk(chunk);
            try {
                await(segments.queues().submit(chunk, () -> segments.write(disk, extent, offset, data, generation)));
            } catch (CompletionException failure) {
                missed.add(chunk);
            }
        }
        if (missed.equals(extent.currentChunks())) return CompletableFuture.failedFuture(new IOException("no writable replica"));
        var marks = CompletableFuture.completedFuture(true);
        for (int chunk : missed) marks = marks.thenCombine(keeper.markStaleAsync(extent.id(), chunk), Boolean::logicalAnd);
        return marks.thenCompose(areMarked -> areMarked
                ? table.raiseGenerationAsync(extent.id(), generation)
                : CompletableFuture.failedFuture(new IOException("too few replicas")));
    }

    // For a caller that has nothing else to do.
    void write(long id, long offset, byte[] data) {
        CompletableFuture<Void> written;
        while ((written = tryWrite(id, offset, data)) == null) session.idleStrategy().idle(poll());
        await(written);
    }

    byte[] read(long id) throws IOException {
        Extent extent = table.extent(id);
        for (int chunk : extent.currentChunks()) {
            Chunk disk = keeper.chunk(chunk);
            try {
                return await(segments.queues().submit(chunk, () -> segments.read(disk, extent, 0, SIZE)));
            } catch (CompletionException failure) {
                keeper.markStaleAsync(id, chunk);  // a read need not wait for the mark
            }
        }
        throw new IOException("no readable replica");
    }

    public void close() throws IOException {
        try (table) { keeper.close(); }
    }

    static SessionContext newSession(String channel) {
        return new SessionContext().channel(channel).embeddedDriver(true).senderId(2).incarnation(System.currentTimeMillis());
    }

    static Segments localDisks(SessionContext session) {
        var queues = new DiskQueues(Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory()), session.nanoClock());
        return new Segments(chunk -> {
            Path directory = Path.of("disk-" + chunk.port());
            var identity = ChunkIdentity.read(directory);  // disks can be unmounted or swapped
            if (identity == null || identity.chunk() != chunk.id()) throw new WrongDiskException(directory + " is not chunk " + chunk.id());
            return directory;
        }, queues);
    }

    public static void main(String[] args) throws IOException {
        var session = newSession(args[0]);
        try (var store = open(session, Path.of("table"), localDisks(session))) {
            store.write(store.await(store.create()).id(), 0, args[1].getBytes());
            for (var extent : store.table.extents()) System.out.println(new String(store.read(extent.id())).trim());
            while (!store.keeper.isStopped()) session.idleStrategy().idle(store.poll());
        }
    }
}
