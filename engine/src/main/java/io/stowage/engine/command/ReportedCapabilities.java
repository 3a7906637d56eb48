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
     * Returns the capability {@code bits} that a client reported, or 0 if it is a version 0.1 client and the feature
     * level is at least 3. Such a client's bits may be arbitrary.
     */
    public static long effective(final CommandContext command, final ClusterTable cluster, final long bits) {
        return cluster.level() >= FeatureLevel.V0_3 && command.version() < FIRST_SCHEMA ? 0 : bits;
    }

    /**
     * Returns whether a daemon's capabilities are still unknown, because an operator sent the command on its behalf
     * with {@code bits} of 0. Always false below feature level 3.
     */
    public static boolean areUnknown(final CommandContext command, final ClusterTable cluster, final long bits) {
        return bits == 0
                && cluster.level() >= FeatureLevel.V0_3
                && command.header().role() == Role.OPERATOR;
    }
}
