package io.stowage.server.session;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who gets a session, at every door. A door reads the frames, keeps its handshakes, and carries the verdict: a {@link Refusal}, or null for
 * "go on". The checks are version, cluster, role, proof and room. A new door takes them in this order, by {@link #onRequest} and
 * {@link #onProof}; three doors cannot:
 *
 * <pre>
 *  door                   first                            then
 *  standalone server      version, cluster, role, room     proof, room
 *  member of a cluster    proof, by the leader alone       version, cluster, role, by all members, from the log
 *  datagrams              version                          role, proof, cluster, room
 *  TLS                    version, cluster, role           proof or certificate; room, by the host behind it
 * </pre>
 *
 * <p>Aeron Cluster wants the proof before it lets a frame into the log, and rejects without words. A member closes a session that finds no room
 * by {@link SessionShares} without words too. The address of a datagram may be forged, so its sender is told nothing of the cluster before
 * the proof.
 *
 * <p>Keeps nothing of a client (doors note their verdicts in {@link Refusals}), and may be asked by any thread.
 */
public final class Admission {
    /** The sessions that are open behind a door. */
    public interface OpenSessions {
        int openCount();

        int openCount(Role role);
    }

    /** What a member does with credentials. */
    public enum Step {
        ACCEPT,
        CHALLENGE,
        REJECT
    }

    private static final Refusal NOT_LEADING = new Refusal(ResultCode.NOT_LEADER, Reason.NONE, "");
    private static final Refusal NO_CHUNK = new Refusal(ResultCode.NOT_AUTHORISED, Reason.NONE, "");
    private static final Refusal NO_MEMBER =
            new Refusal(ResultCode.NOT_AUTHORISED, Reason.NONE, "members cannot connect over TLS");
    private static final Refusal NO_ROLE = new Refusal(
            ResultCode.MALFORMED, Reason.UNKNOWN_ROLE, "there is no such role; use a role that the schema defines");
    private static final Refusal CREDENTIALS_NEEDED = new Refusal(
            ResultCode.NOT_AUTHORISED,
            Reason.CREDENTIALS_NEEDED,
            "without secrets the server accepts only aeron:ipc and loopback; run 'stowage init' and give server"
                    + " and clients the secrets file");

    private final UUID clusterId;
    private final SessionContext settings;

    public Admission(final UUID clusterId, final SessionContext settings) {
        this.clusterId = clusterId;
        this.settings = settings;
    }

    /** Whether a request is answered at all. Where anybody may connect, nobody may make this server send to a third party, not even a refusal. */
    boolean mayAnswer(final ConnectAttempt attempt) {
        return !settings.secrets().isEmpty() || !attempt.isAnsweredElsewhere();
    }

    /** A connect request: all that can be told before the challenge, so a full server spares the client the proof. */
    public @Nullable Refusal onRequest(final ClientClaim claim, final boolean isLocal, final OpenSessions sessions) {
        final Refusal refusal = versionClusterAndRole(claim);
        if (refusal != null) {
            return refusal;
        }
        return settings.secrets().isEmpty() && !isLocal ? CREDENTIALS_NEEDED : room(claim, sessions);
    }

    /** The answer to the challenge. Others may have taken the room since the request. */
    public @Nullable Refusal onProof(
            final ClientClaim claim,
            final boolean isLocal,
            final byte[] nonce,
            final ProofFrame answer,
            final OpenSessions sessions) {
        final Refusal refusal = proof(claim, isLocal, nonce, answer);
        return refusal != null ? refusal : room(claim, sessions);
    }

    /** The credentials that Aeron Cluster or a member's archive is shown: a connect request. */
    public Step onCredentials(final ClientClaim claim, final boolean isLocal) {
        if (!isRole(claim.role())) {
            return Step.REJECT;
        }
        if (needsNoProof(isLocal)) {
            return Step.ACCEPT;
        }
        return hasSecret(claim) ? Step.CHALLENGE : Step.REJECT;
    }

    /** Why a member has rejected credentials or their proof. For its own records: Aeron Cluster tells the client nothing. */
    public Refusal whyRejected(final ClientClaim claim) {
        if (!isRole(claim.role())) {
            return NO_ROLE;
        }
        return hasSecret(claim) ? wrongProof(claim) : CREDENTIALS_NEEDED.withoutWords();
    }

    /** The answer to a member's challenge: whether it is right. */
    public boolean onCredentialsProof(final ClientClaim claim, final byte[] nonce, final ProofFrame answer) {
        return proof(claim, false, nonce, answer) == null;
    }

    /**
     * A connect request in the replicated log, of a session that has proved who it is. <b>Frozen:</b> every member must decide alike, those
     * of released versions too. So this looks at no setting, and a new check goes into {@link #onCredentials}.
     */
    public @Nullable Refusal onLoggedRequest(final ClientClaim claim, final Speaker proved) {
        final Refusal refusal = versionClusterAndRole(claim);
        if (refusal == null && (claim.role() != proved.role() || claim.sender() != proved.sender())) {
            return new Refusal(
                    ResultCode.NOT_AUTHORISED,
                    Reason.SENDER_MISMATCH,
                    "the credentials were those of " + proved + ", the connect request names " + claim.role() + " "
                            + Integer.toUnsignedString(claim.sender()) + "; send the same in both");
        }
        return refusal;
    }

    /** A connect request in a datagram. Refusals have no words: they would be longer than the request, and the client knows each reason. */
    public @Nullable Refusal onDatagramRequest(final ClientClaim claim, final boolean isLeading) {
        final Refusal refusal = version(claim);
        if (refusal != null) {
            return refusal.withoutWords();
        }
        return isLeading ? null : NOT_LEADING;
    }

    /** The answer to a challenge in a datagram. Refusals have words only once the proof is right. */
    public @Nullable Refusal onDatagramProof(
            final boolean isLocal,
            final byte[] nonce,
            final ProofFrame answer,
            final boolean isLeading,
            final int openCount,
            final int maxSessions) {
        final ClientClaim claim = answer.claim();
        if (claim.role() != Role.CHUNK) {
            return NO_CHUNK;
        }
        final Refusal unproved = proof(claim, isLocal, nonce, answer);
        if (unproved != null) {
            return (hasSecret(claim) ? unproved : CREDENTIALS_NEEDED).withoutWords();
        }
        final Refusal refusal = cluster(claim);
        if (refusal != null) {
            return refusal;
        }
        if (!isLeading) {
            return NOT_LEADING;
        }
        return openCount < maxSessions
                ? null
                : tooMany(maxSessions + " chunks that use datagrams; raise limits.chunks");
    }

    /**
     * A connect request over TLS. Room is looked at behind the door, where the session is opened.
     *
     * @param isKnown whether it comes from this machine, or with a certificate for its role.
     */
    public @Nullable Refusal onTlsRequest(final ClientClaim claim, final boolean isKnown) {
        final Refusal refusal = versionClusterAndRole(claim);
        if (refusal != null) {
            return refusal;
        }
        if (claim.role() == Role.MEMBER) {
            return NO_MEMBER;
        }
        return settings.secrets().isEmpty() && !isKnown ? CREDENTIALS_NEEDED : null;
    }

    /** The answer to a challenge over TLS. */
    public @Nullable Refusal onTlsProof(
            final ClientClaim claim, final boolean isLocal, final byte[] nonce, final ProofFrame answer) {
        return proof(claim, isLocal, nonce, answer);
    }

    /** Frozen with its three checks, for the sake of {@link #onLoggedRequest}. */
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
            return NO_ROLE;
        }
        if (claim.role() == Role.EXTENT_MANAGER && claim.sender() == 0) {
            return new Refusal(
                    ResultCode.MALFORMED, Reason.BAD_VALUE, "an extent manager must connect with a non-zero id");
        }
        return null;
    }

    private @Nullable Refusal proof(
            final ClientClaim claim, final boolean isLocal, final byte[] nonce, final ProofFrame answer) {
        return needsNoProof(isLocal) || answer.isMadeWith(settings.secrets(), claim, nonce) ? null : wrongProof(claim);
    }

    private static Refusal wrongProof(final ClientClaim claim) {
        return new Refusal(
                ResultCode.NOT_AUTHORISED,
                Reason.CREDENTIALS_WRONG,
                "the proof does not match the secret of " + claim.role()
                        + "; give this client the secret that the server has for it");
    }

    private @Nullable Refusal room(final ClientClaim claim, final OpenSessions sessions) {
        final int maxSessions = settings.maxSessions();
        return SessionShares.hasRoom(claim.role(), maxSessions, sessions.openCount(), sessions::openCount)
                ? null
                : tooMany(maxSessions + " sessions; close some or raise the limit");
    }

    /** Without secrets, whoever is on this machine may have every role. */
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
