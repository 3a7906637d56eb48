package io.stowage.system.load;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NameResolverAgent;
import io.aeron.driver.ThreadingMode;
import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.server.config.IdleStrategyKind;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The client side of a fault test, which survives server restarts: a separate media driver, and three SDK chunks on
 * three nodes. Not thread-safe.
 */
public final class FaultClients implements AutoCloseable {
    public static final int CHUNKS = 3;
    public static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(180);

    /** The timeout of one attempt to open a session or find the next leader. Clients retry after it. */
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private static final int TERM_BYTES = 256 << 10;
    /** A short liveness timeout, so that connections to dead servers are dropped quickly. */
    private static final long LIVENESS_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * The response channel to use with a custom name resolver. The client cannot derive its own address from a server
     * name that the system does not resolve.
     */
    private static final String LOOPBACK = "aeron:udp?endpoint=127.0.0.1:0";

    public static final long CAPACITY_BYTES = 1L << 40;
    private static final int FIRST_PORT = 10_201;

    private final MediaDriver driver;
    private final Aeron aeron;
    private final long capacityBytes;
    private final boolean hasCustomResolver;
    private Function<Role, byte[]> secrets = role -> new byte[0];
    private BackgroundChunks chunks = new BackgroundChunks(List.of());
    private long incarnation;

    public FaultClients() {
        this(CAPACITY_BYTES);
    }

    public FaultClients(final long capacityBytes) {
        this(capacityBytes, null, LIVENESS_NS);
    }

    /** Creates clients with a custom name resolver, or with the system's if {@code names} is null. */
    public FaultClients(final long capacityBytes, final @Nullable NameResolverAgent names) {
        this(capacityBytes, names, LIVENESS_NS);
    }

    private FaultClients(final long capacityBytes, final @Nullable NameResolverAgent names, final long livenessNs) {
        this.capacityBytes = capacityBytes;
        hasCustomResolver = names != null;
        driver = MediaDriver.launch(new MediaDriver.Context()
                .nameResolver(names)
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(IdleStrategyKind.BACKOFF.create())
                .publicationTermBufferLength(TERM_BYTES)
                .ipcTermBufferLength(TERM_BYTES)
                .termBufferSparseFile(true)
                .imageLivenessTimeoutNs(livenessNs)
                .publicationLingerTimeoutNs(livenessNs)
                .errorHandler(expected -> {}));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .errorHandler(expected -> {}));
    }

    /** Creates clients with a longer liveness timeout, which many sessions on a busy machine need. */
    public static FaultClients withLivenessTimeout(final long livenessNs) {
        return new FaultClients(CAPACITY_BYTES, null, livenessNs);
    }

    /** Sets the secret of each role for sessions created from now on. With an empty array, the SDK finds that of a local server. */
    public void secrets(final Function<Role, byte[]> byRole) {
        secrets = byRole;
    }

    /** Returns the context for a new session with the given role. */
    public SessionContext session(final String channel, final Role role) {
        final SessionContext session = new SessionContext()
                .aeron(aeron)
                .channel(channel)
                .role(role)
                .connectTimeoutNs(CONNECT_TIMEOUT_NS)
                .errorHandler(expected -> {});
        final byte[] secret = secrets.apply(role);
        if (secret.length > 0) {
            session.secretSupplier(secret::clone);
        }
        return hasCustomResolver ? session.responseChannel(LOOPBACK) : session;
    }

    /**
     * Replaces the chunk clients with new incarnations that connect to the given channel, and waits until all are
     * alive. They send keepalives in the background.
     */
    public void connectChunks(final String channel) {
        CloseHelper.close(chunks);
        incarnation++;
        chunks = new BackgroundChunks(IntStream.rangeClosed(1, CHUNKS)
                .mapToObj(i -> new ChunkClient.Context()
                        .withoutStoredId()
                        .session(session(channel, Role.CHUNK).incarnation(incarnation))
                        .registration(new ChunkRegistration(
                                "node-" + i, "10.0.0." + i, "zone-1", "rack-" + i, "", FIRST_PORT, "", 0, 0))
                        .probe(measurement -> measurement.tier(Tier.CAPACITY, capacityBytes, 0, 0, 0)))
                .toList());
        chunks.awaitAlive();
    }

    /**
     * Waits until a keepalive of every chunk is acknowledged, and returns the longest gap between a chunk's
     * acknowledgements since the last call, in nanoseconds.
     */
    public long awaitKeepAlives() {
        return chunks.awaitKeepAlives();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(chunks, aeron, driver);
    }
}
