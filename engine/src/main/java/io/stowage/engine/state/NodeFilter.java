package io.stowage.engine.state;

/** Selects nodes by ID, name or IP address. */
@FunctionalInterface
public interface NodeFilter {
    /**
     * Returns whether the node is selected.
     *
     * @param ipHigh the high 64 bits of the node's data IP address.
     */
    boolean matches(int id, String name, long ipHigh, long ipLow);
}
