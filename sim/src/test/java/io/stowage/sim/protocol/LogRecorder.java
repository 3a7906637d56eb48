package io.stowage.sim.protocol;

import io.stowage.scenario.log.LogEntry;
import io.stowage.sim.simulation.SimulationOptions;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.GZIPOutputStream;

/** Writes the simulator logs of a release, which {@code FeatureLevelTest} replays. Run it with that release's jars. */
public final class LogRecorder {
    /** Pools override settings in even seeds, and every fourth seed also limits the copies of each node. */
    private static final int[] SEEDS = {1, 2, 4};

    private static final int STEPS = 2_000;

    private LogRecorder() {}

    /** The argument is the directory to create. */
    public static void main(final String[] args) throws IOException {
        final Path directory = Files.createDirectory(Path.of(args[0]));
        for (final int seed : SEEDS) {
            write(Simulation.record(SimulationOptions.of(seed, STEPS)), directory.resolve("seed-" + seed + ".log.gz"));
        }
    }

    private static void write(final RecordedRun run, final Path file) throws IOException {
        if (!run.result().violations().isEmpty()) {
            throw new IllegalStateException(
                    "the simulation failed: " + run.result().violations());
        }
        try (DataOutputStream log = new DataOutputStream(
                new GZIPOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)))) {
            log.writeLong(run.result().stateHash());
            for (final LogEntry entry : run.log()) {
                final byte[] frame = new byte[entry.frame().capacity()];
                entry.frame().getBytes(0, frame);
                log.writeLong(entry.position());
                log.writeLong(entry.timestampMs());
                log.writeLong(entry.sessionId());
                log.writeInt(frame.length);
                log.write(frame);
            }
        }
    }
}
