package io.stowage.testkit;

import io.stowage.client.SessionContext;
import io.stowage.client.keeper.DirectCopy;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.client.keeper.SegmentTransport;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A Stowage server with its disks, in the test's process and in virtual time. As a JUnit extension, it gives each test
 * a new cluster; otherwise close it yourself.
 *
 * {@snippet :
 * @RegisterExtension
 * final TestStowage stowage = new TestStowage();
 *
 * @Test
 * void rebuilds() {
 *     ExtentKeeper keeper = ExtentKeeper.connect(new ExtentKeeper.Context(stowage.session(), table, disks));
 *     stowage.onTick(keeper::poll);
 *     int chunk = stowage.await(keeper.allocate(1, kind)).currentChunks().getFirst();
 *     stowage.disk(chunk).lose();
 *     stowage.await("it is rebuilt", () -> table.extent(1).indexOf(chunk) < 0);
 * }
 * }
 *
 * <p>Time passes only in {@link #advance}, in {@code await} and in the SDK's blocking calls. Use the cluster from one
 * thread; others may call {@link #disk} and use the directories and the executor. The system property
 * {@code tests.stowage.seed} changes the placements and the executor's delays.
 */
public final class TestStowage implements AfterEachCallback, AutoCloseable {
    private final Topology topology;
    private final long seed;
    private volatile @Nullable Cluster cluster;

    /** Creates four racks of two nodes. Each node has one disk with both tiers. */
    public TestStowage() {
        this(Topology.DEFAULT);
    }

    /** Creates a cluster with the given disks, whose chunk IDs count from 1. */
    public TestStowage(final Topology topology) {
        this(topology, Seeds.first());
    }

    TestStowage(final Topology topology, final long seed) {
        this.topology = topology;
        this.seed = seed;
    }

    Cluster cluster() {
        Cluster current = cluster;
        if (current == null) {
            current = new Cluster(topology.disks().size(), seed);
            cluster = current;
            topology.disks().forEach(current::add);
        }
        return current;
    }

    /**
     * Returns a new context that connects any client of the SDK to this cluster, without authentication. It has the
     * sender ID 1, a new incarnation and the virtual clock.
     */
    public SessionContext session() {
        return cluster().session();
    }

    /** Returns a directory for the extent manager's files, such as its table. It is deleted after the test. */
    public Path directory() {
        return cluster().drive.directory(cluster().managerDirectory);
    }

    /**
     * Returns a replacement for your thread pool, which makes runs repeatable. It runs each task on the test's thread
     * after a short random delay, so tasks may overtake each other and must not block.
     */
    public Executor executor() {
        return cluster().executor;
    }

    /** Opens the server of one storage daemon. */
    @FunctionalInterface
    public interface Daemon {
        /** Returns a server for a disk's directory, which has the chunk's identity file. */
        SegmentServer open(Path directory) throws IOException;
    }

    /**
     * Returns a replacement for your network, which passes each request to the disk's daemon on the {@link #executor}. A
     * disk's daemon is opened by its first request, and again after a restart. All transports share it. A restart
     * closes the files that it has opened through its directory. The daemons copy from each other.
     */
    public SegmentTransport transport(final Daemon daemon) {
        final SegmentTransport single = (chunk, request) -> cluster().transport.send(disk(chunk.id()), request, daemon);
        return (chunk, request) -> request.operation() == SegmentRequest.Operation.COPY
                ? DirectCopy.serve(request, single, own -> single.send(chunk, own))
                : single.send(chunk, request);
    }

    /** Runs an action, such as {@link ExtentKeeper#poll}, 20 times a virtual second until the next power cut. */
    public void onTick(final Runnable action) {
        cluster().pollers.add(action);
    }

    /** Returns what the sessions have passed to their default error handler, oldest first. */
    public List<Throwable> errors() {
        return List.copyOf(cluster().errors);
    }

    /** Lets virtual time pass. */
    public void advance(final Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the time must not be negative, found " + time);
        }
        final Cluster current = cluster();
        for (final long endMs = current.nowMs() + time.toMillis(); current.nowMs() < endMs; ) {
            current.tick(false);
        }
    }

    /** Lets time pass until a condition holds. Fails the test, with the text {@code what}, after 30 virtual minutes. */
    public void await(final String what, final BooleanSupplier condition) {
        cluster().await(what, condition, false);
    }

    /** Lets time pass until a future is done, and {@link CompletableFuture#join joins} it. Fails the test after 30 virtual minutes. */
    public <T extends @Nullable Object> T await(final CompletableFuture<T> future) {
        cluster().await("a future completes", future::isDone, true);
        return future.join();
    }

    /** Returns all disks, including the lost ones. */
    public List<TestDisk> disks() {
        return List.copyOf(cluster().disks);
    }

    /** Returns the disk with a chunk ID. Throws {@link IllegalArgumentException} if there is none. */
    public TestDisk disk(final int chunk) {
        for (final TestDisk disk : cluster().disks) {
            if (disk.id() == chunk) {
                return disk;
            }
        }
        throw new IllegalArgumentException("no disk has the chunk ID " + chunk);
    }

    /**
     * Returns the disks of a rack, as in {@code rack("rack-1").forEach(TestDisk::lose)}. Throws
     * {@link IllegalArgumentException} if there are none.
     */
    public List<TestDisk> rack(final String name) {
        return select("the rack " + name, disk -> disk.rack().equals(name));
    }

    private List<TestDisk> select(final String property, final Predicate<TestDisk> filter) {
        final List<TestDisk> found = cluster().disks.stream().filter(filter).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("no disk has " + property);
        }
        return found;
    }

    /** Adds disks to the running cluster, and returns them. */
    public List<TestDisk> add(final Topology more) {
        return more.disks().stream().map(cluster()::add).toList();
    }

    /** Calls {@link TestDisk#fill} for every disk with that tier. Throws {@link IllegalArgumentException} if there is none. */
    public void fill(final Tier tier, final double share) {
        select("the tier " + tier, disk -> disk.layout().bytes().containsKey(tier))
                .forEach(disk -> disk.fill(tier, share));
    }

    /** Kills the server. All sessions end, and their requests and replies in flight are lost. */
    public void stopServer() {
        cluster().server.stop();
    }

    /** Starts a stopped server with the state that it had. */
    public void startServer() {
        cluster().server.start();
    }

    /** Kills the server and starts it again. */
    public void restartServer() {
        stopServer();
        startServer();
    }

    /**
     * Cuts the power of all machines, and restarts the server and the disks that were up. The executor's tasks, the
     * {@link #onTick} actions and all unflushed changes in the directories are lost. Files that are mapped or opened
     * by name, rather than through their {@link Path}, lose nothing that was written before the cut.
     *
     * @param store is closed after the cut; what it writes or throws then is discarded.
     */
    public void cutPower(final AutoCloseable store) {
        cluster().cutPower(store);
    }

    @Override
    public void afterEach(final ExtensionContext context) {
        close();
    }

    /** Discards the cluster and its directories. Any further use starts a new one. */
    @Override
    public void close() {
        final Cluster current = cluster;
        cluster = null;
        CloseHelper.close(current);
    }
}
