package io.stowage.engine.chunk;

import static io.stowage.engine.chunk.DiskFailures.TEMPERATURE_WARNING;
import static io.stowage.engine.chunk.DiskFailures.WORN_PERCENT;
import static io.stowage.engine.state.DiskTable.SOUND;

import io.stowage.codecs.Ailment;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Tables;

/**
 * The score that one chunk deserves, period after period.
 *
 * <pre>
 *  the disk says that it fails                        0
 *  4 times as slow as its like, or more               100 / that factor; 0 after ten minutes at 16 times
 *  a link with less than half of its best speed       its share of that speed
 *  new media errors, too hot, or worn out             50
 * </pre>
 *
 * The worst counts, after three bad periods in a row. The score is whole again after a good minute, twice as long after each recovery within a day. A disk between 2 and 4
 * times as slow is neither good nor bad: it keeps its score, and the good time that it has gathered.
 *
 * <p>From feature level 4 on, I/O errors give 0 at once ({@link DiskFailures}), and a score rises only on evidence, also to that of a milder ailment.
 */
final class DiskVerdict {
    static final int DOUBTFUL = 50;

    private static final int BAD_PERIODS = 3;
    private static final int GOOD_PERIODS = 6;
    private static final int SEVERE_PERIODS = 60;
    private static final int MOST_DOUBLINGS = 6;
    private static final int GOOD_FACTOR = 2;
    private static final int BAD_FACTOR = 4;
    private static final int SEVERE_FACTOR = 16;

    private final ClusterTable cluster;
    private final DiskTable disks;
    private final DiskFailures failures;
    private Ailment ailment = Ailment.NONE;
    private int score;

    DiskVerdict(final Tables tables) {
        cluster = tables.cluster;
        disks = tables.disks;
        failures = new DiskFailures(disks);
    }

    /** A period has ended; the latency of its like is 0 where it is not known. */
    void judge(final int chunk, final int peersMicros) {
        final long micros = disks.get(chunk, Field.LATENCY_MICROS);
        final long factor = peersMicros == 0 ? 0 : micros / peersMicros;
        disks.set(chunk, Field.PEERS_LATENCY_MICROS, peersMicros);
        disks.set(chunk, Field.HAS_CHANGED, 0);
        final boolean needsEvidence = cluster.level() >= RulesLevel.V0_4;
        if (needsEvidence && peersMicros != 0) {
            disks.set(chunk, Field.LAST_PEERS_MICROS, peersMicros);
        }
        final boolean isSevere = (peersMicros != 0 || !needsEvidence)
                && count(chunk, Field.SEVERE_PERIODS, factor >= SEVERE_FACTOR) >= SEVERE_PERIODS;
        final boolean isBeingEmptied = disks.get(chunk, Field.DESERVED_PENALTY) == SOUND
                && disks.get(chunk, Field.AILMENT) == Ailment.SLOW.value();
        final int failed =
                needsEvidence ? failures.endPeriod(chunk) : disks.get(chunk, Field.WARNINGS) & ~TEMPERATURE_WARNING;
        examine(chunk, failed != 0, factor, isSevere || isBeingEmptied);
        disks.set(chunk, Field.ERROR_PERIODS, Math.max(0, disks.get(chunk, Field.ERROR_PERIODS) - 1));
        final boolean isLasting = count(chunk, Field.BAD_PERIODS, ailment != Ailment.NONE) >= BAD_PERIODS;
        if (needsEvidence && isMilder(chunk)) {
            relent(chunk, factor);
            return;
        }
        if (isLasting || (needsEvidence && (failed & DiskTable.IO_ERRORS) != 0)) {
            deserves(chunk, ailment, score);
        }
        if (ailment != Ailment.NONE || factor < GOOD_FACTOR) {
            recover(chunk, ailment == Ailment.NONE);
        }
    }

    /** Whether the ailment that set the score was not found in this period, nor one as bad. */
    private boolean isMilder(final int chunk) {
        return ailment.value() != disks.get(chunk, Field.AILMENT)
                && SOUND - score < disks.get(chunk, Field.DESERVED_PENALTY);
    }

