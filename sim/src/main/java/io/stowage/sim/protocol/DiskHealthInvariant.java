package io.stowage.sim.protocol;

import io.stowage.codecs.Health;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.TickDecoder;
import io.stowage.model.placement.Chunk;
import io.stowage.sim.simulation.DiskCondition;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Tally;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Checks S15: disk health scores follow from the reported measurements. It reads the keepalives that the engine
 * accepted, and checks each score against an upper and a lower bound at the end of each period. The engine's own tests
 * cover the exact delays and the budget that limits how many scores may be lowered.
 */
final class DiskHealthInvariant {
    private static final long PERIOD_MS = 10_000;
    private static final int BAD_PERIODS = 3;

    /**
     * The number of periods within which a slow disk must be detected. It is one more than for a failing disk, because
     * latency is sampled only once per period.
     */
    private static final int SLOW_PERIODS = BAD_PERIODS + 1;

    private static final int MIN_PEERS = 3;
    private static final int WORN_SCORE = 50;

    private final Map<Integer, Evidence> disks = new TreeMap<>();
    private final Tally seen;
    private long lastTickMs;

    private static final class Evidence {
        private final Set<DiskCondition> conditionsSeen = EnumSet.noneOf(DiskCondition.class);
        private DiskCondition condition = DiskCondition.UNMEASURED;

        /** Whether the last evaluated measurement showed a defect that requires a score below that of a worn disk. */
        private boolean isConfirmed;

        private int periods;
        private int outlierPeriods;
        private int score = Chunk.FULL_SCORE;
    }

    DiskHealthInvariant(final Tally seen) {
        this.seen = seen;
    }

    /**
     * If {@code frame} is a keepalive that the engine accepted, stores the disk condition that it reports, against
     * which the disk's score is later checked. A changed condition restarts the count of periods.
     */
    void onAnswered(final byte[] frame, final byte[] reply) {
        if (FrameFields.templateId(reply) == KeepAliveReplyDecoder.TEMPLATE_ID) {
            final KeepAliveDecoder keepAlive =
                    new KeepAliveDecoder().wrapAndApplyHeader(new UnsafeBuffer(frame), 0, new MessageHeaderDecoder());
            final Evidence disk = disks.computeIfAbsent((int) keepAlive.chunk(), first -> new Evidence());
            final DiskCondition condition = conditionOf(keepAlive);
            if (condition != disk.condition) {
                disk.condition = condition;
                disk.conditionsSeen.add(condition);
                disk.isConfirmed &= condition == DiskCondition.UNMEASURED;
                disk.periods = 0;
                disk.outlierPeriods = 0;
            }
        }
    }

    /**
     * Shifts the recorded time of the last tick by {@code pausedMs}, the length of a server pause or clock step, so
     * that the gap does not end a disk scoring period. The shift is negative if the clock stepped back.
     */
    void onPause(final long pausedMs) {
        lastTickMs += lastTickMs == 0 ? 0 : pausedMs;
    }

    /**
     * If the server's own log entry {@code frame} is a tick that ends a ten-second period, checks every disk's health
     * score against its reported condition.
     *
     * @param view supplies the engine's chunk states by ID.
     */
    void onHostEntry(
            final byte[] frame, final long timestampMs, final Supplier<Map<Integer, EngineView.ChunkRow>> view) {
        if (FrameFields.templateId(frame) != TickDecoder.TEMPLATE_ID) {
            return;
        }
        final boolean endsPeriod = timestampMs / PERIOD_MS != lastTickMs / PERIOD_MS;
        lastTickMs = timestampMs;
        if (endsPeriod) {
            final Map<Integer, EngineView.ChunkRow> chunks = view.get();
            disks.keySet().retainAll(chunks.keySet());
            final boolean areSlowOutliers = areSlowOutliers(chunks);
            chunks.forEach((chunk, row) ->
                    check(chunk, row, disks.computeIfAbsent(chunk, first -> new Evidence()), areSlowOutliers));
        }
    }

