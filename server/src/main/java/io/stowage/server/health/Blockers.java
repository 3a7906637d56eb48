package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.blocking.internal.MoverRow;
import io.stowage.client.blocking.internal.ObstacleRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.server.health.Blocker.Cause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines why an extent manager is not moving its segments off draining chunks, for {@code health} and for commands
 * that wait for a drain.
 */
public final class Blockers {
    /**
     * The age above which a refused move no longer counts as blocking a drain. A refused extent manager retries well
     * within this time.
     */
    private static final long MAX_REFUSAL_AGE_MS = 600_000;

    private final Map<Integer, MoverRow> movers;
    private final Map<Integer, RecoveryRow> recovery;
    private final Map<Integer, ObstacleRow> obstacles;
    private final Set<Integer> failing;
    private final SettingText settings;

    /** The IDs of the pools of the draining chunks. */
    private final List<Integer> pools;

    /** Describes the obstacle to a move off the chunk with the given ID that the survival rule has refused. */
    private final IntFunction<String> ruleObstacle;

    Blockers(
            final List<MoverRow> movers,
            final List<RecoveryRow> recovery,
            final List<ObstacleRow> obstacles,
            final List<TroubleRow> faults,
            final SettingText settings,
            final List<Integer> pools,
            final IntFunction<String> ruleObstacle) {
        this.ruleObstacle = ruleObstacle;
        this.movers = movers.stream().collect(Collectors.toMap(MoverRow::em, row -> row));
        this.recovery = recovery.stream().collect(Collectors.toMap(RecoveryRow::em, row -> row));
        this.obstacles = obstacles.stream().collect(Collectors.toMap(ObstacleRow::em, row -> row));
        failing = faults.stream()
                .filter(fault -> fault.kind() == TroubleKind.COPIES_FAILING)
                .map(TroubleRow::subject)
                .collect(Collectors.toSet());
        this.settings = settings;
        this.pools = pools;
    }

    /** Queries the obstacles to drains in the pools with the given IDs. */
    public static Blockers of(final BlockingQueries state, final List<Integer> pools) {
        return new Blockers(
                new MoveQueries(state).movers(),
                new ManagerQueries(state).recovery(),
                new ManagerQueries(state).obstacles(),
                new ClusterQueries(state).troubles(),
                SettingText.of(state),
                pools,
                chunk -> ruleObstacle(SurvivalSpace.of(state), Fleet.of(state), chunk));
    }

    /** The rule lets a segment move within its own failure domain, so a refusal means that this domain has no destination. */
    static String ruleObstacle(final SurvivalSpace survival, final Fleet fleet, final int chunk) {
        return survival.ruled().stream()
                .filter(row -> row.pool() == fleet.poolOf(chunk))
                .findFirst()
                .map(row -> "finds no destination in " + RuleText.domain(row.rule(), fleet, fleet.nodeOf(chunk))
                        + ", and " + RuleText.setting(row.rule()) + " allows none elsewhere")
                .orElse("finds no destination that SURVIVE_LOSS_OF allows");
    }

    /** Returns how long an extent manager has been unresponsive, or 0 if it is responsive. */
    public long unresponsiveMs(final int em) {
        final ObstacleRow obstacle = obstacles.get(em);
        return obstacle == null ? 0 : obstacle.silentMs();
    }

    /**
     * Returns the most serious known reason why the extent manager with ID {@code em} is not moving its segments off
     * draining chunks, if any.
     *
     * @param hasSegments false if it has only reservations on those chunks.
     */
    public Optional<Blocker> find(final int em, final boolean hasSegments) {
        final ObstacleRow obstacle = obstacles.get(em);
        final RecoveryRow work = recovery.get(em);
        final MoverRow mover = movers.get(em);
        final ResultCode refusal = work != null && work.repositions() > 0 ? ResultCode.OK : refusal(em);
        final Blocker blocker;
        if (unresponsiveMs(em) > 0) {
            blocker =
                    new Blocker(em, Cause.SILENT, "has been unresponsive for " + Figures.duration(unresponsiveMs(em)));
        } else if (!hasSegments) {
            blocker = new Blocker(em, Cause.UNREPORTED, "has not reported what it reserved");
        } else if (obstacle != null && obstacle.unrecoverable() > 0) {
            blocker = new Blocker(em, Cause.DATA_LOST, "has too few sources left to rebuild from");
        } else if (lacksSlots(work)) {
            blocker = new Blocker(em, Cause.SLOTS_OFF, "gets no slots", settings.allowMoves(pools));
        } else if (failing.contains(em)) {
            blocker = new Blocker(em, Cause.COPIES_FAILING, "has copies that keep failing");
        } else if (refusal == ResultCode.NO_SOURCE) {
            blocker = new Blocker(em, Cause.NO_SOURCE, "finds no source");
        } else if (refusal != ResultCode.OK && mover != null && isByRule(mover.refusedReason())) {
            blocker = new Blocker(em, Cause.SURVIVAL_RULE, ruleObstacle.apply(mover.refusedChunk()));
        } else if (refusal == ResultCode.NO_DOMAIN && awaitsSpread(em)) {
            blocker = new Blocker(em, Cause.SPREAD_AWAITED, "waits to keep the spread");
        } else if (refusal == ResultCode.NO_DOMAIN) {
            blocker = new Blocker(em, Cause.NO_SPACE, "finds no chunk far enough from the other segments");
        } else if (refusal == ResultCode.NO_SPACE || (work != null && work.waitingForSpace() > 0)) {
            blocker = new Blocker(em, Cause.NO_SPACE, "finds no free space");
        } else if (refusal == ResultCode.NO_SLOT || (work != null && work.waitingForSlot() > 0)) {
            blocker = new Blocker(em, Cause.NO_SLOT, "waits for slots")
                    .withAdvice(advice -> settings.withValues(advice, pools));
        } else {
            blocker = null;
        }
        return Optional.ofNullable(blocker);
    }

    /** An extent manager that is copying may have its segments only in a pool that has slots. */
    private boolean lacksSlots(final @Nullable RecoveryRow work) {
        final long stopped = pools.stream().filter(settings::stopsMoves).count();
        return stopped > 0 && (stopped == pools.size() || work == null || work.repositions() == 0);
    }

    private static boolean isByRule(final Reason reason) {
        return reason == Reason.SURVIVAL_DOMAIN_FULL || reason == Reason.SURVIVAL_IMPOSSIBLE;
    }

    private boolean awaitsSpread(final int em) {
        final MoverRow mover = movers.get(em);
        return mover != null && mover.refusedReason() == Reason.SPREAD_AWAITED;
    }

    private ResultCode refusal(final int em) {
        final MoverRow mover = movers.get(em);
        return mover == null || mover.refusedMs() < 0 || mover.refusedMs() > MAX_REFUSAL_AGE_MS
                ? ResultCode.OK
                : mover.refusedResult();
    }
}
