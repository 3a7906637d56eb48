package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.PostgresServer;
import io.stowage.system.blockstore.BlockStore.Daemon;
import io.stowage.system.blockstore.BlockStoreFaults.Kind;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.growth.FileTurnover;
import io.stowage.system.growth.WatchedProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the example block store for {@code -Dtests.soak.minutes} under verified writes, faults and an operator's routine
 * tasks. It has three members with TLS, PostgreSQL, a standby and two pools.
 *
 * <p>A restart would hide a leak. One member and one daemon are therefore never killed. The leader and the owner of
 * the table are spared in the middle half of the run, because they could also leak what they release with their role.
 */
@Tag("long")
class BlockStoreSoakIT {
    private static final Duration DURATION = Duration.ofMinutes(Long.getLong("tests.soak.minutes", 10));
    private static final int SPARED_MEMBER = 0;
    private static final String SECOND_POOL = "second";
    private static final int SECOND_POOL_DISKS = 4;
    private static final int FIRST_EXTENTS = 16;
    private static final int MIN_DELETED_FILES = 5;

    /** The JDK uses its idle connections in turn, so their number stays at its highest, which would look like a leak. */
    private static final String SMALL_HTTP_POOL = "-Djdk.httpclient.connectionPoolSize=4";

    /** Which process a kill of a member or a volume service hits. */
    private enum Victims {
        LEADER_AND_OWNER,
        FOLLOWER_AND_STANDBY
    }

    private record Event(String name, Executable action) {}

