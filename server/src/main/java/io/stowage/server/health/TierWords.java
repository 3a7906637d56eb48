package io.stowage.server.health;

import io.stowage.client.blocking.PoolTiersRow;
import io.stowage.client.blocking.SpreadRow;
import io.stowage.codecs.BalanceState;
import java.util.ArrayList;
import java.util.List;

/** The modes, sinking and locality of a tier in words: the same in findings, commands and the console. */
public final class TierWords {
    private TierWords() {}

    /** As in {@code 85.0 % allocated, 10.0 % pinned}: shares of the raw size. */
    public static String fill(final TierState tier) {
        if (tier.sizeBytes() == 0) {
            return "no usable chunk";
        }
        final long pinned = tier.isPerformance() ? tier.pool().pinnedBytes() : 0;
        return allocated(tier.allocatedBytes(), tier.sizeBytes(), tier.usableBytes())
                + (pinned == 0 ? "" : ", " + Figures.percent(pinned, tier.sizeBytes()) + " pinned");
    }

    /** As in {@code 25.9 % allocated (95.0 % of the usable space)}; the second share only if it differs. */
    static String allocated(final long bytes, final long sizeBytes, final long usableBytes) {
        final String ofSize = Figures.percent(bytes, sizeBytes);
        final String ofUsable = Figures.percent(bytes, usableBytes);
        return ofSize + " allocated" + (ofUsable.equals(ofSize) ? "" : " (" + ofUsable + " of the usable space)");
    }

    /** As in {@code sink mode FAST, elevation stopped}. */
    public static String mode(final TierState tier) {
        final PoolTiersRow pool = tier.pool();
        return tier.isPerformance()
                ? "sink mode " + pool.drain() + ", elevation " + (pool.elevate() ? "allowed" : "stopped")
                : "move mode " + pool.migrate();
    }

    /** As in {@code 12 GiB waiting to sink, 3 sinks refused}; empty for the CAPACITY tier. */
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

    /** The share of the attached extents that have a local replica; {@code not known} without all reports. */
    public static String localShare(final TierState tier) {
        return tier.isKnown() ? Figures.percent(tier.locality().local(), tier.attached()) : "not known";
    }

    /** As in {@code 92.0 % of 300 attached extents have a local replica; 20 waiting, 4 refused (moving)}. Empty if no current report counts one. */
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

    /** Whether locality moves run, or why not. */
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
