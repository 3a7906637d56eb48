package io.stowage.bench.cluster;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.load.ReportingManagers;
import io.stowage.bench.load.SessionCommander;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.codecs.Role;
import io.stowage.server.IdleStrategyKind;
import io.stowage.server.config.Key;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;

/** The side of the clients: a media driver and an Aeron client for the sessions of both systems. Single-threaded. */
public final class BenchClients implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(120);
    private static final double FILL_SHARE = 0.5;

    private final IdleStrategyKind idle;
    private final MediaDriver driver;
    private final Aeron aeron;
    private int echoStreams;

    /**
     * Starts the driver.
     *
     * @param idle       what its thread does when there is nothing to do, and the clients' too.
     * @param livenessNs silence after which the driver takes the other end for gone, nanoseconds.
     */
    public BenchClients(final IdleStrategyKind idle, final long livenessNs) {
        this.idle = idle;
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(idle.create())
                .publicationTermBufferLength((int) Key.MEDIA_TERM_BYTES.defaultNumber())
                .termBufferSparseFile(true)
                .imageLivenessTimeoutNs(livenessNs)
                .publicationConnectionTimeoutNs(livenessNs)
                .clientLivenessTimeoutNs(TIMEOUT_NS)
                .publicationUnblockTimeoutNs(2 * TIMEOUT_NS)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS)));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS))
                .errorHandler(thrownByTheCall -> {}));
    }

    /** Registers and fills a fleet, and gives back the ids of its chunks. */
    public int[] build(final BenchedCluster cluster, final FleetShape shape) {
        try (StowageClient operator = StowageClient.connect(session(cluster, Role.OPERATOR, 0))) {
            return new BenchFleet(new SessionCommander(operator, BenchedCluster.CLUSTER, idle.create()))
                    .build(shape, FILL_SHARE);
        }
    }

    /** Sends one keepalive for each chunk of a fleet that was built, unless it is stopped first. */
    void keepAlive(final BenchedCluster cluster, final FleetShape shape, final BooleanSupplier isStopped) {
        try (StowageClient operator = StowageClient.connect(session(cluster, Role.OPERATOR, 0))) {
            final BenchFleet fleet =
                    new BenchFleet(new SessionCommander(operator, BenchedCluster.CLUSTER, idle.create()));
            for (int i = 0; i < shape.chunks() && !isStopped.getAsBoolean(); i++) {
                fleet.keepAlive(i + 1, shape.capacityBytes(i));
            }
        }
    }

    /** Has an extent manager report a thick and a thin row on each of some chunks; gives back how many were taken. */
    long report(final BenchedCluster cluster, final int id, final int[] chunks) {
        return ReportingManagers.report(session(cluster, Role.EXTENT_MANAGER, id), chunks, idle.create());
    }

    /** A session of the SDK. */
    ClusterLink stowage(final BenchedCluster cluster, final Role role, final int sender) {
        return ClusterLink.of(StowageClient.connect(session(cluster, role, sender)));
    }

    /** A session with the echo. */
    ClusterLink echo(final BenchedCluster cluster) {
        echoStreams++;
        return new EchoSession(aeron, cluster.members(), echoStreams);
    }

    /** Frames numbered from 1, whatever the sessions number themselves. */
    static Frames frames(final Role role, final int sender) {
        return new Frames(BenchedCluster.CLUSTER, role, sender);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    /** The settings of a session with a cluster. */
    public SessionContext session(final BenchedCluster cluster, final Role role, final int sender) {
        return new SessionContext()
                .aeron(aeron)
                .channel("cluster:" + cluster.members())
                .clusterId(BenchedCluster.CLUSTER)
                .role(role)
                .senderId(sender)
                .incarnation(1)
                .connectTimeoutNs(TIMEOUT_NS)
                .idleStrategy(idle.create());
    }
}
