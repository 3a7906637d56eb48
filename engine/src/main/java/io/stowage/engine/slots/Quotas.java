package io.stowage.engine.slots;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.EmHeartbeatReplyEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SlotsFreedEncoder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.QuotaTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;

/**
 * Limits how many moves between tiers each extent manager may run at once, independently of reservations: sinks (down,
 * limited per serving chunk) and elevates (up, limited per cluster).
 *
 * <p>Messages can be lost, delayed or duplicated, and either side can restart. Each quota therefore has an
 * <em>allowance</em> and a <em>bound</em>: the most that can be running under any allowance that the extent manager may
 * still hold. The sum of the bounds never exceeds the limit, unless the limit is lowered. A reduction lowers the
 * allowance at once, but the bound only when a heartbeat acknowledges it and reports how many commands still run.
 *
 * <p>Allowance changes are numbered, and an extent manager ignores any older than its current one. A heartbeat with the
 * newest number thus proves that no older allowance can take effect.
 */
public final class Quotas implements QuotaDivision.Changes {
    private static final int CLUSTER = RowTable.NONE;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final SteeringTable steering;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final QuotaTable rows;
    private final Replies replies;
    private final QuotaDivision division;
    private final SlotsFreedEncoder allowanceEvent = new SlotsFreedEncoder();
    private CommandContext command = new CommandContext();
    private int senderEm;

    public Quotas(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        config = tables.config;
        steering = tables.steering;
        chunks = tables.chunks;
        ems = tables.ems;
        rows = tables.quotas;
        this.replies = replies;
        division = new QuotaDivision(rows);
    }

    private int limit(final int kind) {
        if (kind != CommandKind.ELEVATE.value()) {
            return (int) config.value(Setting.SINK_LIMIT_PER_CHUNK);
        }
        final long bound = steering.get(SteeringTable.Field.ELEVATE_BOUND);
        return (int) Math.min(config.value(Setting.ELEVATE_LIMIT), bound == 0 ? Long.MAX_VALUE : bound - 1);
    }

    /**
     * Stores how many moves between tiers an extent manager's heartbeat reports as running and waiting, and divides the
     * affected concurrency limits among the extent managers again.
     */
    public void report(final CommandContext from, final int em, final EmHeartbeatDecoder.QuotasDecoder reported) {
        command = from;
        senderEm = em;
        while (reported.hasNext()) {
            reported.next();
            final int kind = reported.kindRaw();
            final int chunk = chunkOf(kind, (int) reported.chunk());
            if (isShared(kind, chunk)) {
                report(chunk, kind, reported.grantSeen(), reported.executing(), reported.waiting(), reported.allowed());
                division.divide(chunk, kind, limit(kind), command.timestampMs(), this);
                removeIfEmpty(rows.find(em, chunk, kind));
            }
        }
    }

    /**
     * Returns the table row of the chunk with this ID, or {@code NONE} if it is unknown. Returns {@code CLUSTER} if
     * {@code kind} is a move up to the PERFORMANCE tier, whose concurrency limit is cluster-wide.
     */
    private int chunkOf(final int kind, final int id) {
        return kind == CommandKind.ELEVATE.value() ? CLUSTER : chunks.findById(id);
    }

    private static boolean isShared(final int kind, final int chunk) {
        return kind == CommandKind.ELEVATE.value() || (kind == CommandKind.SINK.value() && chunk != RowTable.NONE);
    }

    private void report(
            final int chunk, final int kind, final long seen, final int runs, final int waits, final int allowed) {
        int row = rows.find(senderEm, chunk, kind);
        if (row == RowTable.NONE) {
            if ((runs | waits) == 0 || rows.isFull()) {
                return;
            }
            row = rows.create(ems, senderEm, chunk, kind);
            // After a state loss, a removal or an expiry, it may run commands or hold an allowance that the engine does
            // not know of.
            if (runs > 0 || (allowed > 0 && cluster.level() >= FeatureLevel.V0_3)) {
                rows.allowance(row, 0, cluster.nextQuotaChange());
                rows.bound(row, runs);
            }
        }
        if (isAcknowledged(row, seen)) {
            rows.lowerAllowance(row, Math.min(rows.allowance(row), allowed));
            rows.bound(row, Math.min(rows.bound(row), Math.max(runs, rows.allowance(row))));
        }
        if (rows.allowance(row) == 0 && rows.waits(row) == 0) {
            rows.sinceMs(row, command.timestampMs());
        }
        rows.reported(row, runs, waits);
    }

    /**
     * Returns whether {@code seen}, the change number in a heartbeat, is that of the latest change to the quota row's
     * concurrency limit. If so, no older limit can take effect.
     */
    private boolean isAcknowledged(final int row, final long seen) {
        return seen == rows.change(row);
    }

    private void removeIfEmpty(final int row) {
        if (row != RowTable.NONE && (rows.bound(row) | rows.allowance(row) | rows.runs(row) | rows.waits(row)) == 0) {
            rows.remove(ems, row);
        }
    }

    @Override
    public void allow(final int row, final int commands) {
        if (rows.allowance(row) == 0 && cluster.level() < FeatureLevel.V0_4) {
            // It must use the new slot before it can be made to pass it on.
            rows.reported(row, 0, rows.waits(row));
        }
        if (rows.allowance(row) == 0 || commands == 0) {
            rows.sinceMs(row, command.timestampMs());
        }
        rows.allowance(row, commands, cluster.nextQuotaChange());
        rows.bound(row, Math.max(rows.bound(row), commands));
        if (rows.em(row) != senderEm) {
            sendAllowance(row);
        }
    }

