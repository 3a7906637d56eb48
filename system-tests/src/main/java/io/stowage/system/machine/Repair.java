package io.stowage.system.machine;

/** An action that ends an injected fault. */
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
