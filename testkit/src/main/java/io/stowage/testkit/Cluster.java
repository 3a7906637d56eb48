package io.stowage.testkit;

import io.stowage.client.SessionContext;
import io.stowage.client.sql.SqlExtentTable;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

/** The state behind a {@link TestStowage} during one test, and the loop that advances its virtual time. */
final class Cluster implements AutoCloseable {
    static final long TICK_MS = 50;
    static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(30);

    private static final long KEEP_ALIVE_MS = 2_000;
    private static final int FIRST_PORT = 10_000;

    final Drive drive = new Drive();
    final List<TestDisk> disks = new CopyOnWriteArrayList<>();
    final List<Runnable> pollers = new CopyOnWriteArrayList<>();
    final List<ObservedDisks> keepers = new CopyOnWriteArrayList<>();
    final Deque<Throwable> errors = new ConcurrentLinkedDeque<>();
    final Set<Integer> unlistedChunks = ConcurrentHashMap.newKeySet();
    final LocalServer server;
    final VirtualExecutor executor;
    final KitTransport transport;

    /** Changes when a standby takes over. */
    volatile String managerDirectory = "extent-manager";

    private final Map<String, Integer> nodes = new HashMap<>();
    private final AtomicLong nowMs = new AtomicLong();
    private long lastIncarnation;
    private boolean isInApplication;

    Cluster(final int expectedDisks, final long seed) {
        executor = new VirtualExecutor(seed, nowMs::get);
        transport = new KitTransport(drive, executor, nowMs::get);
        server = new LocalServer(expectedDisks, seed, observed -> {
            observed.failListings(unlistedChunks);
            if (observed.table instanceof SqlExtentTable table) {
                // On its own thread, a commit would take an arbitrary virtual time, and race with a power cut.
                table.commitOn(executor);
            }
            keepers.add(observed);
        });
    }

    TestDisk add(final Topology.Disk layout) {
        nodes.putIfAbsent(layout.node(), nodes.size() + 1);
        final int node = Objects.requireNonNull(nodes.get(layout.node()));
        final TestDisk disk = new TestDisk(
                server, drive, layout, "127.1." + node / 256 + '.' + node % 256, FIRST_PORT + disks.size());
        disks.add(disk);
        disk.report();
        return disk;
    }

    SessionContext session() {
        // A delay of one nanosecond has no random jitter, which would make runs differ.
        return server.attach(new SessionContext())
                .senderId(1)
                .incarnation(++lastIncarnation)
                .reconnectDelayNs(1)
                .maxReconnectDelayNs(1)
                .nanoClock(() -> TimeUnit.MILLISECONDS.toNanos(nowMs()))
                .idleStrategy(new Ticking())
                .errorHandler(errors::add);
    }

    long nowMs() {
        return nowMs.get();
    }

    /**
     * Advances the time by one tick. Work that is pending outside the kit's executor may be on the application's own
     * threads, so it is given a millisecond of real time.
     */
    void tick(final boolean awaitsApplication) {
        if (executor.isIdle() && (awaitsApplication || keepers.stream().anyMatch(ObservedDisks::isBusy))) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        server.tick(TICK_MS);
        if (nowMs.addAndGet(TICK_MS) % KEEP_ALIVE_MS == 0) {
            disks.forEach(TestDisk::report);
        }
        // A blocking call from the application's code must not enter that code again.
        if (!isInApplication) {
            isInApplication = true;
            try {
                executor.runDue();
                transport.repeatDueRequests();
                pollers.forEach(Runnable::run);
            } finally {
                isInApplication = false;
            }
        }
    }

    void await(final String what, final BooleanSupplier condition, final boolean awaitsApplication) {
        for (final long endMs = nowMs() + TIMEOUT_MS;
                !condition.getAsBoolean();
                tick(awaitsApplication && server.isUp())) {
            if (nowMs() >= endMs) {
                throw new AssertionError("waited 30 virtual minutes until " + what + diagnosis());
            }
        }
    }

    /** Returns the likely causes of a timeout, to be appended to its message. */
    String diagnosis() {
        return (pollers.isEmpty() && !keepers.isEmpty() ? "; nothing polls the keeper, see TestStowage.onTick" : "")
                + (errors.isEmpty() ? "" : "; the last error was: " + errors.getLast());
    }

    void cutPower(final Object process) {
        pollers.clear();
        executor.clear();
        server.stop();
        drive.powerCycle(process);
        executor.clear();
        transport.onPowerCut();
        keepers.clear();
        server.start();
        disks.stream().filter(TestDisk::isUp).forEach(TestDisk::start);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(server, drive);
    }

    /** Advances the time while the test's thread is in a blocking call. Other threads wait for it. */
    private final class Ticking implements IdleStrategy {
        private final Thread owner = Thread.currentThread();

        @Override
        public void idle(final int work) {
            if (work <= 0) {
                idle();
            }
        }

        @Override
        public void idle() {
            if (Thread.currentThread().equals(owner)) {
                tick(false);
            } else {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }

        @Override
        public void reset() {}
    }
}
