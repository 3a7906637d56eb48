package io.stowage.engine.space;

import io.stowage.engine.balance.MoveAccounting;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Term;

/**
 * How bytes flow between the terms of a chunk when rows of reports change.
 *
 * <p>For each chunk and space class of an extent manager, with {@code old} and {@code new} the rows in force before and
 * after, and {@code dropped} the reservations of the versions that a report covers:
 *
 * <pre>
 *  thick:  thick   += new - old                thickRx += newRx - oldRx      (droppedRx left thickRx before)
 *  thin:   thinNew += max(dropped + rxEnded + madeThin, new - old), where
 *          rxEnded  = max(0, oldRx + droppedRx - newRx)
 *          madeThin = min(new, thick bytes that are gone), in a report; a delta tells it by itself
 *          thinNominal += new - old            thinRx  += newRx - oldRx
 *  both:   prefetched += newPrefetched - oldPrefetched, and
 *          dropped  = max(0, reservations + oldPrefetched - newPrefetched): what is still in stock has not become live
 * </pre>
 *
 * The maximum covers segments that grew without a reservation known here (a provision change, or a state that was started
 * afresh): a thin segment is covered from the moment that it is known until its chunk has measured it. The next
 * measurements settle whatever was counted too much.
 */
public final class Settlement {
    /** thinNew never grows beyond this, whatever is reported; far above any real chunk, far below an overflow. */
    private static final long MAX_THIN_NEW = 1L << 58;

    private final ChunkSpaceTable space;
    private final SpaceAccounting accounting;
    private final MoveAccounting moves;

    public Settlement(final ChunkSpaceTable space, final SpaceAccounting accounting, final MoveAccounting moves) {
        this.moves = moves;
        this.space = space;
        this.accounting = accounting;
    }

    void prefetched(final int chunk, final int spaceClass, final long growth) {
        accounting.addToClass(chunk, spaceClass, Term.PREFETCHED, Term.PREFETCHED, growth);
    }

    /**
     * Changes the terms of a chunk.
     *
     * @param growth     of its nominal bytes.
     * @param rxGrowth   of its rx bytes.
     * @param becameLive bytes that left pending or rx and may be live now.
     */
    void settle(final int chunk, final int spaceClass, final long growth, final long rxGrowth, final long becameLive) {
        final int tier = SpaceClass.tier(spaceClass);
        final int priority = SpaceClass.priority(spaceClass);
        if (SpaceClass.isThin(spaceClass)) {
            final long room = MAX_THIN_NEW - space.term(chunk, tier, priority, Term.THIN_NEW_FRESH);
            final long live = Math.min(room, Math.max(becameLive, growth));
            accounting.add(chunk, tier, priority, Term.THIN_NEW_FRESH, live);
            accounting.add(chunk, tier, priority, Term.THIN_NOMINAL, growth);
            accounting.add(chunk, tier, priority, Term.THIN_RX, rxGrowth);
        } else {
            accounting.add(chunk, tier, priority, Term.THICK, growth);
            accounting.add(chunk, tier, priority, Term.THICK_RX, rxGrowth);
        }
        moves.settled(chunk, tier, growth, becameLive);
    }
}
