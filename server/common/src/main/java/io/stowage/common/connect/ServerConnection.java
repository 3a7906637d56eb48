package io.stowage.common.connect;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.stowage.client.OwnDriver;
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
import io.stowage.server.StandaloneServer;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.door.TlsEndpoint;
import io.stowage.server.driver.DriverClock;
import io.stowage.server.health.MemberCensus;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** The way to a server: its media driver over IPC, a small one of our own over UDP, or TLS. Shared by all sessions of a process. */
public final class ServerConnection implements AutoCloseable {
    private static final int TERM_LENGTH = 1 << 20;
    private static final ErrorHandler SILENT = error -> {};

    private final Target target;
    private final long timeoutNs;
    private final ClientSecrets secrets;
    private final @Nullable UUID clusterId;
    private final @Nullable OwnDriver driver;
    private final @Nullable Aeron aeron;
    private final @Nullable TlsFiles tlsFiles;
    private final @Nullable TlsConnector tls;
    private final Pace pace;

    private ServerConnection(
            final Target target,
            final long timeoutNs,
            final ClientSecrets secrets,
            final @Nullable UUID clusterId,
            final @Nullable OwnDriver driver,
            final @Nullable Aeron aeron,
            final @Nullable TlsFiles tlsFiles,
            final Pace pace) {
        this.target = target;
        this.timeoutNs = timeoutNs;
        this.secrets = secrets;
        this.clusterId = clusterId;
        this.driver = driver;
        this.aeron = aeron;
        this.tlsFiles = tlsFiles;
        this.tls = tlsFiles == null ? null : new TlsConnector(tlsFiles);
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
        return new ServerConnection(target, timeoutNs, secrets, clusterId, null, null, files, new Pace());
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
     * Finds out which members are up, which takes seconds if one is not. Over TLS a member does that for this client.
     *
     * @param hosts by member, where the member list has moved it; used over Aeron only.
     * @throws NoAnswerException over TLS, if no member tells.
     */
    public MemberCensus census(final Map<Integer, String> hosts) {
        if (isTls()) {
            return api().census();
        }
        final String channel = target.channel();
        return ServerChannel.isCluster(channel)
                ? MemberCensus.take(
                        newSession(Role.OPERATOR),
                        MemberEndpoints.parse(channel.substring(channel.indexOf(':') + 1)),
                        hosts)
                : MemberCensus.NONE;
    }

    /** As {@link #census}, but without members if none tells: servers before version 0.4 do not over TLS. */
    public MemberCensus censusIfKnown(final Map<Integer, String> hosts) {
        try {
            return census(hosts);
        } catch (final NoAnswerException unknown) {
            return MemberCensus.NONE;
        }
    }

    /** Whether a secret for the role is at hand. */
    public boolean hasSecret(final Role role) {
        return secrets.of(role).length > 0;
    }

    /** Whether the connection uses TLS. */
    public boolean isTls() {
        return tlsFiles != null;
    }

    /** The files that it uses for TLS; null without TLS. */
    public @Nullable TlsFiles tlsFiles() {
        return tlsFiles;
    }

    /** The HTTPS routes of the same servers; only if {@link #isTls}. */
    public ClusterApi api() {
        return new ClusterApi(
                Stream.of(target.name().split(",")).map(TlsEndpoint::parse).toList(),
                Objects.requireNonNull(tlsFiles, "not a TLS connection"),
                secrets,
                timeoutNs);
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
                ? TlsProbe.complaint(target.udpEndpoints())
                        .orElse("no answer from " + target.name() + " within "
                                + TimeUnit.NANOSECONDS.toMillis(timeoutNs)
                                + " ms; check that it runs and can reach this machine, or raise --timeout")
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
