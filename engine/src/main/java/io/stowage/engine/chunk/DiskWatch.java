package io.stowage.engine.chunk;

import static io.stowage.engine.state.DiskTable.FULL_SCORE;

import io.stowage.codecs.Ailment;
import io.stowage.codecs.Health;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.Tables;
import java.util.Arrays;

/**
 * Maintains each chunk's health score. {@link DiskVerdict} computes the scores, and a budget limits how many are
 * actually lowered; the rest stay at 100. Otherwise a common cause, such as a heat wave or an ageing fleet, would shift
 * all load to a few disks. The worst disks come first; ties go to those already lowered, to avoid flapping.
 *
 * <p>From feature level 4 on, a nonzero budget applies only to worn and hot disks. All others get their computed score,
 * and the planner limits how many are emptied.
 */
public final class DiskWatch {
    private static final int PERIOD_MS = 10_000;

    static final int PERIODS_PER_DAY = 86_400_000 / PERIOD_MS;

    private static final int RANKS = 6;

    /** The severity rank (0 is worst) at which the mildest disk faults begin. They often have a common cause. */
    private static final int COMMON_CAUSE_RANK = 4;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final DiskTable disks;
    private final SteeringTable steering;
    private final CandidateIndex candidates;
    private final PeerLatencyBaseline baseline;
    private final DiskVerdict verdict;

    /**
     * Indexed by severity rank: first the number of chunks with a fault, then how many of them may still have their
     * health score lowered.
     */
    private final int[] countByRank = new int[RANKS];

    public DiskWatch(final Tables tables, final CandidateIndex candidates) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        disks = tables.disks;
        steering = tables.steering;
        this.candidates = candidates;
        baseline = new PeerLatencyBaseline(tables);
        verdict = new DiskVerdict(tables);
    }

    /**
     * Updates all disks' health scores if an evaluation period has ended since the previous tick at {@code lastMs}.
     * Called on each tick from feature level 3 on.
     */
    public void onTick(final long nowMs, final long lastMs) {
        if (disks.highWater() > 0 && nowMs / PERIOD_MS != lastMs / PERIOD_MS) {
            buildBaseline();
            evaluate();
            if (shareBudget() || disks.isAnyDegraded()) {
                enforce();
            }
        }
    }

    private void buildBaseline() {
        baseline.clear();
        for (int chunk = 0; chunk < disks.highWater(); chunk++) {
            if (isResponsive(chunk)) {
                baseline.add(chunk);
            }
        }
        baseline.finishBuild();
    }

    /**
     * Computes the health scores of responsive chunks. A disconnected chunk keeps its score; a lost one is reset, so
     * that it does not count against the limit on lowered scores.
     */
    private void evaluate() {
        Arrays.fill(countByRank, 0);
        for (int chunk = 0; chunk < disks.highWater(); chunk++) {
            if (isResponsive(chunk)) {
                verdict.evaluate(chunk, baseline.peersMicros(chunk));
            } else if (chunks.health(chunk) == Health.LOST.value()) {
                verdict.reset(chunk);
                disks.set(chunk, Field.UNREFUTED_WARNINGS, 0);
            }
            if (disks.get(chunk, Field.COMPUTED_PENALTY) != 0) {
                countByRank[rankOf(chunk)]++;
            }
        }
    }

    /**
     * Divides the number of health scores that may be lowered among the severity ranks, worst first. From feature level
     * 4 on, a nonzero limit restricts only worn and hot disks, which get what worse faults leave of it. Returns whether
     * any disk is to have a lowered score.
     */
    private boolean shareBudget() {
        final long budget = DiskTable.budget(config, chunks.count());
        final int exemptRanks = budget > 0 && cluster.level() >= FeatureLevel.V0_4 ? COMMON_CAUSE_RANK : 0;
        long left = budget;
        for (int rank = 0; rank < RANKS; rank++) {
            countByRank[rank] = rank < exemptRanks ? countByRank[rank] : Math.clamp(left, 0, countByRank[rank]);
            left -= countByRank[rank];
        }
        return left < budget;
    }

    private void enforce() {
        for (int chunk = 0; chunk < disks.highWater(); chunk++) {
            final int deserved = disks.get(chunk, Field.COMPUTED_PENALTY);
            final int penalty = deserved != 0 && countByRank[rankOf(chunk)]-- > 0 ? deserved : 0;
            final int before = disks.get(chunk, Field.PENALTY);
            if (penalty != before) {
                disks.set(chunk, Field.PENALTY, penalty);
                candidates.chunkChanged(chunk);
                if (penalty == FULL_SCORE || before == FULL_SCORE) {
                    steering.set(SteeringTable.Field.IS_DUE, true);
                }
            }
        }
    }

    private int rankOf(final int chunk) {
        final int score = FULL_SCORE - disks.get(chunk, Field.COMPUTED_PENALTY);
        final int severity = score == 0 ? 0 : score < DiskVerdict.SUSPECT_SCORE || hasNewErrors(chunk) ? 1 : 2;
        return 2 * severity + (disks.isDegraded(chunk) ? 0 : 1);
    }

    private boolean hasNewErrors(final int chunk) {
        return cluster.level() >= FeatureLevel.V0_4 && disks.get(chunk, Field.FAULT) == Ailment.MEDIA_ERRORS.value();
    }

    private boolean isResponsive(final int chunk) {
        return chunks.isHealthy(chunk) || chunks.health(chunk) == Health.WARNING.value();
    }
}
