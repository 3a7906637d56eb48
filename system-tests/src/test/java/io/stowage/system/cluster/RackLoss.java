package io.stowage.system.cluster;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Role;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.BackgroundChunks;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.FleetProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Kills one of ten racks in a setup with 200 chunks, 16 extent managers and three members, under load. All its segments
 * must be rebuilt elsewhere, no chunk may exceed its limit of concurrent copies, and the final accounting must match
 * the extent managers' tables.
 */
final class RackLoss {
    private static final long LEADER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int RACKS = 10;
    private static final int EMS = 16;
    private static final int EXTENTS = 250;
    static final int SLOTS = 2;
    private static final long COPY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SAMPLE_INTERVAL_MS = 250;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(4);
    private static final double NS_PER_SECOND = 1e9;

    private final MemberFleet members;
    private final FaultClients clients;
    private final List<RebuildingExtentManager> ems = new ArrayList<>();
    private final IdleStrategy idle = new BackoffIdleStrategy();
    private boolean isUnderLoad;
    private volatile boolean isOver;
    private volatile int maxSlots;

    private RackLoss(final MemberFleet members, final FaultClients clients) {
        this.members = members;
        this.clients = clients;
    }

    /**
     * The results of rebuilding a lost rack.
     *
     * @param rebuilt the number of rebuilt segments.
     * @param elapsedNs the time from when all extent managers knew of a lost chunk to the end of the last copy.
     * @param boundNs the shortest possible time, with every surviving chunk always at its limit of concurrent copies.
     * @param maxSlots the most concurrent copies sampled on one chunk.
     */
    record Counts(long rebuilt, long elapsedNs, long boundNs, int maxSlots) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%,d segments rebuilt in %.1f s, %.2f times the bound of %.1f s; at most %d slots of a chunk taken",
                    rebuilt,
                    elapsedNs / NS_PER_SECOND,
                    (double) elapsedNs / boundNs,
                    boundNs / NS_PER_SECOND,
                    maxSlots);
        }
    }

    static Counts run(final Path scratch, final boolean killsLeader) {
        try (MemberFleet members = new MemberFleet(
                        scratch,
                        "limits.chunks=256",
                        "limits.nodes=64",
                        "limits.domains=256",
                        "limits.extent-managers=32",
                        "limits.space-rows=65536",
                        "cluster.election-timeout=2s");
                FaultClients clients = FaultClients.withLivenessTimeout(LEADER_TIMEOUT_NS)) {
            clients.secrets(members::secret);
            members.awaitLeader();
            final RackLoss loss = new RackLoss(members, clients);
            loss.configure();
            try (BackgroundChunks others =
                            Rack.start(members.datagramChannel(), members.secret(Role.CHUNK), 1, RACKS - 1);
                    ServerProcess victimRack = ServerProcess.start(
                            FleetProcess.current(),
                            Rack.class,
                            members.datagramChannel(),
                            "0",
                            members.directory(0).resolve("secrets").toString())) {
                others.awaitAlive();
                victimRack.await(Rack.ALIVE);
                return loss.run(victimRack, killsLeader);
            } finally {
                CloseHelper.closeAll(loss.ems);
            }
        }
    }

    private Counts run(final ServerProcess victimRack, final boolean killsLeader) {
        final Set<Integer> rack = chunksOfTheRack();
        for (int em = 1; em <= EMS; em++) {
            ems.add(new RebuildingExtentManager(
                    clients.session(members.channel(), Role.EXTENT_MANAGER)
                            .senderId(em)
                            .incarnation(1),
                    rack,
                    COPY_NS));
        }
        await("not every extent was placed", () -> {
            boolean isFull = true;
            for (final RebuildingExtentManager em : ems) {
                isFull &= em.fill(EXTENTS);
            }
            return isFull;
        });
        isUnderLoad = true;
        final Thread sampler = Thread.ofPlatform().name("slots").start(this::sampleSlots);
        try {
            return killAndRebuild(rack, victimRack, killsLeader);
        } finally {
            isOver = true;
            sampler.interrupt();
        }
    }

    private Counts killAndRebuild(final Set<Integer> rack, final ServerProcess victimRack, final boolean killsLeader) {
        victimRack.kill();
        await("the rack is not taken for lost", () -> ems.stream().allMatch(em -> em.lostChunks() > 0));
        final long lostNs = System.nanoTime();
        final long segments = ems.stream().mapToLong(em -> em.replicasOn(rack)).sum();
        if (killsLeader) {
            await(
                    "half of it is not rebuilt",
                    () -> ems.stream()
                                    .mapToLong(RebuildingExtentManager::rebuilt)
                                    .sum()
                            > segments / 2);
            members.process(members.awaitLeader()).kill();
        }
        await(
                "not everything is rebuilt",
                () -> ems.stream().allMatch(em -> em.lostChunks() >= rack.size() && em.missing() == 0));
        final long elapsedNs = System.nanoTime() - lostNs;
        final long rebuilt =
                ems.stream().mapToLong(RebuildingExtentManager::rebuilt).sum();
        settle(rack);
        return new Counts(rebuilt, elapsedNs, 2 * rebuilt * COPY_NS / ((RACKS - 1) * Rack.CHUNKS * SLOTS), maxSlots);
    }

    private BlockingOperator operator() {
        return BlockingOperator.connect(clients.session(members.channel(), Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }

    private void configure() {
        try (BlockingOperator operator = operator()) {
            operator.configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 15_000).orThrow();
            operator.configure(ConfigKey.RECOVER_DELAY_MS, 16_000).orThrow();
            operator.configure(ConfigKey.MASS_FAILURE_SHARE_PPM, 500_000).orThrow();
            operator.configure(ConfigKey.MASS_FAILURE_NODE_CHUNKS, 1_000).orThrow();
            operator.configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, SLOTS).orThrow();
        }
    }

    private Set<Integer> chunksOfTheRack() {
        try (BlockingOperator operator = operator()) {
            final Set<Integer> nodes = operator.nodes().stream()
                    .filter(node -> node.rack().equals("rack-0"))
                    .map(NodeRow::node)
                    .collect(Collectors.toSet());
            return operator.chunks().stream()
                    .filter(chunk -> nodes.contains(chunk.node()))
                    .map(ChunkRow::chunk)
                    .collect(Collectors.toSet());
        }
    }

    /**
     * Stops the load, and asserts that no copy or reservation is left, that each chunk's segment count matches the
     * extent managers' tables, and that the chunks in {@code rack} are empty.
     */
    private void settle(final Set<Integer> rack) {
        isUnderLoad = false;
        await("not every request was answered", () -> ems.stream().allMatch(RebuildingExtentManager::isSettled));
        ems.forEach(RebuildingExtentManager::report);
        await("not every report took effect", () -> ems.stream().allMatch(RebuildingExtentManager::isSettled));
        final Map<Integer, Long> held = new HashMap<>();
        ems.forEach(em -> em.forEachReplica(chunk -> held.merge(chunk, 1L, Long::sum)));
        try (BlockingOperator operator = operator()) {
            final long running = new ManagerQueries(operator)
                    .recovery().stream().mapToLong(RecoveryRow::repositions).sum();
            require(running == 0, running + " repositions still hold slots");
            // Query chunk by chunk, because a reply for all chunks would not fit these members' channels.
            operator.chunks()
                    .forEach(chunk -> operator.space(chunk.chunk()).forEach(row -> {
                        require(row.thickPending() + row.thickRx() == 0, "something is still reserved: " + row);
                        require(
                                row.segments() == held.getOrDefault(row.chunk(), 0L),
                                "the tables have " + held.get(row.chunk()) + " segments there: " + row);
                        require(
                                row.segments() == 0 || !rack.contains(row.chunk()),
                                "the rack still has segments: " + row);
                    }));
        }
    }

    private static void require(final boolean holds, final String failureMessage) {
        if (!holds) {
            throw new AssertionError(failureMessage);
        }
    }

    private void await(final String failureMessage, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            int work = 0;
            for (final RebuildingExtentManager em : ems) {
                work += em.poll();
                if (isUnderLoad) {
                    em.load();
                }
            }
            idle.idle(work);
            final long nowNs = System.nanoTime();
            require(
                    nowNs - deadlineNs < 0,
                    failureMessage + ": "
                            + ems.stream()
                                    .mapToLong(RebuildingExtentManager::missing)
                                    .sum() + " segments are missing, "
                            + ems.stream()
                                    .mapToLong(RebuildingExtentManager::rebuilt)
                                    .sum() + " are rebuilt");
        }
    }

    /**
     * Samples the concurrent copies on each chunk until the test ends, and keeps the maximum in {@code maxSlots}. Runs
     * on its own thread, because a query blocks during a failover.
     */
    private void sampleSlots() {
        while (!isOver) {
            try (BlockingOperator operator = operator()) {
                while (!isOver) {
                    new FleetQueries(operator).slots().values().forEach(held -> maxSlots = Math.max(maxSlots, held));
                    TimeUnit.MILLISECONDS.sleep(SAMPLE_INTERVAL_MS);
                }
            } catch (final StowageException leaderDied) {
                // Reconnect to the next leader.
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
