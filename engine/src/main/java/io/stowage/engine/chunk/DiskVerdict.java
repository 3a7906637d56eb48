package io.stowage.engine.chunk;

import static io.stowage.engine.chunk.DiskFailures.TEMPERATURE_WARNING;
import static io.stowage.engine.chunk.DiskFailures.WORN_PERCENT;
import static io.stowage.engine.state.DiskTable.FULL_SCORE;

import io.stowage.codecs.Ailment;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;

/**
 * Computes a chunk's health score at the end of each period, before {@link DiskWatch} limits how many scores are
 * lowered.
 *
 * <pre>
 *  the disk reports that it is failing                0
 *  at least 4 times as slow as its peers              100 / that factor; 0 after ten minutes at 16 times
 *  link below half of its best speed                  its percentage of that speed
 *  new media errors, too hot, or worn out             50
 * </pre>
 *
 * The lowest score applies after three consecutive bad periods. It returns to 100 after one good minute; that time
 * doubles with each recovery within a day. A disk that is 2 to 4 times as slow is neither good nor bad: it keeps its
 * score and its accumulated good time.
 *
 * <p>From feature level 4 on, I/O errors give 0 at once ({@link DiskFailures}), and any rise of the score, even to that
 * of a milder fault, requires measurements that support it.
 */
final class DiskVerdict {
    static final int SUSPECT_SCORE = 50;

    private static final int BAD_PERIODS = 3;
    private static final int GOOD_PERIODS = 6;
    private static final int SEVERE_PERIODS = 60;
    private static final int MAX_DOUBLINGS = 6;
    private static final int GOOD_FACTOR = 2;
    private static final int BAD_FACTOR = 4;
    private static final int SEVERE_FACTOR = 16;

    private final ClusterTable cluster;
    private final DiskTable disks;
    private final DiskFailures failures;
    private Ailment fault = Ailment.NONE;
    private int score;

    DiskVerdict(final Tables tables) {
        cluster = tables.cluster;
        disks = tables.disks;
        failures = new DiskFailures(disks);
    }

    /**
     * Updates a chunk's computed health score at the end of an evaluation period. {@code peersMicros} is the latency of
     * comparable disks, or 0 if unknown.
     */
    void evaluate(final int chunk, final int peersMicros) {
        final long micros = disks.get(chunk, Field.LATENCY_MICROS);
        final long factor = peersMicros == 0 ? 0 : micros / peersMicros;
        disks.set(chunk, Field.PEERS_LATENCY_MICROS, peersMicros);
        disks.set(chunk, Field.HAS_CHANGED, 0);
        final boolean needsEvidence = cluster.level() >= FeatureLevel.V0_4;
        if (needsEvidence && peersMicros != 0) {
            disks.set(chunk, Field.LAST_PEERS_MICROS, peersMicros);
        }
        final boolean isSevere = (peersMicros != 0 || !needsEvidence)
                && count(chunk, Field.SEVERE_PERIODS, factor >= SEVERE_FACTOR) >= SEVERE_PERIODS;
        final boolean isBeingEmptied = disks.get(chunk, Field.COMPUTED_PENALTY) == FULL_SCORE
                && disks.get(chunk, Field.FAULT) == Ailment.SLOW.value();
        final int failed =
                needsEvidence ? failures.endPeriod(chunk) : disks.get(chunk, Field.WARNINGS) & ~TEMPERATURE_WARNING;
        examine(chunk, failed != 0, factor, isSevere || isBeingEmptied);
        disks.set(chunk, Field.ERROR_PERIODS, Math.max(0, disks.get(chunk, Field.ERROR_PERIODS) - 1));
        final boolean isLasting = count(chunk, Field.BAD_PERIODS, fault != Ailment.NONE) >= BAD_PERIODS;
        if (needsEvidence && isMilder(chunk)) {
            raiseScoreIfRecovered(chunk, factor);
            return;
        }
        if (isLasting || (needsEvidence && (failed & DiskTable.IO_ERRORS) != 0)) {
            setScore(chunk, fault, score);
        }
        if (fault != Ailment.NONE || factor < GOOD_FACTOR) {
            recover(chunk, fault == Ailment.NONE);
        }
    }

    /**
     * Returns whether the disk's computed health score is lowered, and this period showed either no fault, or a
     * different and less severe one than that which lowered it.
     */
    private boolean isMilder(final int chunk) {
        return fault.value() != disks.get(chunk, Field.FAULT)
                && FULL_SCORE - score < disks.get(chunk, Field.COMPUTED_PENALTY);
    }

