package io.stowage.engine.chunk;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Health;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.command.ReportedCapabilities;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Claim;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;

/**
 * Handles a chunk's keepalive: stores its measurements and replies with a fence, the log position that the chunk echoes
 * to date its next measurement. The whole message is validated before anything changes.
 */
public final class KeepAliveCommand {
    /** The packet loss at or above which a network path counts as degraded. */
    private static final int DEGRADED_LOSS_PER_MILLE = 100;

    private static final long UNREACHABLE = KeepAliveDecoder.PeersDecoder.roundTripMicrosMaxValue();

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final SafetyVersion safety;
    private final ChunkStates states;
    private final SpaceAccounting accounting;
    private final CandidateIndex candidates;
    private final NodeHealthTable paths;
    private final DiskTelemetry disk;
    private final SharedFileSystems fileSystems;
    private final Troubles faults;
    private final Replies replies;
    private final KeepAliveDecoder keepAlive = new KeepAliveDecoder();
    private final KeepAliveReplyEncoder reply = new KeepAliveReplyEncoder();

    public KeepAliveCommand(
            final Tables tables,
            final ChunkStates states,
            final SpaceAccounting accounting,
            final CandidateIndex candidates,
            final Replies replies) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        safety = tables.safety;
        paths = tables.nodeHealth;
        faults = tables.faults;
        disk = new DiskTelemetry(tables);
        fileSystems = new SharedFileSystems(tables, accounting, candidates);
        this.states = states;
        this.accounting = accounting;
        this.candidates = candidates;
        this.replies = replies;
    }

    /** Validates a chunk's keepalive, stores its measurements and replies. */
    public void keepAlive(final CommandContext command) {
        wrap(command);
        final int chunk = chunks.findById((int) keepAlive.chunk());
        final long incarnation = command.header().incarnation();
        if (chunk == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, keepAlive.chunk());
        } else if (incarnation < 1) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, incarnation);
        } else if (incarnation < chunks.incarnation(chunk)) {
            replies.send(
                    command, ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, chunks.incarnation(chunk), incarnation);
        } else if (chunks.port(chunk) == ChunkLocations.NO_PORT || !Claim.admits(chunks.claim(chunk), incarnation)) {
            // The disk's location is unconfirmed. This reply makes every client register again, which confirms it.
            replies.send(command, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, keepAlive.chunk());
        } else if (isSuperseded(command, chunk)) {
            // An outdated measurement from an older session could understate the usage.
            replies.send(
                    command,
                    ResultCode.FENCED,
                    Reason.SESSION_SUPERSEDED,
                    accounting.measurementSession(chunk),
                    command.sessionId());
        } else if (keepAlive.fence() > chunks.ackedPosition(chunk)) {
            replies.send(
                    command,
                    ResultCode.MALFORMED,
                    Reason.FENCE_FROM_THE_FUTURE,
                    chunks.ackedPosition(chunk),
                    keepAlive.fence());
        } else if (fileSystems.isNewInMemory(keepAlive, chunk)) {
            replies.send(command, ResultCode.CONFLICT, Reason.IN_MEMORY, 0, 0);
        } else if (isWellFormed(command)) {
            reply(command, chunk, apply(command, chunk), command.position());
        }
    }

    private boolean isSuperseded(final CommandContext command, final int chunk) {
        return isFromChunkSession(command)
                && command.header().incarnation() == chunks.incarnation(chunk)
                && command.sessionId() < accounting.measurementSession(chunk);
    }

    private static boolean isFromChunkSession(final CommandContext command) {
        return command.sessionId() != 0 && command.header().role() == Role.CHUNK;
    }

    private boolean isWellFormed(final CommandContext command) {
        if (!isBoolean(keepAlive.warning())) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, 0);
            return false;
        }
        int seen = 0;
        for (final KeepAliveDecoder.TiersDecoder tiers = keepAlive.tiers(); tiers.hasNext(); ) {
            tiers.next();
            final long total = tiers.total();
            final long failed = tiers.failed();
            final long normal = tiers.thinUsedNormal();
            final long prioritized = tiers.thinUsedPrioritized();
            final Tier tier = tiers.tier();
            if (tier != Tier.CAPACITY && tier != Tier.PERFORMANCE) {
                replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, tiers.tierRaw());
                return false;
            }
            if ((seen & 1 << tier.value()) != 0) {
                replies.send(command, ResultCode.MALFORMED, Reason.DUPLICATE_ROW, 0, tier.value());
                return false;
            }
            seen |= 1 << tier.value();
            if (isOutOfRange(total, Limits.MAX_BYTES)) {
                replies.send(command, ResultCode.MALFORMED, Reason.BAD_SIZE, Limits.MAX_BYTES, total);
                return false;
            }
            if (isOutOfRange(failed, total)) {
                replies.send(command, ResultCode.MALFORMED, Reason.BAD_SIZE, total, failed);
                return false;
            }
            if (isOutOfRange(normal, total) || isOutOfRange(prioritized, total - normal)) {
                replies.send(command, ResultCode.MALFORMED, Reason.BAD_SIZE, total, normal + prioritized);
                return false;
            }
        }
        return true;
    }

    /**
     * Stores the keepalive's values and marks the chunk as alive. Returns 0, or the bytes by which its newly reported
     * size would exceed the licensed capacity; only that growth is then ignored.
     */
    private long apply(final CommandContext command, final int chunk) {
        final long unlicensed = growRawCapacity(command, chunk);
        if (unlicensed == 0) {
            faults.settle(TroubleKind.CAPACITY_UNLICENSED, chunks.id(chunk));
        }
        wrap(command);
        int offered = 0;
        boolean capacityChanged = false;
        for (final KeepAliveDecoder.TiersDecoder tiers = keepAlive.tiers(); tiers.hasNext(); ) {
            tiers.next();
            final long reportedTotal = tiers.total();
            final long reportedFailed = tiers.failed();
            final long normal = tiers.thinUsedNormal();
            final long prioritized = tiers.thinUsedPrioritized();
            final int tier = tiers.tier().value();
            final long total = unlicensed == 0 ? reportedTotal : Math.min(reportedTotal, accounting.total(chunk, tier));
            final long failed = Math.min(reportedFailed, total);
            offered |= 1 << tier;
            capacityChanged |= accounting.applyMeasurement(
                    chunk, tier, total, failed, normal, prioritized, keepAlive.fence(), command.position());
        }
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            if ((offered & 1 << tier) == 0) {
                withdrawTier(chunk, tier);
            }
        }
        if (capacityChanged || offered != chunks.tiers(chunk)) {
            chunks.tiers(chunk, offered);
            candidates.chunkChanged(chunk);
        }
        final long incarnation = command.header().incarnation();
        if (cluster.level() >= FeatureLevel.V0_3 && incarnation != chunks.incarnation(chunk)) {
            paths.restarted(chunks.node(chunk), chunk, incarnation);
            safety.outdateChecks();
        }
        chunks.incarnation(chunk, incarnation);
        chunks.capabilities(chunk, ReportedCapabilities.effective(command, cluster, keepAlive.capabilities()));
        chunks.traffic(
                chunk,
                keepAlive.readIops(),
                keepAlive.writeIops(),
                keepAlive.readBytesPerSecond(),
                keepAlive.writeBytesPerSecond());
        chunks.loadMeasured(chunk, isLoadMeasured(keepAlive));
        chunks.running(
                chunk,
                keepAlive.runningRecovers(),
                keepAlive.runningMigrates(),
                keepAlive.runningSinks(),
                keepAlive.runningElevates());
        disk.apply(keepAlive, chunk);
        chunks.alive(chunk, command.timestampMs(), command.timestampMs() - cluster.pausedMs(), command.position());
        if (isFromChunkSession(command)) {
            accounting.measurementSession(chunk, command.sessionId());
        }
        if (cluster.level() >= FeatureLevel.V0_2) {
            updatePaths(command, chunk);
        }
        states.health(command, chunk, keepAlive.warning() == BooleanType.TRUE ? Health.WARNING : Health.HEALTHY);
        fileSystems.apply(keepAlive, chunk);
        return unlicensed;
    }

    boolean hasFileSystemChanged(final KeepAliveDecoder message, final int chunk) {
        return fileSystems.hasChanges(message, chunk);
    }

    boolean isLoadMeasured(final KeepAliveDecoder message) {
        return cluster.level() >= FeatureLevel.V0_4 && message.loadMeasured() == BooleanType.TRUE;
    }

    /**
     * Replaces the node's list of degraded network paths with the one in the keepalive, if this is the chunk that
     * probes the network for its node.
     */
    private void updatePaths(final CommandContext command, final int chunk) {
        final int node = chunks.node(chunk);
        if (paths.prober(node) != chunk) {
            return;
        }
        if (paths.complaints(node) > 0 || paths.reportsBadLink(node)) {
            paths.clearComplaints(node);
        }
        final KeepAliveDecoder.PeersDecoder peers = keepAlive.peers();
        while (peers.hasNext()) {
            peers.next();
            final int peer = chunks.findById((int) peers.chunk());
            final boolean isDegraded =
                    peers.lossPerMille() >= DEGRADED_LOSS_PER_MILLE || peers.roundTripMicros() == UNREACHABLE;
            if (isDegraded && peer != RowTable.NONE) {
                paths.addComplaint(node, chunks.node(peer), command.timestampMs() - cluster.pausedMs());
            }
        }
    }

    private void withdrawTier(final int chunk, final int tier) {
        if (chunks.offers(chunk, tier)) {
            accounting.withdrawTier(chunk, tier);
        }
        if (cluster.level() >= FeatureLevel.V0_2) {
            accounting.cutToReported(chunk, tier);
        }
    }

    /**
     * Raises the chunk's raw capacity to the keepalive's total, if that is larger, and returns 0. If this would exceed
     * the licence, records a fault instead and returns the excess bytes.
     */
    private long growRawCapacity(final CommandContext command, final int chunk) {
        wrap(command);
        long reportedBytes = 0;
        for (final KeepAliveDecoder.TiersDecoder tiers = keepAlive.tiers(); tiers.hasNext(); ) {
            reportedBytes += tiers.next().total();
        }
        final long growth = reportedBytes - chunks.rawCapacityBytes(chunk);
        if (growth <= 0) {
            return 0;
        }
        final long licensed = cluster.licensedRawBytes();
        if (licensed != 0 && cluster.usedRawBytes() + growth > licensed) {
            faults.note(TroubleKind.CAPACITY_UNLICENSED, chunks.id(chunk), command.timestampMs()).found = growth;
            return cluster.usedRawBytes() + growth - licensed;
        }
        chunks.rawCapacityBytes(chunk, reportedBytes);
        cluster.addUsedRawBytes(growth);
        return 0;
    }

    /**
     * Replies OK to a keepalive that is not written to the log. {@code fence} is the log position for the chunk to echo
     * in its next keepalive.
     */
    void acknowledge(final CommandContext command, final int chunk, final long fence) {
        reply(command, chunk, 0, fence);
    }

    private void reply(final CommandContext command, final int chunk, final long unlicensed, final long fence) {
        final boolean isLicensed = unlicensed == 0;
        final long licensed = cluster.licensedRawBytes();
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(
                reply.header(),
                command,
                isLicensed ? ResultCode.OK : ResultCode.PARTIAL,
                isLicensed ? Reason.NONE : Reason.LICENCE_CAPACITY);
        reply.expected(isLicensed ? 0 : licensed)
                .found(isLicensed ? 0 : licensed + unlicensed)
                .fence(fence)
                .topologyVersion(cluster.topologyVersion())
                .nodeMapVersion(cluster.nodeMapVersion())
                .enabledCapabilities(cluster.enabledCapabilities())
                .health(Health.get((short) chunks.health(chunk)))
                .adminState(AdminState.get((short) chunks.adminState(chunk)))
                .isolation(ChunkStates.isolationOf(chunks.isolation(chunk)));
        replies.send(command, reply.encodedLength());
    }

    private void wrap(final CommandContext command) {
        keepAlive.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
    }

    private static boolean isBoolean(final BooleanType value) {
        return value == BooleanType.TRUE || value == BooleanType.FALSE;
    }

    private static boolean isOutOfRange(final long value, final long limit) {
        return value < 0 || value > limit;
    }
}
