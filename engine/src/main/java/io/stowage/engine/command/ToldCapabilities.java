package io.stowage.engine.command;

import io.stowage.codecs.Role;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.RulesLevel;

/**
 * What capabilities count for, by who tells them. Version 0.1 wrote them down and never enabled any, so that its programs told what they liked, side by side. What they tell enables
 * nothing.
 */
public final class ToldCapabilities {
    /** Of the messages of version 0.2, the first one that enables capabilities. */
    private static final int FIRST_SCHEMA = 2;

    private ToldCapabilities() {}

    /** Those that may be enabled once all others have them too: bits. */
    public static long counting(final CommandContext command, final ClusterTable cluster, final long bits) {
        return cluster.level() >= RulesLevel.V0_3 && command.version() < FIRST_SCHEMA ? 0 : bits;
    }

    /**
     * Whether this is an operator who speaks for a daemon without knowing its software. The daemon tells by itself when it comes.
     */
    public static boolean areUnknown(final CommandContext command, final ClusterTable cluster, final long bits) {
        return bits == 0
                && cluster.level() >= RulesLevel.V0_3
                && command.header().role() == Role.OPERATOR;
    }
}
