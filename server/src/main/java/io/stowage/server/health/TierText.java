package io.stowage.server.health;

import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.codecs.BalanceState;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes a tier's utilisation, data movement and replica locality, so that findings, commands and the console use
 * the same text.
 */
public final class TierText {
    private TierText() {}

    /**
     * Describes the shares of a tier's raw size that are allocated, and pinned to the PERFORMANCE tier, such as
     * {@code 85.0 % allocated, 10.0 % pinned}.
     */
    public static String fill(final TierState tier) {
        if (tier.sizeBytes() == 0) {
            return "no usable chunk";
        }
        final long pinned = tier.isPerformance() ? tier.pool().pinnedBytes() : 0;
        return allocated(tier.allocatedBytes(), tier.sizeBytes(), tier.usableBytes())
                + (pinned == 0 ? "" : ", " + Figures.percent(pinned, tier.sizeBytes()) + " pinned");
    }

    /**
     * Describes the allocated share of the raw size, and that of the usable space if it differs:
     * {@code 25.9 % allocated (95.0 % of the usable space)}.
     */
    static String allocated(final long bytes, final long sizeBytes, final long usableBytes) {
        final String ofSize = Figures.percent(bytes, sizeBytes);
        final String ofUsable = Figures.percent(bytes, usableBytes);
        return ofSize + " allocated" + (ofUsable.equals(ofSize) ? "" : " (" + ofUsable + " of the usable space)");
    }

    /**
     * Describes the mode that controls a tier's data movement, such as {@code sink mode FAST, elevation stopped}.
     * Sinking moves data down to the CAPACITY tier, and elevation up to PERFORMANCE.
     */
    public static String mode(final TierState tier) {
        final PoolTiersRow pool = tier.pool();
        return tier.isPerformance()
                ? "sink mode " + pool.drain() + ", elevation " + (pool.elevate() ? "allowed" : "stopped")
                : "move mode " + pool.migrate();
    }

    /**
     * Describes the data waiting to move down (sink) to the CAPACITY tier, and any refused sinks and pins, such as
     * {@code 12 GiB waiting to sink, 3 sinks refused}. Empty for the CAPACITY tier.
     */
    public static String backlog(final TierState tier) {
        if (!tier.isPerformance()) {
            return "";
        }
        final SpreadRow.Tiering due = tier.tiering();
        final List<String> parts = new ArrayList<>();
        if (!tier.isKnown()) {
            parts.add("bytes waiting to sink not known");
        } else {
            parts.add((due.sinkBytes() == 0 ? "nothing" : Figures.bytes(due.sinkBytes())) + " waiting to sink");
        }
        if (due.sinksRefused() > 0) {
            parts.add(atLeast(tier) + Figures.count(due.sinksRefused(), "sink") + " refused");
        }
        if (due.pinsRefused() > 0) {
            parts.add(atLeast(tier) + Figures.count(due.pinsRefused(), "pin") + " refused");
        }
        return String.join(", ", parts);
    }

    /**
     * Returns the percentage of attached volumes' extents that have a replica on the volume's node, or
     * {@code not known} if a report is missing.
     */
    public static String localShare(final TierState tier) {
        return tier.isKnown() ? Figures.percent(tier.locality().local(), tier.attached()) : "not known";
    }

    /**
     * Describes how many extents have a replica on the node where their volume is attached, such as
     * {@code 92.0 % of 300 attached extents with a local replica}, followed by any pending moves. Empty if no attached
     * extents are reported; otherwise "not known" while a report is missing.
     */
    public static String locality(final TierState tier) {
        if (tier.attached() == 0) {
            return "";
        } else if (!tier.isKnown()) {
            return "not known: " + tier.reports().whyUnknown();
        }
        final SpreadRow.Locality counts = tier.locality();
        return localShare(tier) + " of " + Figures.count(tier.attached(), "attached extent") + " with a local replica"
                + (counts.state() == BalanceState.EVEN ? "" : "; " + moves(counts) + " (" + why(counts.state()) + ')');
    }

    static String moves(final SpreadRow.Locality counts) {
        return Figures.count(counts.waiting(), "move") + " waiting, " + Figures.count(counts.refused()) + " refused";
    }

    /** Describes whether replicas are being moved to the nodes where their volumes are attached, or why not. */
    static String why(final BalanceState state) {
        return switch (state) {
            case RUNNING -> "moving";
            case BLOCKED -> "all moves are refused";
            case TOO_FULL -> "the tier is too full for locality moves";
            case PAUSED -> "moves are paused";
            case OUTSIDE_WINDOW -> "moves wait for the rebalance window";
            case TOPOLOGY_CHANGING -> "moves wait for a stable topology";
            case REPORTS_OWED -> "moves wait for space reports";
            case NO_SLOTS -> "the settings give moves no slots";
            case WAITS_FOR_RECOVERY -> "moves wait for rebuilds";
            case WAITS_FOR_SPREAD -> "moves wait for spread repair";
            default -> "moves wait for a reason that this version does not know";
        };
    }

    static String atLeast(final TierState tier) {
        return tier.isKnown() ? "" : "at least ";
    }
}
