package io.stowage.common.connect;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.internal.address.ServerChannel;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.DriverClock;
import io.stowage.server.health.MemberCensus;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.server.tls.TlsEndpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * The transport to a server, shared by all sessions of a process: IPC through the server's media driver, UDP through a
 * small embedded driver, or TLS.
 */
public final class ServerConnection implements AutoCloseable {
    private static final int TERM_LENGTH = 1 << 20;
    private static final ErrorHandler IGNORE_ERRORS = error -> {};

    private final Target target;
    private final long timeoutNs;
    private final ClientSecrets secrets;
    private final @Nullable UUID clusterId;
    private final @Nullable OwnDriver driver;
    private final @Nullable Aeron aeron;
    private final @Nullable TlsFiles tlsFiles;
    private final @Nullable TlsConnector tls;
    private final IdlePolicy idlePolicy;

    private ServerConnection(
            final Target target,
            final long timeoutNs,
            final ClientSecrets secrets,
            final @Nullable UUID clusterId,
            final @Nullable OwnDriver driver,
            final @Nullable Aeron aeron,
            final @Nullable TlsFiles tlsFiles,
            final IdlePolicy idlePolicy) {
        this.target = target;
        this.timeoutNs = timeoutNs;
        this.secrets = secrets;
        this.clusterId = clusterId;
        this.driver = driver;
        this.aeron = aeron;
        this.tlsFiles = tlsFiles;
        this.tls = tlsFiles == null ? null : new TlsConnector(tlsFiles);
        this.idlePolicy = idlePolicy;
    }

