package io.stowage.client.space;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Counts the extents of an index by fault tolerance, needed moves and effect on stop checks (whether nodes may be taken
 * down), against one {@link FleetView snapshot of the chunks}.
 *
 * <p>It scans the buckets incrementally. A change in an already scanned bucket is applied to the counts immediately, so
 * they stay exact during and after the scan.
 */
final class SpreadCensus {
    /** The work budget of one scan step, in pairs of segments: 1,024 extents with three segments each. */
    static final int SLICE = 1_024 * 9;

    static final int CHECKS = 8;

    /**
     * The extents in one tier of one pool, counted by fault tolerance, locality and needed moves for
     * {@code ReportSpread}.
     */
    static final class Row {
        final int pool;
        final int tier;

        /** The number of extents, by failure domain level and by the number of failures that they survive. */
        final int[][] survival = new int[FleetView.LEVELS][ExtentSpread.MAX_LOSSES + 1];

        int extents;
        int unreadable;
        int degraded;
        int local;
        int remote;

        /** The number of extents that do not meet the pool's survival rule. */
        int ruleUnmet;

        /** The number of those that are waiting for a move to improve their spread. */
        int ruleWaiting;

        /** The number of extents that are waiting for a move, by {@link Goal}. */
        final int[] waiting = new int[Goal.values().length];

        final int[] refused = new int[Goal.values().length];

        Row(final int pool, final int tier) {
            this.pool = pool;
            this.tier = tier;
        }
    }

    /**
     * The predicted effect of stopping one set of nodes: how many of the extents with a segment there would
     * be unreadable, depend on unverified disks, or lose all redundancy. An extent counts only in the first
     * of these that applies. A readable one may also count as unwritable. Sent in {@code ReportSpread}.
     */
    static final class Answer {
        int unreadable;
        int unverified;
        int lastCopy;
        int unwritable;
        long example;
        private boolean hasExample;
    }

    private final ExtentIndex index;
    private final FleetView view;
    private final ExtentSpread extent;
    private final List<Row> rows = new ArrayList<>();
    private final Answer[] answers = new Answer[CHECKS];
    private final MoveBacklog[] backlogs = {new MoveBacklog(), new MoveBacklog()};
    private int scanned;

    SpreadCensus(final ExtentIndex index, final FleetView view) {
        this.index = index;
        this.view = view;
        extent = new ExtentSpread(view);
        Arrays.setAll(answers, ignored -> new Answer());
    }

    /**
     * Counts the extents in the next few hash buckets of the index, and returns true once all buckets have been
     * scanned.
     */
    boolean scan() {
        for (int work = 0; work < SLICE && scanned < ExtentIndex.BUCKETS; ) {
            final int bucket = scanned++;
            final int[] records = index.records(bucket);
            for (int offset = ExtentIndex.FIRST;
                    offset < ExtentIndex.end(records);
                    offset = ExtentIndex.next(records, offset)) {
                count(bucket, offset, 1);
                work += cost(records, offset);
            }
        }
        return scanned == ExtentIndex.BUCKETS;
    }

    /**
     * Returns the cost of evaluating the extent record at {@code offset}: the square of its number of segments, but at
     * least 9. It counts against the budget {@link #SLICE}.
     */
    static int cost(final int[] records, final int offset) {
        final int width = Math.max(3, ExtentIndex.width(records, offset));
        return width * width;
    }

    /**
     * Adds the extent record at {@code offset} of an index bucket to the fault tolerance and move counts if
     * {@code sign} is 1, or subtracts it if -1. Does nothing if the scan has yet to reach that bucket.
     */
    void count(final int bucket, final int offset, final int sign) {
        if (bucket >= scanned) {
            return;
        }
        final int[] records = index.records(bucket);
        extent.load(records, offset);
        final Row row = row(extent.pool(), extent.tier());
        row.extents += sign;
        for (int level = 0; level < FleetView.LEVELS; level++) {
            row.survival[level][extent.survives(level)] += sign;
        }
        row.unreadable += extent.isReadable() ? 0 : sign;
        row.degraded += extent.isDegraded() ? sign : 0;
        row.ruleUnmet += extent.meetsRule() ? 0 : sign;
        row.local += extent.isLocal() ? sign : 0;
        row.remote += extent.isAttached() && !extent.isLocal() ? sign : 0;
        count(Goal.SPREAD, row, bucket, offset, sign);
        count(Goal.LOCALITY, row, bucket, offset, sign);
        for (int checks = extent.stopping(); checks != 0; checks &= checks - 1) {
            answer(Integer.numberOfTrailingZeros(checks), index.writeMargin(records, offset), sign);
        }
    }

