package io.stowage.engine.state;

import io.stowage.codecs.AcceptLossDecoder;
import io.stowage.codecs.AcceptTableDecoder;
import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.CheckTableDecoder;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.LeaveOutOfBalanceDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.RemoveChunksDecoder;
import io.stowage.codecs.ReportFindingsDecoder;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.RevokeDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetPoolConfigDecoder;

/**
 * Defines the feature levels, which version the engine's decision rules and storage formats. Replaying a log repeats
 * its decisions, so any change to a released version's decisions, state or replies must apply only from a new level on,
 * and keep the old behaviour below it.
 *
 * <p>The level is part of the state. A log entry raises it, and it is never lowered. The newest level may still change
 * until it is released.
 */
public final class FeatureLevel {
    /** Version 0.1, and the level at which every log starts. */
    public static final int V0_1 = 1;

    /**
     * Version 0.2.
     *
     * <ul>
     *   <li>Thin usage on a tier that a chunk no longer offers shrinks with its reported segments.
     *   <li>A restarted extent manager's first report drops all its earlier reservations, whatever their version.
     *   <li>Keepalives that change nothing get no log entry of their own.
     *   <li>Maintenance, or a mass failure for a configured time, postpones LOST; the full delay starts afterwards.
     *   <li>A moved shard is read from its own chunk.
     *   <li>IP addresses that cannot identify a host are refused.
     *   <li>Duplicate deltas and releases are applied once.
     *   <li>Concurrent reports that do not all fit take turns.
     *   <li>Repositions hold slots if their sender reports their end. Sinks and elevates have quotas.
     *   <li>Nodes with a degraded network are isolated, and capabilities are enabled.
     * </ul>
     */
    public static final int V0_2 = 2;

    /**
     * Version 0.3.
     *
     * <ul>
     *   <li>The rebuild headroom depends on the registered disks rather than their usage or health.
     *   <li>A chunk is identified by the ID on its disk, and a node may change its address.
     *   <li>A chunk whose disk is gone is LOST at once, and one that never sends a keepalive times out.
     *   <li>Capabilities reported by version 0.1 are not enabled, and so lock out no client.
     *   <li>Rebuilding a shard requires k sources.
     *   <li>An unresponsive extent manager's slots expire, and a lowered quota limit applies at once.
     *   <li>A node that placement needs is not isolated.
     *   <li>A rebuilt segment goes to its preferred chunk regardless of load.
     *   <li>One unresponsive node is not a mass failure.
     *   <li>Pools are balanced, and modes depend on usage.
     *   <li>Moves yield to rebuilds, go to the emptiest chunk, and reduce spread only in an evacuation.
     *   <li>A chunk with a degraded disk or link gets a lower weight, and a failing one is emptied.
     * </ul>
     */
    public static final int V0_3 = 3;

    /**
     * Version 0.4.
     *
     * <ul>
     *   <li>Extent managers send spread reports and answer stop checks.
     *   <li>Moves can repair spread. Balance waits for them and for rebuilds.
     *   <li>A drain waits for an unavailable chunk that would preserve the spread, and its preview counts the free
     *       space of each rack and zone.
     *   <li>Preferred zone and spread decide among critical hosts.
     *   <li>A reported extent width counts even if it was never granted.
     *   <li>A failing disk is emptied wherever the spread allows, and the health budget limits how many are emptied at
     *       once. I/O errors lower the score, and a missing measurement does not raise it.
     *   <li>Balance targets respect every width in use, and refusals reveal unreachable ones.
     *   <li>Full chunks free space for a drain, whose feasibility may be unknown.
     *   <li>A reposition of a segment larger than an extent finds any chunk with enough free space.
     *   <li>Reports may list prefetched placements, which have their own accounting term.
     *   <li>The service manager can register nodes and set maintenance, and is notified of maintenance and of a stable
     *       topology.
     * </ul>
     */
    public static final int V0_4 = 4;

    /**
     * Version 0.5.
     *
     * <ul>
     *   <li>The data movement modes depend on a tier's usable space rather than its whole capacity.
     *   <li>Client credentials can be revoked.
     *   <li>Administrative changes are recorded in the audit trail.
     *   <li>A disk with an extended NVMe warning is failing.
     *   <li>A chunk with space for only one segment also frees space for a drain.
     *   <li>A pool name of only spaces is refused, and so is giving a node a new location while the domain table is
     *       full.
     * </ul>
     */
    public static final int V0_5 = 5;

    /**
     * Version 0.6.
     *
     * <ul>
     *   <li>Each extent manager's table is recorded, and an outdated, foreign or empty one is refused.
     *   <li>Unexplained segments block the removal of their chunk, and stop checks that cover it.
     *   <li>On request, a moved replica is read from its own chunk.
     *   <li>The limits are in the log.
     *   <li>A fluctuating thin chunk near its computed target does not restart balance.
     * </ul>
     */
    public static final int V0_6 = 6;

