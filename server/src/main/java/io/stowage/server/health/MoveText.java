package io.stowage.server.health;

import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.MoverRow;
import io.stowage.client.blocking.internal.TargetRow;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.Reason;
import java.util.List;

/** Describes the state of balancing and drains, so that findings and commands use the same text. */
public final class MoveText {
    private static final long WHOLE_PPM = 1_000_000;

    private MoveText() {}

    /** Returns a phrase that explains why balancing of the pool tier in {@code row} is running, waiting or stopped. */
    public static String why(final BalanceRow row) {
        return switch (row.state()) {
            case EVEN -> "no chunk is far enough off its target";
            case STARTING -> "it starts with the next plan";
            case RUNNING -> "segments are being moved";
            case BLOCKED -> "nothing has moved for " + Figures.duration(row.idleMs());
            case PAUSED -> "an operator has paused it";
            case OUTSIDE_WINDOW -> "it waits for its window";
            case REPORTS_OWED -> "space reports are missing, so the usage of the chunks is not known";
            case NO_SLOTS -> "the settings give moves no slots";
            case NO_MOVERS -> "no extent manager with data is responsive and supports moves";
            case CHUNKS_UNUSABLE -> "the source or destination chunks are unresponsive, isolated or faulty";
            case TOPOLOGY_CHANGING -> "it waits until the topology has been unchanged for TOPOLOGY_STABLE_MS";
            case WAITS_FOR_RECOVERY -> "it waits until the rebuilds in the pool have finished";
            case WAITS_FOR_SPREAD -> "it waits until poor spread is repaired";
            case WAITS_FOR_LOCALITY -> "it waits until replicas have followed their volumes";
            default -> "for a reason that this version does not know";
        };
    }

    /** Returns the advice for getting balancing to run in a pool, or an empty string if no action is needed. */
    public static String remedy(final BalanceState state, final int pool, final SettingText settings) {
        return switch (state) {
            case BLOCKED ->
                "refusals for spread or space need disks on other nodes or racks; without refusals, the extent managers' logs say why they move nothing";
            case PAUSED -> "'stowage rebalance resume'";
            case OUTSIDE_WINDOW -> "wait, or 'stowage rebalance window always'";
            case REPORTS_OWED -> "start them; 'stowage health' names them";
            case NO_SLOTS -> settings.allowMoves(List.of(pool));
            case NO_MOVERS ->
                "start the unresponsive extent managers, and build the others with an SDK that supports moves (docs/coding/low-level.md)";
            case CHUNKS_UNUSABLE ->
                "bring them back, or leave them out with 'stowage rebalance exclude --chunk CHUNK'; 'stowage chunk list' shows their states";
            case TOPOLOGY_CHANGING ->
                "wait; if all new nodes have joined, a shorter TOPOLOGY_STABLE_MS starts it sooner";
            case WAITS_FOR_RECOVERY ->
                "wait; 'stowage recover status' shows the rebuilds. With BALANCE_WAITS_FOR_RECOVERY = 0 balance runs beside them";
            default -> "";
        };
    }

    /**
     * Returns the extent managers whose data cannot be moved, because they are unresponsive or do not support moves.
     */
    public static List<Concern> nonMovers(final List<MoverRow> movers) {
        return movers.stream()
                .filter(em -> em.reportedBytes() > 0 && (em.silentMs() > 0 || !em.takesMoves()))
                .map(em -> new Concern(
                        "extent manager",
                        em.em(),
                        "",
                        (em.silentMs() > 0
                                        ? "unresponsive for " + Figures.duration(em.silentMs())
                                        : "does not support moves")
                                + ", holds " + Figures.bytes(em.reportedBytes())))
                .toList();
    }

    /** Returns a phrase that explains why the last move of a segment off the chunk was refused. */
    public static String refusal(final TargetRow chunk) {
        return switch (chunk.refusedReason()) {
            case SIBLINGS_IN_THE_WAY -> "the destinations share a failure domain with the extent's other segments";
            case MOVE_LOWERS_SPREAD -> "the extent would be less spread";
            case SPREAD_AWAITED -> "the chunks that would keep the spread are in maintenance, unresponsive or starting";
            case SURVIVAL_DOMAIN_FULL -> "free space is left only where SURVIVE_LOSS_OF forbids the segment";
            case SURVIVAL_IMPOSSIBLE -> "the pool has too few nodes where SURVIVE_LOSS_OF allows the segment";
            case MOVE_UPHILL -> "only fuller chunks could take the segment";
            default ->
                switch (chunk.refusedResult()) {
                    case NO_SPACE -> "no chunk has enough free space";
                    case NO_DOMAIN -> "no chunk is far enough from the extent's other segments";
                    case NO_SOURCE -> "no segment can be read";
                    default ->
                        chunk.refusedResult()
                                + (chunk.refusedReason() == Reason.NONE ? "" : ", " + chunk.refusedReason());
                };
        };
    }

    /** Formats progress, such as {@code 1 TiB of 3 TiB moved}. */
    public static String progress(final long movedBytes, final long leftBytes) {
        return Figures.bytes(movedBytes) + " of " + Figures.bytes(movedBytes + leftBytes) + " moved";
    }

    /**
     * Formats an estimate of the remaining time, such as {@code 5 min 0 s to 20 min 0 s}, or says that it is not known
     * yet if {@code latestMs} is 0.
     */
    public static String range(final long soonestMs, final long latestMs) {
        return latestMs == 0
                ? "not known until a copy has finished"
                : Figures.duration(soonestMs) + " to " + Figures.duration(latestMs);
    }

    /**
     * Formats a range of utilisation, given in parts per million, such as {@code 12.0 % to 80.5 %}; one figure if both
     * ends read the same.
     */
    public static String fill(final long emptiestPpm, final long fullestPpm) {
        final String emptiest = Figures.percent(emptiestPpm, WHOLE_PPM);
        final String fullest = Figures.percent(fullestPpm, WHOLE_PPM);
        return emptiest.equals(fullest) ? fullest : emptiest + " to " + fullest;
    }
}
