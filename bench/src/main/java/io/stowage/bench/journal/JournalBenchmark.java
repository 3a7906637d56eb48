package io.stowage.bench.journal;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** Appends the same commands with each implementation in alternating turns, each time to new files. */
public final class JournalBenchmark {
    private static final int[] BATCH_SIZES = {1, 20, 200};
    private static final long SEED = 5707;

    private final JournalOptions options;
    private final Path directory;
    private final PrintStream progress;
    private final UnsafeBuffer command;
    private int files;

    private JournalBenchmark(final JournalOptions options, final Path directory, final PrintStream progress) {
        this.options = options;
        this.directory = directory;
        this.progress = progress;
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(options.commandBytes()));
        final Random random = new Random(SEED);
        for (int i = 0; i < options.commandBytes(); i++) {
            command.putByte(i, (byte) random.nextInt());
        }
    }

    /** Runs the benchmark, and deletes its files. */
    public static JournalReport run(final JournalOptions options, final PrintStream progress) {
        try (RunDirectory directory = new RunDirectory(options.directory())) {
            return new JournalBenchmark(options, directory.path(), progress).measure();
        } catch (final IOException e) {
            throw new BenchException(
                    "the files cannot be written (" + FileErrors.describe(e)
                            + "); choose another directory with --directory",
                    e);
        }
    }

    private JournalReport measure() throws IOException {
        final Machine machine = Machine.now();
        final List<JournalReport.Append> appends = new ArrayList<>();
        final List<JournalReport.Commit> commits = new ArrayList<>();
        for (final int batch : BATCH_SIZES) {
            progress.println("bench: appending, batches of " + batch);
            appends.add(appends(batch));
        }
        for (final int batch : BATCH_SIZES) {
            progress.println("bench: group commit, batches of " + batch);
            commits.add(commits(batch));
        }
        final String fileSystem = Files.getFileStore(directory).type();
        return new JournalReport(appends, commits, options, fileSystem, machine);
    }

    private JournalReport.Append appends(final int batch) {
        final Rounds copy = new Rounds();
        final Rounds chronicle = new Rounds();
        final Rounds own = new Rounds();
        final int batches = Math.max(1, options.commandsPerRound() / batch);
        final long bytes = (long) (batches + 1) * batch * options.commandBytes();
        for (int round = -1; round < options.rounds(); round++) {
            own.add(round, turn(path -> new StowageJournal(path, SyncLevel.PROCESS), batch, batches));
            copy.add(round, turn(path -> new MappedCopy(path, bytes), batch, batches));
            chronicle.add(round, turn(PlainChronicle::new, batch, batches));
        }
        final double commands = (double) batches * batch;
        return new JournalReport.Append(
                batch,
                copy.median() / commands,
                chronicle.median() / commands,
                own.median() / commands,
                own.ratioTo(copy),
                own.ratioTo(chronicle));
    }

    private JournalReport.Commit commits(final int batch) {
        final Rounds baseline = new Rounds();
        final Rounds own = new Rounds();
        final long bytes = (long) (options.commits() + 1) * batch * options.commandBytes();
        for (int round = -1; round < options.rounds(); round++) {
            own.add(round, turn(path -> new StowageJournal(path, SyncLevel.BATCH), batch, options.commits()));
            baseline.add(round, turn(path -> new ForcedFile(path, bytes), batch, options.commits()));
        }
        return new JournalReport.Commit(
                batch,
                options.commits() * 1e9 / baseline.median(),
                options.commits() * 1e9 / own.median(),
                1 / own.ratioTo(baseline));
    }

    /**
     * Returns the nanoseconds to append {@code batches} batches of {@code batch} commands to new files. Opening,
     * closing and an initial batch that creates the files are not timed.
     */
    private long turn(final Function<Path, AppendTarget> factory, final int batch, final int batches) {
        final Path path = directory.resolve("turn-" + files++);
        final long elapsed;
        try (AppendTarget appending = factory.apply(path)) {
            append(appending, batch);
            final long start = System.nanoTime();
            for (int i = 0; i < batches; i++) {
                append(appending, batch);
            }
            elapsed = System.nanoTime() - start;
        }
        IoUtil.delete(path.toFile(), true);
        return elapsed;
    }

    private void append(final AppendTarget appending, final int batch) {
        for (int i = 0; i < batch; i++) {
            appending.append(command, options.commandBytes());
        }
        appending.endBatch();
    }
}
