package io.stowage.engine.command;

import io.stowage.codecs.Role;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;

/**
 * Decides whether reported capability bits count, depending on their sender. Version 0.1 stored the bits but never
 * enabled any, so its clients may report arbitrary values, which must not enable anything.
 */
public final class ReportedCapabilities {
    /** The schema version of release 0.2, the first that enables capabilities. */
    private static final int FIRST_SCHEMA = 2;

    private ReportedCapabilities() {}

    /**
     * Returns the reported bits that count towards enabling a capability. From feature level 3 on, none count for a
     * version 0.1 client.
     */
    public static long effective(final CommandContext command, final ClusterTable cluster, final long bits) {
        return cluster.level() >= FeatureLevel.V0_3 && command.version() < FIRST_SCHEMA ? 0 : bits;
    }

    /**
     * Returns whether an operator sent the command on a daemon's behalf without naming capabilities. The daemon reports
     * them when it connects.
     */
    public static boolean areUnknown(final CommandContext command, final ClusterTable cluster, final long bits) {
        return bits == 0
                && cluster.level() >= FeatureLevel.V0_3
                && command.header().role() == Role.OPERATOR;
    }
}
