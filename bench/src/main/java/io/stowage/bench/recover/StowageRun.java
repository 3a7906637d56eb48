package io.stowage.bench.recover;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.SessionContext;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Role;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a rebuild with real keepers and the real engine. The keepers share the extents equally. A keeper is polled
 * whenever it has a message or a copy has ended, and periodically for its timers.
 */
final class StowageRun implements AutoCloseable {
    private static final long POLL_INTERVAL_MS = 250;

    /** The default of {@code server.tick-interval}. */
    private static final long TICK_MS = 1_000;

    /** The time before the loss, in which the keepers start and every chunk reports its fill. */
    private static final long WARM_UP_MS = 12_000;

    private static final long FAILOVER_MS = 2_000;
    private static final long STALL_MS = TimeUnit.MINUTES.toMillis(30);

    private final Bandwidth bandwidth;
    private final Copies copies;
    private final SimulatedServer server;
    private final SimulatedChunks chunks;
    private final Sender otherManager;
    private final @Nullable LinkMeter meter;
    private final List<ExtentKeeper> keepers = new ArrayList<>();

    /** The sender IDs of the keepers that must be polled, which count from 1. */
    private final SequencedSet<Integer> due = new LinkedHashSet<>();

    private @Nullable Throwable lastError;

    private StowageRun(final Loss loss, final Setup setup, final long seed) {
        final Scenario scenario = loss.scenario();
        bandwidth = new Bandwidth(seed);
        copies = new Copies(loss, bandwidth);
        final int managers = Math.min(setup.keepers() + 1, Limits.MAX_EXTENT_MANAGERS);
        final int rows = scenario.chunks() * managers;
        // As on a real server, the table of running copies has more rows than the slots need.
        final int chunkLimit = 2 * scenario.chunks();
        server = new SimulatedServer(
                new Limits(chunkLimit, chunkLimit, 4, chunkLimit, managers, rows, rows, 8 * rows), seed, due::add);
        final BenchFleet fleet = new BenchFleet(server.engine());
        fleet.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, scenario.slots());
        fleet.configure(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, setup.capBytesPerSecond());
        meter = setup.isCapped() ? new LinkMeter(copies.links(), setup.capPeriodSeconds()) : null;
        chunks = new SimulatedChunks(scenario, server);
        otherManager = new Sender(Role.EXTENT_MANAGER, managers, 1, BenchFleet.SESSION_ID);
        chunks.reportOtherExtents(loss, otherManager);
        for (int sender = 1; sender < managers; sender++) {
            keepers.add(connect(loss, setup, sender, managers - 1));
        }
    }

    static Outcome of(final Loss loss, final Setup setup, final long seed) {
        try (StowageRun run = new StowageRun(loss, setup, seed)) {
            return run.rebuild(setup.isCapped());
        }
    }

    private ExtentKeeper connect(final Loss loss, final Setup setup, final int sender, final int keeperCount) {
        final SimulatedStore store = new SimulatedStore(loss, setup, chunks, copies, () -> due.add(sender));
        for (int extent = sender - 1; extent < loss.extents().size(); extent += keeperCount) {
            store.add(extent);
        }
        // A delay of one nanosecond has no random jitter, which would make runs differ.
        final SessionContext session = server.attach(new SessionContext())
                .senderId(sender)
                .incarnation(1)
                .reconnectDelayNs(1)
                .maxReconnectDelayNs(1)
                .nanoClock(() -> TimeUnit.MILLISECONDS.toNanos(bandwidth.nowMs()))
                .errorHandler(error -> lastError = error);
        final ExtentKeeper.Context context = new ExtentKeeper.Context(session, store, store).withoutFencing();
        setup.pace().accept(context);
        return ExtentKeeper.asyncConnect(context);
    }

    private Outcome rebuild(final boolean failsOver) {
        runFor(WARM_UP_MS);
        if (!keepers.stream().allMatch(ExtentKeeper::isReady)) {
            throw failure("a keeper has not started");
        }
        chunks.lose();
        copies.onLoss();
        pollDueKeepers();
        if (failsOver) {
            runUntilMissing(copies.missing() / 2);
            server.fail();
            runFor(FAILOVER_MS);
            server.takeOver();
        }
        runUntilMissing(0);
        return copies.outcome(meter == null ? 0 : meter.peakBytesPerSecond());
    }

    private void runFor(final long ms) {
        for (final long endMs = bandwidth.nowMs() + ms; bandwidth.nowMs() < endMs; ) {
            step();
        }
    }

    private void runUntilMissing(final int segments) {
        long progressMs = bandwidth.nowMs();
        for (int missing = copies.missing(); missing > segments; missing = copies.missing()) {
            step();
            if (copies.missing() < missing) {
                progressMs = bandwidth.nowMs();
            } else if (bandwidth.nowMs() - progressMs > STALL_MS) {
                throw failure("the rebuild has stalled with " + missing + " segments left");
            }
        }
    }

    private BenchException failure(final String problem) {
        return lastError == null
                ? new BenchException(problem)
                : new BenchException(problem + "; the last error was: " + lastError, lastError);
    }

    /** Advances to the end of the next copy or to the next periodic poll, and lets the server and the keepers react. */
    private void step() {
        final long nextPollMs = (bandwidth.nowMs() / POLL_INTERVAL_MS + 1) * POLL_INTERVAL_MS;
        bandwidth.advance(nextPollMs);
        server.setTime(bandwidth.nowMs());
        if (bandwidth.nowMs() % TICK_MS == 0) {
            onSecond();
        }
        if (bandwidth.nowMs() == nextPollMs) {
            for (int sender = 1; sender <= keepers.size(); sender++) {
                due.add(sender);
            }
        }
        pollDueKeepers();
    }

    private void onSecond() {
        if (meter != null) {
            meter.onSecond();
        }
        if (server.isUp()) {
            server.engine().tick(0);
            server.engine().require(server.engine().heartbeat(otherManager));
            chunks.onSecond();
        }
    }

    private void pollDueKeepers() {
        while (!due.isEmpty()) {
            final int sender = due.removeFirst();
            if (sender <= keepers.size() && keepers.get(sender - 1).poll() > 0) {
                due.add(sender);
            }
        }
    }

    /** Frees the engine. The keepers hold only heap memory, and closing them would wait for a stopped clock. */
    @Override
    public void close() {
        server.close();
    }
}
