package io.stowage.server.cluster.service;

import io.aeron.cluster.service.Cluster;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.agreement.MemberLimits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.session.ClusterHandshake;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.InitialRules;
import io.stowage.server.cluster.session.Principal;
import io.stowage.server.host.FeatureLevelUpgrade;
import io.stowage.server.host.NewChunkIds;
import io.stowage.server.ingress.RequestValidator;
import io.stowage.server.session.Authorisation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member at the feature level and the limits that the log prescribes, from the cluster's first entry on. Confined
 * to the service thread.
 */
final class ClusterRules {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterRules.class);

    private final ClusterMemberContext ctx;
    private final MemberHost host;
    private final Engine engine;
    private final MemberLimits limits;
    private final FeatureLevelUpgrade upgrade;
    private final TermLogger termLogger;
    private final Cluster cluster;
    private final ClusterReplies replies;
    private final EntryApplier entries;
    private final RequestValidator validator;
    private @Nullable ClusterHandshake handshake;

    ClusterRules(
            final ClusterMemberContext ctx,
            final MemberHost host,
            final Engine engine,
            final MemberLimits limits,
            final FeatureLevelUpgrade upgrade,
            final TermLogger termLogger,
            final Cluster cluster,
            final ClusterReplies replies,
            final EntryApplier entries) {
        this.ctx = ctx;
        this.host = host;
        this.engine = engine;
        this.limits = limits;
        this.upgrade = upgrade;
        this.termLogger = termLogger;
        this.cluster = cluster;
        this.replies = replies;
        this.entries = entries;
        this.validator = new RequestValidator(
                        Authorisation.ofMember(ctx.sessions().operatorMayActForOthers()),
                        ctx.clusterId().getMostSignificantBits(),
                        ctx.clusterId().getLeastSignificantBits(),
                        ctx.maxCommandBytes())
                .atLevel(engine::level);
    }

    /** Returns the validator that enforces the current rules. */
    RequestValidator validator() {
        return validator;
    }

    /** Returns the handshake that reports the current limits to a client. */
    ClusterHandshake handshake() {
        return Objects.requireNonNull(handshake, "the cluster has no state yet");
    }

    /** Applies the members' agreement on a feature level and limits. Null keeps the limits. */
    void onAgreement(final int level, final int release, final @Nullable LoggedLimits proposed, final long timestamp) {
        raise(level, release, proposed != null ? limits.accept(proposed) : limits.inEffect(), timestamp);
    }

    /** Creates the cluster's state from its first session, and so before any command. */
    void startCluster(final Principal first, final long timestamp) {
        final InitialRules initial = first.initialRules();
        entries.applyOwn(
                timestamp, entries.hostFrames().clusterStart(first.clusterHigh(), first.clusterLow(), first.seed()));
        if (initial == null) {
            refreshLimits();
        } else {
            // A later release's level stops this member at the leader's message below, which names that release.
            final int level = Math.min(initial.level(), FeatureLevel.NEWEST);
            raise(level, FeatureLevel.release(level), initial.limits(), timestamp);
            if (level >= FeatureLevel.V0_9) {
                entries.applyOwn(timestamp, entries.hostFrames().serverStart(0));
            }
            if (replies.isLeading()) {
                // A member that joins late and lacks this level stops at this message.
                host.hashPublisher().raiseLevel(engine.level(), initial.limits());
            }
        }
    }

    private void raise(final int level, final int release, final LoggedLimits next, final long timestamp) {
        if (upgrade.raise(level, release, raiseEntry(timestamp, next))) {
            termLogger.onFeatureLevel(level);
        } else if (level >= FeatureLevel.V0_6 && !next.equals(engine.loggedLimits())) {
            raiseEntry(timestamp, next).write(level, release);
            if (ctx.snapshots().isOn()) {
                // A new member does not know the limits of entries below level 6, so it must start after them.
                // Followers ask too, in case the leader fails first.
                host.status().storage.requestSnapshotAfter(cluster.logPosition());
            }
        }
    }

    private FeatureLevelUpgrade.Entry raiseEntry(final long timestamp, final LoggedLimits next) {
        return (level, release) -> {
            entries.applyOwn(timestamp, entries.hostFrames().raiseLevel(level, release, next));
            refreshLimits();
        };
    }

    void refreshLimits() {
        limits.refresh();
        LOGGER.info("from position {}, the cluster enforces {}", engine.position(), engine.limits());
        validator.enforce(limits.inEffect());
        final int maxBytes = Math.min(
                Math.min(ctx.maxCommandBytes(), limits.inEffect().maxCommandBytes()),
                ctx.log().maxMessageBytes());
        handshake = new ClusterHandshake(ctx.clusterId(), ctx.sessions(), ctx.memberId(), maxBytes, replies);
        if (engine.level() >= FeatureLevel.V0_7) {
            host.relay().enable(maxBytes);
        }
    }

    void followLeader(final Principal principal) {
        if (engine.loggedLimits() == null) {
            limits.follow(principal.rulesHash());
            validator.enforce(limits.inEffect());
        }
    }

    /**
     * Raises the next chunk ID, to skip any that the original server may have assigned after its state was copied.
     * First raises the feature level as far as the upgrade policy allows, and skips no IDs if it stays below 3. This
     * bypasses the replicated log, which is safe because this member runs alone and the others start from its next
     * snapshot.
     */
    void raiseChunkIds() {
        if (upgrade.raiseStandalone(raiseEntry(engine.timestampMs(), limits.inEffect())) >= FeatureLevel.V0_3) {
            final long first = NewChunkIds.first(
                    engine, ctx.journal().epochClock().time(), ctx.sessions().random());
            entries.applyOwn(engine.timestampMs(), entries.hostFrames().raiseChunkIds(first));
        }
    }
}