    /**
     * Sends an event to the extent manager of a quota row, with the number of concurrent moves between tiers that it
     * may now run.
     */
    private void sendAllowance(final int row) {
        allowanceEvent
                .wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                .position(command.position())
                .grant(rows.change(row))
                .chunk(chunkId(row))
                .allowed(rows.allowance(row))
                .kind(CommandKind.get((short) rows.kind(row)));
        command.sink()
                .onEvent(
                        Role.EXTENT_MANAGER,
                        ems.id(rows.em(row)),
                        replies.buffer(),
                        0,
                        MessageHeaderEncoder.ENCODED_LENGTH + allowanceEvent.encodedLength());
    }

    private int chunkId(final int row) {
        return rows.chunk(row) == CLUSTER ? 0 : chunks.id(rows.chunk(row));
    }

    /**
     * Appends to a heartbeat reply how many concurrent moves between tiers the extent manager may run, for each quota
     * in {@code reported} whose latest change it has not seen.
     */
    public void appendAllowances(
            final int em, final EmHeartbeatDecoder.QuotasDecoder reported, final EmHeartbeatReplyEncoder reply) {
        final EmHeartbeatReplyEncoder.QuotasEncoder quotas = reply.quotasCount(reported.count());
        while (reported.hasNext()) {
            reported.next();
            final int kind = reported.kindRaw();
            final int chunk = chunkOf(kind, (int) reported.chunk());
            final int row = isShared(kind, chunk) ? rows.find(em, chunk, kind) : RowTable.NONE;
            if (row != RowTable.NONE && rows.change(row) != reported.grantSeen()) {
                quotas.next()
                        .grant(rows.change(row))
                        .chunk(chunkId(row))
                        .allowed(rows.allowance(row))
                        .kind(CommandKind.get((short) kind));
            }
        }
        quotas.resetCountToIndex();
    }

    /**
     * Sets a restarted extent manager's concurrency allowances to zero. Its earlier commands may still be running, so
     * they still count against the shared limits.
     */
    public void restarted(final int em) {
        for (int row = ems.firstQuota(em); row != RowTable.NONE; row = rows.next(row)) {
            rows.allowance(row, 0, cluster.nextQuotaChange());
        }
    }

    /**
     * Deletes a removed extent manager's shares of the limits on concurrent moves between tiers, without notifying it.
     */
    public void removeAll(final int em) {
        while (ems.firstQuota(em) != RowTable.NONE) {
            rows.remove(ems, ems.firstQuota(em));
        }
    }

    /**
     * Revokes an unresponsive extent manager's shares of the limits on concurrent moves between tiers. It is notified,
     * because its session may still be open.
     */
    void expire(final CommandContext from, final int em) {
        command = from;
        while (ems.firstQuota(em) != RowTable.NONE) {
            revoke(ems.firstQuota(em));
        }
    }

    /**
     * Immediately reduces how many concurrent moves between tiers the extent managers may run, wherever their total
     * exceeds a limit that has been lowered.
     */
    public void enforceLimits(final CommandContext from) {
        enforceElevateLimit(from);
        final int sink = CommandKind.SINK.value();
        for (int chunk = 0; chunk < chunks.highWater() && rows.count() > 0; chunk++) {
            division.cutTo(chunk, sink, limit(sink), this);
        }
    }

    /**
     * Immediately reduces how many concurrent moves up to the PERFORMANCE tier the extent managers may run, if their
     * total exceeds the cluster-wide limit. From feature level 4 on, that limit also depends on free space.
     */
    public void enforceElevateLimit(final CommandContext from) {
        command = from;
        senderEm = RowTable.NONE;
        final int elevate = CommandKind.ELEVATE.value();
        division.cutTo(CLUSTER, elevate, limit(elevate), this);
    }

    private void revoke(final int row) {
        rows.allowance(row, 0, cluster.nextQuotaChange());
        sendAllowance(row);
        rows.remove(ems, row);
    }

    /**
     * Revokes all permits to move data down to the CAPACITY tier on a removed chunk. The extent managers that hold them
     * are notified, because a chunk with the same ID may register later.
     */
    public void chunkRemoved(final CommandContext from, final int chunk) {
        command = from;
        final int kind = CommandKind.SINK.value();
        for (int row = rows.firstSharing(chunk, kind); row != RowTable.NONE; row = rows.firstSharing(chunk, kind)) {
            revoke(row);
        }
    }

    /**
     * Checks that each quota for moves between tiers is in its extent manager's list and in the index, and that it
     * allows no more moves than are counted as possibly running. It does not check the configured limits.
     */
    public void verify() {
        int found = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstQuota(em) : RowTable.NONE;
                    row != RowTable.NONE;
                    row = rows.next(row)) {
                Invariant.checkEquals(em, rows.em(row), "extent manager of a quota", row);
                Invariant.checkEquals(row, rows.find(em, rows.chunk(row), rows.kind(row)), "index of a quota", row);
                Invariant.check(rows.allowance(row) <= rows.bound(row), "an allowance is within its bound");
                found++;
            }
        }
        Invariant.checkEquals(found, rows.count(), "quotas are all in a list", 0);
    }
}
