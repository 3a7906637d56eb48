package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.replicas.ScrubPosition.Piece;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Has every daemon check its replicas, slowly, so that damage is healed before a second replica loses the same block.
 * The data stays on the daemon. A check that fails is skipped, because reads and listings deal with failing disks.
 */
@SuppressWarnings("doclint:missing")
public final class Scrub {
    /** Also the delay after a start, when the disks have more urgent work. */
    private static final long NEW_CHUNKS_NS = TimeUnit.MINUTES.toNanos(1);

    private static final long PASS_NS = TimeUnit.DAYS.toNanos(1);

    /** The pause after a whole piece. A shorter piece has a shorter one, down to a tenth. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** The interval between any two turns, which bounds this process's work for a large cluster. */
    private static final long TURN_NS = TimeUnit.SECONDS.toNanos(1) / 256;

    /** The turns that a late poll may make up for. */
    private static final int MAX_BURST = 32;

    /** A disk that is always busy must be checked too. */
    private static final int MAX_YIELDS = 10;

    private static final class Disk {
        final int chunk;
        long dueAtNs;
        long passBeganAtNs;
        int yields;

        /** Null between two passes. */
        @Nullable
        ScrubPosition position;

        Disk(final int chunk) {
            this.chunk = chunk;
        }
    }

    private record Check(Disk disk, ScrubPosition position, Piece piece, Answer answer) {}

    private final ReplicaAccess access;
    private final ExtentAccounting accounting;
    private final IntHashSet known = new IntHashSet();
    private final PriorityQueue<Disk> waiting = new PriorityQueue<>(
            Comparator.<Disk>comparingLong(disk -> disk.dueAtNs).thenComparingInt(disk -> disk.chunk));
    private final List<Check> checks = new ArrayList<>();
    private CompletableFuture<?> repair = CompletableFuture.allOf();
    private long chunksDueAtNs = NEW_CHUNKS_NS;
    private long turnDueAtNs;

    public Scrub(final ReplicaAccess access, final ExtentAccounting accounting) {
        this.access = access;
        this.accounting = accounting;
    }

    void poll() {
        final long nowNs = access.runningNs();
        if (nowNs < turnDueAtNs) {
            return;
        }
        if (nowNs >= chunksDueAtNs) {
            chunksDueAtNs = nowNs + NEW_CHUNKS_NS;
            addNewChunks(nowNs);
        }
        if (!checks.isEmpty()) {
            checks.removeIf(check -> check.answer.isDone() && onChecked(check, nowNs));
        }
        turnDueAtNs = Math.max(turnDueAtNs, nowNs - MAX_BURST * TURN_NS);
        for (; turnDueAtNs <= nowNs; turnDueAtNs += TURN_NS) {
            if (!waiting.isEmpty() && waiting.element().dueAtNs <= nowNs && access.isActive()) {
                takeTurn(waiting.remove(), nowNs);
            }
        }
    }

    private void addNewChunks(final long nowNs) {
        for (final Chunk chunk : access.chunks()) {
            if (known.add(chunk.id())) {
                schedule(new Disk(chunk.id()), nowNs);
            }
        }
    }

    private void takeTurn(final Disk disk, final long nowNs) {
        if (!access.isKnown(disk.chunk)) {
            known.remove(disk.chunk);
        } else if (!access.isResponsive(disk.chunk) || (access.isBusy(disk.chunk) && ++disk.yields < MAX_YIELDS)) {
            schedule(disk, nowNs + PAUSE_NS);
        } else {
            disk.yields = 0;
            try {
                checkNext(disk, nowNs);
            } catch (final TableUnavailableException ignored) {
                schedule(disk, nowNs + PAUSE_NS);
            }
        }
    }

    private void checkNext(final Disk disk, final long nowNs) {
        if (disk.position == null) {
            // The epoch differs after each restart, so a process that never lives for a whole pass still checks
            // everything.
            disk.position = new ScrubPosition(disk.chunk, accounting, access.epoch());
            disk.passBeganAtNs = nowNs;
        }
        final ScrubPosition position = disk.position;
        final Piece piece = position.piece(access::extentToRead);
        if (piece != null) {
            final Answer answer = access.verify(disk.chunk, piece.extent(), piece.offset(), piece.length());
            checks.add(new Check(disk, position, piece, answer));
        } else if (position.isAtEnd()) {
            disk.position = null;
            // An empty disk is looked at again soon, because it may be filled at any time.
            schedule(disk, position.hasAdvanced() ? disk.passBeganAtNs + PASS_NS : nowNs + NEW_CHUNKS_NS);
        } else {
            schedule(disk, nowNs);
        }
    }

    /** Returns false if the check must wait for the repair of an earlier one, which leaves the other repairs to reads. */
    private boolean onChecked(final Check check, final long nowNs) {
        final Piece piece = check.piece;
        if (!check.answer.future().isCompletedExceptionally() && Answer.needsRepair(check.answer.reply())) {
            if (!repair.isDone()) {
                return false;
            }
            repair = access.repairRange(piece.extent().id(), piece.offset(), piece.length(), RangeRepair.OnLoss.GO_ON);
        }
        check.position.advance(piece);
        schedule(check.disk, nowNs + Math.max(PAUSE_NS / 10, PAUSE_NS * piece.length() / ScrubPosition.PIECE_BYTES));
        return true;
    }

    private void schedule(final Disk disk, final long dueAtNs) {
        disk.dueAtNs = dueAtNs;
        waiting.add(disk);
    }
}
