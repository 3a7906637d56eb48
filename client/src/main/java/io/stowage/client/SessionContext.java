package io.stowage.client;

import io.aeron.Aeron;
import io.stowage.client.internal.driver.JvmOptions;
import io.stowage.client.internal.files.ClientConfiguration;
import io.stowage.client.internal.session.SessionResources;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.codecs.Role;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * The settings of a session, with fluent setters: the server's address, the client's identity and credentials, and
 * timeouts.
 *
 * <p>Use each context for one client only. Closing the context closes the Aeron
 * client only if the context created it.
 */
public final class SessionContext implements AutoCloseable {
    /** Default of {@link #connectTimeoutNs}: 10 s. */
    public static final long CONNECT_TIMEOUT_DEFAULT_NS = SessionSettings.CONNECT_TIMEOUT_DEFAULT_NS;

    /** Default of {@link #keepAliveIntervalNs}: 1 s, a tenth of the server's session timeout. */
    public static final long KEEP_ALIVE_INTERVAL_DEFAULT_NS = SessionSettings.KEEP_ALIVE_INTERVAL_DEFAULT_NS;

    /** Default of {@link #reconnectDelayNs}: 50 ms. */
    public static final long RECONNECT_DELAY_DEFAULT_NS = SessionSettings.RECONNECT_DELAY_DEFAULT_NS;

    /** Default of {@link #maxReconnectDelayNs}: 5 s. */
    public static final long MAX_RECONNECT_DELAY_DEFAULT_NS = SessionSettings.MAX_RECONNECT_DELAY_DEFAULT_NS;

    private final SessionSettings settings;
    private final SessionResources resources;

    /**
     * Creates a context with default settings: an operator that connects over IPC, through the media driver in Aeron's
     * default directory.
     *
     * @throws StowageException if the JVM lacks the {@code --add-opens} option that the SDK needs.
     */
    public SessionContext() {
        JvmOptions.check();
        settings = new SessionSettings();
        resources = new SessionResources(settings);
    }

    /**
     * Sets an Aeron client that the application owns. The SDK never closes it, and does not replace it if it closes
     * itself.
     *
     * @param shared the Aeron client.
     * @return this context.
     */
    public SessionContext aeron(final Aeron shared) {
        resources.aeron().supply(shared);
        return this;
    }

    /**
     * Returns the Aeron client. Throws {@link IllegalStateException} if the application supplied none and
     * no client has created one yet.
     *
     * @return the supplied client, or the one that this context created.
     */
    public Aeron aeron() {
        return resources.aeron().client();
    }

    /**
     * Sets the directory of the media driver to connect to. Ignored if an Aeron client is supplied.
     *
     * @param directory the directory; Aeron's default directory if not set.
     * @return this context.
     */
    public SessionContext aeronDirectoryName(final String directory) {
        resources.aeron().directoryName(directory);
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
        resources.aeron().embedDriver(isWanted);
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
        settings.channel(uri);
        return this;
    }

    /** {@return the server's address, as set by {@link #channel(String)}} */
    public String channel() {
        return settings.channel();
    }

    /**
     * Sets the Aeron stream on which a standalone server listens. Not used with a cluster.
     *
     * @param id the stream id; {@code Protocol.INGRESS_STREAM_ID} by default.
     * @return this context.
     */
    public SessionContext streamId(final int id) {
        settings.streamId(id);
        return this;
    }

    /** {@return the id of the Aeron stream on which a standalone server listens} */
    public int streamId() {
        return settings.streamId();
    }

    /**
     * Sets the channel on which this client receives replies. Needed only if the default, the local address that routes
     * to the server, is not suitable.
     *
     * @param uri an Aeron channel; with port 0, the system chooses a port.
     * @return this context.
     */
    public SessionContext responseChannel(final String uri) {
        settings.responseChannel(uri);
        return this;
    }

    /**
     * Returns the channel on which this client receives replies.
     *
     * @return the configured Aeron channel, or one derived from {@link #channel()}.
     */
    public String responseChannel() {
        return settings.responseChannel();
    }

