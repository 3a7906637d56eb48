package io.stowage.bench.placement.site;

/** A placement policy applied to one small test cluster. Nodes are identified by index. */
public interface Placer extends AutoCloseable {
    /** Places an extent, and returns the nodes of its segments, or an empty array if it is refused. */
    int[] place();

    /** Marks a node as lost. Its segments stay accounted for, and it accepts no new ones. */
    void lose(int node);

    /**
     * Reserves space on another node for an extent's segment on the lost node.
     *
     * @param extent the nodes of all the extent's segments, including the lost one.
     * @return false if there is no destination.
     */
    boolean rebuild(int[] extent);

    /** Restores the lost node, and undoes the rebuilds. */
    void regain();

    @Override
    void close();
}
