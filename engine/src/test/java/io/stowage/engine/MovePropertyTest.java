package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TargetsReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.engine.MoveFixture.MoveReply;
import io.stowage.engine.state.Limits;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.MoveRules;
import io.stowage.model.placement.Place;
import io.stowage.model.placement.Request;
import io.stowage.model.space.SegmentKind;
import io.stowage.model.space.Settings;
import io.stowage.model.space.Space;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Balances random clusters while allocating new data. Each move must match the reference model, and a replay from a
 * snapshot must reach the same state.
 */
class MovePropertyTest {
    /** A placeholder: the model's move rules use only the topology. */
    private static final Space SPACE = new Space(true, 0, 0, 0, 0, 0);

    private static final SegmentKind KIND = new SegmentKind(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);

    private final MoveFixture fleet = new MoveFixture();

    @AfterEach
    void verifyAndClose() {
        fleet.close();
    }

    private final TreeMap<Integer, Chunk> chunks = new TreeMap<>();
    private final Cluster cluster = new Cluster(new Settings(Map.of()), chunks);
    private final List<Integer> sizes = new ArrayList<>();

    static IntStream seeds() {
        return IntStream.range(0, 12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldMoveToTheEmptiestChunkThatKeepsTheSpread(final int seed) {
        final Random random = new Random(seed);
        build(random);
        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        int snapshotLength = 0;
        int granted = 0;
        for (int period = 0; period < 3; period++) {
            final List<Integer> sources = List.copyOf(fleet.nextPlan().keySet());
            final List<Double> targets = fleet.targets();
            for (int step = 0; step < 60 && !sources.isEmpty(); step++) {
                granted += tryMove(sources.get(random.nextInt(sources.size())), targets, random) ? 1 : 0;
                fleet.reserve(MoveFixture.EM, 2 + period, Provision.THICK, 3, 1 + random.nextInt(2));
                if (period == 0 && step == 20) {
                    snapshotLength = DeterminismTest.takeSnapshot(fleet.engine, snapshot);
                }
            }
            fleet.engine.verify();
            fleet.report();
        }
        assertThat(granted).isGreaterThan(20);
        try (Engine restarted = new Engine(Limits.small())) {
            restarted.load(snapshot, 0, snapshotLength);
            LoggedEngine.replay(fleet.log, restarted);
            assertThat(restarted.stateHash()).isEqualTo(fleet.engine.stateHash());
        }
    }

    private void build(final Random random) {
        final int zones = 1 + random.nextInt(3);
        for (int id = 1; id <= 24; id++) {
            final int rack = random.nextInt(7);
            sizes.add(256 << random.nextInt(3));
            fleet.chunk("z" + rack % zones, "r" + rack, sizes.getLast(), random.nextInt(sizes.getLast() * 3 / 4));
            chunks.put(
                    id,
                    new Chunk(
                            id,
                            1,
                            Place.of(rack % zones, rack, 0, id),
                            AdminState.IN_USE,
                            Health.HEALTHY,
                            Isolation.NONE,
                            0,
                            SPACE,
                            SPACE));
        }
        fleet.report();
    }

    private boolean tryMove(final int source, final List<Double> targets, final Random random) {
        final List<Integer> others = new ArrayList<>(chunks.keySet());
        others.removeIf(id -> id == source);
        Collections.shuffle(others, random);
        final List<Integer> siblings = others.subList(0, 2);
        final List<Double> loads = fleet.targets(TargetsReplyDecoder.RowsDecoder::loadBytes);
        final List<Chunk> gaining = others.stream()
                .skip(2)
                .filter(id -> loads.get(id - 1) < targets.get(id - 1))
                .map(cluster::chunk)
                .toList();
        final Request request =
                new Request(1, KIND, 1, EngineFixture.EXTENT, false, true, false, 0, 0, 0, List.of(source), siblings);
        final MoveRules rules = new MoveRules(cluster, request, cluster.chunk(source));
        final List<Integer> best =
                rules.best(gaining, chunk -> loads.get(chunk.id() - 1) / sizes.get(chunk.id() - 1)).stream()
                        .map(Chunk::id)
                        .toList();
        final double sourceAfter = (loads.get(source - 1) - 1) / sizes.get(source - 1);
        final IntPredicate isDownhill = id -> (loads.get(id - 1) + 1) / sizes.get(id - 1) <= sourceAfter;

        final MoveReply answer = fleet.balance(source, siblings.get(0), siblings.get(1));
        if (answer.result() != ResultCode.OK) {
            if (answer.reason() != Reason.NOTHING_TO_BALANCE) {
                assertThat(best.isEmpty() || !best.stream().allMatch(isDownhill::test))
                        .as("%s, though %s would do", answer, best)
                        .isTrue();
            }
            return false;
        }
        assertThat(gaining).contains(cluster.chunk(answer.destination()));
        assertThat(rules.keepsSpread(cluster.chunk(answer.destination()))).isTrue();
        assertThat(isDownhill.test(answer.destination())).isTrue();
        if (best.stream().allMatch(isDownhill::test)) {
            assertThat(answer.destination()).isIn(best);
        }
        fleet.completeMove(source, answer.destination());
        return true;
    }
}