    /**
     * Version 0.7.
     *
     * <ul>
     *   <li>Segments that are missing from the first report after a restart on an unproven table are unexplained.
     *   <li>A leader logs the requests of its TLS clients in batches, and the members number those sessions.
     *   <li>A prefetched placement with several segments on the attached node is rejected once it could be spread.
     *   <li>A failing disk is emptied beside rebuilds that have no destination, and out of an underfilled failure domain.
     * </ul>
     */
    public static final int V0_7 = 7;

    /**
     * Version 0.8.
     *
     * <ul>
     *   <li>A disk without an ID never becomes a claimed chunk.
     *   <li>An empty disk never becomes a chunk that has segments or reservations.
     *   <li>A claimed chunk that never sent a keepalive is removed when a disk without an ID takes its address.
     *   <li>A daemon that registers in the operator's role, as it may over HTTPS, also claims its chunk.
     *   <li>A chunk's unmeasured new thin bytes are capped at its nominal thin bytes plus one extent.
     *   <li>The copies of each node are limited by its link's speed, and by the operator's cap.
     *   <li>A pool's data can be required to survive the loss of a failure domain. Granted layouts are recorded.
     *   <li>A pool can override some cluster settings.
     * </ul>
     */
    public static final int V0_8 = 8;

    /**
     * Version 0.9.
     *
     * <ul>
     *   <li>The state records which settings were set.
     *   <li>The free space of a file system counts once, and a new chunk on tmpfs is refused.
     *   <li>A command with an idempotency key takes effect once. Over HTTPS, a new extent manager needs one to reserve or
     *       release space.
     *   <li>A state that began empty refuses all commands if a disk of an earlier state registers before its first grant.
     *   <li>The first new chunk after the start of a single server skips IDs.
     *   <li>A stop check is refused if extents would fall below their write quorum.
     *   <li>Maintenance starts only after a stop check, and has a deadline.
     *   <li>Each chunk's boot ID is recorded.
     *   <li>A new extent manager needs a table identity and fencing, and a new daemon a stored ID, unless it waives them.
     *   <li>A disk that is only possibly empty does not displace a chunk with segments.
     *   <li>A segment avoids a failure domain whose loss would destroy its extent, also above the high-water mark.
     *   <li>After a restore, reservations wait for every space report, unless {@code RESTORE_WAIT_MS} is set.
     *   <li>An unknown zone or rack is no failure domain, and never replaces a known one. A daemon can correct its own.
     *   <li>{@code MIN_SPREAD = CHUNK} can be set to end when enough nodes have joined.
     * </ul>
     */
    public static final int V0_9 = 9;

    /** The highest level that this build supports. */
    public static final int NEWEST = V0_9;

    private static final int[] RELEASES = {
        version(0, 1),
        version(0, 2),
        version(0, 3),
        version(0, 4),
        version(0, 5),
        version(0, 6),
        version(0, 7),
        version(0, 8),
        version(0, 9)
    };

    private FeatureLevel() {}

    /**
     * Returns the first release that supports a level, as major x 65,536 + minor.
     *
     * @param level from {@link #V0_1} to {@link #NEWEST}.
     */
    public static int release(final int level) {
        return RELEASES[level - 1];
    }

    /**
     * Formats a release number, for example as {@code 0.2}.
     *
     * @param release major x 65,536 + minor.
     */
    public static String releaseText(final int release) {
        return (release >>> Short.SIZE) + "." + (release & 0xFFFF);
    }

    private static int version(final int major, final int minor) {
        return major << Short.SIZE | minor;
    }

    /**
     * Returns the feature level from which cluster members accept a command into their logs. Below it, an older member
     * may not know the command, so all must omit it.
     */
    public static int ofCommand(final int templateId) {
        return switch (templateId) {
            case DiskGoneDecoder.TEMPLATE_ID, LeaveOutOfBalanceDecoder.TEMPLATE_ID, RemoveChunksDecoder.TEMPLATE_ID ->
                V0_3;
            case ReportSpreadDecoder.TEMPLATE_ID, CheckStopDecoder.TEMPLATE_ID -> V0_4;
            case RevokeDecoder.TEMPLATE_ID -> V0_5;
            case CheckTableDecoder.TEMPLATE_ID, ReportFindingsDecoder.TEMPLATE_ID, AcceptTableDecoder.TEMPLATE_ID ->
                V0_6;
            case AcceptLossDecoder.TEMPLATE_ID -> V0_7;
            case SetPoolConfigDecoder.TEMPLATE_ID, ResetPoolConfigDecoder.TEMPLATE_ID -> V0_8;
            default -> V0_1;
        };
    }

    /**
     * Returns the lowest feature level at which a role's permission for a command applies: level 1, unless the
     * permission was added later. Does not check whether the role has it.
     */
    public static int ofPermission(final Role role, final int templateId) {
        return role == Role.SERVICE_MANAGER
                        && (templateId == RegisterNodeDecoder.TEMPLATE_ID
                                || templateId == MaintenanceDecoder.TEMPLATE_ID)
                ? V0_4
                : V0_1;
    }
}