    private final long seed = Long.getLong("tests.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<FailoverWriter> writers = new ArrayList<>();
    private final List<FailoverWriter> thinWriters = new ArrayList<>();
    private final List<Event> pendingEvents = new ArrayList<>();
    private final Map<String, Integer> eventCounts = new TreeMap<>();

    @TempDir
    private Path scratch;

    private PostgresServer postgres;
    private MemberFleet fleet;
    private BlockStore store;
    private StandbyPair managers;
    private BlockStoreFaults faults;
    private RoutineTasks tasks;
    private FileTurnover turnover;
    private DamagedVolume damaged;
    private Daemon sparedDaemon;
    private int secondPool;
    private int unwatchedMember;
    private Victims victims = Victims.LEADER_AND_OWNER;
    private long startNs;

    @BeforeEach
    void start() throws IOException {
        System.out.println("seed " + seed);
        postgres = closeLater(PostgresServer.launch());
        final TlsCluster cluster = closeLater(TlsCluster.init(
                scratch,
                "cluster.hash-interval-bytes=64KiB",
                "cluster.log-term-bytes=256KiB",
                "cluster.log-segment-bytes=256KiB",
                "cluster.log-keep-bytes=1MiB",
                "snapshot.interval-bytes=256KiB",
                "snapshot.journal-keep-bytes=1MiB"));
        fleet = cluster.fleet();
        store = closeLater(cluster.blockStore(scratch, "4G", SMALL_HTTP_POOL));
        secondPool = store.runCommand("pool", "create", SECOND_POOL).get("pool").asInt();
        for (int disk = 0; disk < SECOND_POOL_DISKS; disk++) {
            store.addNodeToPool(SECOND_POOL);
        }
        managers = closeLater(new StandbyPair(store, cluster.ca(), postgres, SMALL_HTTP_POOL));
        sparedDaemon = store.daemons.getFirst();
        faults = new BlockStoreFaults(store, this::killMember, this::killManager, List.of(sparedDaemon), seed);
        tasks = new RoutineTasks(fleet, store, postgres, scratch);
        turnover = new FileTurnover(fleet.directory(SPARED_MEMBER));
        damaged = new DamagedVolume(store, random.nextLong());
    }

    @AfterEach
    void stop() {
        System.out.println("events: " + eventCounts);
        if (managers != null) {
            System.out.println(fleet.outputSoFar() + "owner:\n" + store.recentOutput());
            System.out.println(
                    "standby:\n" + String.join("\n", managers.standby().outputSoFar()));
        }
        CloseHelper.closeAll(resources.reversed());
    }

    /** Each wait has its own limit. */
    @Test
    @Timeout(value = 30, unit = TimeUnit.DAYS)
    void shouldLoseNothingAndLeakNothing() throws Throwable {
        startWriters();
        final WatchedProcess member = watchMember("member " + SPARED_MEMBER, SPARED_MEMBER);
        final WatchedProcess daemon = new WatchedProcess("daemon", sparedDaemon.process(), this::daemonFiles);
        startNs = System.nanoTime();

        run(Victims.LEADER_AND_OWNER, DURATION.dividedBy(4), member, daemon);
        final int leaderId = leaderOtherThanSparedMember();
        // The IDs are 0, 1 and 2.
        unwatchedMember = 3 - SPARED_MEMBER - leaderId;
        final WatchedProcess leader = watchMember("leader", leaderId);
        final WatchedProcess owner = new WatchedProcess("owner", store.volumeService(), List::of);
        run(Victims.FOLLOWER_AND_STANDBY, DURATION.dividedBy(2), member, daemon, leader, owner);
        while (!leader.hasEnoughSamples() || !owner.hasEnoughSamples()) {
            runRound(member, daemon, leader, owner);
        }
        run(Victims.LEADER_AND_OWNER, DURATION.dividedBy(4), member, daemon);

        requireCorrectData();
        assertThat(List.of(member, daemon, leader, owner))
                .flatExtracting(WatchedProcess::leaks)
                .as("steady growth")
                .isEmpty();
        requireDeleted("journal files", "journal/.*\\.cq4");
        requireDeleted("log files", "archive/0-\\d+\\.rec");
        requireDeleted("snapshot files", "archive/[1-9]\\d*-0\\.rec");
    }

    private void startWriters() throws IOException {
        final String inSecondPool = "?pool=" + secondPool;
        store.request("PUT", "/thin/1T");
        store.request("PUT", "/coded/1T/tiered");
        store.request("PUT", "/second-thin/1T" + inSecondPool);
        store.request("PUT", "/second-thick/" + 4 * FIRST_EXTENTS + "M/thick" + inSecondPool);
        for (final String volume : List.of("thin", "coded", "second-thin")) {
            thinWriters.add(closeLater(
                    FailoverWriter.ofThinExtents(store.nbdPort(), volume, FIRST_EXTENTS, random.nextLong())));
        }
        writers.addAll(thinWriters);
        writers.add(closeLater(
                FailoverWriter.ofThickExtents(store.nbdPort(), "second-thick", FIRST_EXTENTS, random.nextLong())));
    }

    private void run(final Victims hit, final Duration duration, final WatchedProcess... watched) throws Throwable {
        victims = hit;
        final long beginNs = System.nanoTime();
        while (System.nanoTime() - beginNs < duration.toNanos()) {
            runRound(watched);
        }
    }

    private void runRound(final WatchedProcess... watched) throws Throwable {
        final Event event = nextEvent();
        System.out.println(Duration.ofNanos(System.nanoTime() - startNs).toSeconds() + " s: " + event.name());
        // The accounting can only be compared while no extents are added.
        thinWriters.forEach(FailoverWriter::allocateNext);
        event.action().execute();
        eventCounts.merge(event.name(), 1, Integer::sum);

        store.request("PUT", "/brief/8M/thick?pool=" + (random.nextBoolean() ? secondPool : 0));
        store.request("DELETE", "/brief");
        tasks.reserveAndFree();
        for (final FailoverWriter writer : writers) {
            writer.awaitWrites(5);
        }
        store.awaitConsistent();
        fleet.requireHealthy();
        turnover.sample();
        for (final WatchedProcess process : watched) {
            process.sample();
        }
    }

    /** Returns each event once, in random order, before it repeats any. */
    private Event nextEvent() {
        if (pendingEvents.isEmpty()) {
            for (final Kind kind : Kind.values()) {
                pendingEvents.add(new Event(kind.name(), () -> faults.inject(kind)));
            }
            pendingEvents.add(new Event("POSTGRES_CRASHED", this::crashPostgres));
            pendingEvents.add(new Event("BLOCKS_DAMAGED", damaged::damageAndAwaitRepair));
            pendingEvents.add(new Event("BACKUP", tasks::backUp));
            pendingEvents.add(new Event("CERTIFICATES_RENEWED", tasks::renewCertificates));
            Collections.shuffle(pendingEvents, random);
        }
        return pendingEvents.removeLast();
    }

    private void killMember() {
        fleet.awaitCaughtUp();
        // A busy machine can cause an election, so the follower is not chosen by its current role.
        final int victim = victims == Victims.LEADER_AND_OWNER ? leaderOtherThanSparedMember() : unwatchedMember;
        fleet.process(victim).kill();
        fleet.awaitLeaderOtherThan(victim);
        tasks.reserveAndFree();
        fleet.start(victim);
        fleet.awaitCaughtUp();
    }

    private int leaderOtherThanSparedMember() {
        if (fleet.awaitLeader() == SPARED_MEMBER) {
            store.runCommand("cluster", "transfer-leader");
        }
        return fleet.awaitLeaderOtherThan(SPARED_MEMBER);
    }

    private void killManager() {
        try {
            switch (victims) {
                case LEADER_AND_OWNER -> managers.takeOverTwice(writers);
                case FOLLOWER_AND_STANDBY -> managers.killAndRestartStandby();
            }
        } catch (final IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void crashPostgres() throws IOException {
        postgres.crash();
        thinWriters.forEach(FailoverWriter::allocateNext);
        postgres.start();
    }

    private WatchedProcess watchMember(final String name, final int member) throws IOException {
        return new WatchedProcess(
                name, fleet.process(member), () -> WatchedProcess.filesBelow(fleet.directory(member)));
    }

    /** The segments are compared with the accounting instead. A journal doubles until it reaches its limit. */
    private List<File> daemonFiles() {
        return WatchedProcess.filesBelow(sparedDaemon.directory).stream()
                .filter(file -> !file.getParentFile().getName().matches("thin|thick"))
                .filter(file -> !file.getName().equals("store-journal"))
                .toList();
    }

    private void requireCorrectData() throws IOException {
        System.out.println("verified writes: "
                + writers.stream().mapToLong(FailoverWriter::finish).sum());
        store.awaitExactCounts();
        for (final List<File> segments : store.replicas().values()) {
            assertThat(segments.stream().map(store::poolOf).distinct())
                    .as("the pools of %s", segments)
                    .hasSize(1);
        }
        assertThat(store.daemons)
                .filteredOn(daemon -> !daemon.files("thick").isEmpty())
                .extracting(Daemon::pool)
                .containsOnly(SECOND_POOL);
        // Its shards differ from each other.
        store.request("DELETE", "/coded");
        store.awaitExactCounts();
        store.requireSameReplicas();
        fleet.awaitConverged();
    }

    private void requireDeleted(final String kind, final String paths) {
        System.out.println("deleted " + kind + ": " + turnover.deleted(paths));
        assertThat(turnover.deleted(paths)).as("deleted " + kind).isGreaterThanOrEqualTo(MIN_DELETED_FILES);
    }

    private <T extends AutoCloseable> T closeLater(final T resource) {
        resources.add(resource);
        return resource;
    }
}
