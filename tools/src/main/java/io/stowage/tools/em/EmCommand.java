package io.stowage.tools.em;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.internal.ExtentTableRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.PrefetchRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.ReservationRow;
import io.stowage.client.blocking.internal.SpreadReporterRow;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.common.status.Rows;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.DataSafety;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.cli.Group;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.ListCommand;
import io.stowage.tools.connect.TableCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stowage em}: lists and removes extent managers. */
@Command(
        name = "em",
        description = "Extent managers: list, show, slots, accept-table, accept-loss, remove.",
        subcommands = {
            EmCommand.ListEms.class,
            EmCommand.Show.class,
            EmCommand.Slots.class,
            AcceptTable.class,
            AcceptLoss.class,
            EmCommand.Remove.class
        })
public final class EmCommand extends Group {
    public EmCommand() {}

    /**
     * Returns, by extent manager ID, the status and age of its report on how many failures its extents survive. The map
     * is empty below feature level 4.
     */
    private static Map<Integer, SpreadReporterRow> spreadReports(final BlockingQueries operator) {
        return DataSafety.reporters(operator).stream()
                .collect(Collectors.toMap(SpreadReporterRow::em, report -> report));
    }

    private static Map<String, @Nullable Object> json(
            final EmRow row,
            final @Nullable SpreadReporterRow report,
            final PrefetchRow stock,
            final ExtentTableRow table) {
        final Map<String, @Nullable Object> json = Rows.em(row);
        json.put("spreadReport", report == null ? null : report.state());
        json.put("spreadReportAgeMs", report == null || report.ageMs() < 0 ? null : report.ageMs());
        json.put("prefetchedSegments", stock.segments());
        json.put("prefetchedBytes", stock.bytes());
        json.put("table", table.version() == 0 ? null : tableName(table.version()));
        json.put("acceptedTable", table.acceptedVersion() == 0 ? null : tableName(table.acceptedVersion()));
        return json;
    }

    private static Function<EmRow, PrefetchRow> stocks(final BlockingQueries state) {
        final Map<Integer, PrefetchRow> byEm =
                new ManagerQueries(state).prefetched().stream().collect(Collectors.toMap(PrefetchRow::em, row -> row));
        return row -> byEm.getOrDefault(row.em(), new PrefetchRow(row.em(), 0, 0));
    }

    private static Function<EmRow, ExtentTableRow> tables(final BlockingQueries state) {
        final Map<Integer, ExtentTableRow> byEm = new ManagerQueries(state)
                .extentTables().stream().collect(Collectors.toMap(ExtentTableRow::em, row -> row));
        return row -> byEm.getOrDefault(row.em(), new ExtentTableRow(row.em(), 0, 0, 0, false));
    }

    private static String tableName(final long version) {
        return version == 0 ? "-" : TableVersions.format(version);
    }

    public static Listing<EmRow> listing(final BlockingQueries state, final List<EmRow> rows) {
        final Map<Integer, SpreadReporterRow> reports = spreadReports(state);
        final long nowMs = state.status().timeMs();
        final Function<EmRow, PrefetchRow> stock = stocks(state);
        final List<Column<EmRow>> columns = new ArrayList<>(List.of(
                Column.figure("EM", EmRow::em),
                Column.size("RESERVED", EmRow::pendingBytes),
                Column.size("REPORTED", EmRow::reportedBytes),
                Column.count("ROWS", EmRow::rows).optional(2),
                Column.<EmRow>figure("LAST VERSION", EmRow::lastVersion).optional(3),
                Column.figure("OPEN VERSIONS", EmRow::versions),
                Column.<EmRow>figure("INCARNATION", EmRow::incarnation).optional(4),
                Column.ago("HEARD", EmRow::lastSeenMs, nowMs),
                Column.<EmRow>word(
                                "SPREAD REPORT",
                                row -> reports.containsKey(row.em())
                                        ? reports.get(row.em()).state()
                                        : "-")
                        .optional(1)));
        if (rows.stream().anyMatch(row -> stock.apply(row).bytes() > 0)) {
            columns.add(2, Column.size("PREFETCHED", row -> stock.apply(row).bytes()));
        }
        final Function<EmRow, ExtentTableRow> table = tables(state);
        if (rows.stream().anyMatch(row -> table.apply(row).version() != 0)) {
            columns.add(Column.word("TABLE", row -> tableName(table.apply(row).version())));
        }
        if (rows.stream().anyMatch(row -> table.apply(row).acceptedVersion() != 0)) {
            columns.add(Column.word(
                    "ACCEPTED TABLE", row -> tableName(table.apply(row).acceptedVersion())));
        }
        return new Listing<>(
                rows,
                row -> json(row, reports.get(row.em()), stock.apply(row), table.apply(row)),
                columns,
                "no extent managers yet; 'stowage alloc' acts as one");
    }

