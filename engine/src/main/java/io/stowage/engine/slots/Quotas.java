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
import io.stowage.engine.state.QuotaTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;

/**
 * How many commands each extent manager may run that need no reservation: sinks for each lease owner, and elevates in the whole cluster.
 *
 * <p>Messages may be lost, late or doubled, and both sides may restart. So two figures are kept for each extent manager: its <em>allowance</em>, and its
 * <em>bound</em>, the most that it may be running under whatever allowance it has heard of. The bounds of all together never pass the limit, unless that is lowered. What
 * is taken away leaves the allowance at once, and the bound when a report proves that the extent manager has heard of it, and how many still run.
 *
 * <p>Each change of an allowance has a number, and an extent manager takes over none that is older than what it has. So a report that names the newest number proves that
 * no older allowance can come into force any more.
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
    private final SlotsFreedEncoder news = new SlotsFreedEncoder();
    private CommandContext command = new CommandContext();
    private int speaker;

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

    /** Takes what an extent manager runs and wants, and divides anew what it shares with others. */
    public void report(final CommandContext from, final int em, final EmHeartbeatDecoder.QuotasDecoder told) {
        command = from;
        speaker = em;
        while (told.hasNext()) {
            told.next();
            final int kind = told.kindRaw();
            final int chunk = chunkOf(kind, (int) told.chunk());
            if (isShared(kind, chunk)) {
                report(chunk, kind, told.grantSeen(), told.executing(), told.waiting(), told.allowed());
                division.divide(chunk, kind, limit(kind), command.timestampMs(), this);
                removeIfEmpty(rows.find(em, chunk, kind));
            }
        }
    }

    /** Elevates belong to the whole cluster, whatever chunk is named. */
    private int chunkOf(final int kind, final int id) {
        return kind == CommandKind.ELEVATE.value() ? CLUSTER : chunks.findById(id);
    }

    private static boolean isShared(final int kind, final int chunk) {
        return kind == CommandKind.ELEVATE.value() || (kind == CommandKind.SINK.value() && chunk != RowTable.NONE);
    }

    private void report(
            final int chunk, final int kind, final long seen, final int runs, final int waits, final int allowed) {
        int row = rows.find(speaker, chunk, kind);
        if (row == RowTable.NONE) {
            if ((runs | waits) == 0 || rows.isFull()) {
                return;
            }
            row = rows.create(ems, speaker, chunk, kind);
            // After a lost state, a removal or a long silence it may run, or think it may, what nobody allows.
            if (runs > 0 || (allowed > 0 && cluster.level() >= RulesLevel.V0_3)) {
                rows.allowance(row, 0, cluster.nextQuotaChange());
                rows.bound(row, runs);
            }
        }
        if (hasHeard(row, seen)) {
            rows.givenUp(row, Math.min(rows.allowance(row), allowed));
            rows.bound(row, Math.min(rows.bound(row), Math.max(runs, rows.allowance(row))));
        }
        if (rows.allowance(row) == 0 && rows.waits(row) == 0) {
            rows.sinceMs(row, command.timestampMs());
        }
        rows.reported(row, runs, waits);
    }

    /** Whether a report proves that no older allowance can come into force any more. */
    private boolean hasHeard(final int row, final long seen) {
        return seen == rows.change(row);
    }

    private void removeIfEmpty(final int row) {
        if (row != RowTable.NONE && (rows.bound(row) | rows.allowance(row) | rows.runs(row) | rows.waits(row)) == 0) {
            rows.remove(ems, row);
        }
    }

    @Override
    public void allow(final int row, final int commands) {
        if (rows.allowance(row) == 0 && cluster.level() < RulesLevel.V0_4) {
            // It must run something before it is asked to pass the slot on.
            rows.reported(row, 0, rows.waits(row));
        }
        if (rows.allowance(row) == 0 || commands == 0) {
            rows.sinceMs(row, command.timestampMs());
        }
        rows.allowance(row, commands, cluster.nextQuotaChange());
        rows.bound(row, Math.max(rows.bound(row), commands));
        if (rows.em(row) != speaker) {
            tell(row);
        }
    }

    /** Whoever speaks is answered; the others are told at once. */
    private void tell(final int row) {
        news.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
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
                        MessageHeaderEncoder.ENCODED_LENGTH + news.encodedLength());
    }

    private int chunkId(final int row) {
        return rows.chunk(row) == CLUSTER ? 0 : chunks.id(rows.chunk(row));
    }

    /** Answers a report: what the extent manager does not have yet of what it asked about. */
    public void answer(final int em, final EmHeartbeatDecoder.QuotasDecoder told, final EmHeartbeatReplyEncoder reply) {
        final EmHeartbeatReplyEncoder.QuotasEncoder quotas = reply.quotasCount(told.count());
        while (told.hasNext()) {
            told.next();
            final int kind = told.kindRaw();
            final int chunk = chunkOf(kind, (int) told.chunk());
            final int row = isShared(kind, chunk) ? rows.find(em, chunk, kind) : RowTable.NONE;
            if (row != RowTable.NONE && rows.change(row) != told.grantSeen()) {
                quotas.next()
                        .grant(rows.change(row))
                        .chunk(chunkId(row))
                        .allowed(rows.allowance(row))
                        .kind(CommandKind.get((short) kind));
            }
        }
        quotas.resetCountToIndex();
    }

    /** A new incarnation begins without allowances; what the one before ran may run on. */
    public void restarted(final int em) {
        for (int row = ems.firstQuota(em); row != RowTable.NONE; row = rows.next(row)) {
            rows.allowance(row, 0, cluster.nextQuotaChange());
        }
    }

    /** An extent manager goes, and what it ran with it. */
    public void forget(final int em) {
        while (ems.firstQuota(em) != RowTable.NONE) {
            rows.remove(ems, ems.firstQuota(em));
        }
    }

    /** An extent manager was silent for too long. It is told, for its session may have lasted. */
    void expire(final CommandContext from, final int em) {
        command = from;
        while (ems.firstQuota(em) != RowTable.NONE) {
            revoke(ems.firstQuota(em));
        }
    }

    /** Takes back at once what is allowed beyond the limits, which may have been lowered. */
    public void enforceLimits(final CommandContext from) {
        enforceElevateLimit(from);
        final int sink = CommandKind.SINK.value();
        for (int chunk = 0; chunk < chunks.highWater() && rows.count() > 0; chunk++) {
            division.cutTo(chunk, sink, limit(sink), this);
        }
    }

    /** The same of elevates alone, whose limit follows the free space from feature level 4 on. */
    public void enforceElevateLimit(final CommandContext from) {
        command = from;
        speaker = RowTable.NONE;
        final int elevate = CommandKind.ELEVATE.value();
        division.cutTo(CLUSTER, elevate, limit(elevate), this);
    }

    private void revoke(final int row) {
        rows.allowance(row, 0, cluster.nextQuotaChange());
        tell(row);
        rows.remove(ems, row);
    }

    /** A chunk goes, and nobody sinks from it any more. All are told, for a chunk of the same id may come. */
    public void chunkRemoved(final CommandContext from, final int chunk) {
        command = from;
        final int kind = CommandKind.SINK.value();
        for (int row = rows.firstSharing(chunk, kind); row != RowTable.NONE; row = rows.firstSharing(chunk, kind)) {
            revoke(row);
        }
    }

    /** Whether every row is in its lists, and holds no more than it may. */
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
