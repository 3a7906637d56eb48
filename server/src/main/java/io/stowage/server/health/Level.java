package io.stowage.server.health;

import java.util.Locale;

/** How well a cluster is. */
public enum Level {
    OK,
    /** It serves, but with less protection or room than it should have. */
    WARN,
    /** Requests are refused now, or will be soon. */
    ERROR;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
