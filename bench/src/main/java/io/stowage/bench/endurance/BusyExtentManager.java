package io.stowage.bench.endurance;

import io.stowage.bench.fleet.Coding;
import io.stowage.bench.fleet.Sessions;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SegmentRowsWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.SpaceClass;
import java.util.SplittableRandom;

/**
 * A simulated extent manager that randomly reserves and frees space, moves segments, sends full and incremental usage
 * reports, restarts, and is removed. Each full report covers exactly the reservations made before it began. It also
 * sends invalid commands, loses replies, and abandons or corrupts reports.
 */
final class BusyExtentManager {
    private static final int ODDS = 10_000;
    private static final int MAX_SEGMENTS = 3_000;
    private static final int MAX_GRANTED = 1_024;

    private final LocalEngine local;
    private final SplittableRandom random;
    private final Sender operator;
    private final Sender sender;
    private final ConnectEmReplyDecoder connectReply = new ConnectEmReplyDecoder();
    private final Segments table;
    private final Segments granted;
    private final OpenReport report;
    private final ReservationWorkload reserving;
    private final InvalidCommandSender invalidCommands;
    private final int[] chunkIds;
    private boolean connected;
    private boolean reported;
    private long version = 1;

    BusyExtentManager(
            final LocalEngine local,
            final Sender operator,
            final SplittableRandom random,
            final int id,
            final int[] chunkIds) {
        this.local = local;
        this.operator = operator;
        this.random = random;
        this.chunkIds = chunkIds;
        sender = new Sender(Role.EXTENT_MANAGER, id, 0, 0);
        table = new Segments(chunkIds.length, MAX_SEGMENTS + 2 * MAX_GRANTED);
        granted = new Segments(chunkIds.length, MAX_GRANTED);
        report = new OpenReport(local, chunkIds, table);
        reserving = new ReservationWorkload(local, random, sender, chunkIds, granted);
        invalidCommands = new InvalidCommandSender(local, random, sender, chunkIds);
    }

    Segments table() {
        return table;
    }

    /** Performs one random action. */
    void step() {
        final int roll = random.nextInt(ODDS);
        if (!connected) {
            start();
        } else if (roll < 2) {
            local.removeEm(operator, sender.id());
            forget();
        } else if (roll < 10) {
            crash();
        } else if (roll < 100) {
            invalidCommands.step(version);
        } else if (report.isOpen() && roll < 5_000) {
            report();
        } else if (isReportDue() || roll < 130) {
            beginReport();
        } else if (roll < 200) {
            local.heartbeat(sender);
        } else if (roll < 4_500) {
            reserve();
        } else if (roll < 7_500) {
            reserving.freeSome(version);
        } else {
            delta();
        }
    }

    private boolean isReportDue() {
        return !report.isOpen() && (!reported || granted.size() > MAX_GRANTED / 2);
    }

    private void start() {
        final long closed = sender.sessionId();
        if (closed != 0) {
            local.closeSession(closed);
        }
        sender.restart(Sessions.ofExtentManager(sender.id(), sender.incarnation() + 1));
        connected = local.connectEm(sender) == ResultCode.OK;
        version = Math.max(version, local.reply(connectReply).lastVersion()) + 1;
    }

    /**
     * Simulates a crash that disconnects the extent manager, and loses the reservations that it has not yet recorded in
     * its segment table.
     */
    private void crash() {
        granted.clear();
        report.abandon();
        reported = false;
        connected = false;
    }

    private void forget() {
        crash();
        table.clear();
    }

    private void reserve() {
        if (table.size() + granted.size() > MAX_SEGMENTS || !granted.hasCapacityFor(ReservationWorkload.MAX_SEGMENTS)) {
            delta();
        } else if (random.nextInt(ODDS) < 7_500) {
            reserving.allocate(version);
        } else {
            reserving.reposition(version);
        }
    }

    /**
     * Moves all outstanding reservations into the segment table, and begins a full space report with the next version
     * number.
     */
    private void beginReport() {
        while (granted.size() > 0) {
            table.add(granted.remove(granted.size() - 1));
        }
        reported = false;
        report.begin(sender, ++version);
    }

    private void report() {
        final int roll = random.nextInt(ODDS);
        if (roll < 20) {
            report.abandon();
        } else if (!report.sendRows(sender)) {
            reported = report.isOpen() && report.end(sender, roll < 200 ? 1 : 0) == ResultCode.OK;
        }
    }

    /**
     * Changes or removes a random segment, and sends the change in usage to the engine. Sends only a heartbeat if there
     * are no segments, or if the engine has not accepted a full report of them.
     */
    private void delta() {
        if (!reported || table.size() == 0) {
            local.heartbeat(sender);
            return;
        }
        final int i = random.nextInt(table.size());
        final int key = table.at(i);
        final int chunk = chunkIds[Segments.chunkIndex(key)];
        final int spaceClass = Segments.spaceClass(key);
        final Coding coding = Segments.coding(key);
        final long bytes = coding.segmentBytes();
        if (Segments.isRx(key)) {
            change(chunk, spaceClass, 1, bytes, -1, -bytes);
            table.remove(i);
            table.add(Segments.key(Segments.chunkIndex(key), spaceClass, false, coding));
        } else if (!SpaceClass.isThin(spaceClass) && random.nextInt(4) == 0) {
            segment(false, chunk, spaceClass, bytes);
            table.remove(i);
            final int thin = SpaceClass.of(SpaceClass.tier(spaceClass), 1, SpaceClass.priority(spaceClass));
            table.add(Segments.key(Segments.chunkIndex(key), thin, false, coding));
        } else if (random.nextBoolean()) {
            change(chunk, spaceClass, -1, -bytes, 0, 0);
            table.remove(i);
        } else {
            segment(true, chunk, spaceClass, bytes);
            table.remove(i);
        }
    }

    private void change(
            final int chunk,
            final int spaceClass,
            final int segments,
            final long bytes,
            final int rx,
            final long rxBytes) {
        final SpaceRowsWriter rows = local.delta(sender, version);
        rows.row(chunk, spaceClass, segments, bytes, rx, rxBytes);
        local.require(local.submit(rows.encodedLength()));
    }

    private void segment(final boolean isRemoval, final int chunk, final int spaceClass, final long bytes) {
        final SegmentRowsWriter rows = local.segments(sender, isRemoval, version);
        rows.row(chunk, spaceClass, 1, bytes);
        local.require(local.submit(rows.encodedLength()));
    }

    /** Reconnects if needed, and sends a full space report without injected faults. Throws if the engine refuses it. */
    void settle() {
        if (!connected) {
            start();
        }
        beginReport();
        while (report.sendRows(sender)) {
            // Each call sends one fragment.
        }
        local.require(report.end(sender, 0));
    }
}