    public static ServerConnection open(
            final Target target, final long timeoutNs, final ClientSecrets secrets, final @Nullable UUID clusterId) {
        final String externalDirectory = target.aeronDirectory();
        final IdlePolicy idlePolicy = new IdlePolicy();
        final OwnDriver own = externalDirectory == null ? launchDriver(idlePolicy) : null;
        final String directory = own == null ? String.valueOf(externalDirectory) : own.aeronDirectoryName();
        try {
            final Aeron aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(directory)
                    .epochClock(new DriverTime(directory))
                    .clientName("stowage")
                    .idleStrategy(idlePolicy.ofClient())
                    .errorHandler(IGNORE_ERRORS)
                    .subscriberErrorHandler(IGNORE_ERRORS));
            return new ServerConnection(target, timeoutNs, secrets, clusterId, own, aeron, null, idlePolicy);
        } catch (final AeronException e) {
            CloseHelper.close(own);
            throw new NoAnswerException(
                    target.name() + " does not answer in " + directory + "; check that it is running", e);
        }
    }

    /** Creates a TLS connection, which needs no media driver. All chunks of an agent share it. */
    public static ServerConnection overTls(
            final Target target,
            final TlsFiles files,
            final long timeoutNs,
            final ClientSecrets secrets,
            final @Nullable UUID clusterId) {
        return new ServerConnection(target, timeoutNs, secrets, clusterId, null, null, files, new IdlePolicy());
    }

    /** Connects over IPC to a server in this process. Close the connection before the server. */
    public static ServerConnection of(final StandaloneServer server, final long timeoutNs) {
        final Path directory = server.context().directory();
        final Target target =
                new Target(Protocol.IPC_CHANNEL, server.aeronDirectoryName(), "the server of " + directory, directory);
        return open(target, timeoutNs, ClientSecrets.of(server.context().sessions()), server.clusterId());
    }

    /** Creates a connection to a cluster's members, with an embedded media driver. The caller must close it. */
    public static ServerConnection toMembers(
            final MemberEndpoints members, final long timeoutNs, final Secrets secrets) {
        final String channel = "cluster:" + members.ingressEndpoints();
        return open(new Target(channel, null, channel, Path.of("")), timeoutNs, ClientSecrets.of(secrets), null);
    }

    /**
     * Determines which cluster members are running, which takes seconds if one is not. Over TLS, a member does this for
     * the client. The result is empty for a standalone server.
     *
     * @param hosts the current hosts of members that have moved, by member ID; used only over Aeron.
     * @throws NoAnswerException over TLS, if no member responds.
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

    /** Like {@link #census}, but returns an empty census if no member provides one. */
    public MemberCensus censusIfKnown(final Map<Integer, String> hosts) {
        try {
            return census(hosts);
        } catch (final NoAnswerException unknown) {
            return MemberCensus.NONE;
        }
    }

    /** Returns the role's current secret, which may be read from a file; empty if there is none. */
    public byte[] secret(final Role role) {
        return secrets.of(role);
    }

    /** Returns whether a secret for the role is available. */
    public boolean hasSecret(final Role role) {
        return secrets.of(role).length > 0;
    }

    /** Returns the identity in this client's certificate; {@link ClientIdentity#NONE} if it has none. */
    public ClientIdentity certificate() {
        return tlsFiles == null || tlsFiles.certificate() == null
                ? ClientIdentity.NONE
                : ClientIdentity.ofCertificate(tlsFiles.chain());
    }

    /** Returns the role in which commands connect: operator, unless there are credentials only for the read-only role. */
    public Role commandRole() {
        if (hasSecret(Role.OPERATOR)) {
            return Role.OPERATOR;
        }
        final Set<Role> certified = certificate().roles();
        return !certified.contains(Role.OPERATOR) && (certified.contains(Role.READ_ONLY) || hasSecret(Role.READ_ONLY))
                ? Role.READ_ONLY
                : Role.OPERATOR;
    }

    /** Opens a session in the {@link #commandRole}. With a server's own secrets file, that works even if role secrets are revoked. */
    public BlockingOperator operator() {
        try {
            return BlockingOperator.connect(newSession(commandRole()), timeoutNs);
        } catch (final StowageException refused) {
            // Aeron Cluster gives no reason.
            final boolean mayBeRevoked = refused.reason() == Reason.CREDENTIALS_REVOKED
                    || (refused.result() == ResultCode.NOT_AUTHORISED && ServerChannel.isCluster(target.channel()));
            if (!mayBeRevoked || !secrets.switchToServerSecret()) {
                throw refused;
            }
            return BlockingOperator.connect(newSession(Role.OPERATOR), timeoutNs);
        }
    }

    /** Returns whether the media driver has stopped or timed out, after which this connection can open no session. */
    public boolean hasLostDriver() {
        return aeron != null && aeron.isClosed();
    }

    public boolean isTls() {
        return tlsFiles != null;
    }

    /** Returns the TLS certificate and key files, or null without TLS. */
    public @Nullable TlsFiles tlsFiles() {
        return tlsFiles;
    }

    /** Returns a client for the HTTPS routes of the same servers. Requires {@link #isTls}. */
    public ClusterApi api() {
        return new ClusterApi(
                Stream.of(target.name().split(",")).map(TlsEndpoint::parse).toList(),
                Objects.requireNonNull(tlsFiles, "not a TLS connection"),
                secrets,
                commandRole(),
                timeoutNs);
    }

    /**
     * Lets the connection's threads sleep longer while idle, for a background client such as the agent, where latency
     * does not matter.
     */
    public void enableIdleBackoff() {
        idlePolicy.slowDown();
    }

    /** Returns the settings for a new session with the given role. */
    public SessionContext newSession(final Role role) {
        final SessionContext session = new SessionContext()
                .channel(target.channel())
                .role(role)
                .connectTimeoutNs(timeoutNs)
                .errorHandler(IGNORE_ERRORS);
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
     * Returns the channels on which a chunk (a disk's storage daemon) can reach the server, best first: cheap UDP
     * datagrams if available, then the regular session channel.
     */
    public List<String> chunkChannels() {
        final String datagrams = target.datagramChannel();
        return datagrams == null ? List.of(target.channel()) : List.of(datagrams, target.channel());
    }

    /** Returns the server's display name, such as {@code localhost:5707}. */
    public String serverName() {
        return target.name();
    }

    /** Returns the host of the server, or those of the members; none for shared memory. */
    public List<String> serverHosts() {
        return target.hosts();
    }

    /** Converts a client failure to a user-facing exception that names the server which refused or did not respond. */
    public ToolException explain(final StowageException failure) {
        final String failureText = String.valueOf(failure.getMessage());
        // In these two cases, the message already lists each endpoint and its error.
        if (tls != null && failure.result() == ResultCode.NULL_VAL) {
            return new NoAnswerException(failureText, failure);
        }
        if (tls != null && failure.result() == ResultCode.CONFLICT && failure.reason() == Reason.CREDENTIALS_WRONG) {
            return new ToolException(
                    failureText.replace("CA's certificate", "CA's certificate with --tls-ca"), failure);
        }
        final String message = failure.result() == ResultCode.NULL_VAL
                ? TlsProbe.errorMessage(target.udpEndpoints())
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

    private static OwnDriver launchDriver(final IdlePolicy idlePolicy) {
        return OwnDriver.launch(context -> context.cachedEpochClock(new DriverClock(context.aeronDirectoryName()))
                // Trade a millisecond of latency, which a user does not notice, for an idle CPU.
                .sharedIdleStrategy(idlePolicy.ofDriver())
                .asyncExecutorIdleStrategy(idlePolicy.ofDriver())
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .errorHandler(IGNORE_ERRORS));
    }
}
