package io.stowage.common.explain;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.common.text.Text;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Explains why no chunk of a pool accepts new data, regardless of free space. */
public final class UnusableChunks {
    /** The reasons why a chunk accepts no new data. Each chunk is counted under only one. */
    private enum Cause {
        REMOVED("being removed", "return one to service with 'stowage chunk cancel-removal'"),
        NEW("awaiting a first keepalive", "wait for the first keepalive, or check that the daemon is running"),
        UNRESPONSIVE("silent", "check that their daemons are running and can reach the server"),
        LOST("lost", "check that their daemons are running and can reach the server"),
        WARNING("reporting an error", "repair the disk or daemon"),
        MAINTENANCE("in maintenance", "end maintenance with 'stowage node maintenance NODE off'"),
        ISOLATED("isolated", "end the isolation with 'stowage chunk isolate CHUNK off'");

        private final String words;
        private final String remedy;

        Cause(final String words, final String remedy) {
            this.words = words;
            this.remedy = remedy;
        }
    }

    private final Map<Cause, Integer> counts = new EnumMap<>(Cause.class);

    public UnusableChunks() {}

    /** Counts a chunk that is out of service, unhealthy or isolated. */
    public void add(final AdminState adminState, final Health health, final boolean isMaintenance) {
        counts.merge(cause(adminState, health, isMaintenance), 1, Integer::sum);
    }

    private static Cause cause(final AdminState adminState, final Health health, final boolean isMaintenance) {
        if (adminState != AdminState.IN_USE) {
            return Cause.REMOVED;
        }
        if (isMaintenance) {
            return Cause.MAINTENANCE;
        }
        return switch (health) {
            case INITIALIZING -> Cause.NEW;
            case DISCONNECTED -> Cause.UNRESPONSIVE;
            case LOST -> Cause.LOST;
            case WARNING -> Cause.WARNING;
            default -> Cause.ISOLATED;
        };
    }

    /**
     * Summarises why no chunk of the pool accepts new data, as in
     * {@code no chunk is usable: 2 are lost, 1 is in maintenance}. {@code registered} is the number of chunks in the
     * whole cluster.
     */
    public String why(final long registered) {
        if (registered == 0) {
            return "no chunk is usable: none is registered";
        }
        if (counts.isEmpty()) {
            return "no chunk is usable: none of the " + Text.count(registered) + " registered chunks is in the pool";
        }
        final int total = counts.values().stream().mapToInt(Integer::intValue).sum();
        return "no chunk is usable: "
                + (counts.size() == 1 && total > 1 ? "all " : "")
                + counts.entrySet().stream()
                        .map(each -> Text.count(each.getValue())
                                + (each.getValue() == 1 ? " is " : " are ")
                                + each.getKey().words)
                        .collect(Collectors.joining(", "));
    }

    /**
     * Returns advice on how to get a chunk that accepts new data. {@code registered} is the number of chunks in the
     * whole cluster.
     */
    public String remedy(final long registered) {
        if (registered == 0) {
            return "start 'stowage agent' on the storage nodes";
        }
        return counts.isEmpty()
                ? "move chunks into it, or choose another pool"
                : counts.keySet().stream().map(cause -> cause.remedy).distinct().collect(Collectors.joining(", or "));
    }
}
