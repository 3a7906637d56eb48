package io.stowage.common.connect;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.stowage.client.MemberAnswer;
import io.stowage.client.OwnDriver;
import io.stowage.client.RollCall;
import io.stowage.client.ServerChannel;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.text.ToolException;
import io.stowage.server.DriverClock;
import io.stowage.server.StandaloneServer;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.door.TlsEndpoint;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** The way to a server: its media driver over IPC, a small one of our own over UDP, or TLS. Shared by all sessions of a process. */
public final class ServerConnection implements AutoCloseable {
    private static final int TERM_LENGTH = 1 << 20;
    /** After that long a leader, too, takes a member for silent. */
    private static final long ROLL_CALL_NS = TimeUnit.SECONDS.toNanos(3);

    private static final ErrorHandler SILENT = error -> {};

    private final Target target;
    private final long timeoutNs;
    private final ClientSecrets secrets;
    private final @Nullable UUID clusterId;
    private final @Nullable OwnDriver driver;
    private final @Nullable Aeron aeron;
    private final @Nullable TlsConnector tls;
    private final Pace pace;

    private ServerConnection(
            final Target target,
            final long timeoutNs,
            final ClientSecrets secrets,
            final @Nullable UUID clusterId,
            final @Nullable OwnDriver driver,
            final @Nullable Aeron aeron,
            final @Nullable TlsConnector tls,
            final Pace pace) {
        this.target = target;
        this.timeoutNs = timeoutNs;
        this.secrets = secrets;
        this.clusterId = clusterId;
        this.driver = driver;
        this.aeron = aeron;
        this.tls = tls;
        this.pace = pace;
    }

    public static ServerConnection open(
            final Target target, final long timeoutNs, final ClientSecrets secrets, final @Nullable UUID clusterId) {
        final String foreign = target.aeronDirectory();
        final Pace pace = new Pace();
        final OwnDriver own = foreign == null ? launchDriver(pace) : null;
        final String directory = own == null ? String.valueOf(foreign) : own.aeronDirectoryName();
        try {
            final Aeron aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(directory)
                    .epochClock(new DriverTime(directory))
                    .clientName("stowage")
                    .idleStrategy(pace.ofClient())
                    .errorHandler(SILENT)
                    .subscriberErrorHandler(SILENT));
            return new ServerConnection(target, timeoutNs, secrets, clusterId, own, aeron, null, pace);
        } catch (final AeronException e) {
            CloseHelper.close(own);
            throw new NoAnswerException(
                    target.name() + " does not answer in " + directory + "; if it is starting, try again in a moment",
                    e);
        }
    }

    /** Needs no media driver. All chunks of an agent share one connection. */
    public static ServerConnection overTls(
            final Target target,
            final TlsFiles files,
            final long timeoutNs,
            final ClientSecrets secrets,
            final @Nullable UUID clusterId) {
        return new ServerConnection(
                target, timeoutNs, secrets, clusterId, null, null, new TlsConnector(files), new Pace());
    }

    /** Reaches a server of this process: its media driver and channel; to be closed before the server. */
    public static ServerConnection of(final StandaloneServer server, final long timeoutNs) {
        final Path directory = server.context().directory();
        final Target target =
                new Target(Protocol.IPC_CHANNEL, server.aeronDirectoryName(), "the server of " + directory, directory);
        return open(target, timeoutNs, ClientSecrets.of(server.context().sessions()), server.clusterId());
    }

    /** Reaches a cluster by its members: a media driver of its own; to be closed. */
    public static ServerConnection toMembers(
            final MemberEndpoints members, final long timeoutNs, final Secrets secrets) {
        final String channel = "cluster:" + members.ingressEndpoints();
        return open(new Target(channel, null, channel, Path.of("")), timeoutNs, ClientSecrets.of(secrets), null);
    }

    /**
     * Asks every member of a cluster whom it follows, without a secret.
     *
     * @param hosts by member, where the member list has it; none or empty: where its name leads.
     * @return a row for each member.
     */
    public static List<MemberAnswer> rollCall(final String channel, final Map<Integer, String> hosts) {
        ServerChannel.check(channel);
        final Target target = new Target(channel, null, channel, Path.of(""));
        try (ServerConnection connection = open(target, ROLL_CALL_NS, ClientSecrets.of(Secrets.NONE), null)) {
            return connection.rollCall(hosts);
        }
    }

    /**
     * Asks every member of the cluster whom it follows.
     *
     * @param hosts by member, where the member list has it; none or empty: where its name leads.
     * @return a row for each member; none of a server that stands alone.
     */
    public List<MemberAnswer> rollCall(final Map<Integer, String> hosts) {
        return RollCall.ask(newSession(Role.OPERATOR).connectTimeoutNs(ROLL_CALL_NS), hosts);
    }

    /** Nobody waits for its answers from now on, as for those to an agent: its threads rest for long while nothing comes. */
    public void atLeisure() {
        pace.slowDown();
    }

    /** Settings of a new session. */
    public SessionContext newSession(final Role role) {
        final SessionContext session = new SessionContext()
                .channel(target.channel())
                .role(role)
                .connectTimeoutNs(timeoutNs)
                .errorHandler(SILENT);
        if (aeron != null) {
            session.aeron(aeron);
        }
        if (tls != null) {
            session.tls(tls);
        }
        if (clusterId != null) {
            session.clusterId(clusterId);
        }
        return session.secretSupplier(() -> secrets.of(role));
    }

    /**
     * Ways on which a chunk reaches the server, the best first: in datagrams, which cost it next to nothing, and by a stream of its own, which servers
     * of version 0.1 need.
     */
    public List<String> chunkChannels() {
        final String datagrams = target.datagramChannel();
        return datagrams == null ? List.of(target.channel()) : List.of(datagrams, target.channel());
    }

    /** The TLS listeners that were named; none without TLS. */
    public List<TlsEndpoint> tlsEndpoints() {
        return tls == null
                ? List.of()
                : Stream.of(target.name().split(",")).map(TlsEndpoint::parse).toList();
    }

    /** The server's name for people: as in {@code localhost:5707}. */
    public String serverName() {
        return target.name();
    }

    /** Whether the server runs on this machine: true over shared memory or loopback. */
    public boolean isToThisMachine() {
        return target.aeronDirectory() != null || target.isLoopback();
    }

    /** Says which server did not answer, or refused. */
    public ToolException explain(final StowageException failure) {
        final String said = String.valueOf(failure.getMessage());
        if (said.startsWith("no session over TLS")) {
            // It names each door, and what happened there.
            return failure.result() == ResultCode.NULL_VAL
                    ? new NoAnswerException(said, failure)
                    : new ToolException(said.replace("CA's certificate", "CA's certificate with --tls-ca"), failure);
        }
        final String message = failure.result() == ResultCode.NULL_VAL
                ? "no answer from " + target.name() + " within " + TimeUnit.NANOSECONDS.toMillis(timeoutNs)
                        + " ms; check that it runs and can reach this machine, or raise --timeout"
                : target.name() + ": " + failure.getMessage();
        return failure.result() == ResultCode.NULL_VAL
                ? new NoAnswerException(message, failure)
                : new ToolException(message, failure);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    private static OwnDriver launchDriver(final Pace pace) {
        return OwnDriver.launch(context -> context.cachedEpochClock(new DriverClock(context.aeronDirectoryName()))
                // For a person a millisecond is nothing; a processor is not.
                .sharedIdleStrategy(pace.ofDriver())
                .asyncExecutorIdleStrategy(pace.ofDriver())
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .errorHandler(SILENT));
    }
}
