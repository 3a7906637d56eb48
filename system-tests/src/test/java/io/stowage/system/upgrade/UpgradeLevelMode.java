package io.stowage.system.upgrade;

import java.util.Locale;

/** The {@code upgrade.level} with which this build opens a data directory of an older version. */
enum UpgradeLevelMode {
    /** Keeps the older feature level, so that the state stays byte for byte the same. */
    HOLD,
    /** Raises the feature level to this build's newest. */
    AUTO;

    /** Returns the setting that selects this mode. */
    String setting() {
        return "upgrade.level=" + name().toLowerCase(Locale.ROOT);
    }
}
