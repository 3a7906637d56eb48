package io.stowage.bench.replay;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Numbers;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.history.HistoryObserver;
import io.stowage.server.history.JournalHistory;
import io.stowage.server.history.PointInLog;
import io.stowage.server.history.Replay;
import io.stowage.server.journal.Journal;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.replay.ReplayProgress;
import io.stowage.server.snapshot.Retention;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the time for the state at a time of day with the bare replay from its nearest snapshot. The difference is
 * the search for the time. Each batch has one command, which makes that search as slow as it can be.
 */
public final class HistoryBenchmark {
    private static final int EVEN_POINTS = 8;

    private final Path directory;
    private final FleetShape shape;
    private final SnapshotSettings settings;
    private final SnapshotStore store;
    private final List<Moment> moments = new ArrayList<>();
    private long nextSnapshotPosition;
    private long nextMomentCommands;
    private long snapshotCommands;

    /** A state that the benchmark asks for, as it was when the journal was written. */
    private record Moment(long commands, long afterSnapshot, long position, long timestampMs, long stateHash) {}

    private HistoryBenchmark(final Path directory, final FleetShape shape, final SnapshotSettings settings) {
        this.directory = directory;
        this.shape = shape;
        this.settings = settings;
        this.store = new SnapshotStore(directory);
        this.nextSnapshotPosition = settings.intervalBytes();
    }

    /**
     * Writes a journal with snapshots, measures states spread over it and at each snapshot, and deletes the files.
     *
     * @throws BenchException if a state differs from the original.
     */
    public static List<ReplayReport.StateAtTime> run(
            final int chunks,
            final int commands,
            final SnapshotSettings settings,
            final int rounds,
            final @Nullable Path parent,
            final PrintStream progress) {
        try (RunDirectory run = new RunDirectory(parent)) {
            final HistoryBenchmark benchmark = new HistoryBenchmark(run.path(), new FleetShape(chunks), settings);
            progress.println("bench: writing a journal with snapshots");
            benchmark.write(commands);
            final List<ReplayReport.StateAtTime> rows = new ArrayList<>();
            for (final Moment moment : benchmark.moments) {
                progress.println("bench: the state after command " + moment.commands());
                rows.add(benchmark.measure(moment, rounds));
            }
            return rows;
        }
    }

    private void write(final int commands) {
        try (Journal journal =
                Journal.open(new Journal.Context().directory(directory).syncLevel(SyncLevel.PROCESS))) {
            final WrittenJournal.Batches batches = new WrittenJournal.Batches(journal.appender(), 1);
            try (LocalEngine local = new LocalEngine(new Engine(shape.limits()), BenchFleet.START_MS)) {
                local.observe(batches).start(1, 2, WrittenJournal.SEED).raiseLevel(FeatureLevel.NEWEST);
                WrittenJournal.work(local, shape, Mix.MIXED, commands, () -> afterStep(local, commands));
                batches.commit();
            }
        }
        new Retention(directory, store, settings).apply();
    }

    private void afterStep(final LocalEngine local, final int commands) {
        final Engine engine = local.engine();
        if (engine.position() >= nextSnapshotPosition) {
            store.publish(engine);
            snapshotCommands = engine.commands();
            nextSnapshotPosition = engine.position() + settings.intervalBytes();
            // Here the replay is shortest, and so the ratio is worst.
            addMoment(engine);
        } else if (engine.commands() >= nextMomentCommands) {
            nextMomentCommands = engine.commands() + Math.max(1, commands / EVEN_POINTS - EVEN_POINTS);
            addMoment(engine);
        }
        local.pass(1);
    }

    private void addMoment(final Engine engine) {
        moments.add(new Moment(
                engine.commands(),
                engine.commands() - snapshotCommands,
                engine.position(),
                engine.timestampMs(),
                engine.stateHash()));
    }

    private ReplayReport.StateAtTime measure(final Moment moment, final int rounds) {
        final double[] byTime = new double[rounds];
        final double[] bare = new double[rounds];
        for (int round = -1; round < rounds; round++) {
            final double byTimeMs = timeMs(moment, () -> stateAtTime(moment));
            final double bareMs = timeMs(moment, () -> replayFromSnapshot(moment));
            if (round >= 0) {
                byTime[round] = byTimeMs;
                bare[round] = bareMs;
            }
        }
        final double stateMs = Numbers.median(byTime);
        final double replayMs = Numbers.median(bare);
        return new ReplayReport.StateAtTime(
                moment.commands(), moment.afterSnapshot(), stateMs, replayMs, stateMs / replayMs);
    }

    private static double timeMs(final Moment moment, final Supplier<Engine> rebuild) {
        final long startNs = System.nanoTime();
        try (Engine engine = rebuild.get()) {
            final long elapsedNs = System.nanoTime() - startNs;
            if (engine.position() != moment.position() || engine.stateHash() != moment.stateHash()) {
                throw new BenchException("the state after command " + moment.commands() + " is not the original");
            }
            return elapsedNs / 1e6;
        }
    }

    private Engine stateAtTime(final Moment moment) {
        final Replay replay = JournalHistory.open(directory, shape.limits(), HistoryObserver.NONE)
                .stateAt(PointInLog.ofTime(moment.timestampMs()));
        return replay.takeEngine();
    }

    private Engine replayFromSnapshot(final Moment moment) {
        final Limits limits = shape.limits();
        final Engine engine =
                store.restoreForReplay(limits, 0, moment.position()).engine();
        JournalReplay.run(directory, engine, moment.position(), ReplayProgress.NONE);
        return engine;
    }
}
