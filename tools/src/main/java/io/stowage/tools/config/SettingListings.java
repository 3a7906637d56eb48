package io.stowage.tools.config;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.OverrideRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.client.blocking.PoolSettings;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Rows;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists the cluster settings, either with the cluster's values or with those that apply to one pool. */
final class SettingListings {
    private static final String EMPTY = "no configuration";

    private SettingListings() {}

    /** Returns the settings of the pool with this name or ID, or the cluster's if it is null. */
    static Listing<ConfigRow> of(final BlockingQueries state, final @Nullable String pool) {
        return pool == null
                ? ofCluster(state.poolSettings())
                : ofPool(
                        state.poolSettings(),
                        FleetSearch.pool(new Fleet(List.of(), List.of(), state.pools()), pool.strip()));
    }

    /** Formats the overrides of one setting, as in {@code fast: 80 %, slow: 95 %}. */
    static String text(final List<OverrideRow> overrides) {
        return overrides.stream()
                .map(row -> row.poolName() + ": " + ClusterSetting.text(row.key(), row.value()))
                .collect(Collectors.joining(", "));
    }

    private static Listing<ConfigRow> ofCluster(final PoolSettings settings) {
        final List<Column<ConfigRow>> columns = columns(Column.word("CHANGED", row -> row.changed() ? "changed" : ""));
        if (!settings.overrides().isEmpty()) {
            columns.add(Column.word("OVERRIDES", row -> text(settings.overridesOf(row.key()))));
        }
        return new Listing<>(
                settings.cluster(),
                row -> {
                    final Map<String, @Nullable Object> json = Rows.config(row);
                    json.put("overrides", Rows.overrides(settings.overridesOf(row.key())));
                    return json;
                },
                columns,
                EMPTY);
    }

    private static Listing<ConfigRow> ofPool(final PoolSettings settings, final PoolRow pool) {
        final Function<ConfigRow, String> source = row ->
                settings.override(pool.pool(), row.key()).isPresent() ? "pool" : row.changed() ? "cluster" : "default";
        return new Listing<>(
                settings.of(pool.pool()),
                row -> {
                    final Map<String, @Nullable Object> json = Rows.config(row);
                    json.put("source", source.apply(row));
                    return json;
                },
                columns(Column.word("SOURCE", source::apply)),
                EMPTY);
    }

    private static List<Column<ConfigRow>> columns(final Column<ConfigRow> origin) {
        return new ArrayList<>(List.of(
                Column.word("KEY", ConfigRow::key),
                Column.figure("VALUE", ClusterSetting::text),
                origin,
                Column.figure("SMALLEST", row -> ClusterSetting.text(row.key(), row.minimum())),
                Column.figure("LARGEST", row -> ClusterSetting.text(row.key(), row.maximum()))));
    }
}