    /**
     * Returns whether there are enough fast disks for the engine to be required to detect slow ones. The live disks
     * that have been fast for a whole period must number at least three, and at least as many as the existing disks
     * that were ever slow.
     */
    private boolean areSlowOutliers(final Map<Integer, EngineView.ChunkRow> chunks) {
        int fast = 0;
        int slow = 0;
        for (final Map.Entry<Integer, Evidence> entry : disks.entrySet()) {
            final Evidence disk = entry.getValue();
            final boolean isFast = disk.condition == DiskCondition.SOUND || disk.condition == DiskCondition.WORN;
            fast += isFast && disk.periods > 0 && isAlive(chunks.get(entry.getKey())) ? 1 : 0;
            slow += disk.conditionsSeen.contains(DiskCondition.SLOW) ? 1 : 0;
        }
        return fast >= Math.max(MIN_PEERS, slow);
    }

    private void check(
            final int chunk, final EngineView.ChunkRow row, final Evidence disk, final boolean areSlowOutliers) {
        disk.periods = isAlive(row) ? disk.periods + 1 : 0;
        disk.outlierPeriods = isAlive(row) && areSlowOutliers ? disk.outlierPeriods + 1 : 0;
        final int min = minScore(disk);
        final int max = row.health() == Health.LOST ? Chunk.FULL_SCORE : maxScore(disk);
        if (row.score() < min || row.score() > max) {
            throw new InvariantBroken(
                    "S15",
                    "chunk " + chunk + " has been " + disk.condition + " for " + disk.periods + " periods, of "
                            + disk.conditionsSeen + ": expected a score of " + min + " to " + max + ", found "
                            + row.score());
        }
        if (row.score() < disk.score) {
            seen.add("score lowered, " + disk.condition.fault());
        }
        if (disk.condition != DiskCondition.UNMEASURED) {
            disk.isConfirmed = max < WORN_SCORE;
        }
        disk.isConfirmed &= row.health() != Health.LOST;
        disk.score = row.score();
    }

    private static int minScore(final Evidence disk) {
        if (disk.conditionsSeen.contains(DiskCondition.SLOW)
                || disk.conditionsSeen.contains(DiskCondition.FAILING)
                || disk.conditionsSeen.contains(DiskCondition.UNREADABLE)) {
            return 0;
        }
        return disk.conditionsSeen.contains(DiskCondition.WORN) ? WORN_SCORE : Chunk.FULL_SCORE;
    }

    private static int maxScore(final Evidence disk) {
        final int fullScore = Chunk.FULL_SCORE;
        return switch (disk.condition) {
            case UNREADABLE -> disk.periods > 0 ? 0 : fullScore;
            case FAILING -> disk.periods >= BAD_PERIODS ? 0 : fullScore;
            case SLOW -> disk.outlierPeriods >= SLOW_PERIODS ? WORN_SCORE - 1 : fullScore;
            case UNMEASURED -> disk.isConfirmed ? disk.score : fullScore;
            case SOUND, WORN -> fullScore;
        };
    }

    private static boolean isAlive(final EngineView.@Nullable ChunkRow row) {
        return row != null && (row.health() == Health.HEALTHY || row.health() == Health.WARNING);
    }

    private static DiskCondition conditionOf(final KeepAliveDecoder keepAlive) {
        if (keepAlive.diskLatencyMicros() == 0) {
            return keepAlive.diskWarnings() == 0 ? DiskCondition.UNMEASURED : DiskCondition.UNREADABLE;
        } else if (keepAlive.diskLatencyMicros() > DiskCondition.HEALTHY_LATENCY_MICROS) {
            return DiskCondition.SLOW;
        } else if (keepAlive.diskSpareUsedPercent() > 0) {
            return DiskCondition.FAILING;
        }
        return keepAlive.diskWarnings() == 0 ? DiskCondition.SOUND : DiskCondition.WORN;
    }
}
