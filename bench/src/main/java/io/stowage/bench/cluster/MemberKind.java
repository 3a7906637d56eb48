package io.stowage.bench.cluster;

import java.util.Locale;

/** The service that a benchmark cluster runs. */
public enum MemberKind {
    /** Members of Stowage. */
    STOWAGE,

    /** The baseline: an Aeron Cluster service that only replies. */
    ECHO;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
