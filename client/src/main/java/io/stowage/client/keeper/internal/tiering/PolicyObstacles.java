package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.space.SpaceClass;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Provision;
import java.util.EnumSet;
import java.util.Set;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Counts, for health findings, the extents whose policies cannot be applied. A feature level that is too low and the
 * lack of {@link TieredDisks} also go to the error handler, once each, because the server shows no finding at a low level.
 */
@SuppressWarnings("doclint:missing")
public final class PolicyObstacles {
    private static final int DEFAULT_POOL = 1;

    private final DiskAccess disks;
    private final KeeperSettings settings;
    private final CallDispatcher calls;
    private final ConversionRetries retries;
    private final LongHashSet needFeatureLevel = new LongHashSet();
    private final LongHashSet needConversions = new LongHashSet();
    private final LongHashSet needLocation = new LongHashSet();
    private final LongHashSet needRedundancy = new LongHashSet();
    private final LongHashSet needNewExtent = new LongHashSet();
    private final LongHashSet needLowerRule = new LongHashSet();
    private final Set<PolicyObstacle> warned = EnumSet.noneOf(PolicyObstacle.class);
    private @Nullable ManagerProtocol session;

    public PolicyObstacles(
            final DiskAccess disks,
            final KeeperSettings settings,
            final CallDispatcher calls,
            final ConversionRetries retries) {
        this.disks = disks;
        this.settings = settings;
        this.calls = calls;
        this.retries = retries;
    }

    public void attach(final ManagerProtocol protocol) {
        session = protocol;
    }

    private boolean isLevelTooLow() {
        return session != null && !session.hasFailureDomains();
    }

    /**
     * Updates whether an extent counts, for health findings, as having a policy that cannot be applied: because the
     * cluster's feature level is below 4, or because the application lacks {@link TieredDisks}. Each cause goes to the
     * error handler only once.
     *
     * @param converts whether the policy calls for another tier or space class, now or once the extent is idle.
     */
    void review(final long id, final ExtentPolicy policy, final boolean converts) {
        final boolean hasEffect = converts
                || policy.attachedNode() != 0
                || policy.preferredZone() != 0
                || (policy.performance() != null && policy.capacity() != null);
        if (update(needFeatureLevel, id, hasEffect && isLevelTooLow())) {
            warn(
                    PolicyObstacle.FEATURE_LEVEL,
                    id,
                    "requires feature level 4; upgrade the servers, and check upgrade.level");
        }
        if (update(needConversions, id, converts && !disks.isTiered())) {
            warn(
                    PolicyObstacle.NO_CONVERSIONS,
                    id,
                    "requires conversions, which the disks do not offer; implement TieredDisks");
        }
    }

    /**
     * Updates whether an extent's policy names a node or zone that has no chunk. The error handler is called when there
     * was no such extent before.
     *
     * @param known the requested policy without such a node or zone.
     */
    void reviewLocation(final long id, final ExtentPolicy requested, final ExtentPolicy known) {
        final boolean lacksNode = requested.attachedNode() != known.attachedNode();
        // Below feature level 4, the keeper may not know the zones.
        final boolean lacksZone = requested.preferredZone() != known.preferredZone() && !isLevelTooLow();
        if (update(needLocation, id, lacksNode || lacksZone) && needLocation.size() == 1) {
            final String location =
                    lacksNode ? "node " + requested.attachedNode() : "zone " + requested.preferredZone();
            reportError(id, "names " + location + ", which does not exist or has no chunk; change the policy");
        }
    }

    /** Updates whether an extent's policy has another replica count or erasure code that the keeper will not apply. */
    void reviewRedundancy(final long id, final @Nullable Extent extent, final ExtentPolicy policy) {
        final ExtentKind wanted =
                extent == null ? null : Extents.kindIn(policy, extent.kind().tier());
        final boolean isIgnored = extent != null
                && wanted != null
                && (wanted.dataShards() != extent.kind().dataShards()
                        || (wanted.segments() != extent.kind().segments()
                                && (wanted.dataShards() > 0 || !settings.appliesReplicaCounts)));
        if (update(needRedundancy, id, isIgnored)) {
            warn(
                    PolicyObstacle.REDUNDANCY,
                    id,
                    "has another erasure code, which only a change of tier applies, or another replica count, which needs Context.applyReplicaCounts");
        }
    }

