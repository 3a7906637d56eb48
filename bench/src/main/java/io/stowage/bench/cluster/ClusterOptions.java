package io.stowage.bench.cluster;

import java.util.List;

/**
 * The options of a {@link BenchedCluster}.
 *
 * @param members the number of members, 3 or 5.
 * @param memberOptions additional JVM options for the members.
 */
public record ClusterOptions(int members, List<String> memberOptions) {
    /** Checks the options. */
    public ClusterOptions {
        memberOptions = List.copyOf(memberOptions);
        if (members != 3 && members != 5) {
            throw new IllegalArgumentException("a cluster has 3 or 5 members, not " + members);
        }
    }
}