    private void relent(final int chunk, final long factor) {
        final int former = disks.get(chunk, Field.AILMENT);
        if (former == Ailment.MEDIA_ERRORS.value()) {
            // Their day is over, or the disk has taken the error back.
            acquit(chunk);
        } else if (ailment == Ailment.SLOW || (factor < GOOD_FACTOR && !mayBeSlow(chunk, former))) {
            recover(chunk, true);
        }
    }

    /** Where no peers are as busy, as while a disk is being emptied, their last known latency stands in. */
    private boolean mayBeSlow(final int chunk, final int former) {
        final long micros = disks.get(chunk, Field.LATENCY_MICROS);
        final long peersMicros = disks.get(chunk, Field.LAST_PEERS_MICROS);
        if (micros == 0 || peersMicros == 0) {
            return former == Ailment.SLOW.value();
        }
        return micros >= GOOD_FACTOR * peersMicros && disks.get(chunk, Field.DESERVED_PENALTY) > SOUND - DOUBTFUL;
    }

    /** Nothing is held against a chunk any more. */
    void acquit(final int chunk) {
        disks.set(chunk, Field.BAD_PERIODS, 0);
        disks.set(chunk, Field.SEVERE_PERIODS, 0);
        disks.set(chunk, Field.GOOD_PERIODS, 0);
        deserves(chunk, Ailment.NONE, SOUND);
    }

    private void examine(final int chunk, final boolean isFailing, final long factor, final boolean isHopeless) {
        ailment = Ailment.NONE;
        score = SOUND;
        final int warnings = disks.get(chunk, Field.WARNINGS);
        final long link = disks.get(chunk, Field.LINK_MEGABITS);
        final long best = disks.get(chunk, Field.LINK_BEST_MEGABITS);
        note(isFailing, Ailment.FAILING, 0);
        if (factor >= BAD_FACTOR) {
            note(true, Ailment.SLOW, isHopeless ? 0 : Math.max(1, SOUND / factor));
        }
        if (link > 0 && 2 * link < best) {
            note(true, Ailment.LINK, Math.max(1, SOUND * link / best));
        }
        note(disks.get(chunk, Field.ERROR_PERIODS) > 0, Ailment.MEDIA_ERRORS, DOUBTFUL);
        note((warnings & TEMPERATURE_WARNING) != 0, Ailment.TEMPERATURE, DOUBTFUL);
        note(disks.get(chunk, Field.WEAR_PERCENT) >= WORN_PERCENT, Ailment.WORN, DOUBTFUL);
    }

    private void note(final boolean isFound, final Ailment found, final long itsScore) {
        if (isFound && itsScore < score) {
            ailment = found;
            score = (int) itsScore;
        }
    }

    private void recover(final int chunk, final boolean isGood) {
        final boolean isAiling = disks.get(chunk, Field.DESERVED_PENALTY) != 0;
        final int recoveries = disks.get(chunk, Field.RECOVERIES);
        final int good = count(chunk, Field.GOOD_PERIODS, isGood && (isAiling || recoveries > 0));
        if (isAiling && good >= GOOD_PERIODS << recoveries) {
            acquit(chunk);
            deserves(chunk, ailment, score);
            disks.set(chunk, Field.RECOVERIES, Math.min(MOST_DOUBLINGS, recoveries + 1));
        } else if (good >= DiskWatch.PERIODS_PER_DAY) {
            disks.set(chunk, Field.RECOVERIES, 0);
        }
    }

    private void deserves(final int chunk, final Ailment cause, final int itsScore) {
        disks.set(chunk, Field.AILMENT, cause.value());
        disks.set(chunk, Field.DESERVED_PENALTY, SOUND - itsScore);
    }

    /** Periods in a row in which something held, this one included. */
    private int count(final int chunk, final Field periods, final boolean holds) {
        final int count = holds ? Math.min(DiskWatch.PERIODS_PER_DAY, disks.get(chunk, periods) + 1) : 0;
        disks.set(chunk, periods, count);
        return count;
    }
}
