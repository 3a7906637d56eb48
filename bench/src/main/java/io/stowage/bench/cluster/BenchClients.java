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
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;

/** Opens sessions with the Stowage and echo clusters, over one media driver and Aeron client. Single-threaded. */
public final class BenchClients implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(120);
    private static final double FILL_SHARE = 0.5;

    private final IdleStrategyKind idle;
    private final MediaDriver driver;
    private final Aeron aeron;
    private int echoStreams;

    /**
     * Starts the media driver.
     *
     * @param idle the idle strategy of the driver and the clients.
     * @param livenessNs the time after which the driver disconnects an unresponsive peer.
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

    /** Registers the chunks that {@code shape} describes, reserves half of their capacity, and returns their ids. */
    public int[] build(final BenchedCluster cluster, final FleetShape shape) {
        try (StowageClient operator = StowageClient.connect(session(cluster, Role.OPERATOR, 0))) {
            return new BenchFleet(new SessionCommander(operator, BenchedCluster.CLUSTER, idle.create()))
                    .build(shape, FILL_SHARE);
        }
    }

    /** Sends one keepalive for each chunk of a registered fleet. Ends early if {@code isStopped} becomes true. */
    void keepAlive(final BenchedCluster cluster, final FleetShape shape, final BooleanSupplier isStopped) {
        try (StowageClient operator = StowageClient.connect(session(cluster, Role.OPERATOR, 0))) {
            final BenchFleet fleet =
                    new BenchFleet(new SessionCommander(operator, BenchedCluster.CLUSTER, idle.create()));
            for (int i = 0; i < shape.chunks() && !isStopped.getAsBoolean(); i++) {
                fleet.keepAlive(i + 1, shape.capacityBytes(i));
            }
        }
    }

    /** Connects as extent manager {@code id}, and reports thick and thin usage on each of the chunks. */
    void report(final BenchedCluster cluster, final int id, final int[] chunks) {
        ReportingManagers.report(session(cluster, Role.EXTENT_MANAGER, id), chunks, idle.create());
    }

    /** Opens an SDK session with a Stowage cluster. */
    ClusterLink stowage(final BenchedCluster cluster, final Role role, final int sender) {
        return ClusterLink.of(StowageClient.connect(session(cluster, role, sender)));
    }

    /** Opens a session with the baseline cluster, which only sends canned replies. */
    ClusterLink echo(final BenchedCluster cluster) {
        echoStreams++;
        return new EchoSession(aeron, cluster.members(), echoStreams);
    }

    /**
     * Returns a command encoder for the client with id {@code sender}. Its correlation ids start at 1, independently of
     * the session's own.
     */
    static Frames frames(final Role role, final int sender) {
        return new Frames(BenchedCluster.CLUSTER, role, sender);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    /** Returns the shared Aeron client. */
    public Aeron aeron() {
        return aeron;
    }

    /** Returns the settings for a session with a cluster. */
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
