package io.stowage.bench.cluster;

import java.util.List;

/** The processes of a cluster, by member index. */
public interface Members {
    List<Process> processes();

    /** Starts one member without waiting. */
    void start(int member);

    /** Discards the data of a stopped member, so that it starts as its own replacement. */
    void wipe(int member);

    boolean isCaughtUp(int member);

    int leader();
}
