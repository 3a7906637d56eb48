package io.stowage.bench.placement.site;

/** A policy at work on one site. Nodes are named by their index. */
public interface Placer extends AutoCloseable {
    /** Places one more extent: the nodes of its segments; none: refused. */
    int[] place();

    /**
     * Loses a node.
     *
     * @param node that holds what was placed, and takes nothing.
     */
    void lose(int node);

    /**
     * Finds a new place for a segment of the lost node.
     *
     * @param extent the nodes of all its segments, the lost one too.
     * @return false: there is none.
     */
    boolean rebuild(int[] extent);

    /** The lost node is there again, and what was rebuilt is forgotten. */
    void regain();

    @Override
    void close();
}
