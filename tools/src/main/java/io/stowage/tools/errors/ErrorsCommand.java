package io.stowage.tools.errors;

import io.stowage.common.text.Json;
import io.stowage.common.text.MissingFile;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.lifecycle.ServerErrorLog;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.cli.OutputOptions;
import io.stowage.tools.settings.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code stowage errors}: lists the distinct errors in a server's error log. The server need not be running. */
@Command(
        name = "errors",
        description =
                "List a server's distinct errors since it started, with counts, newest first. Reads the data directory,"
                        + " so the server need not be running. --verbose adds stack traces.")
public final class ErrorsCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Option(names = "--previous", description = "List the errors of the previous run.")
    private boolean previous;

    public ErrorsCommand() {}

    /**
     * One distinct error.
     *
     * @param count the number of occurrences.
     * @param firstMs the time of the first occurrence, in milliseconds since 1970.
     * @param lastMs the time of the last occurrence.
     * @param trace the message and stack trace.
     */
    private record Row(int count, long firstMs, long lastMs, String trace) {
        String message() {
            return trace.lines().findFirst().orElse("").strip();
        }
    }

    @Override
    public void run() {
        final Path server = directory.ofServerOrMember();
        final String file = previous ? ServerErrorLog.PREVIOUS_FILE : ServerErrorLog.FILE;
        if (!previous && !Files.exists(server.resolve(file))) {
            throw MissingFile.of(
                    server.resolve(file), "no server has run in " + server + "; name its data directory with --dir");
        }
        final boolean isVerbose = Invocation.of(spec).verbose();
        output.show(() -> page(read(server, file), isVerbose), () -> {});
    }

    private static List<Row> read(final Path server, final String file) {
        final List<Row> rows = new ArrayList<>();
        ServerErrorLog.read(
                server, file, (count, first, last, trace) -> rows.add(new Row(count, first, last, trace.strip())));
        rows.sort(Comparator.comparingLong(Row::lastMs).reversed());
        return rows;
    }

    private static Page page(final List<Row> rows, final boolean isVerbose) {
        final long nowMs = System.currentTimeMillis();
        return new Listing<>(
                rows,
                row -> Json.with("count", row.count)
                        .with("first", row.firstMs)
                        .with("last", row.lastMs)
                        .with("message", row.message())
                        .with("trace", row.trace),
                List.of(
                        Column.figure("TIMES", row -> Text.count(row.count)),
                        Column.word("LAST", row -> Text.ago(row.lastMs, nowMs)),
                        Column.word("ERROR", row -> isVerbose ? row.trace : row.message())),
                "No errors.");
    }
}
