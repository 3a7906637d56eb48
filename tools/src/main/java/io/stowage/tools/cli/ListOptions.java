package io.stowage.tools.cli;

import io.stowage.common.text.Text;
import io.stowage.scenario.NearestName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin with the options that filter, sort and limit any listing by its column names. */
@Command
public final class ListOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--state",
            paramLabel = "STATE",
            completionCandidates = Candidates.States.class,
            description = "Only rows in a state, as in LOST or LOST,DISCONNECTED.")
    private @Nullable String state;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "Only rows of a node: its name, id or IP; n1* for several.")
    private @Nullable String node;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Only rows of a zone.")
    private @Nullable String zone;

    @Option(names = "--rack", paramLabel = "RACK", description = "Only rows of a rack.")
    private @Nullable String rack;

    @Option(names = "--pool", paramLabel = "POOL", description = "Only rows of a pool: its name or id.")
    private @Nullable String pool;

    @Option(names = "--full", paramLabel = "SHARE", description = "Only rows that are at least this full, as in 80%%.")
    private @Nullable String full;

    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description =
                    "Only rows that match a condition, as in CHUNKS=0 or 'CAPACITY>2TiB'. Repeatable; all must match.")
    private List<String> where = new ArrayList<>();

    @Option(
            names = "--sort",
            paramLabel = "COLUMN",
            preprocessor = Descending.class,
            completionCandidates = Candidates.Columns.class,
            description = "Sort by a column; -COLUMN sorts in descending order.")
    private @Nullable String sort;

    @Option(names = "--limit", paramLabel = "N", description = "Only the first N rows.")
    private @Nullable Integer limit;

    public ListOptions() {}

    /** Returns the value of {@code --pool}, or null, for a command that applies it itself. It then filters no rows. */
    public @Nullable String takePool() {
        final String taken = pool;
        pool = null;
        return taken;
    }

    /** Returns the listing filtered, sorted and limited. */
    public <T> Listing<T> apply(final Listing<T> all) {
        final Listing<T> chosen = filter(all);
        return new Listing<>(
                first(sort(chosen.rows(), all.columns())), all.toJson(), all.columns(), chosen.whenEmpty());
    }

    /** Returns the listing with only the rows that match the filters. */
    public <T> Listing<T> filter(final Listing<T> all) {
        final List<Predicate<T>> tests = conditions().stream()
                .map(condition -> test(condition, all.columns()))
                .toList();
        return new Listing<>(
                all.rows().stream()
                        .filter(row -> tests.stream().allMatch(test -> test.test(row)))
                        .toList(),
                all.toJson(),
                all.columns(),
                all.rows().isEmpty()
                        ? all.whenEmpty()
                        : "none of " + Text.count(all.rows().size()) + " matches the filters");
    }

    /** Returns the rows in {@code --sort} order, or unchanged without that option. */
    public <T> List<T> sort(final List<T> rows, final List<Column<T>> columns) {
        if (sort == null) {
            return rows;
        }
        final boolean isDescending = sort.startsWith("-");
        final Column<T> by = column(isDescending ? sort.substring(1) : sort, columns);
        final Comparator<T> order = by::compare;
        return rows.stream().sorted(isDescending ? order.reversed() : order).toList();
    }

    /** Returns the first {@code --limit} rows, or all rows without that option. */
    public <T> List<T> first(final List<T> rows) {
        if (limit == null) {
            return rows;
        }
        if (limit < 1) {
            throw usageError("--limit must be at least 1, not " + limit);
        }
        return rows.subList(0, Math.min(limit, rows.size()));
    }

    private List<Condition> conditions() {
        final List<Condition> conditions = new ArrayList<>();
        add(conditions, "STATE", "=", state);
        add(conditions, "NODE", "=", node);
        add(conditions, "ZONE", "=", zone);
        add(conditions, "RACK", "=", rack);
        add(conditions, "POOL", "=", pool);
        add(conditions, "FULL", ">=", full);
        for (final String text : where) {
            try {
                conditions.add(Condition.parse(text));
            } catch (final IllegalArgumentException invalid) {
                throw usageError("--where: " + invalid.getMessage());
            }
        }
        return conditions;
    }

    private static void add(
            final List<Condition> conditions, final String column, final String sign, final @Nullable String wanted) {
        if (wanted != null) {
            conditions.add(new Condition(column, sign, wanted));
        }
    }

    private <T> Predicate<T> test(final Condition condition, final List<Column<T>> columns) {
        final Column<T> in = column(condition.column(), columns);
        try {
            return condition.toPredicate(in);
        } catch (final IllegalArgumentException other) {
            throw usageError(in.title() + ": " + other.getMessage());
        }
    }

    private <T> Column<T> column(final String name, final List<Column<T>> columns) {
        return columns.stream()
                .filter(column -> column.hasName(name))
                .findFirst()
                .orElseThrow(
                        () -> unknown(name, columns.stream().map(Column::title).toList()));
    }

    private ParameterException unknown(final String name, final List<String> titles) {
        final List<String> known =
                titles.stream().filter(title -> !title.isEmpty()).toList();
        final String nearest = NearestName.near(
                Column.normalize(name), known.stream().map(Column::normalize).toList());
        return usageError("this list has no column '" + name + "', but "
                + known.stream().map(Column::normalize).collect(Collectors.joining(", "))
                + (nearest.isEmpty() ? "" : "; did you mean '" + nearest + "'?"));
    }

    private ParameterException usageError(final String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
