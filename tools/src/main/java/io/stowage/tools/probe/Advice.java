package io.stowage.tools.probe;

import java.util.List;

/**
 * One setting of the machine, judged for a server's latency. Public, for its members are read by name.
 *
 * @param found what is so, or why that is not known
 * @param cost what that costs; empty unless it should be changed
 * @param remedy commands for root, and settings, that mend it
 */
public record Advice(String topic, Verdict verdict, String found, String cost, List<String> remedy) {
    /** Whether something should be done. */
    public enum Verdict {
        /** It costs nothing. */
        FINE,
        /** It costs latency. */
        CHANGE,
        /** The machine does not tell. */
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
