package io.stowage.agent;

import io.stowage.codecs.DiskFault;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Saves the agent's state on a worker, and retries until that succeeds. Confined to the agent's thread. */
final class StateWriter {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long FLUSH_LIMIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long FLUSH_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Path directory;
    private final boolean isDamaged;
    private final BackgroundCall<String> save = new BackgroundCall<>(failure -> String.valueOf(failure.getMessage()));
    private AgentState saved = AgentState.EMPTY;
    private AgentState saving = saved;
    private String error;

    /** {@code loadError} says why the file could not be read. Unless it is empty, the file is left for the operator to repair. */
    StateWriter(final Path directory, final String loadError) {
        this.directory = directory;
        isDamaged = !loadError.isEmpty();
        error = loadError;
    }

    void poll(final AgentState state) {
        final long nowNs = System.nanoTime();
        final String result = save.take();
        if (result != null) {
            error = result;
            saved = result.isEmpty() ? saving : saved;
        } else if (save.ageNs(nowNs) > TimeUnit.MINUTES.toNanos(2)) {
            error = "writes do not complete in " + directory;
        }
        if (!isDamaged && (error.isEmpty() ? !state.equals(saved) && !save.isPending() : save.isDue(nowNs, RETRY_NS))) {
            saving = state;
            save.start(nowNs, () -> {
                state.save(directory);
                return "";
            });
        }
    }

    /** Saves the state, and waits briefly for that. For use while no keepalives are sent. */
    void flush(final AgentState state) {
        final long startNs = System.nanoTime();
        for (poll(state); save.isPending() && System.nanoTime() - startNs < FLUSH_LIMIT_NS; poll(state)) {
            LockSupport.parkNanos(FLUSH_PAUSE_NS);
        }
    }

    /** Returns whether a port is recorded, so that no other disk can get it after a restart. */
    boolean hasSaved(final int port) {
        return saved.takenPorts().contains(port);
    }

    Fault fault() {
        return error.isEmpty() ? Fault.NONE : new Fault(DiskFault.STATE_UNSAVED, error);
    }
}
