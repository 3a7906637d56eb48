package io.stowage.system.machine;

/** Lifts a fault. */
@FunctionalInterface
public interface Repair {
    Repair NONE = () -> {};

    void run();

    default Repair and(final Repair next) {
        return () -> {
            run();
            next.run();
        };
    }
}
