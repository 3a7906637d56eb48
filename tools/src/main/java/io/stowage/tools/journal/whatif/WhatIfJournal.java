package io.stowage.tools.journal.whatif;

import io.stowage.common.journal.CommandSchema;
import io.stowage.common.journal.JournalDirectory;
import io.stowage.common.journal.JournalEntry;
import io.stowage.common.text.Json;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.history.PointInLog;
import io.stowage.server.history.Replay;
import io.stowage.server.journal.JournalStat;
import io.stowage.server.snapshot.EarlierJournals;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.journal.source.JournalEntries;
import io.stowage.tools.journal.source.JournalSource;
import io.stowage.tools.journal.source.PointConverter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.ExpandableArrayBuffer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code stowage journal what-if}: replays a journal with different settings, and compares the result with the recorded
 * run.
 */
@Command(
        name = "what-if",
        description = {
            "Replay the journal with different settings, and compare both runs: usage, grants and refusals,"
                    + " repositions, spread, and the first command with a different reply.",
            "Clients are not simulated. Their recorded requests are replayed in the same order and at the same times,"
                    + " and their reports, releases and measurements are mapped to the new placement. The journal cannot show"
                    + " how a client would have reacted to a different reply.",
        })
public final class WhatIfJournal implements Runnable {
    private static final int SAMPLES = 10;
    private static final int PROGRESS_INTERVAL = 1 << 12;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private JournalSource source = new JournalSource();

    @Option(
            names = "--set",
            required = true,
            paramLabel = "KEY=VALUE",
            description =
                    "A cluster setting as in 'config set', a pool's own as in fast:HIGH_WATER_PPM=80%%, or an engine limit as in"
                            + " limits.chunks=100. Repeatable. Recorded changes to the same setting are skipped. Pools keep"
                            + " their recorded overrides of a cluster setting.")
    private Map<String, String> texts = new LinkedHashMap<>();

    @Option(
            names = "--from",
            paramLabel = "POSITION|TIME",
            converter = PointConverter.class,
            description =
                    "Apply the change after the last entry up to this position or time. Default: from the start of the cluster.")
    private PointInLog from = PointInLog.START;

    @Option(
            names = "--to",
            paramLabel = "POSITION|TIME",
            converter = PointConverter.class,
            description = "End with the last entry up to this position or time. Default: all.")
    private PointInLog to = PointInLog.END;

    @Option(
            names = "--drop-extra",
            description =
                    "Release space that only the what-if run granted at its extent manager's next report. Default: keep it to"
                            + " the end, because the journal cannot show when it would have been released.")
    private boolean dropsExtra;

    @Option(names = "--json", description = "Print JSON, with exact bytes and times in milliseconds since 1970.")
    private boolean json;

    public WhatIfJournal() {}

    @Override
    public void run() {
        final Terminal terminal = Invocation.of(spec).terminal();
        final Path directory = source.directory();
        final CommandSchema schema = new CommandSchema();
        final WhatIfSettings changes = changes();
        final PointInLog begin = begin(directory);
        try (Replay start = source.history().stateUpTo(begin);
                Engine other = copy(start.engine(), changes)) {
            final TwoHistories both = new TwoHistories(start.engine(), other, changes, !dropsExtra, schema);
            final long first = start.engine().position();
            run(start.directory(), both, new Progress(terminal));
            final Page page = new HistoriesPage(both, changes, schema, first, !dropsExtra);
            terminal.line(json ? Json.page(page.json()) : page.text(terminal.style()));
            terminal.flush();
        }
    }

    private WhatIfSettings changes() {
        try {
            return WhatIfSettings.of(texts);
        } catch (final IllegalArgumentException notASetting) {
            throw new ParameterException(spec.commandLine(), String.valueOf(notASetting.getMessage()), notASetting);
        }
    }

    /**
     * Returns the start of the comparison: {@code --from}, or the oldest state that can be rebuilt if earlier journal
     * files were removed.
     */
    private PointInLog begin(final Path directory) {
        final long oldest = JournalDirectory.oldestState(directory);
        final boolean isInEarlierJournal = !from.equals(PointInLog.START)
                && !EarlierJournals.list(directory).isEmpty();
        return from.position() < oldest && !isInEarlierJournal ? PointInLog.ofPosition(oldest) : from;
    }

    /** Copies an engine's state into a new engine with other limits. Throws if the state exceeds them. */
    private Engine copy(final Engine engine, final WhatIfSettings changes) {
        final Limits limits = changes.limits(source);
        final boolean overridesLog = !changes.limits().isEmpty();
        final Engine other = new Engine(limits).assumeLimits(overridesLog ? limits : engine.limits(), overridesLog);
        if (engine.position() == 0) {
            return other;
        }
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        final int[] length = {0};
        engine.snapshot((buffer, offset, piece) -> {
            bytes.putBytes(length[0], buffer, offset, piece);
            length[0] += piece;
        });
        try {
            other.load(bytes, 0, length[0]);
            return other;
        } catch (final IllegalArgumentException tooSmall) {
            other.close();
            throw tooSmall;
        }
    }

    private void run(final Path directory, final TwoHistories both, final Progress progress) {
        final long start = both.engine().position();
        final long end = Math.min(to.position(), JournalStat.of(directory).lastPosition());
        final long step = Math.max(1, (end - start) / SAMPLES);
        long next = start + step;
        try (JournalEntries entries = new JournalEntries(directory, start)) {
            for (JournalEntry entry = entries.next();
                    entry != null && to.covers(entry.position(), entry.timestampMs());
                    entry = entries.next()) {
                both.apply(entry);
                if (entry.position() >= next) {
                    both.sample();
                    next += step;
                }
                final long position = entry.position();
                if (both.entries() % PROGRESS_INTERVAL == 0) {
                    progress.printIfDue(() -> "replayed " + Text.count(both.entries()) + " commands twice, position "
                            + Text.count(position) + " of " + Text.count(end));
                }
            }
        }
        both.finish();
        if (both.samples().isEmpty()
                || both.samples().getLast().position() != both.engine().position()) {
            both.sample();
        }
        progress.clear();
    }
}
