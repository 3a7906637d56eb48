package io.stowage.client;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a session, with fluent setters: the server's address, the client's identity and credentials, and
 * timeouts.
 *
 * <p>Use each context for one client only; that client calls {@link #conclude}. Closing the context closes the Aeron
 * client only if the context created it.
 */
public final class SessionContext implements AutoCloseable {
    /** Default of {@link #connectTimeoutNs}: 10 s. */
    public static final long CONNECT_TIMEOUT_DEFAULT_NS = TimeUnit.SECONDS.toNanos(10);

    /** Default of {@link #keepAliveIntervalNs}: 1 s, a tenth of the server's session timeout. */
    public static final long KEEP_ALIVE_INTERVAL_DEFAULT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Default of {@link #reconnectDelayNs}: 50 ms. */
    public static final long RECONNECT_DELAY_DEFAULT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Default of {@link #maxReconnectDelayNs}: 5 s. */
    public static final long MAX_RECONNECT_DELAY_DEFAULT_NS = TimeUnit.SECONDS.toNanos(5);

    /** Replaces the channel, in tests. */
    @Nullable
    InProcessServer inProcessServer;

    /** The standby connections, while a {@link SessionLink} holds them. */
    Standbys standbys = Standbys.NONE;

    private @Nullable Aeron aeron;
    private @Nullable OwnedAeronClient ownedAeron;
    private @Nullable String aeronDirectoryName;
    private boolean embedsDriver;
    private boolean hasLongCommands;
    private @Nullable OwnDriver driver;
    private String channel = Protocol.IPC_CHANNEL;
    private int streamId = Protocol.INGRESS_STREAM_ID;
    private @Nullable String responseChannel;
    private int responseStreamId;
    private Role role = Role.OPERATOR;
    private int senderId;
    private long incarnation;
    private long clusterHigh;
    private long clusterLow;
    private Supplier<byte[]> secret = () -> new byte[0];
    private boolean hasSecret;
    private @Nullable SecretsInFile secretsFile;
    private @Nullable TlsConnector tls;
    private long connectTimeoutNs = CONNECT_TIMEOUT_DEFAULT_NS;
    private long keepAliveIntervalNs = KEEP_ALIVE_INTERVAL_DEFAULT_NS;
    private long reconnectDelayNs = RECONNECT_DELAY_DEFAULT_NS;
    private long maxReconnectDelayNs = MAX_RECONNECT_DELAY_DEFAULT_NS;
    private NanoClock nanoClock = SystemNanoClock.INSTANCE;
    private IdleStrategy idleStrategy = new ReplyIdleStrategy();
    private ErrorHandler errorHandler = Throwable::printStackTrace;
    private boolean isConcluded;

    /**
     * Creates a context with default settings: an operator that connects over IPC, through the media driver in Aeron's
     * default directory.
     *
     * @throws StowageException if the JVM lacks the {@code --add-opens} option that the SDK needs.
     */
    public SessionContext() {
        JvmOptions.check();
    }

    /**
     * Sets an Aeron client that the application owns. The SDK never closes it, and does not replace it if it closes
     * itself.
     *
     * @param shared the Aeron client.
     * @return this context.
     */
    public SessionContext aeron(final Aeron shared) {
        aeron = shared;
        return this;
    }

    /**
     * Returns the Aeron client. Throws {@link IllegalStateException} if the application supplied none and
     * {@link #conclude} has not created one.
     *
     * @return the supplied client, or the one that this context created.
     */
    public Aeron aeron() {
        final Aeron found = aeron;
        if (found == null) {
            throw new IllegalStateException("the context is not concluded yet");
        }
        return found;
    }

    /**
     * Sets the directory of the media driver to connect to. Ignored if an Aeron client is supplied.
     *
     * @param directory the directory; Aeron's default directory if not set.
     * @return this context.
     */
    public SessionContext aeronDirectoryName(final String directory) {
        aeronDirectoryName = directory;
        return this;
    }

    /**
     * Sets whether to start a media driver in this process, which stops when the client closes. Use it for a server on
     * another machine. Several clients in one process should share an Aeron client and its driver instead. Ignored if
     * an Aeron client is supplied.
     *
     * @param isWanted true to embed a driver; false (the default) to use the one in {@link #aeronDirectoryName}.
     * @return this context.
     */
    public SessionContext embeddedDriver(final boolean isWanted) {
        embedsDriver = isWanted;
        return this;
    }

    /**
     * Sets the server's address.
     *
     * @param uri {@code aeron:ipc} (the default) or {@code aeron:udp?endpoint=host:5707} for a single server;
     *     {@code cluster:0=host0:5710,1=host1:5710,2=host2:5710} for a cluster; {@code tls:host:5709} or, for chunks
     *     only, {@code datagram:host:5708}, each with a comma-separated list of endpoints for a cluster.
     * @return this context.
     */
    public SessionContext channel(final String uri) {
        channel = uri;
        return this;
    }

    /** {@return the server's address, as set by {@link #channel(String)}} */
    public String channel() {
        return channel;
    }

    /**
     * Sets the Aeron stream on which a standalone server listens. Not used with a cluster.
     *
     * @param id the stream id; {@code Protocol.INGRESS_STREAM_ID} by default.
     * @return this context.
     */
    public SessionContext streamId(final int id) {
        streamId = id;
        return this;
    }

    /** {@return the id of the Aeron stream on which a standalone server listens} */
    public int streamId() {
        return streamId;
    }

    /**
     * Sets the channel on which this client receives replies. Needed only if the default, the local address that routes
     * to the server, is not suitable.
     *
     * @param uri an Aeron channel; with port 0, the system chooses a port.
     * @return this context.
     */
    public SessionContext responseChannel(final String uri) {
        responseChannel = uri;
        return this;
    }

    /**
     * Returns the channel on which this client receives replies.
     *
     * @return the configured Aeron channel, or one derived from {@link #channel()}.
     */
    public String responseChannel() {
        final String configured = responseChannel;
        return configured == null ? ResponseChannel.forIngress(channel) : configured;
    }

    /** Determines the response channel without blocking. Deriving it may need a DNS look-up of the server. */
    Future<String> findResponseChannel() {
        return responseChannel != null || channel.startsWith(CommonContext.IPC_CHANNEL)
                ? CompletableFuture.completedFuture(responseChannel())
                : Lookup.responseChannel(channel);
    }

    /** Returns whether a cluster session shares memory with the leader; see {@link LocalReplies}. */
    boolean isInsideLeader() {
        return CommonContext.IPC_CHANNEL.equals(responseChannel);
    }

    /**
     * Sets the Aeron stream on which this client receives replies. A cluster with encryption refuses the streams that
     * its members use: 10, 20, 100, 101, 106 to 108, 120, 5790 and 5792.
     *
     * @param id the stream id, or 0 (the default) for a new one in each session.
     * @return this context.
     */
    public SessionContext responseStreamId(final int id) {
        responseStreamId = id;
        return this;
    }

    /**
     * Returns the configured response stream id, or else one that no other client of the same media driver uses. Over
     * IPC, all clients share one channel.
     */
    int nextResponseStreamId() {
        return responseStreamId != 0
                ? responseStreamId
                : 0x4000_0000 | ((int) aeron().nextCorrelationId() & 0x3FFF_FFFF);
    }

    /**
     * Sets the client's role, which determines the commands that it may send.
     *
     * @param value the role; {@link Role#OPERATOR} by default.
     * @return this context.
     */
    public SessionContext role(final Role value) {
        role = value;
        return this;
    }

    /** {@return the client's role} */
    public Role role() {
        return role;
    }

    /**
     * Sets the id of the extent manager or chunk that this client represents.
     *
     * @param id the id; 0 (the default) for other roles and for a chunk that is not registered yet.
     * @return this context.
     */
    public SessionContext senderId(final int id) {
        senderId = id;
        return this;
    }

    /** {@return the id of the extent manager or chunk that this client represents, or 0 if there is none} */
    public int senderId() {
        return senderId;
    }

    /**
     * Sets the incarnation of an extent manager or chunk, with which the server fences its older instances. The
     * application must increase it each time that service restarts or fails over.
     *
     * @param value the incarnation; 0 by default, but it must be positive for these two roles.
     * @return this context.
     */
    public SessionContext incarnation(final long value) {
        incarnation = value;
        return this;
    }

    /** {@return the incarnation, which increases each time the extent manager or chunk restarts or fails over} */
    public long incarnation() {
        return incarnation;
    }

    /**
     * Sets the cluster to which the server must belong. Services should set it, so that a machine with outdated
     * settings cannot modify a different cluster. Tools may omit it.
     *
     * @param id the cluster's UUID, or all zeros (the default) to accept the server's.
     * @return this context.
     */
    public SessionContext clusterId(final UUID id) {
        clusterHigh = id.getMostSignificantBits();
        clusterLow = id.getLeastSignificantBits();
        return this;
    }

    /** {@return the UUID of the cluster to which the server must belong, or all zeros if any is accepted} */
    public UUID clusterId() {
        return new UUID(clusterHigh, clusterLow);
    }

    /**
     * Sets the secret that authenticates the client's role. The secret itself is never sent.
     *
     * @param bytes the secret; empty (the default) for none.
     * @return this context.
     * @apiNote Superseded by {@link #secretsFile} and {@link #secretSupplier}, with which a secret can be rotated
     *     without a restart.
     */
    public SessionContext secret(final byte[] bytes) {
        final byte[] copy = bytes.clone();
        hasSecret = copy.length > 0;
        secretsFile = null;
        secret = () -> copy;
        return this;
    }

    /**
     * Sets a supplier of the role's secret. It is called for each new session, so the secret can be rotated without a
     * restart.
     *
     * @param value returns the secret, or an empty array for none; called on the thread that opens the session.
     * @return this context.
     */
    public SessionContext secretSupplier(final Supplier<byte[]> value) {
        hasSecret = true;
        secretsFile = null;
        secret = value;
        return this;
    }

    /**
     * Takes the role's secret from a file written by {@code stowage init}, such as {@code secrets.extent-manager}. The
     * file is read again for each new session.
     *
     * @param file the file, which must be readable only by its owner.
     * @return this context.
     * @throws StowageException if the file cannot be read; the message gives the remedy.
     */
    public SessionContext secretsFile(final Path file) {
        final SecretsInFile secrets = new SecretsInFile(file);
        secretSupplier(() -> secrets.of(role));
        secretsFile = secrets;
        return this;
    }

    byte[] secret() {
        return secret.get();
    }

    /**
     * Sets the trusted CAs and the client certificate for a {@code tls:} channel. By default, the client uses the JVM's
     * trust store and presents no certificate.
     *
     * @param connector the connector; chunks that share one also share a TCP connection.
     * @return this context.
     */
    public SessionContext tls(final TlsConnector connector) {
        tls = connector;
        return this;
    }

    TlsConnector tls() {
        if (tls == null) {
            tls = new TlsConnector(new TlsFiles(null, null, null));
        }
        return tls;
    }

    /**
     * Sets the timeout of one connection attempt. A session with a cluster also waits this long for a new leader, but
     * at least twice the members' election timeout.
     *
     * @param timeoutNs the timeout in nanoseconds.
     * @return this context.
     */
    public SessionContext connectTimeoutNs(final long timeoutNs) {
        connectTimeoutNs = timeoutNs;
        return this;
    }

    /** {@return the timeout of one connection attempt, in nanoseconds} */
    public long connectTimeoutNs() {
        return connectTimeoutNs;
    }

    /**
     * Sets how long a session may be idle before it sends a keepalive.
     *
     * @param intervalNs the interval in nanoseconds, well below the server's session timeout.
     * @return this context.
     */
    public SessionContext keepAliveIntervalNs(final long intervalNs) {
        keepAliveIntervalNs = intervalNs;
        return this;
    }

    /** {@return how long a session may be idle before it sends a keepalive, in nanoseconds} */
    public long keepAliveIntervalNs() {
        return keepAliveIntervalNs;
    }

    /**
     * Sets the initial delay before reconnecting. It doubles after each failure, up to {@link #maxReconnectDelayNs}.
     * Each delay is shortened at random by up to half, so that clients that lost their server together do not all
     * reconnect at once.
     *
     * @param delayNs the delay in nanoseconds.
     * @return this context.
     */
    public SessionContext reconnectDelayNs(final long delayNs) {
        reconnectDelayNs = delayNs;
        return this;
    }

    /** {@return the initial delay before reconnecting, in nanoseconds} */
    public long reconnectDelayNs() {
        return reconnectDelayNs;
    }

    /**
     * Sets the maximum delay between connection attempts.
     *
     * @param delayNs the delay in nanoseconds.
     * @return this context.
     */
    public SessionContext maxReconnectDelayNs(final long delayNs) {
        maxReconnectDelayNs = delayNs;
        return this;
    }

    /** {@return the maximum delay between connection attempts, in nanoseconds} */
    public long maxReconnectDelayNs() {
        return maxReconnectDelayNs;
    }

    /**
     * Sets the clock for all timeouts.
     *
     * @param clock the clock; the system's monotonic clock by default.
     * @return this context.
     */
    public SessionContext nanoClock(final NanoClock clock) {
        nanoClock = clock;
        return this;
    }

    /** {@return the clock for all timeouts} */
    public NanoClock nanoClock() {
        return nanoClock;
    }

    /**
     * Sets how blocking calls idle between polls. Non-blocking calls do not use it.
     *
     * @param strategy the strategy; by default, a backoff of up to 1 ms, or up to 10 ms on the socket while a TLS reply is due.
     * @return this context.
     */
    public SessionContext idleStrategy(final IdleStrategy strategy) {
        idleStrategy = strategy;
        return this;
    }

    /** {@return the strategy with which blocking calls idle between polls} */
    public IdleStrategy idleStrategy() {
        return idleStrategy;
    }

    /**
     * Sets the handler for errors that cannot be thrown to a caller. It is called on the polling thread and on Aeron's
     * threads.
     *
     * @param handler the handler; the default prints to standard error.
     * @return this context.
     */
    public SessionContext errorHandler(final ErrorHandler handler) {
        errorHandler = handler;
        return this;
    }

    /** {@return the handler for errors that cannot be thrown to a caller} */
    public ErrorHandler errorHandler() {
        return errorHandler;
    }

    /**
     * Validates the settings, and creates an Aeron client if the channel needs one and none was supplied. The SDK's
     * clients call this themselves; it may be called only once.
     *
     * @return this context.
     * @throws StowageException if a setting is not valid, or the media driver cannot be reached.
     */
    public SessionContext conclude() {
        return conclude(Deadline.after(this, connectTimeoutNs));
    }

    /**
     * Validates the settings and creates any Aeron client needed, within a blocking caller's deadline, or within the
     * connect timeout if the deadline is null.
     */
    void concludeFor(final @Nullable Deadline deadline) {
        if (deadline == null) {
            conclude();
        } else {
            conclude(deadline);
        }
    }

    /**
     * Validates the settings and creates any Aeron client needed, waiting for the media driver only until the deadline.
     */
    SessionContext conclude(final Deadline deadline) {
        if (isConcluded) {
            throw new IllegalStateException("the context was already used; create a new one for each client");
        }
        isConcluded = true;
        requirePositive("connectTimeoutNs", connectTimeoutNs);
        requirePositive("keepAliveIntervalNs", keepAliveIntervalNs);
        requirePositive("reconnectDelayNs and maxReconnectDelayNs", Math.min(reconnectDelayNs, maxReconnectDelayNs));
        if (role == Role.NULL_VAL || role == Role.SBE_UNKNOWN) {
            throw new StowageException("the context has no role; call role(...)");
        }
        if (role == Role.EXTENT_MANAGER && senderId <= 0) {
            throw new StowageException("an extent manager needs an id; set a positive senderId");
        }
        if ((role == Role.EXTENT_MANAGER || role == Role.CHUNK) && incarnation <= 0) {
            throw new StowageException(
                    "an extent manager or chunk needs an incarnation; set a positive one and increase it at each restart");
        }
        if (secretsFile != null) {
            secretsFile.require(role);
        }
        if (inProcessServer != null) {
            return this;
        }
        ServerChannel.check(channel);
        if (ServerChannel.isDatagram(channel)) {
            if (role != Role.CHUNK) {
                throw new StowageException("only chunks may use " + channel + "; others need an Aeron channel");
            }
            // Start resolving the names now, so that the first poll can already send a request.
            EndpointChannel.DATAGRAM.parse(channel).forEach(Lookup::prefetch);
        } else if (ServerChannel.isTls(channel)) {
            EndpointChannel.TLS.parse(channel).forEach(Lookup::prefetch);
        } else if (aeron == null) {
            makeAeron(deadline);
        }
        return this;
    }

    /**
     * Makes an embedded media driver use Aeron's default term length, because commands may be too long for its smaller
     * one.
     */
    void expectLongCommands() {
        hasLongCommands = true;
    }

    private void makeAeron(final Deadline deadline) {
        if (embedsDriver) {
            driver = OwnDriver.ofSession(errorHandler, hasLongCommands);
            aeronDirectoryName = driver.aeronDirectoryName();
        }
        try {
            connectAeron(deadline);
        } catch (final RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /**
     * Replaces the Aeron client if it has closed. That happens when its media driver stops, for example in a restart of
     * the server that embeds the driver.
     *
     * @throws StowageException if no media driver is running, or the closed client was supplied by the application.
     */
    void renewAeron() {
        closeAeronIfDriverReplaced();
        if (!isAeronClosed()) {
            return;
        }
        if (ownedAeron == null) {
            throw new StowageException(closedAeronText());
        }
        connectAeron(Deadline.after(this, 0));
    }

    private void connectAeron(final Deadline deadline) {
        ownedAeron = OwnedAeronClient.connect(this, aeronDirectoryName, deadline);
        aeron = ownedAeron.aeron();
    }

    /** Closes the SDK's own Aeron client if its external media driver has restarted. Accesses the file system. */
    void closeAeronIfDriverReplaced() {
        if (ownedAeron != null && driver == null) {
            ownedAeron.closeIfDriverReplaced();
        }
    }

    boolean isAeronClosed() {
        return aeron != null && aeron.isClosed();
    }

    /** Returns why the Aeron client is closed, with the remedy if the SDK cannot replace it. */
    String closedAeronText() {
        return ownedAeron != null
                ? ownedAeron.closedText()
                : "the Aeron client supplied by the application (SessionContext.aeron) is closed, and the SDK"
                        + " replaces only clients that it created; close this client, and reconnect with an open Aeron";
    }

    /** Closes the Aeron client and the media driver, if this context created them. Idempotent. */
    @Override
    public void close() {
        CloseHelper.closeAll(errorHandler, ownedAeron != null ? aeron : null, driver);
    }

    CommandIdentity newIdentity() {
        return new CommandIdentity(role, senderId, incarnation).cluster(clusterHigh, clusterLow);
    }

    /** Runs the Aeron client's conductor once if the client is in invoker mode, and returns the amount of work done. */
    int pollAeron() {
        final Aeron found = aeron;
        final AgentInvoker invoker = found == null ? null : found.conductorAgentInvoker();
        return invoker == null ? 0 : invoker.invoke();
    }

    private static void requirePositive(final String name, final long value) {
        if (value <= 0) {
            throw new StowageException(name + " must be positive, found " + value);
        }
    }

    /** {@return a multi-line description of the settings, without the secret} */
    @Override
    public String toString() {
        return "SessionContext"
                + "\n{"
                + "\n    channel=" + channel
                + "\n    streamId=" + streamId
                + "\n    responseChannel=" + (responseChannel == null ? "derived" : responseChannel)
                + "\n    aeronDirectoryName="
                + (aeronDirectoryName == null ? CommonContext.getAeronDirectoryName() : aeronDirectoryName)
                + "\n    ownsAeron=" + (ownedAeron != null)
                + "\n    role=" + role
                + "\n    senderId=" + senderId
                + "\n    incarnation=" + incarnation
                + "\n    clusterId=" + clusterId()
                + "\n    hasSecret=" + hasSecret
                + "\n    connectTimeoutNs=" + connectTimeoutNs
                + "\n    keepAliveIntervalNs=" + keepAliveIntervalNs
                + "\n    reconnectDelayNs=" + reconnectDelayNs + " to " + maxReconnectDelayNs
                + "\n}";
    }
}