    private void count(final Goal goal, final Row row, final int bucket, final int offset, final int sign) {
        final int[] records = index.records(bucket);
        if (wantsMove(goal, records, offset)) {
            final boolean isRefused = isRefused(goal, records, offset);
            (isRefused ? row.refused : row.waiting)[goal.ordinal()] += sign;
            row.ruleWaiting += goal == Goal.SPREAD && !isRefused && !extent.meetsRule() ? sign : 0;
            backlog(goal).count(bucket, isRefused, sign);
        }
    }

    /**
     * Returns whether the extent record at {@code offset}, which must be the one {@link #evaluate evaluated} last,
     * needs a move for a goal. For SPREAD, some move must improve its spread. For LOCALITY, all of these must hold: it
     * has no replica on its volume's node, the volume has been there long enough, it is neither degraded nor being
     * drained, and it needs no spread move or that was refused.
     */
    boolean wantsMove(final Goal goal, final int[] records, final int offset) {
        if (goal == Goal.SPREAD) {
            return extent.bestMove() != ExtentSpread.NO_MOVE;
        }
        return extent.isAttached()
                && !extent.isLocal()
                && ExtentIndex.mayFollow(records, offset)
                && extent.isStable()
                && (isRefused(Goal.SPREAD, records, offset) || extent.bestMove() == ExtentSpread.NO_MOVE);
    }

    private void answer(final int check, final int writeMargin, final int sign) {
        final Answer answer = answers[check];
        final int spare = extent.spareAfterStop(check, false);
        if (spare < 0) {
            answer.unreadable += sign;
            if (sign > 0 && !answer.hasExample) {
                answer.example = extent.id();
            }
            answer.hasExample = sign > 0 || (answer.hasExample && answer.example != extent.id());
            return;
        }
        final boolean isWritable = spare >= writeMargin;
        answer.unwritable += isWritable ? 0 : sign;
        if (extent.spareAfterStop(check, true) < (isWritable ? writeMargin : 0)) {
            answer.unverified += sign;
        } else if (spare == 0) {
            answer.lastCopy += sign;
        }
    }

    private Row row(final int pool, final int tier) {
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).pool == pool && rows.get(i).tier == tier) {
                return rows.get(i);
            }
        }
        rows.add(new Row(pool, tier));
        return rows.getLast();
    }

    /**
     * Returns whether stopping a checked set of nodes would still make extents unreadable, but the extent named as an
     * example is no longer one of them, so that a rescan must find another.
     */
    boolean lacksExample() {
        for (final Answer answer : answers) {
            if (answer.unreadable > 0 && !answer.hasExample) {
                return true;
            }
        }
        return false;
    }

    FleetView view() {
        return view;
    }

    List<Row> rows() {
        return rows;
    }

    boolean hasExtents(final int pool, final int tier) {
        return rows.stream().anyMatch(row -> row.pool == pool && row.tier == tier && row.extents > 0);
    }

    Answer answer(final int check) {
        return answers[check];
    }

    MoveBacklog backlog(final Goal goal) {
        return backlogs[goal.ordinal()];
    }

    /**
     * Returns whether the extent {@link #evaluate evaluated} last must leave spread repair to others in its pool and
     * tier, because it meets the survival rule and they do not.
     */
    boolean yieldsToRule() {
        return extent.meetsRule() && row(extent.pool(), extent.tier()).ruleWaiting > 0;
    }

    /** Returns whether a move was refused for the extent record at {@code offset}, which must be the one evaluated last. */
    boolean isRefused(final Goal goal, final int[] records, final int offset) {
        return goal == Goal.SPREAD
                ? ExtentIndex.markOf(records, offset) == extent.refusalMark()
                : ExtentIndex.isLocalityRefused(records, offset);
    }

    /**
     * Evaluates an extent's fault tolerance against this object's snapshot of the chunks. The result is reused, and
     * valid until the next call or index change.
     */
    ExtentSpread evaluate(final int[] records, final int offset) {
        extent.load(records, offset);
        return extent;
    }
}
