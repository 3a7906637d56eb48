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
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a rebuild with real keepers and the real engine. The keepers share the extents equally. A keeper is polled
 * whenever it has a message or a reply, and periodically for its timers.
 */
final class StowageRun implements AutoCloseable {
    private static final long POLL_INTERVAL_MS = 250;

    /** The default of {@code server.tick-interval}. */
    private static final long TICK_MS = 1_000;

    /** The time before the loss, in which the keepers start and every chunk reports its fill. */
    private static final long WARM_UP_MS = 12_000;

    private static final long FAILOVER_MS = 2_000;
    private static final long STALL_MS = TimeUnit.MINUTES.toMillis(30);

    private final DataPath path;
    private final Copies copies;
    private final SimulatedServer server;
    private final SimulatedChunks chunks;
    private final Sender otherManager;
    private final @Nullable LinkMeter meter;
    private final List<ExtentKeeper> keepers = new ArrayList<>();

    /** The sender IDs of the keepers that must be polled, which count from 1. */
    private final SequencedSet<Integer> due = new LinkedHashSet<>();

    private @Nullable Throwable lastError;

    private StowageRun(final Loss loss, final Setup setup, final DataPath path, final long seed) {
        final Scenario scenario = loss.scenario();
        this.path = path;
        copies = path.copies();
        final int managers = Math.min(setup.keepers() + 1, Limits.MAX_EXTENT_MANAGERS);
        final int rows = scenario.chunks() * managers;
        // As on a real server, the table of running copies has more rows than the slots need.
        final int chunkLimit = 2 * scenario.chunks();
        server = new SimulatedServer(
                new Limits(chunkLimit, chunkLimit, 4, chunkLimit, managers, rows, rows, 8 * rows), seed, due::add);
        final BenchFleet fleet = new BenchFleet(server.engine());
        fleet.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, scenario.slots());
        fleet.configure(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, setup.capBytesPerSecond());
        meter = setup.isCapped() ? new LinkMeter(path.linkTotals(), setup.capPeriodSeconds()) : null;
        chunks = new SimulatedChunks(scenario, server);
        otherManager = new Sender(Role.EXTENT_MANAGER, managers, 1, BenchFleet.SESSION_ID);
        chunks.reportOtherExtents(loss, otherManager);
        for (int sender = 1; sender < managers; sender++) {
            keepers.add(connect(loss, setup, sender, managers - 1));
        }
    }

    static Outcome of(final Loss loss, final Setup setup, final long seed) {
        final DataPath path = setup.route() == Setup.Route.SDK
                ? new SimulatedDaemons(loss)
                : new WholeCopies(loss, setup.route(), new Bandwidth(seed));
        try (StowageRun run = new StowageRun(loss, setup, path, seed)) {
            run.start();
            return run.rebuild(setup.isCapped());
        }
    }

    /** Runs one keeper with the tutorial's settings, and measures its users before and during the rebuild. */
    static RecoverReport.UnderLoad withUsers(final Loss loss, final long seed) {
        final SimulatedDaemons daemons = new SimulatedDaemons(loss);
        try (StowageRun run = new StowageRun(loss, Setup.tutorial(1), daemons, seed)) {
            run.start();
            final Users users = new Users(
                    daemons.timeline,
                    run.keepers.getFirst().replicas(),
                    loss.extents().size(),
                    seed,
                    () -> run.due.add(1));
            // The first request to each extent takes a round trip more.
            run.runFor(WARM_UP_MS);
            final Histogram _ = users.takeLatencies();
            run.runFor(WARM_UP_MS);
            final Histogram before = users.takeLatencies();
            final double seconds = run.rebuild(false).seconds();
            final Histogram during = users.takeLatencies();
            return new RecoverReport.UnderLoad(
                    before.getValueAtPercentile(99) / 1e6,
                    during.getValueAtPercentile(99) / 1e6,
                    during.getMaxValue() / 1e6,
                    seconds
                            / LowerBound.seconds(
                                    loss, loss.scenario().hardware().linkBytesPerSecond()));
        }
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(path.nowNs());
    }

    private ExtentKeeper connect(final Loss loss, final Setup setup, final int sender, final int keeperCount) {
        final SimulatedStore store = new SimulatedStore(loss, setup, chunks, copies);
        for (int extent = sender - 1; extent < loss.extents().size(); extent += keeperCount) {
            store.add(extent);
        }
        // A delay of one nanosecond has no random jitter, which would make runs differ.
        final SessionContext session = server.attach(new SessionContext())
                .senderId(sender)
                .incarnation(1)
                .reconnectDelayNs(1)
                .maxReconnectDelayNs(1)
                .nanoClock(path::nowNs)
                .errorHandler(error -> lastError = error);
        final ExtentKeeper.Context context = path.context(session, store, () -> due.add(sender));
        setup.pace().accept(context);
        return ExtentKeeper.asyncConnect(context);
    }

    private void start() {
        runFor(WARM_UP_MS);
        if (!keepers.stream().allMatch(ExtentKeeper::isReady)) {
            throw failure("a keeper has not started");
        }
    }

    private Outcome rebuild(final boolean failsOver) {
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
        for (final long endMs = nowMs() + ms; nowMs() < endMs; ) {
            step();
        }
    }

    private void runUntilMissing(final int segments) {
        long progressMs = nowMs();
        for (int missing = copies.missing(); missing > segments; missing = copies.missing()) {
            step();
            if (copies.missing() < missing) {
                progressMs = nowMs();
            } else if (nowMs() - progressMs > STALL_MS) {
                throw failure("the rebuild has stalled with " + missing + " segments left");
            }
        }
    }

    private BenchException failure(final String problem) {
        return lastError == null
                ? new BenchException(problem)
                : new BenchException(problem + "; the last error was: " + lastError, lastError);
    }

    /** Advances to the next event of the data path or the next periodic poll, and lets the server and the keepers react. */
    private void step() {
        final long nextPollMs = (nowMs() / POLL_INTERVAL_MS + 1) * POLL_INTERVAL_MS;
        path.advance(TimeUnit.MILLISECONDS.toNanos(nextPollMs));
        server.setTime(nowMs());
        if (nowMs() == nextPollMs) {
            if (nextPollMs % TICK_MS == 0) {
                onSecond();
            }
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
