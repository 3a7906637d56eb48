package io.stowage.tools.node.stop;

import io.stowage.common.text.Json;
import io.stowage.tools.cli.Terminal;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Prints the progress of a rolling restart, one line per event, as text or JSON. */
final class RollLog {
    /** The kinds of event. Their names appear in the JSON output, and scripts rely on them. */
    enum Event {
        CAUTION,
        WAITING,
        HELD,
        RAN,
        BACK,
        DONE,
        FINISHED,
        STOPPED
    }

    /** The minimum interval between "waiting" lines that differ only in their numbers. */
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(10);

    private final Terminal terminal;
    private final boolean isJson;
    private final long startNs = System.nanoTime();
    private String lastWait = "";
    private long lastWaitNs;

    RollLog(final Terminal terminal, final boolean isJson) {
        this.terminal = terminal;
        this.isJson = isJson;
    }

    /**
     * Prints one event.
     *
     * @param group the group concerned, or null for the whole roll.
     * @param more alternating names and values to add to the JSON output.
     */
    void print(final Event event, final @Nullable RollGroup group, final String text, final Object... more) {
        lastWait = "";
        final long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        if (isJson) {
            final Map<String, @Nullable Object> object = Json.object(
                    "event", event, "group", group == null ? "" : group.name(), "elapsedMs", elapsedMs, "text", text);
            object.putAll(Json.object(more));
            terminal.line(Json.line(object));
        } else if (event != Event.STOPPED) {
            terminal.line(String.format(
                    Locale.ROOT,
                    "%3d:%02d  %s%s%s",
                    elapsedMs / 60_000,
                    elapsedMs / 1_000 % 60,
                    group == null ? "" : group + ": ",
                    event == Event.CAUTION ? "caution: " : "",
                    text));
        }
        if (event == Event.STOPPED) {
            terminal.error("stowage: " + text);
        }
        terminal.flush();
    }

    void waiting(final RollGroup group, final String what) {
        final boolean isAlike = what.replaceAll("\\d", "").equals(lastWait.replaceAll("\\d", ""));
        if (!isAlike || (!what.equals(lastWait) && System.nanoTime() - lastWaitNs >= REPEAT_NS)) {
            print(Event.WAITING, group, "waiting for " + what);
            lastWait = what;
            lastWaitNs = System.nanoTime();
        }
    }
}
