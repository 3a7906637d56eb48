package io.stowage.server.cluster.agreement;

import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotStore;
import java.util.Objects;
import org.agrona.IoUtil;
import org.slf4j.LoggerFactory;

/**
 * Tracks the limits with which a member applies the log: those in the log or, below feature level 6, those that the
 * data directory was written with. The configured table limits only size the memory. Confined to the service thread.
 */
public final class MemberLimits {
    private final ClusterMemberContext ctx;
    private final Engine engine;
    private final SnapshotStore store;
    private final LoggedLimits initial;
    private LoggedLimits inEffect;
    private boolean hasWarned;

    /** Prepares an engine for a data directory whose mark file has the feature level {@code level}. */
    public MemberLimits(final ClusterMemberContext ctx, final Engine engine, final int level) {
        this.ctx = ctx;
        this.engine = engine;
        store = new SnapshotStore(ctx.directory());
        final Limits recorded = Objects.requireNonNullElse(LimitsFile.read(ctx.directory()), ctx.limits());
        // Below level 6, an earlier release may have run here since the initial limits were recorded.
        final Limits tables = level < FeatureLevel.V0_6 ? recorded : store.initialLimits(recorded);
        if (!tables.equals(store.initialLimits(ctx.limits()))) {
            store.recordInitialLimits(tables);
        }
        engine.assumeLimits(tables, false);
        initial = ctx.configuredLimits().withTables(tables);
        inEffect = initial;
    }

    public LoggedLimits inEffect() {
        return inEffect;
    }

    /** Returns the hash of the settings that must be the same on all members at this point of the log. */
    public long rulesHash() {
        return engine.loggedLimits() == null ? ctx.rulesHash(initial) : ctx.rulesHash();
    }

    /** Takes over the limits of a state that was just loaded, started or raised, or throws if they do not fit. */
    public void refresh() {
        final LoggedLimits logged = engine.loggedLimits();
        inEffect = logged == null ? inEffect : logged;
        final String tooLow = LimitsFile.difference(inEffect.tables().max(ctx.limits()), ctx.limits());
        if (!tooLow.isEmpty()) {
            store.recordInitialLimits(initial.tables());
            LimitsFile.write(ctx.directory(), inEffect.tables().max(ctx.limits()));
            throw new ServerException(
                    "the cluster enforces " + tooLow + "; start this member again, and it uses those limits");
        }
        LimitsFile.write(ctx.directory(), logged == null ? initial.tables() : ctx.limits());
    }

    /** Returns the limits that follow from a proposal in the log. Throws if the log so far was replayed with others. */
    public LoggedLimits accept(final LoggedLimits proposed) {
        if (engine.loggedLimits() == null && !proposed.tables().equals(initial.tables())) {
            store.recordInitialLimits(proposed.tables());
            LimitsFile.write(ctx.directory(), proposed.tables());
            throw new ServerException(
                    "the log was written with " + LimitsFile.difference(proposed.tables(), initial.tables())
                            + "; start this member again, and it replays the log with those limits");
        }

        return proposed.withTables(proposed.tables().max(inEffect.tables()));
    }

    /**
     * Follows the command size and operator permission of a leader below feature level 6. Only their hash is logged, so
     * this tries the configured size and every power of two.
     */
    public void follow(final long leaderHash) {
        inEffect = initial;
        for (int shift = 0; shift < Integer.SIZE - 1; shift++) {
            for (final boolean mayAct : new boolean[] {true, false}) {
                final int bytes = shift == 0 ? initial.maxCommandBytes() : 1 << shift;
                final LoggedLimits candidate = new LoggedLimits(initial.tables(), bytes, mayAct);
                if (ctx.rulesHash(candidate) == leaderHash) {
                    inEffect = candidate;
                    return;
                }
            }
        }
    }

    /** Warns once about another member's settings, because without a majority for either side no member stops. */
    void compare(final long otherHash) {
        if (!hasWarned && otherHash != ctx.rulesHash() && otherHash != ctx.rulesHash(initial)) {
            hasWarned = true;
            LoggerFactory.getLogger(MemberLimits.class).warn("members have reported different {}", sharedSettings());
        }
    }

    private String sharedSettings() {
        final String limits =
                "limits.* (in limits.conf), server.max-command-bytes, session.operator-may-act-for-others, ";
        return (engine.loggedLimits() == null ? limits : "") + "cluster.hash-interval-bytes or cluster.members";
    }

    /** Returns the exception with which to stop, and forgets the assumed limits, so that corrected ones apply. */
    ServerException onSettingsDiffer() {
        if (engine.loggedLimits() == null) {
            IoUtil.deleteIfExists(LimitsFile.of(ctx.directory()).toFile());
        }
        return new ServerException("this member's settings differ from the majority's: copy " + sharedSettings());
    }
}
