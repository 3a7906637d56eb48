package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.placement.PlacementFixture.Repositioned;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.CriticalHosts;
import io.stowage.model.placement.HardRules;
import io.stowage.model.placement.Level;
import io.stowage.model.placement.PreferenceRules;
import io.stowage.model.placement.Request;
import io.stowage.model.placement.SpreadGuardRules;
import io.stowage.model.placement.SurvivalRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks allocations, rebuilds and moves under the survival rule against the reference model, on random clusters. */
@Tag("sized")
class SurvivalPropertyTest {
    private static final int TOPOLOGIES = Boolean.getBoolean("tests.long") ? 10_000 : 500;
    private static final int REQUESTS = 10;

    /** The cases that the random requests must reach. */
    private enum Case {
        PACKED,
        BY_PREFERENCE,
        YIELDED,
        DOMAIN_FULL,
        IMPOSSIBLE,
        REBUILT_BEYOND_THE_RULE,
        MOVED,
        MOVE_REFUSED,
        IMPROVED
    }

    private final Map<Case, Integer> seen = new EnumMap<>(Case.class);
    private Level level = Level.RACK;

    @Test
    void shouldMatchTheModelOnRandomTopologies() {
        for (long seed = 0; seed < TOPOLOGIES; seed++) {
            try {
                tryRequests(seed);
            } catch (final AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ", " + level + ": " + e.getMessage(), e);
            }
        }
        assertThat(seen).containsOnlyKeys(Case.values());
    }

    private void tryRequests(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        try (PlacementFixture fixture = new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed).atTheNewestLevel()) {
            RandomTopology.build(fixture, random);
            level = Level.values()[Math.min(random.nextInt(1, 7), random.nextInt(3, 5))];
            fixture.set(ConfigKey.REBUILD_HEADROOM.value(), 0);
            fixture.set(ConfigKey.TOPOLOGY_STABLE_MS.value(), 0);
            fixture.set(ConfigKey.SURVIVE_LOSS_OF.value(), level.ordinal());
            final ClusterReader reader = new ClusterReader(fixture);
            for (int i = 0; i < REQUESTS; i++) {
                final ClusterState before = reader.read();
                final AllocationSpec request =
                        RandomRequest.make(before, random).times(1);
                checkAllocation(before, request, fixture.reserve(request));
                checkReposition(fixture, reader.read(), random);
            }
            fixture.engine.verify();
        }
    }

    private SurvivalRules rules(final ClusterState cluster, final AllocationSpec request) {
        return new SurvivalRules(
                cluster.model(), request.model(cluster.settings()), level, Math.max(1, request.data()));
    }

    private void checkAllocation(
            final ClusterState cluster, final AllocationSpec request, final AllocationOutcome outcome) {
        final SurvivalRules rules = rules(cluster, request);
        if (outcome.result() == ResultCode.OK) {
            checkGrant(cluster, request, outcome.chunks());
            return;
        }
        if (!request.strict() && outcome.reason() != Reason.ELEVATE_LOAD_EXCEEDED.value()) {
            assertThat(rules.fitsNow(rules.limit()))
                    .as("refused: %s%n%s", request, cluster)
                    .isFalse();
        }
        final Reason reason = Reason.get(outcome.reason());
        if (reason == Reason.SURVIVAL_DOMAIN_FULL || reason == Reason.SURVIVAL_IMPOSSIBLE) {
            assertThat(request.protects()).isFalse();
            assertThat(rules.fitsAfterOutage(rules.tolerance())).isFalse();
            assertThat(outcome.expected()).isEqualTo(level.ordinal());
            see(reason == Reason.SURVIVAL_DOMAIN_FULL ? Case.DOMAIN_FULL : Case.IMPOSSIBLE);
        } else if (!request.strict() && rules.fitsNow(request.totalSegments())) {
            assertThat(reason)
                    .as("only the rule refused %s", request)
                    .isIn(Reason.CHUNKS_SILENT, Reason.SPACE_UNSETTLED, Reason.ELEVATE_LOAD_EXCEEDED);
        }
    }

    private void checkGrant(final ClusterState before, final AllocationSpec request, final List<Integer> picks) {
        final SurvivalRules rules = rules(before, request);
        final int limit = rules.isPacked() ? rules.smallestLimit(1) : rules.limit();
        final CriticalHosts critical = new CriticalHosts(before.model(), rules.request());
        final SpreadGuardRules guard = new SpreadGuardRules(before.model(), rules.request(), rules.dataSegments());
        final boolean followsPreferences = !rules.isPacked() && !request.strict() && request.preferredZone() == 0;
        final List<Integer> placed = new ArrayList<>(request.existing());
        final List<Integer> counted = new ArrayList<>(rules.counted());
        ClusterState cluster = before;
        // The spread guard outranks the packing, once it closes a domain that the rule leaves open.
        boolean isPackingOutranked = false;
        for (final int pick : picks) {
            final List<Chunk> allowed =
                    cluster.hardRules(request.withPartialAndStrict(true, false)).feasible(placed).stream()
                            .filter(chunk -> rules.segmentsWith(chunk, counted) < rules.limit())
                            .toList();
            final List<Chunk> safe = guard.among(allowed, placed);
            isPackingOutranked |= !safe.equals(allowed);
            final int most = isPackingOutranked ? rules.limit() : limit;
            final List<Chunk> feasible = (request.strict() || request.preferredZone() != 0 ? allowed : safe)
                    .stream()
                            .filter(chunk -> rules.segmentsWith(chunk, counted) < most)
                            .toList();
            final Chunk chosen = cluster.chunk(pick);
            final PreferenceRules preferences = cluster.preferences(request, placed);
            assertThat(followsPreferences ? preferences.candidates(critical.among(feasible, placed, chosen)) : feasible)
                    .as("%s of %s for %s%n%s", pick, picks, request, before)
                    .contains(chosen);
            placed.add(pick);
            counted.add(pick);
            cluster = cluster.withSegment(pick, request);
        }
        if (rules.isPacked() && !isPackingOutranked) {
            assertThat(rules(cluster, request).bestPacking(limit))
                    .as("%s for %s%n%s", picks, request, before)
                    .isEqualTo(rules.bestPacking(limit) - 1);
            see(Case.PACKED);
        } else if (!rules.isPacked()) {
            see(limit > rules.tolerance() && !request.protects() ? Case.YIELDED : Case.BY_PREFERENCE);
        }
    }

    /** Rebuilds or moves one segment of an extent that lies on random chunks, and so often breaks the rule. */
    private void checkReposition(
            final PlacementFixture fixture, final ClusterState cluster, final SplittableRandom random) {
        final List<Chunk> chunks = new ArrayList<>(cluster.model().inPool(AllocationSpec.DEFAULT_POOL));
        Collections.shuffle(chunks, new Random(random.nextLong()));
        final AllocationSpec layout = random.nextBoolean()
                ? AllocationSpec.replicas(3, 1)
                : AllocationSpec.replicas(0, 1).coded(3, 2);
        if (chunks.size() < layout.segments()) {
            return;
        }
        final Chunk source = chunks.getFirst();
        final List<Integer> siblings =
                chunks.subList(1, layout.segments()).stream().map(Chunk::id).toList();
        final AllocationSpec extent = layout.withExcludedAndExisting(List.of(source.id()), siblings)
                .preferring(0, random.nextInt(3) == 0 ? chunks.getLast().place().zone() : 0);
        final boolean isRebuild = random.nextInt(3) == 0;
        final MoveGoal goal = !isRebuild && random.nextBoolean() ? MoveGoal.SPREAD : MoveGoal.NONE;
        final boolean isDrain = source.adminState() != AdminState.IN_USE;
        final Request request = new Request(
                AllocationSpec.DEFAULT_POOL,
                extent.kind(),
                1,
                extent.segmentBytes(cluster.settings()),
                isRebuild || isDrain,
                true,
                false,
                0,
                extent.preferredZone(),
                isRebuild ? source.id() : 0,
                extent.excluded(),
                siblings);
        final SurvivalRules rules = new SurvivalRules(cluster.model(), request, level, Math.max(1, extent.data()));

        final Repositioned answer = fixture.reposition(
                isRebuild ? RepositionKind.RECOVER : RepositionKind.MIGRATE, goal, extent, source.id());

        if (answer.result() == ResultCode.NO_SOURCE || answer.reason() == Reason.SPREAD_REPAIR_SUSPENDED) {
            return;
        }
        if (isRebuild) {
            checkRebuild(rules, answer);
        } else {
            checkMove(rules, source, goal == MoveGoal.SPREAD && !isDrain, answer);
        }
    }

    private void checkRebuild(final SurvivalRules rules, final Repositioned answer) {
        final List<Chunk> feasible = new HardRules(rules.cluster(), rules.request())
                .feasible(rules.request().existing());
        assertThat(answer.result() == ResultCode.OK)
                .as("%s for %s", answer, rules)
                .isEqualTo(!feasible.isEmpty());
        if (answer.result() == ResultCode.OK) {
            assertThat(segmentsAtDestination(rules, answer)).isLessThanOrEqualTo(rules.limit());
            if (rules.limit() > rules.tolerance()) {
                see(Case.REBUILT_BEYOND_THE_RULE);
            }
        }
    }

    private void checkMove(
            final SurvivalRules rules, final Chunk source, final boolean isForSpread, final Repositioned answer) {
        final int atSource = rules.segmentsWith(source, rules.counted()) + 1;
        final int least = Math.max(1, rules.tolerance());
        if (isForSpread && atSource > least && rules.fitsNow(atSource - 1)) {
            assertThat(answer.result()).as("%s for %s", answer, rules).isEqualTo(ResultCode.OK);
            assertThat(segmentsAtDestination(rules, answer)).isLessThanOrEqualTo(rules.smallestLimit(least));
            see(Case.IMPROVED);
        } else if (answer.result() == ResultCode.OK) {
            assertThat(segmentsAtDestination(rules, answer)).isLessThanOrEqualTo(rules.limitOfMove(source));
            see(Case.MOVED);
        } else if (answer.reason() == Reason.SURVIVAL_DOMAIN_FULL || answer.reason() == Reason.SURVIVAL_IMPOSSIBLE) {
            assertThat(rules.fitsNow(rules.limitOfMove(source))).isFalse();
            see(Case.MOVE_REFUSED);
        } else if (answer.reason() == Reason.NONE) {
            assertThat(rules.fitsNow(rules.request().width()))
                    .as("%s for %s", answer, rules)
                    .isFalse();
        }
    }

    private static int segmentsAtDestination(final SurvivalRules rules, final Repositioned answer) {
        return rules.segmentsWith(rules.cluster().chunk(answer.destination()), rules.counted()) + 1;
    }

    private void see(final Case reached) {
        seen.merge(reached, 1, Integer::sum);
    }
}
