package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.BalanceRow;
import io.stowage.client.blocking.internal.DrainRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Role;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.FaultClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests balance and drain in the example block store on a cluster, under continuous writes. Three nodes are added and
 * the leader is killed during the resulting balance. Then three other nodes are drained with balance enabled.
 */
@Tag("long")
class BalanceAndDrainIT {
    private static final int THICK_EXTENTS = 64;
    private static final int THIN_EXTENTS = 32;

    /**
     * The number of segments that must move. A third of the disks are new, so a third of the segments move: one per
     * three-replica extent.
     */
    private static final int EXPECTED_MOVES = THICK_EXTENTS + THIN_EXTENTS;

    /**
     * The minimum duration of a copy. With one slot per chunk, balance and drain each take several times as long as an
     * election.
     */
    private static final long COPY_MS = 1_200;

    @TempDir
    private Path scratch;

    private final CountDownLatch end = new CountDownLatch(1);

    /** A run is long, so it reports all failures instead of only the first. */
    private final SoftAssertions softly = new SoftAssertions();

    /** The chunks of each extent, as far as the volume service's table was read. */
    private final Map<Long, List<Integer>> table = new HashMap<>();

    private int savesRead;

    private record Move(String segment, int from, int to) {}

    @Test
    @Timeout(1_200)
    void shouldMoveEachSegmentOnceAndFinishWithinTheEstimate() throws Exception {
        final Random random = new Random(1);
        try (MemberFleet fleet = new MemberFleet(scratch.resolve("members"));
                FaultClients clients = new FaultClients();
                BlockStore store = BlockStore.on(fleet, scratch, "400M")) {
            clients.secrets(fleet::secret);
            store.paceCopies(COPY_MS);
            try (CheckedVolume thick = new CheckedVolume(store, "thick", THICK_EXTENTS, random);
                    CheckedVolume thin = new CheckedVolume(store, "thin", THIN_EXTENTS, random)) {
                store.awaitConsistent();
                assertThat(newMoves(store)).isEmpty();
                final FutureTask<Integer> writer = new FutureTask<>(() -> write(List.of(thick, thin), random));
                Thread.ofPlatform().daemon().start(writer);
                try {
                    balance(fleet, clients, store);
                    drain(fleet, clients, store);
                } finally {
                    end.countDown();
                }
                System.out.println(writer.get() + " writes beside the moves");
                thick.verifyContents();
                thin.verifyContents();
            }
            store.requireSameReplicas();
            System.out.println("the data is right to the byte, on all replicas");
            softly.assertAll();
            fleet.stop();
        }
    }

    private int write(final List<CheckedVolume> volumes, final Random random) throws IOException, InterruptedException {
        int writes = 0;
        while (!end.await(100, TimeUnit.MILLISECONDS)) {
            volumes.get(writes++ % volumes.size()).writeRandomBlock(random);
        }
        return writes;
    }

    private void balance(final MemberFleet fleet, final FaultClients clients, final BlockStore store)
            throws IOException {
        final Forecasts forecasts;
        final int leader;
        final long killedAtMs;
        try (BlockingOperator operator = operator(fleet, clients)) {
            operator.command(() -> operator.client().pauseRebalance(true)).orThrow();
            operator.configure(ConfigKey.MOVE_SLOTS_PER_CHUNK, 1).orThrow();
            operator.configure(ConfigKey.BALANCE_PERIOD_MS, 3_000).orThrow();
            operator.configure(ConfigKey.TOPOLOGY_STABLE_MS, 3_000).orThrow();
            operator.configure(ConfigKey.COPY_DEADLINE_MS, 10_000).orThrow();
            // Add the nodes to the same rack, because a new rack would be filled by spread repair instead of balance.
            for (int i = 0; i < 3; i++) {
                store.addNode();
            }
            store.await(() -> operator.status().healthy() == store.daemons.size() ? "" : "a node is not healthy");
            operator.command(() -> operator.client().pauseRebalance(false)).orThrow();
            forecasts = new Forecasts("balance");
            store.await(() -> watchBalance(operator, forecasts) >= 40 ? "" : "little has moved");
            leader = operator.leaderMember();
            fleet.process(leader).kill();
            killedAtMs = forecasts.nowMs();
            // Counted on the disks, because the balance may end before this test has found the new leader.
            assertThat(segmentsOnNewNodes(store))
                    .as("segments on the new nodes when the leader died")
                    .isLessThan(EXPECTED_MOVES * 5 / 6);
        }
        fleet.awaitLeaderOtherThan(leader);
        System.out.println(
                "the leader was killed at " + killedAtMs + " ms, another led at " + forecasts.nowMs() + " ms");
        try (BlockingOperator operator = operator(fleet, clients)) {
            store.await(() -> watchBalance(operator, forecasts) == 100
                    ? ""
                    : new MoveQueries(operator).balance().toString());
            softly.assertThat(forecasts.end()).as("wrong ranges").isEmpty();
        }
        fleet.start(leader);
        store.awaitConsistent();
        final List<Move> moves = newMoves(store);
        System.out.println("balance moved " + moves.size() + " segments of " + EXPECTED_MOVES
                + " that were due; the disks have " + segments(store));
        // A disk's measurement includes a moved thin segment until its file is deleted. With plans only seconds apart,
        // each disk may therefore give up two segments too many.
        softly.assertThat(moves)
                .extracting(Move::segment)
                .doesNotHaveDuplicates()
                .hasSizeLessThanOrEqualTo(EXPECTED_MOVES + 2 * BlockStore.DISKS);
        softly.assertThat(segments(store))
                .allSatisfy(count -> assertThat(count).isBetween(EXPECTED_MOVES / 3 - 3, EXPECTED_MOVES / 3 + 3));
    }

