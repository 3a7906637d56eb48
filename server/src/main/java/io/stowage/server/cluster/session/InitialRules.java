package io.stowage.server.cluster.session;

import io.stowage.engine.state.LoggedLimits;

/** The feature level and the limits with which a new cluster starts. */
public record InitialRules(int level, LoggedLimits limits) {
    /** Returns the rules that suit both members. */
    public InitialRules min(final InitialRules other) {
        return new InitialRules(Math.min(level, other.level), limits.min(other.limits));
    }
}