    /**
     * Sets the Aeron stream on which this client receives replies. A cluster with encryption refuses the streams that
     * its members use: 10, 20, 100, 101, 106 to 108, 120, 5790 and 5792.
     *
     * @param id the stream id, or 0 (the default) for a new one in each session.
     * @return this context.
     */
    public SessionContext responseStreamId(final int id) {
        settings.responseStreamId(id);
        return this;
    }

    /**
     * Sets the client's role, which determines the commands that it may send.
     *
     * @param value the role; {@link Role#OPERATOR} by default.
     * @return this context.
     */
    public SessionContext role(final Role value) {
        settings.role(value);
        return this;
    }

    /** {@return the client's role} */
    public Role role() {
        return settings.role();
    }

    /**
     * Sets the id of the extent manager or chunk that this client represents.
     *
     * @param id the id; 0 (the default) for other roles and for a chunk that is not registered yet.
     * @return this context.
     */
    public SessionContext senderId(final int id) {
        settings.senderId(id);
        return this;
    }

    /** {@return the id of the extent manager or chunk that this client represents, or 0 if there is none} */
    public int senderId() {
        return settings.senderId();
    }

    /**
     * Sets the incarnation of an extent manager or chunk, with which the server fences its older instances. The
     * application must increase it each time that service restarts or fails over.
     *
     * @param value the incarnation; 0 by default, but it must be positive for these two roles.
     * @return this context.
     */
    public SessionContext incarnation(final long value) {
        settings.incarnation(value);
        return this;
    }

    /** {@return the incarnation, which increases each time the extent manager or chunk restarts or fails over} */
    public long incarnation() {
        return settings.incarnation();
    }

    /**
     * Sets the cluster to which the server must belong. Services should set it, so that a machine with outdated
     * settings cannot modify a different cluster. Tools may omit it.
     *
     * @param id the cluster's UUID, or all zeros (the default) to accept the server's.
     * @return this context.
     */
    public SessionContext clusterId(final UUID id) {
        settings.clusterId(id);
        return this;
    }

    /** {@return the UUID of the cluster to which the server must belong, or all zeros if any is accepted} */
    public UUID clusterId() {
        return settings.clusterId();
    }

    /**
     * Sets a supplier of the role's secret. It is called for each new session, so the secret can be rotated without a
     * restart.
     *
     * @param value returns the secret, or an empty array for none; called on the thread that opens the session.
     * @return this context.
     */
    public SessionContext secretSupplier(final Supplier<byte[]> value) {
        settings.secretSupplier(value);
        return this;
    }

    /**
     * Takes the role's secret from a file written by {@code stowage init}, such as {@code secrets.extent-manager}. The
     * file is read again for each new session.
     *
     * <p>A client that is given no secret uses that of the server at its channel, if the same user runs that server on
     * this machine. That does not apply to a {@code tls:} channel.
     *
     * @param file the file, which must be readable only by its owner.
     * @return this context.
     * @throws StowageException if the file cannot be read; the message gives the remedy.
     */
    public SessionContext secretsFile(final Path file) {
        settings.secretsFile(file);
        return this;
    }

    /**
     * Takes the channel and the credentials from a client directory that {@code stowage init} or
     * {@code stowage client issue} has written.
     *
     * @param directory the directory of this client or its role, such as {@code files/clients/extent-manager}.
     * @return this context.
     * @throws StowageException if its files cannot be used; the message names the file and the reason.
     */
    public SessionContext clientDirectory(final Path directory) {
        channel(ClientConfiguration.channel(directory));
        final TlsFiles files = TlsFiles.in(directory);
        if (files.certificate() == null) {
            secretsFile(directory.resolve("secrets"));
        }
        return tls(new TlsConnector(files));
    }

    /**
     * Sets the trusted CAs and the client certificate for a {@code tls:} channel. By default, the client uses the JVM's
     * trust store and presents no certificate.
     *
     * @param connector the connector; chunks that share one also share a TCP connection.
     * @return this context.
     */
    public SessionContext tls(final TlsConnector connector) {
        settings.tls(connector.connections());
        resources.standbyPool(connector.standbys());
        return this;
    }