    /**
     * Updates whether an extent's policy asks for a change that no conversion makes.
     *
     * @param pool the pool of its chunks, or 0 if that is not known yet.
     */
    void reviewFixedProperties(
            final long id, final @Nullable Extent extent, final ExtentPolicy policy, final int pool) {
        final String wish = extent == null ? "" : fixedProperty(extent.kind(), policy, pool);
        if (update(needNewExtent, id, !wish.isEmpty())) {
            warn(PolicyObstacle.FIXED_PROPERTY, id, "asks for " + wish + ", which only new extents get");
        }
    }

    private static String fixedProperty(final ExtentKind kind, final ExtentPolicy policy, final int pool) {
        final ExtentKind any = policy.capacity() != null ? policy.capacity() : policy.performance();
        if (any != null && pool != 0 && (any.pool() | kind.pool()) != 0 && Math.max(DEFAULT_POOL, any.pool()) != pool) {
            return "another pool";
        }
        final ExtentKind wanted = Extents.kindIn(policy, kind.tier());
        if (wanted == null || wanted.dataShards() != kind.dataShards()) {
            return "";
        } else if (wanted.segmentBytes() != kind.segmentBytes()) {
            return "another segment size";
        }
        return isThin(kind) && !isThin(wanted) ? "thick provisioning" : "";
    }

    private static boolean isThin(final ExtentKind kind) {
        return SpaceClass.provision(kind.spaceClass()) == Provision.THIN;
    }

    /** Updates whether an extent keeps a second replica against its policy, because its pool has a survival rule. */
    void reviewSurvivalRule(final long id, final boolean isHeld) {
        if (update(needLowerRule, id, isHeld)) {
            warn(
                    PolicyObstacle.SURVIVAL_RULE,
                    id,
                    "asks for a single replica, which SURVIVE_LOSS_OF forbids in its pool; the extent keeps two");
        }
    }

    /**
     * Adds {@code id} to the set if {@code isMember}, and otherwise removes it. Returns true only if it was newly
     * added.
     */
    private static boolean update(final LongHashSet extents, final long id, final boolean isMember) {
        if (!isMember) {
            extents.remove(id);
        }
        return isMember && extents.add(id);
    }

    private void warn(final PolicyObstacle obstacle, final long id, final String text) {
        if (warned.add(obstacle)) {
            reportError(id, text);
        }
    }

    private void reportError(final long id, final String text) {
        calls.reportError(new StowageException("the policy of extent " + id + ' ' + text));
    }

    /**
     * Sets in the heartbeat the first reason, in enum order, why extent policies cannot be applied, and the number of
     * extents affected; {@code NONE} if there is none.
     */
    public void report(final ManagerProtocol protocol) {
        for (final PolicyObstacle obstacle : PolicyObstacle.values()) {
            final int extents = switch (obstacle) {
                case FEATURE_LEVEL -> isLevelTooLow() ? needFeatureLevel.size() : 0;
                case NO_CONVERSIONS -> needConversions.size();
                case UNKNOWN_LOCATION -> needLocation.size();
                case REDUNDANCY -> needRedundancy.size();
                case FIXED_PROPERTY -> needNewExtent.size();
                case SURVIVAL_RULE -> needLowerRule.size() + retries.blockedBy(obstacle);
                default -> retries.blockedBy(obstacle);
            };
            if (extents > 0) {
                protocol.policyObstacle(obstacle, extents);
                return;
            }
        }
        protocol.policyObstacle(PolicyObstacle.NONE, 0);
    }
}
