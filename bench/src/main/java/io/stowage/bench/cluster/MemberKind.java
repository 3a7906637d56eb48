package io.stowage.bench.cluster;

import java.util.Locale;

/** What a cluster is made of. */
public enum MemberKind {
    /** Members of Stowage. */
    STOWAGE,

    /** The floor: a service of Aeron Cluster that answers and does nothing else. */
    ECHO;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
