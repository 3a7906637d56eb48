package io.stowage.engine.state;

import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.LeaveOutOfBalanceDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.RemoveChunksDecoder;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.codecs.Role;

/**
 * By which rules a log is decided. A log decides again whenever it is replayed: code that decides otherwise than a released version, changes state
 * that it left alone, or answers otherwise, does so from its own level on and keeps the old way below.
 *
 * <p>The level is a part of the state. An entry of the log raises it, nothing lowers it. The newest one may still change as long as no released version
 * knows it.
 */
public final class RulesLevel {
    /** Version 0.1. A log that names no level has this one. */
    public static final int V0_1 = 1;

    /**
     * Version 0.2. What is counted of thin segments in a tier that a chunk no longer offers goes with them. The first report of a restarted extent manager settles all that it had reserved before,
     * whatever the space version. Keepalives that change nothing are no entries of their own. What is silent in maintenance, or together with many others for less than a configured time,
     * is not LOST, and gets its own delay afterwards. A shard is moved by reading it. Addresses of nobody are refused. A delta or give-back that comes again is not
     * counted again. Reports that do not fit side by side take turns. Repositions whose sender tells when they end hold slots, and what needs no reservation has quotas. Nodes
     * are isolated for a poor network, and capabilities are enabled.
     */
    public static final int V0_2 = 2;

    /**
     * Version 0.3. New data is refused for a rebuild at a bound that follows from registered disks alone. A chunk is known by the id on its disk, and a node may change its address.
     * A chunk whose disk is gone is LOST at once, and one that was never heard from falls silent. Capabilities that 0.1 only wrote down shut nobody out.
     * A shard is not rebuilt from fewer than k others. A silent extent manager's slots come back, and a lowered limit of commands holds at once. No node is isolated that
     * cannot be spared. A rebuilt segment goes to the chunk that it prefers, whatever its load. One silent node is no mass failure.
     * Pools are balanced, and modes follow the load. A move comes after every rebuild, goes to the emptiest chunk, and never lowers the spread unless its chunk leaves.
     * A chunk with a poor disk or link has a lower weight, and one that fails is emptied.
     */
    public static final int V0_3 = 3;

    /**
     * Version 0.4. Extent managers report what their extents survive, and answer stop checks. Moves may have the goal of a better spread. Balance waits for
     * rebuilds and for such moves.
     * A drain waits for an unavailable chunk that would keep the spread, and its preview counts the free space of each rack and zone. Zone and
     * spread decide among critical hosts. A reported extent width counts although it was never granted.
     * A failing disk is emptied wherever the spread allows, and the health budget limits how many are at once. I/O errors count, a missing measurement does not.
     * Targets respect every width in use, and balance learns from refusals which it cannot reach. Full chunks free space for a drain, whose feasibility may be unknown.
     * A reposition of a segment larger than an extent finds any chunk with enough free space.
     * Reports may count prefetched placements, as a term of their own.
     * The service manager registers nodes and sets maintenance, and is notified of maintenance and of a stable topology.
     */
    public static final int V0_4 = 4;

    /**
     * Version 0.5. The modes follow the usable space. A chunk with space for only one segment frees space for a drain too.
     * A pool name of spaces is refused, and so is placing a node while the domain table is full.
     */
    public static final int V0_5 = 5;

    /** The newest level that this program knows. */
    public static final int NEWEST = V0_5;

    private static final int[] RELEASES = {version(0, 1), version(0, 2), version(0, 3), version(0, 4), version(0, 5)};

    private RulesLevel() {}

    /**
     * The first version that knows a level.
     *
     * @param level from {@link #V0_1} to {@link #NEWEST}.
     * @return major x 65,536 + minor.
     */
    public static int release(final int level) {
        return RELEASES[level - 1];
    }

    /**
     * A version as people write it.
     *
     * @param release major x 65,536 + minor.
     * @return as in {@code 0.2}.
     */
    public static String releaseText(final int release) {
        return (release >>> Short.SIZE) + "." + (release & 0xFFFF);
    }

    private static int version(final int major, final int minor) {
        return major << Short.SIZE | minor;
    }

    /**
     * The level from which on a member of a cluster takes a command into its log. Below it an older member may be among them, which does not know the command:
     * all have to leave it out alike.
     */
    public static int ofCommand(final int templateId) {
        return switch (templateId) {
            case DiskGoneDecoder.TEMPLATE_ID, LeaveOutOfBalanceDecoder.TEMPLATE_ID, RemoveChunksDecoder.TEMPLATE_ID ->
                V0_3;
            case ReportSpreadDecoder.TEMPLATE_ID, CheckStopDecoder.TEMPLATE_ID -> V0_4;
            default -> V0_1;
        };
    }

    /** The level from which a member accepts a command from a role. Below it, an older member would refuse the command as not authorised. */
    public static int ofPermission(final Role role, final int templateId) {
        return role == Role.SERVICE_MANAGER
                        && (templateId == RegisterNodeDecoder.TEMPLATE_ID
                                || templateId == MaintenanceDecoder.TEMPLATE_ID)
                ? V0_4
                : V0_1;
    }
}
