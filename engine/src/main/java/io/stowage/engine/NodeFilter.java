package io.stowage.engine;

/** Tells a node by what an operator knows it by. */
@FunctionalInterface
public interface NodeFilter {
    /**
     * Whether this node is meant.
     *
     * @param ipHigh first half of its data IP.
     */
    boolean matches(int id, String name, long ipHigh, long ipLow);
}