    private void raiseScoreIfRecovered(final int chunk, final long factor) {
        final int previousFault = disks.get(chunk, Field.FAULT);
        if (previousFault == Ailment.MEDIA_ERRORS.value()) {
            // The media errors are a day old, or the disk has retracted the error.
            reset(chunk);
        } else if (fault == Ailment.SLOW || (factor < GOOD_FACTOR && !mayBeSlow(chunk, previousFault))) {
            recover(chunk, true);
        }
    }

    /**
     * Returns whether possible slowness should keep the disk's computed health score from rising: the disk is at least
     * twice as slow as its peers last were, and that score is below {@code SUSPECT_SCORE}. If either latency is
     * unknown, returns whether {@code previousFault} is SLOW. The peers' last known latency is used because a disk
     * being emptied may have no equally busy peers.
     */
    private boolean mayBeSlow(final int chunk, final int previousFault) {
        final long micros = disks.get(chunk, Field.LATENCY_MICROS);
        final long peersMicros = disks.get(chunk, Field.LAST_PEERS_MICROS);
        if (micros == 0 || peersMicros == 0) {
            return previousFault == Ailment.SLOW.value();
        }
        return micros >= GOOD_FACTOR * peersMicros
                && disks.get(chunk, Field.COMPUTED_PENALTY) > FULL_SCORE - SUSPECT_SCORE;
    }

    /**
     * Resets the chunk's computed health score to full, and clears its fault and its counts of good and bad periods.
     */
    void reset(final int chunk) {
        disks.set(chunk, Field.BAD_PERIODS, 0);
        disks.set(chunk, Field.SEVERE_PERIODS, 0);
        disks.set(chunk, Field.GOOD_PERIODS, 0);
        setScore(chunk, Ailment.NONE, FULL_SCORE);
    }

    private void examine(final int chunk, final boolean isFailing, final long factor, final boolean isSeverelySlow) {
        fault = Ailment.NONE;
        score = FULL_SCORE;
        final int warnings = disks.get(chunk, Field.WARNINGS);
        final long link = disks.get(chunk, Field.LINK_MEGABITS);
        final long best = disks.get(chunk, Field.LINK_BEST_MEGABITS);
        consider(isFailing, Ailment.FAILING, 0);
        if (factor >= BAD_FACTOR) {
            consider(true, Ailment.SLOW, isSeverelySlow ? 0 : Math.max(1, FULL_SCORE / factor));
        }
        if (link > 0 && 2 * link < best) {
            consider(true, Ailment.LINK, Math.max(1, FULL_SCORE * link / best));
        }
        consider(disks.get(chunk, Field.ERROR_PERIODS) > 0, Ailment.MEDIA_ERRORS, SUSPECT_SCORE);
        consider((warnings & TEMPERATURE_WARNING) != 0, Ailment.TEMPERATURE, SUSPECT_SCORE);
        consider(disks.get(chunk, Field.WEAR_PERCENT) >= WORN_PERCENT, Ailment.WORN, SUSPECT_SCORE);
    }

    private void consider(final boolean isFound, final Ailment found, final long newScore) {
        if (isFound && newScore < score) {
            fault = found;
            score = (int) newScore;
        }
    }

    private void recover(final int chunk, final boolean isGood) {
        final boolean isDegraded = disks.get(chunk, Field.COMPUTED_PENALTY) != 0;
        final int recoveries = disks.get(chunk, Field.RECOVERIES);
        final int good = count(chunk, Field.GOOD_PERIODS, isGood && (isDegraded || recoveries > 0));
        if (isDegraded && good >= GOOD_PERIODS << recoveries) {
            reset(chunk);
            setScore(chunk, fault, score);
            disks.set(chunk, Field.RECOVERIES, Math.min(MAX_DOUBLINGS, recoveries + 1));
        } else if (good >= DiskWatch.PERIODS_PER_DAY) {
            disks.set(chunk, Field.RECOVERIES, 0);
        }
    }

    private void setScore(final int chunk, final Ailment cause, final int newScore) {
        disks.set(chunk, Field.FAULT, cause.value());
        disks.set(chunk, Field.COMPUTED_PENALTY, FULL_SCORE - newScore);
    }

    /**
     * Increments the chunk's counter {@code periods}, up to one day's worth, if {@code holds}; otherwise resets it to
     * 0. Returns the new count.
     */
    private int count(final int chunk, final Field periods, final boolean holds) {
        final int count = holds ? Math.min(DiskWatch.PERIODS_PER_DAY, disks.get(chunk, periods) + 1) : 0;
        disks.set(chunk, periods, count);
        return count;
    }
}