    /**
     * Sets the timeout of one connection attempt. A session with a cluster also waits this long for a new leader, but
     * at least twice the members' election timeout.
     *
     * @param timeoutNs the timeout in nanoseconds.
     * @return this context.
     */
    public SessionContext connectTimeoutNs(final long timeoutNs) {
        settings.connectTimeoutNs(timeoutNs);
        return this;
    }

    /** {@return the timeout of one connection attempt, in nanoseconds} */
    public long connectTimeoutNs() {
        return settings.connectTimeoutNs();
    }

    /**
     * Sets how long a session may be idle before it sends a keepalive.
     *
     * @param intervalNs the interval in nanoseconds, well below the server's session timeout.
     * @return this context.
     */
    public SessionContext keepAliveIntervalNs(final long intervalNs) {
        settings.keepAliveIntervalNs(intervalNs);
        return this;
    }

    /** {@return how long a session may be idle before it sends a keepalive, in nanoseconds} */
    public long keepAliveIntervalNs() {
        return settings.keepAliveIntervalNs();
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
        settings.reconnectDelayNs(delayNs);
        return this;
    }

    /** {@return the initial delay before reconnecting, in nanoseconds} */
    public long reconnectDelayNs() {
        return settings.reconnectDelayNs();
    }

    /**
     * Sets the maximum delay between connection attempts.
     *
     * @param delayNs the delay in nanoseconds.
     * @return this context.
     */
    public SessionContext maxReconnectDelayNs(final long delayNs) {
        settings.maxReconnectDelayNs(delayNs);
        return this;
    }

    /** {@return the maximum delay between connection attempts, in nanoseconds} */
    public long maxReconnectDelayNs() {
        return settings.maxReconnectDelayNs();
    }

    /**
     * Sets the clock for all timeouts.
     *
     * @param clock the clock; the system's monotonic clock by default.
     * @return this context.
     */
    public SessionContext nanoClock(final NanoClock clock) {
        settings.nanoClock(clock);
        return this;
    }

    /** {@return the clock for all timeouts} */
    public NanoClock nanoClock() {
        return settings.nanoClock();
    }

    /**
     * Sets how blocking calls idle between polls. Non-blocking calls do not use it.
     *
     * @param strategy the strategy; by default, a backoff of up to 1 ms, or up to 10 ms on the socket while a TLS reply is due.
     * @return this context.
     */
    public SessionContext idleStrategy(final IdleStrategy strategy) {
        settings.idleStrategy(strategy);
        return this;
    }

    /** {@return the strategy with which blocking calls idle between polls} */
    public IdleStrategy idleStrategy() {
        return settings.idleStrategy();
    }

    /**
     * Sets the handler for errors that cannot be thrown to a caller. It is called on the polling thread and on Aeron's
     * threads.
     *
     * @param handler the handler; the default prints to standard error.
     * @return this context.
     */
    public SessionContext errorHandler(final ErrorHandler handler) {
        settings.errorHandler(handler);
        return this;
    }

    /** {@return the handler for errors that cannot be thrown to a caller} */
    public ErrorHandler errorHandler() {
        return settings.errorHandler();
    }

    /** Closes the Aeron client and the media driver, if this context created them. Idempotent. */
    @Override
    public void close() {
        resources.close();
    }

    SessionSettings settings() {
        return settings;
    }

    SessionResources resources() {
        return resources;
    }

    /** {@return a multi-line description of the settings, without the secret} */
    @Override
    public String toString() {
        return "SessionContext"
                + "\n{"
                + "\n    channel=" + channel()
                + "\n    streamId=" + streamId()
                + "\n    responseChannel=" + settings.describeResponseChannel()
                + "\n    aeronDirectoryName="
                + resources.aeron().directoryName()
                + "\n    ownsAeron=" + resources.aeron().isOwned()
                + "\n    role=" + role()
                + "\n    senderId=" + senderId()
                + "\n    incarnation=" + incarnation()
                + "\n    clusterId=" + clusterId()
                + "\n    hasSecret=" + settings.hasSecret()
                + "\n    connectTimeoutNs=" + connectTimeoutNs()
                + "\n    keepAliveIntervalNs=" + keepAliveIntervalNs()
                + "\n    reconnectDelayNs=" + reconnectDelayNs() + " to " + maxReconnectDelayNs()
                + "\n}";
    }
}
