package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.MoveFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.engine.MoveFixture.MoveReply;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.LocalityRules;
import io.stowage.model.placement.Place;
import io.stowage.model.placement.Request;
import io.stowage.model.space.SegmentKind;
import io.stowage.model.space.Settings;
import io.stowage.model.space.Space;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that spread, locality and balance moves terminate when requested in random order. Replies are checked against
 * the reference model, and each granted move must lower a tuple of five measures in lexicographic order.
 */
class MoveCyclesTest {
    private static final int NODES = 12;
    private static final SegmentKind KIND = new SegmentKind(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final Settings SETTINGS = new Settings(Map.of(
            ConfigKey.MIN_SPREAD,
            1L,
            ConfigKey.HEADROOM_NEW_PPM,
            50_000L,
            ConfigKey.LOCALITY_LOAD_PPM,
            700_000L,
            ConfigKey.BALANCE_START_PPM,
            50_000L));

    private record Extent(List<Integer> chunks, int node, int zone) {}

    private final MoveFixture fleet = new MoveFixture();
    private final Map<Integer, Place> places = new TreeMap<>();
    private final Map<Integer, Integer> sizes = new TreeMap<>();
    private final List<Extent> extents = new ArrayList<>();
    private final Map<MoveGoal, Integer> granted = new TreeMap<>();

    @AfterEach
    void verifyAndClose() {
        fleet.close();
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "2, 35", "3, 50", "4, 60", "5, 66", "6, 72"})
    void shouldTerminateInAnyOrder(final int seed, final int percent) {
        final Random random = new Random(seed);
        build(random, percent);

        for (int period = 0, idle = 0; idle < 15; period++) {
            assertThat(period).as("periods until moving ends").isLessThan(100);
            idle = runPeriod(random) ? 0 : idle + 1;
        }

        assertThat(granted).containsKeys(MoveGoal.SPREAD, MoveGoal.LOCALITY, MoveGoal.NONE);
    }

    private void build(final Random random, final int percent) {
        for (int id = 1; id <= NODES; id++) {
            final int size = 40 + 20 * random.nextInt(3);
            sizes.put(id, size);
            fleet.chunk("z" + id % 3, "r" + id % 6, size, 0);
        }
        fleet.local.submit(
                fleet.local.begin(new ChunksQueryEncoder(), fleet.operator()).encodedLength());
        fleet.local
                .reply(new ChunksReplyDecoder())
                .rows()
                .forEach(row -> places.put(
                        (int) row.chunk(), Place.of((int) row.zone(), (int) row.rack(), 0, (int) row.node())));
        final int segments = sizes.values().stream().mapToInt(size -> size).sum() * percent / 100;
        while (3 * extents.size() < segments) {
            final List<Integer> open = new ArrayList<>(places.keySet());
            open.removeIf(id -> held(id) >= sizes.getOrDefault(id, 0) * 88 / 100);
            Collections.shuffle(open, random);
            open.subList(0, 3).forEach(id -> fleet.held.merge(id, 1, Integer::sum));
            // Most volumes are on a few nodes, which locality fills beyond their share.
            final Place home = place(1 + random.nextInt(random.nextBoolean() ? 3 : NODES));
            extents.add(new Extent(
                    new ArrayList<>(open.subList(0, 3)),
                    home.node(),
                    random.nextInt(3) == 0 ? place(1 + random.nextInt(NODES)).zone() : 0));
        }
        report();
    }

    private void report() {
        fleet.localSegments.clear();
        extents.stream()
                .filter(extent -> extent.chunks.contains(extent.node))
                .forEach(extent -> fleet.localSegments.merge(extent.node, 1, Integer::sum));
        fleet.report();
    }

    /** Runs one balance period, trying a random move for each extent. Returns whether any segment moved. */
    private boolean runPeriod(final Random random) {
        final Map<Integer, Long> toBalance = fleet.nextPlan();
        Collections.shuffle(extents, random);
        boolean hasMoved = false;
        for (final Extent extent : extents) {
            final int source = extent.chunks.get(random.nextInt(3));
            final MoveGoal goal =
                    List.of(MoveGoal.SPREAD, MoveGoal.LOCALITY, MoveGoal.NONE).get(random.nextInt(3));
            hasMoved |= (goal != MoveGoal.NONE || toBalance.containsKey(source)) && tryMove(extent, source, goal);
        }
        return hasMoved;
    }

