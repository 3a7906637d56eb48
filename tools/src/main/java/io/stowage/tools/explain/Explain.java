package io.stowage.tools.explain;

import io.stowage.codecs.ResultCode;
import io.stowage.common.config.Settings;
import io.stowage.common.explain.ExplanationJson;
import io.stowage.common.explain.History;
import io.stowage.common.explain.Remedies;
import io.stowage.common.explain.Reservation;
import io.stowage.common.explain.Trial;
import io.stowage.common.journal.ItemResult;
import io.stowage.common.journal.JournalDirectory;
import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.state.Limits;
import io.stowage.server.history.JournalHistory;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.journal.source.JournalSource;
import io.stowage.tools.journal.source.PointConverter;
import io.stowage.tools.journal.source.TerminalObserver;
import io.stowage.tools.settings.DataDirectory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code stowage explain}: replays the journal to show why a reservation was placed on its chunks, or why it was
 * refused.
 */
@Command(
        name = "explain",
        description = {
            "Explain why a reservation got its chunks, or why it was refused and what would have helped.",
            "Replays the journal up to the request. Read-only; needs no server, and also works while the server is running."
        })
public final class Explain implements Runnable {
    private static final int LISTED_EXTENTS = 4;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description =
                    "Data directory of the server. Default: $" + Settings.DIRECTORY_VARIABLE + ", else ~/.stowage.")
    private @Nullable Path directoryArgument;

    @Option(
            names = {"-d", "--dir"},
            paramLabel = "DIR",
            description = "Same as DIR.")
    private @Nullable Path directoryOption;

    @Option(
            names = "--position",
            converter = PointConverter.Position.class,
            paramLabel = "POSITION",
            description = "Position of the request in the log, as 'journal dump' prints it.")
    private @Nullable Long position;

    @Option(
            names = "--em",
            paramLabel = "EM",
            description = "Extent manager that sent the request; use with --space-version.")
    private @Nullable Integer em;

    @Option(
            names = {"--space-version"},
            paramLabel = "VERSION",
            description = "Space version of the request.")
    private @Nullable Long version;

    @Option(
            names = "--item",
            paramLabel = "N",
            description = "Item to explain in detail, from 1. Default: the first that was not granted, else the first.")
    private @Nullable Integer item;

    @Option(
            names = "--extent",
            paramLabel = "K",
            description = "Extent of the item to explain in detail, from 1. Default: 1; none for a refused item.")
    private @Nullable Integer extent;

    @Option(names = "--json", description = "Print JSON, with exact bytes and times in milliseconds since 1970.")
    private boolean json;

    public Explain() {}

    @Override
    public void run() {
        check();
        final Path named = directoryArgument == null ? directoryOption : directoryArgument;
        final Invocation invocation = Invocation.of(spec);
        final JournalHistory source = JournalSource.history(
                named == null ? new DataDirectory().path() : named, invocation.overrides(), invocation.terminal());
        final Limits limits = source.limits();
        final History history = new History(
                JournalDirectory.require(source.directory()), limits, new TerminalObserver(invocation.terminal()));
        show(position == null ? byVersion(history, limits) : at(history, limits, position));
    }

    private void check() {
        if (directoryArgument != null && directoryOption != null) {
            throw usageError("specify the data directory once, as DIR or with --dir");
        }
        if (position == null && (em == null || version == null)) {
            throw usageError("specify the request with --position, or with --em and --space-version");
        }
        if (position != null && (em != null || version != null)) {
            throw usageError("specify either --position, or --em and --space-version");
        }
        if (item != null && item < 1) {
            throw usageError("--item counts from 1, not " + item);
        }
        if (extent != null && extent < 1) {
            throw usageError("--extent counts from 1, not " + extent);
        }
    }

    private ParameterException usageError(final String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private void show(final Page page) {
        final Terminal terminal = Invocation.of(spec).terminal();
        terminal.line(json ? Json.page(page.json()) : page.text(terminal.style()));
        terminal.flush();
    }

    private Page byVersion(final History history, final Limits limits) {
        final List<Reservation> found = history.find(em == null ? 0 : em, version == null ? 0 : version);
        return found.size() == 1
                ? at(history, limits, found.getFirst().position())
                : choice(found, history.results(found));
    }

    /** One of several reservation requests that match {@code --em} and {@code --space-version}, and its result. */
    private record Choice(Reservation request, History.Outcome outcome) {}

    private static Page choice(final List<Reservation> found, final List<History.Outcome> results) {
        final List<Choice> rows = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            rows.add(new Choice(found.get(i), results.get(i)));
        }
        final Listing<Choice> listing = new Listing<>(
                rows,
                row -> Json.object(
                        "position", row.request().position(),
                        "time", row.request().timestampMs(),
                        "reposition", row.request().isReposition(),
                        "items", row.request().items(),
                        "result", row.outcome().result(),
                        "extents", row.outcome().extents()),
                List.of(
                        Column.figure("POSITION", row -> row.request().position()),
                        Column.word(
                                "TIME",
                                row -> Instant.ofEpochMilli(row.request().timestampMs())),
                        Column.word("FOR", row -> row.request().isReposition() ? "reposition" : "allocation"),
                        Column.figure("ITEMS", row -> Text.count(row.request().items())),
                        Column.word("RESULT", row -> row.outcome().result()),
                        Column.word(
                                "CHUNKS",
                                row -> ItemResult.chunksText(row.outcome().extents(), LISTED_EXTENTS))),
                "");
        return new Page() {
            @Override
            public Object json() {
                return listing.json();
            }

            @Override
            public String text(final OutputStyle style) {
                return listing.text(style) + "\n" + found.size()
                        + " requests under this version; --position POSITION explains one of them";
            }
        };
    }

    private Page at(final History history, final Limits limits, final long wanted) {
        try (History.Moment moment = history.at(wanted);
                Trial trial = new Trial(moment.engine(), limits, moment.entry())) {
            final Explanation explanation = moment.entry().explainBy(moment.engine(), extent == null ? 0 : extent - 1L);
            final int number = item == null ? firstRefused(explanation) : item - 1;
            if (item != null && number >= explanation.items().size()) {
                throw new ToolException("there is no item " + item + "; the request has "
                        + Text.count(explanation.items().size(), "item")
                        + (explanation.items().isEmpty() ? " that was evaluated" : ""));
            }
            if (extent != null) {
                checkExtent(explanation, number, extent);
            }
            final List<Remedies.Remedy> remedies =
                    explanation.items().isEmpty() ? List.of() : Remedies.of(explanation, number, trial);
            return Page.of(
                    new ExplanationJson(explanation, number, remedies).page(),
                    ExplanationText.of(
                            explanation, number, extent == null ? ExplanationText.NO_EXTENT : extent - 1L, remedies));
        }
    }

    private static void checkExtent(final Explanation explanation, final int number, final int wanted) {
        final int tried = explanation.items().isEmpty()
                ? 0
                : explanation.items().get(number).extents().size();
        if (wanted > tried) {
            throw new ToolException("there is no extent " + wanted + " in item " + (number + 1) + "; "
                    + (tried == 0
                            ? "none was placed"
                            : Text.count(tried, "extent") + (tried == 1 ? " was" : " were") + " tried"));
        }
    }

    private static int firstRefused(final Explanation explanation) {
        for (int i = 0; i < explanation.items().size(); i++) {
            if (explanation.items().get(i).result() != ResultCode.OK) {
                return i;
            }
        }
        return 0;
    }
}
