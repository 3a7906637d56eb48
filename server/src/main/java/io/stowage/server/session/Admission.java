package io.stowage.server.session;

import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides which clients get a session, for all listeners. A listener parses the frames, tracks its handshakes, and
 * delivers the result: a {@link Refusal}, or null to proceed. The checks are protocol version, cluster ID, role, proof
 * of the secret, and session limit. A new listener should use {@link #onRequest} and {@link #onProof}, as the
 * standalone server does; the other three split the checks differently between the two steps of a handshake:
 *
 * <pre>
 *  listener            first                           then
 *  standalone server   version, cluster, role, limit   proof, limit
 *  cluster member      proof, on the leader only       version, cluster, role, on all members, from the log
 *  datagrams           version                         role, proof, cluster, limit
 *  TLS                 version, cluster, role          proof or certificate; limit, checked by the host
 * </pre>
 *
 * <p>Aeron Cluster needs the proof before a frame enters the log, and rejects a client without a reason. A member also
 * gives no reason when it closes a session that exceeds {@link SessionQuotas}. A datagram's source can be forged, so
 * its sender learns nothing about the cluster before the proof.
 *
 * <p>Every listener also refuses {@link OutdatedClients}, at the step where its refusal can carry the reason.
 *
 * <p>Stateless and thread-safe. Listeners record the results in {@link Refusals}.
 */
public final class Admission {
    /** Counts a listener's open sessions. */
    public interface OpenSessions {
        int openCount();

        int openCount(Role role);
    }

    /** A member's response to a client's credentials. */
    public enum Step {
        ACCEPT,
        CHALLENGE,
        REJECT
    }

    private static final Refusal NOT_LEADING = new Refusal(ResultCode.NOT_LEADER, Reason.NONE, "");
    private static final Refusal CHUNKS_ONLY = new Refusal(ResultCode.NOT_AUTHORISED, Reason.NONE, "");
    private static final Refusal MEMBER_NOT_ALLOWED =
            new Refusal(ResultCode.NOT_AUTHORISED, Reason.NONE, "members cannot connect over TLS");
    private static final Refusal UNKNOWN_ROLE = new Refusal(
            ResultCode.MALFORMED, Reason.UNKNOWN_ROLE, "there is no such role; use a role that the schema defines");
    private static final Refusal CREDENTIALS_NEEDED = new Refusal(
            ResultCode.NOT_AUTHORISED,
            Reason.CREDENTIALS_NEEDED,
            "without secrets the server accepts only aeron:ipc and loopback; run 'stowage init' and give server"
                    + " and clients the secrets file");

    private static final Refusal TLS_NEEDED = new Refusal(
            ResultCode.NOT_AUTHORISED,
            Reason.NONE,
            "remote clients must use TLS; connect to a tls: channel, or set session.remote-without-tls = true on the"
                    + " servers");

    private final UUID clusterId;
    private final SessionContext settings;

    public Admission(final UUID clusterId, final SessionContext settings) {
        this.clusterId = clusterId;
        this.settings = settings;
    }

    /**
     * Returns whether a connect request may get any reply, even a refusal. False only if the server has no secrets and
     * the reply would go to a remote address other than the request's source.
     */
    boolean mayAnswer(final ConnectAttempt attempt) {
        return !settings.secrets().isEmpty() || !attempt.repliesToThirdParty();
    }

    /**
     * Checks a connect request's protocol version, cluster and role, and returns the refusal, or null to proceed to the
     * challenge. Also refuses a remote client if no secrets are configured, and a client whose role has no sessions
     * left.
     */
    public @Nullable Refusal onRequest(final ClientClaim claim, final boolean isLocal, final OpenSessions sessions) {
        final Refusal refusal = versionClusterRoleAndRelease(claim);
        if (refusal != null) {
            return refusal;
        }
        return settings.secrets().isEmpty() && !isLocal ? CREDENTIALS_NEEDED : sessionLimit(claim, sessions);
    }

    /**
     * Checks a challenge response, and returns the refusal or null. It rechecks the session limit, which may have been
     * reached since the request.
     */
    public @Nullable Refusal onProof(
            final ClientClaim claim,
            final boolean isLocal,
            final byte[] nonce,
            final ProofFrame answer,
            final OpenSessions sessions) {
        Refusal refusal = proof(claim, isLocal, nonce, answer);
        if (refusal == null) {
            refusal = withoutTls(isLocal, answer.identity());
        }
        return refusal != null ? refusal : sessionLimit(claim, sessions);
    }

    /**
     * Returns the refusal for an authenticated client of a listener that does not encrypt, or null. Servers are exempt:
     * their secrets are accepted from anywhere, because a member that is being replaced has no other way in.
     */
    public @Nullable Refusal withoutTls(final boolean isLocal, final ClientIdentity identity) {
        return isLocal || identity.kind() != CredentialKind.ROLE_SECRET || settings.acceptsRemoteWithoutTls()
                ? null
                : TLS_NEEDED;
    }

    /**
     * Decides on a connect request that is presented as credentials to Aeron Cluster or a member's archive. An invalid
     * role is rejected. Otherwise a local client is accepted if no secrets are configured, a client for which there is
     * a secret is challenged, and any other is rejected.
     */
    public Step onCredentials(final ClientClaim claim, final boolean isLocal) {
        if (!isRole(claim.role())) {
            return Step.REJECT;
        }
        if (needsNoProof(isLocal)) {
            return Step.ACCEPT;
        }
        return hasSecret(claim) ? Step.CHALLENGE : Step.REJECT;
    }

    /**
     * Returns why a member rejected a client's credentials or proof. This is only for the member's records, because
     * Aeron Cluster sends no reason.
     */
    public Refusal whyRejected(final ClientClaim claim) {
        if (!isRole(claim.role())) {
            return UNKNOWN_ROLE;
        }
        if (claim.role() != Role.MEMBER && settings.access().areSharedRevoked()) {
            return AccessControl.SHARED_REVOKED;
        }
        return hasSecret(claim) ? wrongProof(claim) : CREDENTIALS_NEEDED.withoutDetail();
    }

    /**
     * Returns whether {@code answer}, a client's response to a cluster member's challenge {@code nonce}, proves that it
     * knows a secret of the identity that it claims.
     */
    public boolean onCredentialsProof(final ClientClaim claim, final byte[] nonce, final ProofFrame answer) {
        return proof(claim, false, nonce, answer) == null;
    }

    /**
     * Checks a connect request from the replicated log: its protocol version, cluster and role, and that it claims the
     * identity that the session authenticated as. Returns the refusal or null. All members must decide
     * identically, whatever their release. So it reads no settings, and a new check needs a new feature level.
     *
     * @param level the feature level at the request's position in the log.
     */
    public @Nullable Refusal onLoggedRequest(final ClientClaim claim, final SessionIdentity identity, final int level) {
        final Refusal refusal = versionClusterAndRole(claim);
        if (refusal == null && (claim.role() != identity.role() || claim.sender() != identity.sender())) {
            return new Refusal(
                    ResultCode.NOT_AUTHORISED,
                    Reason.SENDER_MISMATCH,
                    "the credentials were those of " + identity + ", the connect request names " + claim.role() + " "
                            + Integer.toUnsignedString(claim.sender()) + "; send the same in both");
        }
        return refusal != null ? refusal : OutdatedClients.refusalOf(claim.schemaVersion(), level);
    }

    /**
     * Returns the refusal for a connect request in a datagram if its protocol version is incompatible or this server is
     * not the leader, otherwise null. Refusals have no text, which would make them longer than the request; the client
     * knows each reason code.
     */
    public @Nullable Refusal onDatagramRequest(final ClientClaim claim, final boolean isLeading) {
        final Refusal refusal = version(claim);
        if (refusal != null) {
            return refusal.withoutDetail();
        }
        return isLeading ? null : NOT_LEADING;
    }

    /**
     * Checks a challenge response in a datagram, and returns the refusal or null. The client must be an authenticated
     * chunk of this cluster, this server must be the leader, and {@code openCount} must be below {@code maxSessions}.
     * Refusals have text only if the proof is valid.
     */
    public @Nullable Refusal onDatagramProof(
            final boolean isLocal,
            final byte[] nonce,
            final ProofFrame answer,
            final boolean isLeading,
            final int openCount,
            final int maxSessions) {
        final ClientClaim claim = answer.claim();
        if (claim.role() != Role.CHUNK) {
            return CHUNKS_ONLY;
        }
        final Refusal unproved = proof(claim, isLocal, nonce, answer);
        if (unproved != null) {
            return (hasSecret(claim) ? unproved : CREDENTIALS_NEEDED).withoutDetail();
        }
        Refusal refusal = cluster(claim);
        if (refusal == null) {
            refusal = withoutTls(isLocal, answer.identity());
        }
        if (refusal != null) {
            return refusal;
        }
        if (!isLeading) {
            return NOT_LEADING;
        }
        final Refusal tooOld = release(claim);
        if (tooOld != null) {
            return tooOld;
        }
        return openCount < maxSessions
                ? null
                : tooMany(maxSessions + " chunks that use datagrams; raise limits.chunks");
    }

    /**
     * Checks the protocol version, cluster and role of a connect request over TLS, and returns the refusal or null.
     * Members are always refused. The session limit is checked later, when the session is opened.
     *
     * @param isKnown whether the client is local or has a certificate for its role, which is required if no secrets are
     *     configured.
     */
    public @Nullable Refusal onTlsRequest(final ClientClaim claim, final boolean isKnown) {
        final Refusal refusal = versionClusterRoleAndRelease(claim);
        if (refusal != null) {
            return refusal;
        }
        if (claim.role() == Role.MEMBER) {
            return MEMBER_NOT_ALLOWED;
        }
        return settings.secrets().isEmpty() && !isKnown ? CREDENTIALS_NEEDED : null;
    }

    /**
     * Checks a challenge response over TLS. Returns null if it proves the secret, or if the client is local and no
     * secrets are configured; otherwise the refusal.
     */
    public @Nullable Refusal onTlsProof(
            final ClientClaim claim, final boolean isLocal, final byte[] nonce, final ProofFrame answer) {
        return proof(claim, isLocal, nonce, answer);
    }

    private @Nullable Refusal versionClusterRoleAndRelease(final ClientClaim claim) {
        final Refusal refusal = versionClusterAndRole(claim);
        return refusal != null ? refusal : release(claim);
    }

    private @Nullable Refusal release(final ClientClaim claim) {
        return settings.access().outdated().refusalOf(claim.schemaVersion());
    }

    /**
     * Checks the protocol version, cluster and role, and returns the first refusal or null. These checks must not
     * change, because {@link #onLoggedRequest} uses them, and all releases must agree there.
     */
    private @Nullable Refusal versionClusterAndRole(final ClientClaim claim) {
        Refusal refusal = version(claim);
        if (refusal == null) {
            refusal = cluster(claim);
        }
        return refusal == null ? role(claim) : refusal;
    }

    private static @Nullable Refusal version(final ClientClaim claim) {
        if (Protocol.isCompatible(claim.protocolVersion())) {
            return null;
        }
        return new Refusal(
                ResultCode.MALFORMED,
                Reason.PROTOCOL_VERSION,
                "the server uses protocol " + versionText(Protocol.VERSION) + ", the client "
                        + versionText(claim.protocolVersion()) + "; use a client of the same major version");
    }

    private @Nullable Refusal cluster(final ClientClaim claim) {
        final UUID named = new UUID(claim.clusterHigh(), claim.clusterLow());
        if ((claim.clusterHigh() == 0 && claim.clusterLow() == 0) || named.equals(clusterId)) {
            return null;
        }
        return new Refusal(
                ResultCode.WRONG_CLUSTER,
                Reason.NONE,
                "this server belongs to cluster " + clusterId + ", not " + named
                        + "; check the address and the configured cluster");
    }

    private static @Nullable Refusal role(final ClientClaim claim) {
        if (!isRole(claim.role())) {
            return UNKNOWN_ROLE;
        }
        if (claim.role() == Role.EXTENT_MANAGER && claim.sender() == 0) {
            return new Refusal(
                    ResultCode.MALFORMED, Reason.BAD_VALUE, "an extent manager must connect with a non-zero id");
        }
        return null;
    }

    private @Nullable Refusal proof(
            final ClientClaim claim, final boolean isLocal, final byte[] nonce, final ProofFrame answer) {
        if (answer.isMadeWith(settings.access(), claim, nonce)) {
            return settings.access().refusalOf(answer.identity());
        }
        return needsNoProof(isLocal) ? null : wrongProof(claim);
    }

    private static Refusal wrongProof(final ClientClaim claim) {
        return new Refusal(
                ResultCode.NOT_AUTHORISED,
                Reason.CREDENTIALS_WRONG,
                "the proof does not match the secret of " + claim.role()
                        + "; give this client the secret that the server has for it");
    }

    private @Nullable Refusal sessionLimit(final ClientClaim claim, final OpenSessions sessions) {
        final int maxSessions = settings.maxSessions();
        return SessionQuotas.hasCapacity(claim.role(), maxSessions, sessions.openCount(), sessions::openCount)
                ? null
                : tooMany(maxSessions + " sessions; close some or raise the limit");
    }

    /**
     * Returns whether a client may take any role without authenticating, as local clients may if no secrets are
     * configured.
     */
    private boolean needsNoProof(final boolean isLocal) {
        return isLocal && settings.secrets().isEmpty();
    }

    private boolean hasSecret(final ClientClaim claim) {
        return !settings.secrets().accepted(claim.role(), claim.sender()).isEmpty();
    }

    private static boolean isRole(final Role role) {
        return role != Role.NULL_VAL && role != Role.SBE_UNKNOWN;
    }

    private static Refusal tooMany(final String limit) {
        return new Refusal(ResultCode.BUSY, Reason.TOO_MANY_SESSIONS, "the server has reached its limit of " + limit);
    }

    private static String versionText(final int version) {
        return (version >>> 16) + "." + ((version >>> 8) & 0xFF) + "." + (version & 0xFF);
    }
}
