package io.stowage.server.lifecycle;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Watches each stage of the clients' path with a {@link StallWatch}. A stalled stage makes the host not
 * ready. Unless something else explains the stall, a leader also hands over, and finally the host stops.
 */
public final class ServingChecks {
    private final List<Stage> stages = new CopyOnWriteArrayList<>();
    private final Consumer<String> stop;
    private boolean isExplained;

    private record Stage(String cause, StallWatch any, StallWatch unexplained) {}

    public ServingChecks(final Consumer<String> stop) {
        this.stop = stop;
    }

    /** Adds a stage, whose {@code progress} keeps changing while it works or has nothing to do. */
    public void add(final String cause, final LongSupplier progress) {
        final LongSupplier excused = () -> isExplained ? System.nanoTime() : progress.getAsLong();
        stages.add(new Stage(
                cause, new StallWatch(progress, () -> {}), new StallWatch(excused, () -> stop.accept(cause))));
    }

    /** Runs one check; {@code isBusy} says that a stall would have a cause which no failover cures. */
    public void check(final boolean isBusy) {
        isExplained = isBusy;
        for (final Stage stage : stages) {
            stage.any().check();
            stage.unexplained().check();
        }
    }

    /** Returns the first stalled stage, or an empty string. Thread-safe. */
    public String cause() {
        for (final Stage stage : stages) {
            if (stage.any().isStalled()) {
                return stage.cause();
            }
        }
        return "";
    }

    /** Returns whether a leader should hand over. Thread-safe. */
    public boolean isUnfit() {
        return stages.stream().anyMatch(stage -> stage.unexplained().isStalled());
    }
}
