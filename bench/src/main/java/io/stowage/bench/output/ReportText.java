package io.stowage.bench.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The text layout of every report, in this order: tables, single values, targets, notes, and the run's conditions. */
public final class ReportText {
    private final List<Table<?>> tables = new ArrayList<>();
    private final List<Map.Entry<String, String>> values = new ArrayList<>();
    private final List<Target> targets = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> conditions = new ArrayList<>();

    ReportText() {}

    /** Adds a table, to which the caller adds columns. A table without rows is omitted. */
    public <T> Table<T> table(final List<T> rows) {
        final Table<T> table = new Table<>(rows);
        tables.add(table);
        return table;
    }

    /** Adds a single value, with a {@link String#format} pattern. */
    public void value(final String name, final String format, final Object value) {
        values.add(Map.entry(name, Numbers.format(format, value)));
    }

    /** Adds a row to the report's table of targets. */
    public void target(final Target target) {
        targets.add(target);
    }

    /** Adds a performance target with an upper limit. */
    public void atMost(final String name, final double limit, final double measured, final String unit) {
        target(new Target(name, Target.Relation.AT_MOST, limit, measured, unit, false));
    }

    /** Adds a performance target with a lower limit. */
    public void atLeast(final String name, final double limit, final double measured, final String unit) {
        target(new Target(name, Target.Relation.AT_LEAST, limit, measured, unit, false));
    }

    /** Adds a line of explanation. */
    public void note(final String text) {
        notes.add("note: " + text);
    }

    /** Lists the components of records, such as the options and the {@link Machine}, one record per line. */
    public void conditions(final Record... records) {
        for (final Record each : records) {
            conditions.add(ReportJson.MAPPER
                    .valueToTree(each)
                    .propertyStream()
                    .filter(field -> !field.getValue().isNull())
                    .map(field -> words(field.getKey()) + ": " + plain(field.getValue()))
                    .collect(Collectors.joining("; ")));
        }
    }

    String finish() {
        table(values).column("figure", Map.Entry::getKey).column("value", Map.Entry::getValue);
        table(targets)
                .column("target", Target::figure)
                .column("", each -> each.relation().sign())
                .column("limit", each -> number(each.limit(), each.unit()))
                .column("measured", each -> number(each.measured(), each.unit()))
                .column("", Target::outcome);
        final Stream<String> lines = Stream.of(String.join("\n", notes), String.join("\n", conditions));
        return Stream.concat(tables.stream().map(Table::text), lines)
                .filter(section -> !section.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    private static String words(final String camelCase) {
        return camelCase.replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
    }

    private static String plain(final JsonNode value) {
        if (value.isFloatingPointNumber()) {
            return number(value.asDouble(), "");
        }
        return value.isString() ? value.asString() : value.toString();
    }

    private static String number(final @Nullable Double value, final String unit) {
        if (value == null || value.isNaN()) {
            return "";
        }
        return (Numbers.format(value % 1 == 0 || value >= 100 ? "%,.0f " : "%.4g ", value) + unit).strip();
    }
}
