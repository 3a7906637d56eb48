package io.stowage.tools.settings;

import io.stowage.common.config.Settings;
import io.stowage.server.config.Key;
import java.util.Map;
import picocli.CommandLine.Option;

/** A picocli mixin with the option that declares a trial. */
public final class TrialOption {
    @Option(names = "--trial", description = "This is a trial, whose data may be lost. Sets trial.enabled.")
    private boolean isTrial;

    public TrialOption() {}

    /** Returns the settings with this option applied. */
    public Settings over(final Settings settings) {
        return isTrial ? enabled(settings) : settings;
    }

    /** Returns the settings of a command that is always a trial. */
    public static Settings enabled(final Settings settings) {
        return settings.with(Map.of(Key.TRIAL_ENABLED, "true"));
    }
}
