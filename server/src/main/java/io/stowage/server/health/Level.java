package io.stowage.server.health;

import java.util.Locale;

/** The severity of a finding, or the overall health of a cluster. */
public enum Level {
    OK,
    /** The cluster works, but needs attention, for example because redundancy or free space is low. */
    WARN,
    /** Requests are refused now, or will be soon. */
    ERROR;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
