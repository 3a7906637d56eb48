package io.stowage.engine.slots;

import static io.stowage.engine.state.RebuildObservations.NEVER;

import io.stowage.codecs.CopyLimitKind;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.RebuildLimit;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.CopyDirection;
import io.stowage.engine.state.CopyLimit;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Missing;
import io.stowage.engine.state.NodeCopyLimits;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RebuildObservations;
import io.stowage.engine.state.RebuildObservations.Observed;
import io.stowage.engine.state.RepositionTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;

/**
 * Finds what limits each extent manager's rebuild, from the answers to its requests and from its heartbeats. The result
 * is only shown to operators.
 */
public final class RebuildWatch {
    /** How long a refusal explains a backlog. The SDKs repeat refused requests every second. */
    private static final long RECENT_MS = 15_000;

    /** The age at which the older grants begin to count less, so that their rate follows changes. */
    private static final long RATE_WINDOW_MS = 240_000;

    /** The fewest grants from which older ones are discounted. A slow rebuild needs a longer window. */
    private static final long RATE_WINDOW_GRANTS = 16;

    /** Copies have stalled if none has finished for this long, and for this many times their usual duration. */
    private static final long MIN_STALL_MS = 20_000;

    private static final long STALL_FACTOR = 4;

    private static final RebuildLimit[] SERVER_LIMITS = {
        RebuildLimit.DISK_SLOTS, RebuildLimit.NODE_LINK, RebuildLimit.RATE_CAP
    };

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final ExtentManagerTable ems;
    private final RepositionTable running;
    private final NodeCopyLimits nodeLimits;
    private final RebuildObservations observations;

    public RebuildWatch(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        nodes = tables.nodes;
        ems = tables.ems;
        running = tables.repositions;
        nodeLimits = tables.copyLimits;
        observations = tables.rebuilds;
    }

    /** Notes that a rebuild was granted. Without slots, the engine does not know how long its copy runs. */
    public void onGranted(final int em, final boolean takesSlots) {
        final Observed seen = observations.of(em);
        seen.takesSlots = takesSlots;
        seen.grants++;
    }

    /** Notes that a rebuild of this urgency was refused for lack of a slot, and that {@code chunk} was one without. */
    public void onNoSlot(
            final int em, final int chunk, final CopyDirection direction, final int urgency, final long timestampMs) {
        final int node = chunks.node(chunk);
        final CopyLimit ofNode = nodeLimits.refusing(node, direction, urgency);
        final RebuildLimit cause = ofNode == CopyLimit.NONE
                ? RebuildLimit.DISK_SLOTS
                : ofNode == CopyLimit.CAP ? RebuildLimit.RATE_CAP : RebuildLimit.NODE_LINK;
        final Observed seen = observations.of(em);
        seen.slotRefusedAtMs = activeMs(timestampMs);
        seen.refusingNodes[cause.ordinal()] = nodes.id(node);
        if (seen.refusals[cause.ordinal()] < Integer.MAX_VALUE) {
            seen.refusals[cause.ordinal()]++;
        }
    }

    /** Notes that a rebuild was refused for lack of space, a domain or a source. */
    public void onNoPlacement(final int em, final long timestampMs) {
        observations.of(em).spaceRefusedAtMs = activeMs(timestampMs);
    }

    /** Updates the extent manager's limit. The heartbeat's counts of missing segments must have been stored. */
    public void onHeartbeat(final int em, final EmHeartbeatDecoder heartbeat, final long timestampMs) {
        final long nowMs = activeMs(timestampMs);
        final Observed seen = observations.of(em);
        seen.copyLimit = orZero(heartbeat.copyLimit());
        weighRefusals(seen);
        seen.limit = isStalled(em, seen, nowMs) ? RebuildLimit.STALLED : limitOf(em, seen, heartbeat, nowMs);
        if (!isHeldBack(seen.limit)) {
            seen.heldBackSinceMs = NEVER;
        } else if (seen.heldBackSinceMs == NEVER) {
            seen.heldBackSinceMs = nowMs;
        }
        measureGrants(seen, nowMs);
    }

    private boolean isStalled(final int em, final Observed seen, final long nowMs) {
        // More copies are no progress: a keeper starts further ones beside those that hang.
        if (seen.missing != missing(em) || seen.copies == 0 || running.countOf(em) < seen.copies) {
            seen.unchangedSinceMs = nowMs;
        }
        seen.missing = missing(em);
        seen.copies = running.countOf(em);
        return seen.missing > 0
                && seen.copies > 0
                && cluster.repositionMs() > 0
                && nowMs - seen.unchangedSinceMs > Math.max(MIN_STALL_MS, STALL_FACTOR * cluster.repositionMs());
    }