    /**
     * Records the current completion estimate, and returns the progress of balance in percent: 100 only when it has
     * finished.
     */
    private static long watchBalance(final BlockingOperator operator, final Forecasts forecasts) {
        final long queriedAtMs = forecasts.nowMs();
        final BalanceRow row = new MoveQueries(operator).balance().pools().getFirst();
        if (row.state() == BalanceState.EVEN) {
            return 100;
        }
        final long all = row.movedBytes() + row.underWayBytes() + row.toMoveBytes();
        final long percent = Math.min(99, 100 * row.movedBytes() / Math.max(1, all));
        forecasts.add(queriedAtMs, percent, row.soonestMs(), row.latestMs());
        return percent;
    }

    private void drain(final MemberFleet fleet, final FaultClients clients, final BlockStore store) throws IOException {
        final List<Integer> leaving =
                store.daemons.stream().limit(3).map(BlockStore.Daemon::chunk).toList();
        final int expectedMoves =
                segments(store).stream().limit(3).mapToInt(Integer::intValue).sum();
        try (BlockingOperator operator = operator(fleet, clients)) {
            assertThat(new MoveQueries(operator).drain(leaving)).singleElement().matches(DrainRow::feasible);
            final Forecasts forecasts = new Forecasts("drain");
            operator.command(() -> operator.client().removeChunks(leaving)).orThrow();
            store.await(() -> {
                final long queriedAtMs = forecasts.nowMs();
                for (final DrainRow row : new MoveQueries(operator).drain(List.of())) {
                    if (row.leftBytes() > 0) {
                        forecasts.add(
                                queriedAtMs,
                                100 - 100 * row.leftBytes() / row.startBytes(),
                                row.soonestMs(),
                                row.latestMs());
                        return row.toString();
                    }
                }
                return "";
            });
            softly.assertThat(forecasts.end()).as("wrong ranges").isEmpty();
            store.await(
                    () -> new MoveQueries(operator).balance().pools().getFirst().state() == BalanceState.EVEN
                            ? ""
                            : "balance has not ended");
        }
        for (int i = 0; i < leaving.size(); i++) {
            store.daemons.removeFirst().kill();
        }
        store.awaitConsistent();
        final List<Move> moves = newMoves(store);
        System.out.println("the drain moved " + moves.size() + " segments of " + expectedMoves
                + " that were due; the disks have " + segments(store));
        softly.assertThat(moves).noneMatch(move -> leaving.contains(move.to()));
        softly.assertThat(moves)
                .filteredOn(move -> leaving.contains(move.from()))
                .hasSize(expectedMoves);
        // Balance evens out what the drain leaves, and may pick a segment that the drain has moved.
        softly.assertThat(moves)
                .filteredOn(move -> !leaving.contains(move.from()))
                .extracting(Move::segment)
                .doesNotHaveDuplicates()
                .hasSizeLessThanOrEqualTo(2 * BlockStore.DISKS);
    }

    private static BlockingOperator operator(final MemberFleet fleet, final FaultClients clients) {
        return BlockingOperator.connect(clients.session(fleet.channel(), Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }

    /** Returns the number of segments on the new nodes. */
    private static int segmentsOnNewNodes(final BlockStore store) {
        return segments(store).stream()
                .skip(BlockStore.DISKS)
                .mapToInt(Integer::intValue)
                .sum();
    }

    private static List<Integer> segments(final BlockStore store) {
        return store.daemons.stream()
                .map(daemon -> daemon.files("thin", "thick").size())
                .toList();
    }

    /** Returns the segment moves since the last call. */
    private List<Move> newMoves(final BlockStore store) {
        final List<TableLog.Save> saves = store.tableLog().saves();
        final List<Move> moves = new ArrayList<>();
        for (; savesRead < saves.size(); savesRead++) {
            final TableLog.Save save = saves.get(savesRead);
            final List<Integer> before = table.put(save.extent(), save.chunks());
            for (int i = 0; before != null && i < before.size(); i++) {
                if (!save.chunks().get(i).equals(before.get(i))) {
                    moves.add(new Move(
                            save.extent() + "/" + i,
                            before.get(i),
                            save.chunks().get(i)));
                }
            }
        }
        return moves;
    }
}