    private boolean tryMove(final Extent extent, final int source, final MoveGoal goal) {
        final List<Integer> siblings =
                extent.chunks.stream().filter(id -> id != source).toList();
        final Cluster cluster = cluster();
        final LocalityRules rules = new LocalityRules(
                cluster,
                new Request(1, KIND, 1, EXTENT, false, true, false, 0, extent.zone, 0, List.of(source), siblings),
                cluster.chunk(source),
                extent.node);

        final MoveReply answer = fleet.requestReposition(
                EM,
                RepositionKind.MIGRATE,
                item -> item.goal(goal)
                        .forBalance(goal == MoveGoal.NONE ? BooleanType.TRUE : BooleanType.FALSE)
                        .localNode(extent.node)
                        .preferZone(extent.zone),
                source,
                siblings.get(0),
                siblings.get(1));

        if (goal == MoveGoal.LOCALITY && answer.reason() != Reason.LOCALITY_SUSPENDED) {
            assertThat(answer.destination())
                    .as("%s, %s", extent, answer)
                    .isEqualTo(rules.localChunks().stream()
                            .filter(rules::keepsSpreadAndZone)
                            .mapToInt(Chunk::id)
                            .findFirst()
                            .orElse(0));
        } else if (goal == MoveGoal.NONE && answer.reason() != Reason.NOTHING_TO_BALANCE) {
            assertThat(answer.reason() == Reason.REPLICA_IS_LOCAL)
                    .as("%s, %s", extent, answer)
                    .isEqualTo(rules.isKept());
        }
        if (answer.result() != ResultCode.OK) {
            return false;
        }
        final long[] before = measures();
        extent.chunks.set(extent.chunks.indexOf(source), answer.destination());
        fleet.completeMove(source, answer.destination());
        report();
        assertThat(Arrays.compare(measures(), before))
                .as(
                        "%s of %s off %d: %s to %s",
                        goal, extent, source, Arrays.toString(before), Arrays.toString(measures()))
                .isNegative();
        granted.merge(goal, 1, Integer::sum);
        return true;
    }

    /**
     * Returns, most significant first: the shortfall in preferred zones, sibling pairs that share a domain, squared
     * fill above 75 %, extents without a local replica, and squared fill.
     */
    private long[] measures() {
        final long[] measures = new long[5];
        for (final Extent extent : extents) {
            final List<Place> at = extent.chunks.stream().map(this::place).toList();
            measures[0] += extent.zone == 0
                    ? 0
                    : Math.max(
                            0,
                            2
                                    - at.stream()
                                            .filter(place -> place.zone() == extent.zone)
                                            .count());
            for (int i = 0; i < at.size(); i++) {
                final Place next = at.get((i + 1) % at.size());
                measures[1] +=
                        (at.get(i).zone() == next.zone() ? 1 : 0) + (at.get(i).rack() == next.rack() ? 1 : 0);
            }
            measures[3] += extent.chunks.contains(extent.node) ? 0 : 1;
        }
        sizes.forEach((id, size) -> {
            final long above = Math.max(0, held(id) - size * 3 / 4);
            // Each size divides 240.
            measures[2] += above * above * 240 / size;
            measures[4] += (long) held(id) * held(id) * 240 / size;
        });
        return measures;
    }

    private Cluster cluster() {
        final TreeMap<Integer, Chunk> chunks = new TreeMap<>();
        sizes.forEach((id, size) -> {
            final Space space = new Space(true, size * EXTENT, held(id) * EXTENT, 0, held(id) * EXTENT, 0);
            chunks.put(
                    id,
                    new Chunk(id, 1, place(id), AdminState.IN_USE, Health.HEALTHY, Isolation.NONE, 0, space, space));
        });
        return new Cluster(SETTINGS, chunks);
    }

    private Place place(final int chunk) {
        return Objects.requireNonNull(places.get(chunk));
    }

    private int held(final int chunk) {
        return fleet.held.getOrDefault(chunk, 0);
    }
}
