package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that peer probes isolate nodes with a degraded network, and no others, despite noise, overloaded nodes and
 * partitions.
 */
class NetworkWatchTest {
    private static final int NODES = 400;
    private static final int RACKS = 20;
    private static final int PERIODS = 60;
    private static final int SECONDS = 10;

    private final SplittableRandom random = new SplittableRandom(5);
    private final KeepAliveWriter alive = new KeepAliveWriter();
    private final EngineFixture fixture = new EngineFixture(new Limits(NODES, NODES, 4, NODES, 4, NODES, NODES, NODES));
    private final Map<Integer, List<Integer>> peers = new HashMap<>();
    private final Set<Integer> reportedLoss = new TreeSet<>();
    private final Set<Integer> isolated = new TreeSet<>();
    private int periods;

    @BeforeEach
    void nodesThatProbeEachOther() {
        fixture.setConfig(io.stowage.codecs.ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        for (int node = 1; node <= NODES; node++) {
            final String ip = "10.0." + node / 200 + '.' + (1 + node % 200);
            fixture.registerNode(ip, "n" + node, "z", "r" + node % RACKS);
            fixture.registerChunk(ip, 1);
            fixture.keepAlive(node, 1, -1, 100 * GIB, 0);
        }
        // Two rounds, because a node is assigned as a peer only after its own request has shown that it answers probes.
        for (int round = 0; round < 2; round++) {
            for (int node = 1; node <= NODES; node++) {
                peers.put(node, findPeers(node));
            }
        }
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    private List<Integer> findPeers(final int chunk) {
        return findPeers(chunk, 1);
    }

    private List<Integer> findPeers(final int chunk, final long incarnation) {
        fixture.send(buffer -> {
            final var encoder = new FindPeersEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(encoder.header(), Role.CHUNK, chunk, incarnation);
            return encoder.chunk(chunk).encodedLength();
        });
        final List<Integer> found = new ArrayList<>();
        new FindPeersReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .peers()
                .forEach(peer -> found.add((int) peer.chunk()));
        return found;
    }

    /**
     * Runs one probe period in which each node reports loss on the (node, peer) paths that match {@code isLossy}. A node
     * sends a keepalive only if it has loss to report or to clear.
     */
    private void period(final BiPredicate<Integer, Integer> isLossy) {
        periods++;
        for (int node = 1; node <= NODES; node++) {
            final int from = node;
            final List<Integer> lossy = peers.getOrDefault(node, List.of()).stream()
                    .filter(peer -> isLossy.test(from, peer))
                    .toList();
            if (!lossy.isEmpty() || reportedLoss.remove(node)) {
                keepAlive(node, lossy);
            }
            if (!lossy.isEmpty()) {
                reportedLoss.add(node);
            }
        }
        for (int i = 0; i < SECONDS; i++) {
            fixture.tick(1_000);
        }
        isolated.addAll(isolated());
    }

    private void keepAlive(final int chunk, final List<Integer> lossy) {
        fixture.send(buffer -> {
            fixture.header(alive.wrap(buffer, chunk, -1).header(), Role.CHUNK, chunk, 1);
            alive.tier(Tier.CAPACITY, 100 * GIB);
            lossy.forEach(peer -> alive.peer(peer).lossPerMille(300));
            return alive.encodedLength();
        });
    }

    private Set<Integer> isolated() {
        final Set<Integer> found = new TreeSet<>();
        for (int after = 0; after >= 0; ) {
            final int from = after;
            fixture.query(buffer -> {
                final var query =
                        new io.stowage.codecs.ChunksQueryEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
                fixture.header(query.header(), Role.OPERATOR, 0, 0);
                return query.after(from).pageSize(0).encodedLength();
            });
            final var reply = new io.stowage.codecs.ChunksReplyDecoder()
                    .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder);
            after = reply.next() == 0 ? -1 : (int) reply.next();
            reply.rows().forEach(row -> {
                if (row.isolation() != Isolation.NONE) {
                    found.add((int) row.chunk());
                }
            });
        }
        return found;
    }

    private boolean chance(final double share) {
        return random.nextDouble() < share;
    }

    @Test
    void shouldHaveEachNodeWatchedByAsManyAsItWatches() {
        final Map<Integer, Integer> watchers = new HashMap<>();
        peers.forEach((node, watched) -> {
            assertThat(watched).doesNotContain(node).doesNotHaveDuplicates().hasSizeBetween(12, 16);
            watched.forEach(peer -> watchers.merge(peer, 1, Integer::sum));
        });
        assertThat(watchers).hasSize(NODES);
        assertThat(watchers.values()).allMatch(count -> count >= 12 && count <= 16);
    }

    @Test
    void shouldIsolateNoNodeForBackgroundNoise() {
        while (periods < PERIODS) {
            period((node, peer) -> chance(0.005));
        }
        assertThat(isolated).isEmpty();
    }

    @Test
    void shouldExplainAChunkThatProbesHaveIsolated() {
        while (isolated.isEmpty() && periods < 10) {
            period((node, peer) -> node == 7 || peer == 7);
        }
        fixture.connectEm(1, 1);
        final var request = fixture.local.allocation(fixture.em(1, 1), 1);
        request.item(0).extents(1).replicas((short) 1);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + request.encodedLength();

        final Explanation explanation = fixture.engine.explain(
                LogPosition.after(fixture.engine.position(), length),
                fixture.local.nowMs(),
                7,
                fixture.local.buffer(),
                0,
                length,
                0);

        assertThat(Objects.requireNonNull(explanation.items().getFirst().funnel())
                        .heldBack())
                .singleElement()
                .matches(held -> held.chunk() == 7 && held.isSubHealth() && !held.isMaintenance());
    }

    @Test
    void shouldIsolateExactlyTheDegradedNodes() {
        final Set<Integer> lossy = Set.of(7, 70, 170, 270, 333, 390);
        while (periods < 10) {
            period((node, peer) -> chance(0.005) || ((lossy.contains(node) || lossy.contains(peer)) && chance(0.7)));
        }
        assertThat(isolated).isEqualTo(lossy);

        // Isolation ends automatically once the paths recover.
        while (!isolated().isEmpty() && periods < 100) {
            period((node, peer) -> chance(0.005));
        }
        assertThat(isolated()).isEmpty();
        assertThat(periods).as("not before some time has passed").isGreaterThan(20);
    }

    /** This happens after an agent is downgraded to version 0.1. */
    @Test
    void shouldNotIsolateANodeRestartedWithoutProbeSupport() {
        fixture.keepAlive(7, 2, -1, 100 * GIB, 0);
        peers.remove(7);
        while (periods < 10) {
            period((node, peer) -> peer == 7);
        }
        assertThat(isolated).isEmpty();
    }

    @Test
    void shouldKeepWatchingANodeRestartedWithProbeSupport() {
        findPeers(7, 2);
        fixture.keepAlive(7, 2, -1, 100 * GIB, 0);
        peers.remove(7);
        while (periods < 10) {
            period((node, peer) -> peer == 7);
        }
        assertThat(isolated).containsExactly(7);
    }

    @Test
    void shouldIsolateNoNodeWhileManyAreOverloaded() {
        while (periods < PERIODS) {
            final Set<Integer> starved = new TreeSet<>();
            for (int node = 1; node <= NODES; node++) {
                if (chance(0.25)) {
                    starved.add(node);
                }
            }
            for (int i = 0; i < 3; i++) {
                period((node, peer) -> chance(0.005) || (starved.contains(node) && chance(0.9)));
            }
        }
        assertThat(isolated).isEmpty();
    }

    @Test
    void shouldIsolateNoNodeDuringAPartition() {
        while (periods < PERIODS) {
            period((node, peer) -> (node <= 0.3 * NODES) != (peer <= 0.3 * NODES));
        }
        assertThat(isolated).isEmpty();
    }

    @Test
    void shouldIsolateNoNodeForAFaultyRackUplink() {
        while (periods < PERIODS) {
            period((node, peer) -> (node % RACKS == 3) != (peer % RACKS == 3) && chance(0.8));
        }
        assertThat(isolated).isEmpty();
    }

    @Test
    void shouldIsolateAtMostHalfOfARack() {
        fixture.setConfig(io.stowage.codecs.ConfigKey.SUBHEALTH_SHARE_PPM, 500_000);
        for (int last = RACKS; last <= NODES; last += 4 * RACKS) {
            for (int i = 0; i < 3; i++) {
                for (int node = RACKS; node < last + 4 * RACKS; node += RACKS) {
                    keepAlive(node, List.of(node));
                }
                period((node, peer) -> false);
            }
        }
        assertThat(isolated).hasSize(NODES / RACKS / 2);
    }

    @Test
    void shouldIsolateANodeThatReportsItsOwnLinkDegraded() {
        for (int i = 0; i < 4; i++) {
            period((node, peer) -> false);
            keepAlive(12, List.of(12));
        }
        assertThat(isolated()).containsExactly(12);
    }
}
