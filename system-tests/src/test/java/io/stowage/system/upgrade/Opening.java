package io.stowage.system.upgrade;

import java.util.List;
import java.util.Locale;

/** What the program of now does with the rules by which an older version decided: {@code upgrade.level}. */
enum Opening {
    /** It keeps to them, and the state is that of then to the byte. */
    HOLD,
    /** It goes over to its own. */
    AUTO;

    /** Options of the command. */
    List<String> options() {
        return List.of("-D", "upgrade.level=" + name().toLowerCase(Locale.ROOT));
    }
}
