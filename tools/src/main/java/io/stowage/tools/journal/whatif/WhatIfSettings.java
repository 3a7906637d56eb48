package io.stowage.tools.journal.whatif;

import io.stowage.common.config.Settings;
import io.stowage.engine.state.Limits;
import io.stowage.tools.journal.source.JournalSource;
import io.stowage.tools.settings.ServerSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings and engine limits that the what-if run changes. */
final class WhatIfSettings {
    private static final String LIMITS = "limits.";

    private final List<SettingChange> settings = new ArrayList<>();
    private final Map<String, String> limits = new LinkedHashMap<>();

    /** Parses the {@code --set} options. */
    static WhatIfSettings of(final Map<String, String> texts) {
        final WhatIfSettings changes = new WhatIfSettings();
        texts.forEach(changes::add);
        changes.settings.sort(Comparator.comparing(SettingChange::key));
        return changes;
    }

    private void add(final String name, final String text) {
        if (name.startsWith(LIMITS) && !name.contains(":")) {
            limits.put(name, text);
        } else {
            settings.add(SettingChange.parse(name, text));
        }
    }

    List<SettingChange> settings() {
        return settings;
    }

    /** Returns the overridden limits, as the user typed them. */
    Map<String, String> limits() {
        return limits;
    }

    /** Returns the table limits of the what-if engine. */
    Limits limits(final JournalSource source) {
        final Settings original = source.settings();
        if (limits.isEmpty()) {
            return ServerSettings.limits(original);
        }
        return ServerSettings.limits(source.settings(limits));
    }
}
