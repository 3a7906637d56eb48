package io.stowage.bench.space;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Numbers;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;

/**
 * The size of a snapshot, and the median times to write and load it.
 *
 * @param publishMs the time to write, sync and rename the file.
 * @param readMs the baseline for loading: the time to read the file from the page cache.
 * @param startMs the time to allocate the tables and to read, verify and load the file.
 */
public record SnapshotFigures(long bytes, double publishMs, double readMs, double startMs) {
    private static final int TURNS = 5;

    static SnapshotFigures measure(final Engine engine, final Limits limits) {
        try (RunDirectory home = new RunDirectory(null)) {
            return measure(engine, limits, new SnapshotStore(home.path()));
        } catch (final IOException e) {
            throw new BenchException(
                    "cannot write a snapshot (" + FileErrors.describe(e)
                            + "); free up space in the temporary directory",
                    e);
        }
    }

    private static SnapshotFigures measure(final Engine engine, final Limits limits, final SnapshotStore store)
            throws IOException {
        final double[] published = new double[TURNS];
        final double[] read = new double[TURNS];
        final double[] started = new double[TURNS];
        long bytes = 0;
        for (int turn = 0; turn < TURNS; turn++) {
            long beganNs = System.nanoTime();
            final SnapshotFile file = store.publish(engine);
            published[turn] = millisSince(beganNs);
            beganNs = System.nanoTime();
            bytes = Files.readAllBytes(file.path()).length;
            read[turn] = millisSince(beganNs);
            beganNs = System.nanoTime();
            try (Engine loaded = store.restore(limits).engine()) {
                started[turn] = millisSince(beganNs);
                if (loaded.stateHash() != engine.stateHash()) {
                    throw new BenchException("the snapshot does not reproduce the original state");
                }
            }
        }
        return new SnapshotFigures(bytes, Numbers.median(published), Numbers.median(read), Numbers.median(started));
    }

    private static double millisSince(final long beganNs) {
        return (System.nanoTime() - beganNs) / 1e6;
    }
}