    /** Lists all extent managers. */
    @Command(name = "list", description = "List all extent managers.")
    static final class ListEms extends TableCommand {
        @Override
        protected Listing<?> listing(final BlockingQueries operator) {
            return EmCommand.listing(operator, operator.ems());
        }
    }

    /** Shows one extent manager and its reservations. */
    @Command(name = "show", description = "Show one extent manager, its prefetched space and its open reservations.")
    static final class Show extends ListCommand {
        @Parameters(paramLabel = "EM", description = "Extent manager id.")
        private int em;

        @Override
        protected Page page(final BlockingQueries operator) {
            final EmRow found = operator.ems().stream()
                    .filter(row -> row.em() == em)
                    .findFirst()
                    .orElseThrow(() -> new ToolException("no extent manager " + em + "; 'stowage em list' shows all"));
            final long nowMs = operator.status().timeMs();
            final List<ReservationRow> reservations = new ManagerQueries(operator).reservations(em);
            final Listing<EmRow> listing = listing(operator, List.of(found));
            final Map<String, @Nullable Object> json = listing.toJson().apply(found);
            json.put(
                    "reservations", reservations.stream().map(Rows::reservation).toList());
            return Page.of(
                    json,
                    style -> listing.text(style) + "\n\n"
                            + reservations(reservations, nowMs).text(style));
        }
    }

    /**
     * Lists each extent manager's running segment copies, and those that wait for free space or because a chunk is at
     * its limit of concurrent copies.
     */
    @Command(
            name = "slots",
            description = "Show what each extent manager runs on the chunks, and what waits for a free slot there.")
    static final class Slots extends TableCommand {
        @Override
        protected Listing<?> listing(final BlockingQueries operator) {
            return new Listing<>(
                    new ManagerQueries(operator).recovery(),
                    Rows::recovery,
                    List.of(
                            Column.figure("EM", RecoveryRow::em),
                            Column.count("REPOSITIONS", RecoveryRow::repositions),
                            Column.count("SINKS", RecoveryRow::sinks),
                            Column.count("ELEVATES", RecoveryRow::elevates),
                            Column.count("MISSING", RecoveryRow::missing),
                            Column.count("WAIT FOR A SLOT", RecoveryRow::waitingForSlot),
                            Column.count("WAIT FOR SPACE", RecoveryRow::waitingForSpace)),
                    "no extent managers have repositions on the chunks");
        }
    }

    private static Listing<ReservationRow> reservations(final List<ReservationRow> rows, final long nowMs) {
        return new Listing<>(
                rows,
                Rows::reservation,
                List.of(
                        Column.figure("VERSION", ReservationRow::version),
                        Column.count("SEGMENTS", ReservationRow::segments),
                        Column.size("RESERVED", ReservationRow::bytes),
                        Column.size("RX", ReservationRow::rxBytes),
                        Column.ago("SINCE", ReservationRow::sinceMs, nowMs)),
                "no open reservations");
    }

    /** Unregisters an extent manager and releases its space. */
    @Command(name = "remove", description = "Unregister an extent manager and release all its space.")
    static final class Remove extends ActionCommand {
        @Parameters(paramLabel = "EM", description = "Extent manager id.")
        private int em;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        protected int run(final BlockingOperator operator) {
            final String held = operator.ems().stream()
                    .filter(row -> row.em() == em)
                    .findFirst()
                    .map(row -> Text.bytes(row.pendingBytes()) + " reserved and " + Text.bytes(row.reportedBytes())
                            + " reported will be released.")
                    .orElse("It is not known.");
            confirmation.require("Remove extent manager " + em + "? " + held);
            return printOutcome(
                    operator.command(() -> operator.client().removeEm(em)),
                    "extent manager " + em + " is removed",
                    "em",
                    em);
        }
    }
}
