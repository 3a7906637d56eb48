package io.stowage.tools.config;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.blocking.OverrideRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.client.blocking.PoolSettings;
import io.stowage.codecs.ConfigKey;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Rows;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.cli.Group;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.connect.IdOrName;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code stowage config}: shows cluster and process settings, and changes cluster settings. */
@Command(
        name = "config",
        description = "Configuration: show, describe, set, reset.",
        subcommands = {ShowConfig.class, DescribeConfig.class, ConfigCommand.SetKey.class, ConfigCommand.Reset.class})
public final class ConfigCommand extends Group {
    public ConfigCommand() {}

    /** The base of the commands that change one cluster setting, for the cluster or for one pool. */
    abstract static class OneKey extends ActionCommand {
        @Parameters(
                index = "0",
                paramLabel = "KEY",
                completionCandidates = ConfigKeys.OfCluster.class,
                description = "Key, as 'config show' lists it.")
        private String name = "";

        @Option(
                names = "--pool",
                paramLabel = "POOL",
                description = "Change only this pool's own value, which overrides the cluster's. By name or id.")
        private IdOrName named = IdOrName.NONE;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        private ConfigKey key = ConfigKey.NULL_VAL;
        private SurvivalRuleChange ruleChange = SurvivalRuleChange.NONE;

        final ConfigKey key() {
            return key;
        }

        @Override
        protected void check() {
            if (ConfigKeys.ofFile(name).isPresent()) {
                throw usageError("'" + name
                        + "' is a process setting: change it in the configuration file; 'stowage config describe "
                        + name
                        + "' shows its current source");
            }
            key = ConfigKeys.ofCluster(name)
                    .orElseThrow(() -> usageError(ConfigKeys.unknown(name).getMessage()));
            try {
                if (isForPool()) {
                    ClusterSetting.requirePerPool(key);
                }
            } catch (final IllegalArgumentException clusterWide) {
                throw usageError(clusterWide.getMessage());
            }
        }

        private boolean isForPool() {
            return !named.equals(IdOrName.NONE);
        }

        /** Returns the pool of {@code --pool}, or null without that option. Throws if the cluster has no overrides yet. */
        final @Nullable PoolRow pool(final BlockingOperator operator) {
            if (!isForPool()) {
                return null;
            }
            FeatureLevelChecks.require(operator, FeatureLevel.V0_8, "--pool");
            return FleetSearch.pool(new Fleet(List.of(), List.of(), operator.pools()), named.text());
        }

        /**
         * If the key is that of the survival rule, describes what a value means for the pools that get it, and asks for
         * confirmation if that stops writes. Call it before the change.
         *
         * @param pool the one pool that gets the value, or null for all that have no override.
         */
        final void previewRule(final BlockingOperator operator, final @Nullable PoolRow pool, final long value) {
            if (key != ConfigKey.SURVIVE_LOSS_OF) {
                return;
            }
            final PoolSettings settings = operator.poolSettings();
            ruleChange = SurvivalRuleChange.of(
                    operator,
                    value,
                    id -> pool == null ? settings.override(id, key).isEmpty() : id == pool.pool());
            if (!isJson() && !ruleChange.text().isEmpty()) {
                terminal().line(ruleChange.text());
                terminal().flush();
            }
            ruleChange.question().ifPresent(confirmation::require);
        }

        /** Prints an outcome, whose JSON has the effects of a change of the survival rule. */
        private int printChange(final Outcome outcome, final String done, final Object... fields) {
            final Stream<Object> effects =
                    key == ConfigKey.SURVIVE_LOSS_OF ? Stream.of("effects", ruleChange.json()) : Stream.empty();
            return printOutcome(
                    outcome, done, Stream.concat(Stream.of(fields), effects).toArray());
        }

        /** Prints a change of the cluster's value, with the pools that keep their own. */
        final int printForCluster(
                final BlockingOperator operator, final Outcome outcome, final long value, final String description) {
            final List<OverrideRow> kept = outcome.isOk() && ClusterSetting.isPerPool(key)
                    ? operator.poolSettings().overridesOf(key)
                    : List.of();
            final String done = key + " is " + description
                    + kept.stream()
                            .map(row -> "\npool " + row.poolName() + " keeps its own value, "
                                    + ClusterSetting.text(key, row.value()))
                            .collect(Collectors.joining());
            return printChange(outcome, done, "key", key, "value", value, "overrides", Rows.overrides(kept));
        }

        /** Prints a change of a pool's override. {@code value} is the one that applies to the pool now. */
        final int printForPool(final PoolRow pool, final Outcome outcome, final long value, final String suffix) {
            return printChange(
                    outcome,
                    key + " of pool " + pool.name() + " is " + ClusterSetting.text(key, value) + suffix,
                    "key",
                    key,
                    "value",
                    value,
                    "pool",
                    pool.pool(),
                    "name",
                    pool.name());
        }

        final ParameterException usageError(final @Nullable String message) {
            return new ParameterException(spec().commandLine(), String.valueOf(message));
        }
    }

    /** Resets a cluster setting to its default, or removes a pool's override. */
    @Command(name = "reset", description = "Reset a cluster setting to its default, or a pool's to the cluster's.")
    static final class Reset extends OneKey {
        @Override
        protected int run(final BlockingOperator operator) {
            final PoolRow pool = pool(operator);
            if (pool == null) {
                final long value = ConfigKeys.setting(key()).defaultValue();
                final Outcome outcome = operator.command(() -> operator.client().resetConfig(key(), value));
                return printForCluster(operator, outcome, value, ClusterSetting.defaultText(key(), value) + " again");
            }
            operator.config().stream()
                    .filter(row -> row.key() == key())
                    .forEach(row -> previewRule(operator, pool, row.value()));
            final Outcome outcome = operator.resetPoolConfig(pool.pool(), key());
            final long value = operator.poolSettings().value(pool.pool(), key()).orElseThrow();
            return printForPool(pool, outcome, value, ", the cluster's value");
        }
    }

    /** Changes a cluster setting or a pool's override, and warns about a value that is probably a mistake. */
    @Command(name = "set", description = "Change a cluster setting, or override it for one pool.")
    static final class SetKey extends OneKey {
        @Parameters(
                index = "1",
                paramLabel = "VALUE",
                completionCandidates = ConfigKeys.Values.class,
                description =
                        "Value: a number, a size as in 256MiB, a share as in 5%%, a time as in 15s, or a name as in NODE.")
        private String text = "";

        private long value;

        @Override
        protected void check() {
            super.check();
            try {
                value = ClusterSetting.value(key(), text);
            } catch (final IllegalArgumentException notAValue) {
                throw usageError(notAValue.getMessage());
            }
        }

        @Override
        protected int run(final BlockingOperator operator) {
            final ConfigKey key = key();
            final PoolRow pool = pool(operator);
            previewRule(operator, pool, value);
            final Outcome outcome =
                    pool == null ? operator.configure(key, value) : operator.configurePool(pool.pool(), key, value);
            final String suggestion = ClusterSetting.suggestWithUnit(key, text);
            if (!outcome.isOk() && !suggestion.isEmpty()) {
                throw new ToolException(outcome.text() + "; write '" + suggestion + "' if that is meant");
            }
            final int status = pool == null
                    ? printForCluster(operator, outcome, value, ClusterSetting.text(key, value))
                    : printForPool(pool, outcome, value, "");
            SettingWarnings.of(key, text, value, pool, operator)
                    .forEach(warning -> terminal().error("warning: " + warning));
            return status;
        }
    }
}
