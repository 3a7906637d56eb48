package io.stowage.tools.audit;

import io.stowage.client.blocking.internal.AuditRow;
import io.stowage.client.blocking.internal.AuditTrail;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Role;
import io.stowage.common.config.AuditText;
import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.common.text.Printable;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** The selected entries of the audit trail, and how far back it reaches. */
record AuditPage(AuditTrail trail, List<AuditRow> rows) implements Page {
    static String roleName(final Role role) {
        return role.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public Object json() {
        return Json.with("changesSinceMs", trail.changesSinceMs())
                .with("refusalsSinceMs", trail.refusalsSinceMs())
                .with("entries", rows.stream().map(AuditPage::entry).toList());
    }

    private static Object entry(final AuditRow row) {
        return Json.with("position", row.position())
                .with("timeMs", row.timeMs())
                .with("name", row.name())
                .with("role", row.role())
                .with("address", row.address())
                .with("command", row.command())
                .with("details", row.details())
                .with("result", row.result())
                .with("reason", row.reason());
    }

    @Override
    public String text(final OutputStyle style) {
        final List<Column<AuditRow>> columns = List.of(
                Column.word("TIME", row -> time(row.timeMs())),
                Column.word("NAME", row -> row.name().isEmpty() ? "-" : Printable.of(row.name())),
                Column.word("ROLE", row -> roleName(row.role())),
                Column.word("FROM", row -> row.address().isEmpty() ? "-" : Printable.of(row.address())),
                Column.word("RESULT", row -> row.result() + (row.reason() == Reason.NONE ? "" : "/" + row.reason())),
                Column.word("COMMAND", row -> row.command() + ' ' + Printable.of(AuditText.details(row))));
        return (rows.isEmpty() ? "no entries" : Table.of(rows, columns, style.wide())) + "\nThe trail reaches back to "
                + time(trail.changesSinceMs()) + " for changes, and to " + time(trail.refusalsSinceMs())
                + " for refusals.";
    }

    private static String time(final long timeMs) {
        return Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
