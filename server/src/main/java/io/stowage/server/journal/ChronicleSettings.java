package io.stowage.server.journal;

/** Sets the system properties that Chronicle reads when its classes are loaded. It has no API for these settings. */
final class ChronicleSettings {
    private ChronicleSettings() {}

    /**
     * Disables Chronicle's telemetry, banner, msync calls and disk monitor through system properties. Call before any
     * Chronicle class is loaded. Keeps the user's values, except for the disk monitor.
     */
    static void apply() {
        // Disable third-party telemetry and the startup banner.
        setUnlessSet("chronicle.analytics.disable", "true");
        setUnlessSet("chronicle.announcer.disable", "true");
        // The appender checks free space, and the monitor's thread needs a library that the build excludes.
        System.setProperty("chronicle.disk.monitor.disable", "true");
        // On Linux, Chronicle's msync(MS_ASYNC) only loads a native library. The appender flushes instead.
        setUnlessSet("mappedFile.defaultSyncMode", "NONE");
    }

    private static void setUnlessSet(final String key, final String value) {
        if (System.getProperty(key) == null) {
            System.setProperty(key, value);
        }
    }
}
