package io.stowage.tools.journal.source;

import io.stowage.common.text.Json;
import io.stowage.common.text.Page;
import io.stowage.tools.cli.Terminal;
import picocli.CommandLine.Option;

/** A picocli mixin that selects the point up to which a journal is replayed, and the output format. */
public final class ReplayOptions {
    @Option(
            names = "--to",
            paramLabel = "POSITION|TIME",
            converter = PointInLog.Converter.class,
            description =
                    "End with the last entry up to this position, or time as in 2026-11-27T10:15:00Z. Default: all.")
    private PointInLog to = PointInLog.END;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** Replays the journal up to {@code --to}. The caller must close the result. */
    public ReplayedState rebuild(final JournalSource source, final boolean usesSnapshots) {
        return ReplayedState.at(source.directory(), source.limits(), to, usesSnapshots, source.terminal());
    }

    public void show(final JournalSource source, final Page page) {
        final Terminal terminal = source.terminal();
        terminal.line(json ? Json.page(page.json()) : page.text(terminal.style()));
        terminal.flush();
    }
}