    private static void weighRefusals(final Observed seen) {
        int most = 0;
        for (final RebuildLimit cause : SERVER_LIMITS) {
            final int refusals = seen.refusals[cause.ordinal()];
            if (refusals > most) {
                most = refusals;
                seen.refusedBy = cause;
            }
            seen.refusals[cause.ordinal()] = refusals / 2;
        }
    }

    private RebuildLimit limitOf(
            final int em, final Observed seen, final EmHeartbeatDecoder heartbeat, final long nowMs) {
        final long copies = running.countOf(em);
        final long unplaced = ems.missing(em, Missing.FOR_SPACE);
        final long postponed = postponed(heartbeat);
        if (missing(em) - unplaced - postponed - copies <= 0) {
            if (unplaced > 0) {
                return RebuildLimit.SPACE;
            }
            return postponed > 0 && missing(em) > copies ? RebuildLimit.POSTPONED : RebuildLimit.NONE;
        }
        final RebuildLimit own = ownLimit(heartbeat.copyLimitKind());
        if (own == RebuildLimit.COPY_LIMIT && copies > 0 && copies >= seen.copyLimit) {
            return own;
        }
        if (isRecent(seen.slotRefusedAtMs, nowMs)) {
            return seen.refusedBy;
        }
        // Half of the limit suffices, because a heartbeat may arrive between the end of copies and the next request.
        if (copies > 0 && own != RebuildLimit.NOT_REQUESTED && 2 * copies >= seen.copyLimit) {
            return own;
        }
        if (isRecent(seen.spaceRefusedAtMs, nowMs)) {
            return RebuildLimit.SPACE;
        }
        if (!seen.takesSlots) {
            return RebuildLimit.UNDETERMINED;
        }
        // A client may wait for an event instead of repeating its request.
        return ems.missing(em, Missing.FOR_SLOT) > 0 ? seen.refusedBy : RebuildLimit.NOT_REQUESTED;
    }

    private long missing(final int em) {
        return (long) ems.missing(em, Missing.AT_RISK)
                + ems.missing(em, Missing.ONE_LEFT)
                + ems.missing(em, Missing.MORE_LEFT);
    }

    /** A client that does not count its postponed rebuilds is assumed to postpone those whose copies keep failing. */
    private static long postponed(final EmHeartbeatDecoder heartbeat) {
        return heartbeat.postponed() == EmHeartbeatDecoder.postponedNullValue()
                ? orZero(heartbeat.failingSegments())
                : heartbeat.postponed();
    }

    private static RebuildLimit ownLimit(final CopyLimitKind kind) {
        return switch (kind) {
            case UNLIMITED -> RebuildLimit.NOT_REQUESTED;
            case FIXED -> RebuildLimit.COPY_LIMIT;
            case ADAPTIVE -> RebuildLimit.COPY_PACE;
            default -> RebuildLimit.LIKELY_COPY_LIMIT;
        };
    }

    /**
     * Returns whether the extent manager itself holds back its rebuild. An adaptive limit does not count: it leaves slots
     * unused only because more copies were not faster.
     */
    public static boolean isHeldBack(final RebuildLimit limit) {
        return limit == RebuildLimit.COPY_LIMIT
                || limit == RebuildLimit.LIKELY_COPY_LIMIT
                || limit == RebuildLimit.NOT_REQUESTED;
    }

    /**
     * Counts grants only while the server limits them, and under unchanged settings. The first grants of a rebuild fill
     * empty slots, and would overstate the rate.
     */
    private void measureGrants(final Observed seen, final long nowMs) {
        final long slotsFingerprint = config.fingerprint(Setting.REPOSITION_LIMIT_PER_CHUNK);
        final long capBytesPerSecond = nodeLimits.capBytesPerSecond();
        final boolean isSameSettings =
                slotsFingerprint == seen.slotsFingerprint && capBytesPerSecond == seen.capBytesPerSecond;
        seen.slotsFingerprint = slotsFingerprint;
        seen.capBytesPerSecond = capBytesPerSecond;
        if (!isSameSettings || !isRecent(seen.slotRefusedAtMs, nowMs)) {
            seen.grantsSinceMs = NEVER;
        } else if (seen.grantsSinceMs == NEVER) {
            seen.grantsSinceMs = nowMs;
            seen.grants = 0;
        } else if (nowMs - seen.grantsSinceMs > RATE_WINDOW_MS && seen.grants >= RATE_WINDOW_GRANTS) {
            seen.grantsSinceMs += (nowMs - seen.grantsSinceMs) / 2;
            seen.grants /= 2;
        }
    }

    private static boolean isRecent(final long atMs, final long nowMs) {
        return atMs != NEVER && nowMs - atMs <= RECENT_MS;
    }

    private long activeMs(final long timestampMs) {
        return timestampMs - cluster.pausedMs();
    }

    private static long orZero(final long optionalCount) {
        return optionalCount == EmHeartbeatDecoder.copyLimitNullValue() ? 0 : optionalCount;
    }
}
