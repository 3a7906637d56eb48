package io.stowage.client.internal.settings;

import io.aeron.CommonContext;
import io.stowage.client.StowageException;
import io.stowage.client.TlsFiles;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.address.LocalServers;
import io.stowage.client.internal.address.ResponseChannel;
import io.stowage.client.internal.connection.ReplyIdleStrategy;
import io.stowage.client.internal.connection.TlsConnections;
import io.stowage.client.internal.files.SecretsInFile;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The values that an application sets through {@code SessionContext}, which documents them. The transports read them at
 * each use.
 */
@SuppressWarnings("doclint:missing")
public final class SessionSettings {
    public static final long CONNECT_TIMEOUT_DEFAULT_NS = TimeUnit.SECONDS.toNanos(10);
    public static final long KEEP_ALIVE_INTERVAL_DEFAULT_NS = TimeUnit.SECONDS.toNanos(1);
    public static final long RECONNECT_DELAY_DEFAULT_NS = TimeUnit.MILLISECONDS.toNanos(50);
    public static final long MAX_RECONNECT_DELAY_DEFAULT_NS = TimeUnit.SECONDS.toNanos(5);

    private String channel = Protocol.IPC_CHANNEL;
    private int streamId = Protocol.INGRESS_STREAM_ID;
    private int responseStreamId;
    private Role role = Role.OPERATOR;
    private int senderId;
    private long incarnation;
    private long connectTimeoutNs = CONNECT_TIMEOUT_DEFAULT_NS;
    private long keepAliveIntervalNs = KEEP_ALIVE_INTERVAL_DEFAULT_NS;
    private long reconnectDelayNs = RECONNECT_DELAY_DEFAULT_NS;
    private long maxReconnectDelayNs = MAX_RECONNECT_DELAY_DEFAULT_NS;
    private NanoClock nanoClock = SystemNanoClock.INSTANCE;
    private IdleStrategy idleStrategy = new ReplyIdleStrategy();
    private ErrorHandler errorHandler = Throwable::printStackTrace;
    private @Nullable String responseChannel;
    private long clusterHigh;
    private long clusterLow;
    private Supplier<byte[]> secret = () -> new byte[0];
    private boolean hasSecret;
    private @Nullable SecretsInFile secretsFile;
    private @Nullable TlsConnections tls;

    /** Throws a {@link StowageException} if a setting other than the channel is not valid. */
    public void validate() {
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
    }

    public CommandIdentity newIdentity() {
        return new CommandIdentity(role, senderId, incarnation).cluster(clusterHigh, clusterLow);
    }

    public String channel() {
        return channel;
    }

    public void channel(final String uri) {
        channel = uri;
    }

    public int streamId() {
        return streamId;
    }

    public void streamId(final int id) {
        streamId = id;
    }

    public int responseStreamId() {
        return responseStreamId;
    }

    public void responseStreamId(final int id) {
        responseStreamId = id;
    }

    public Role role() {
        return role;
    }

    public void role(final Role value) {
        role = value;
    }

    public int senderId() {
        return senderId;
    }

    public void senderId(final int id) {
        senderId = id;
    }

    public long incarnation() {
        return incarnation;
    }

    public void incarnation(final long value) {
        incarnation = value;
    }

    public long connectTimeoutNs() {
        return connectTimeoutNs;
    }

    public void connectTimeoutNs(final long timeoutNs) {
        connectTimeoutNs = timeoutNs;
    }

    public long keepAliveIntervalNs() {
        return keepAliveIntervalNs;
    }

    public void keepAliveIntervalNs(final long intervalNs) {
        keepAliveIntervalNs = intervalNs;
    }

    public long reconnectDelayNs() {
        return reconnectDelayNs;
    }

    public void reconnectDelayNs(final long delayNs) {
        reconnectDelayNs = delayNs;
    }

    public long maxReconnectDelayNs() {
        return maxReconnectDelayNs;
    }

    public void maxReconnectDelayNs(final long delayNs) {
        maxReconnectDelayNs = delayNs;
    }

    public NanoClock nanoClock() {
        return nanoClock;
    }

    public void nanoClock(final NanoClock clock) {
        nanoClock = clock;
    }

    public IdleStrategy idleStrategy() {
        return idleStrategy;
    }

    public void idleStrategy(final IdleStrategy strategy) {
        idleStrategy = strategy;
    }

    public ErrorHandler errorHandler() {
        return errorHandler;
    }

    public void errorHandler(final ErrorHandler handler) {
        errorHandler = handler;
    }

    /** Returns the configured response channel, or derives one. That may block on a DNS look-up of the server. */
    public String responseChannel() {
        final String configured = responseChannel;
        return configured == null ? ResponseChannel.forIngress(channel) : configured;
    }

    public void responseChannel(final String uri) {
        responseChannel = uri;
    }

    /** Determines the response channel without blocking. */
    public Future<String> findResponseChannel() {
        return responseChannel != null || channel.startsWith(CommonContext.IPC_CHANNEL)
                ? CompletableFuture.completedFuture(responseChannel())
                : ResponseChannel.lookUp(channel);
    }

    public String describeResponseChannel() {
        return responseChannel == null ? "derived" : responseChannel;
    }

    /** Returns whether a cluster session shares memory with the leader; see {@code LocalReplies}. */
    public boolean isInsideLeader() {
        return CommonContext.IPC_CHANNEL.equals(responseChannel);
    }

    public UUID clusterId() {
        return new UUID(clusterHigh, clusterLow);
    }

    public void clusterId(final UUID id) {
        clusterHigh = id.getMostSignificantBits();
        clusterLow = id.getLeastSignificantBits();
    }

    /** Returns the role's current secret; empty if there is none. */
    public byte[] secret() {
        return secret.get();
    }

    public void secretSupplier(final Supplier<byte[]> value) {
        hasSecret = true;
        secretsFile = null;
        secret = value;
    }

    public void secretsFile(final Path file) {
        final SecretsInFile secrets = new SecretsInFile(file);
        secretSupplier(() -> secrets.of(role));
        secretsFile = secrets;
    }

    /** Unless the application has given a secret, uses that of this user's server at an address; see {@link LocalServers}. */
    public void defaultToSecretOf(final Supplier<String> address) {
        if (!hasSecret) {
            secret = () -> LocalServers.secret(address.get(), role);
        }
    }

    public boolean hasSecret() {
        return hasSecret;
    }

    /** Returns the TLS connections. The default is created on first use, because it reads the JVM's trust store. */
    public TlsConnections tls() {
        if (tls == null) {
            tls = new TlsConnections(new TlsFiles(null, null, null));
        }
        return tls;
    }

    public void tls(final @Nullable TlsConnections connections) {
        tls = connections;
    }

    private static void requirePositive(final String name, final long value) {
        if (value <= 0) {
            throw new StowageException(name + " must be positive, found " + value);
        }
    }
}
