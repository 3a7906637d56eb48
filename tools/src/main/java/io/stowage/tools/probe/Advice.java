package io.stowage.tools.probe;

import java.util.List;

/**
 * The assessment of how one system setting affects server latency. Public because it is serialised to JSON by
 * reflection.
 *
 * @param found the current value, or why it is unknown.
 * @param cost the effect on latency; empty unless the setting should be changed.
 * @param remedy the commands to run as root, and the settings to change.
 */
public record Advice(String topic, Verdict verdict, String found, String cost, List<String> remedy) {
    /** Whether the setting should be changed. */
    public enum Verdict {
        /** The setting adds no latency. */
        FINE,
        /** The setting adds latency. */
        CHANGE,
        /** The setting could not be read. */
        UNKNOWN
    }

    static Advice fine(final String topic, final String found) {
        return new Advice(topic, Verdict.FINE, found, "", List.of());
    }

    static Advice change(final String topic, final String found, final String cost, final String... remedy) {
        return new Advice(topic, Verdict.CHANGE, found, cost, List.of(remedy));
    }

    static Advice unknown(final String topic, final String why) {
        return new Advice(topic, Verdict.UNKNOWN, why, "", List.of());
    }
}
