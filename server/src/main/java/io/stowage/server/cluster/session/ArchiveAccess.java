package io.stowage.server.cluster.session;

import io.aeron.archive.codecs.ArchiveIdRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.CloseSessionRequestDecoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestDecoder;
import io.aeron.archive.codecs.KeepAliveRequestDecoder;
import io.aeron.archive.codecs.ListRecordingRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsRequestDecoder;
import io.aeron.archive.codecs.MaxRecordedPositionRequestDecoder;
import io.aeron.archive.codecs.RecordingPositionRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.ReplayTokenRequestDecoder;
import io.aeron.archive.codecs.StartPositionRequestDecoder;
import io.aeron.archive.codecs.StopAllReplaysRequestDecoder;
import io.aeron.archive.codecs.StopPositionRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.security.Authenticator;
import io.aeron.security.AuthorisationService;
import io.aeron.security.CredentialsSupplier;
import io.aeron.security.SessionProxy;
import io.stowage.codecs.Role;
import io.stowage.server.session.SessionContext;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Access control for a member's archive, which stores the replicated log. The member's own process has full access, and
 * authenticated members and operators may read. If the secrets have none for members, those cannot authenticate but
 * must still catch up, so anonymous reads are allowed.
 */
public final class ArchiveAccess implements AuthorisationService {
    private static final int KEY_LENGTH = 32;
    private static final byte[] OWNER = {1};
    private static final byte[] ANONYMOUS = {};

    private static final Set<Integer> READ_ACTIONS = Set.of(
            ArchiveIdRequestDecoder.TEMPLATE_ID,
            BoundedReplayRequestDecoder.TEMPLATE_ID,
            CloseSessionRequestDecoder.TEMPLATE_ID,
            FindLastMatchingRecordingRequestDecoder.TEMPLATE_ID,
            KeepAliveRequestDecoder.TEMPLATE_ID,
            ListRecordingRequestDecoder.TEMPLATE_ID,
            ListRecordingsForUriRequestDecoder.TEMPLATE_ID,
            ListRecordingsRequestDecoder.TEMPLATE_ID,
            MaxRecordedPositionRequestDecoder.TEMPLATE_ID,
            RecordingPositionRequestDecoder.TEMPLATE_ID,
            ReplayRequestDecoder.TEMPLATE_ID,
            ReplayTokenRequestDecoder.TEMPLATE_ID,
            StartPositionRequestDecoder.TEMPLATE_ID,
            StopAllReplaysRequestDecoder.TEMPLATE_ID,
            StopPositionRequestDecoder.TEMPLATE_ID,
            StopReplayRequestDecoder.TEMPLATE_ID);

    private final byte[] ownKey = new byte[KEY_LENGTH];
    private final BooleanSupplier allowsAnonymousReads;
    private Runnable onBackup = () -> {};

    /**
     * Creates the access control for one archive.
     *
     * @param settings provides the randomness for a key that only this process knows.
     * @param allowsAnonymousReads whether anonymous clients may read; called on the archive's thread.
     */
    public ArchiveAccess(final SessionContext settings, final BooleanSupplier allowsAnonymousReads) {
        settings.random().nextBytes(ownKey);
        this.allowsAnonymousReads = allowsAnonymousReads;
    }

    /** Sets the handler for a backup's report that it is verified: a request that only {@code LogCopy.confirm} sends. */
    public ArchiveAccess onBackup(final Runnable handler) {
        onBackup = handler;
        return this;
    }

    /** Returns the credentials that give this process's archive clients full access. */
    public CredentialsSupplier ownCredentials() {
        return new CredentialsSupplier() {
            @Override
            public byte[] encodedCredentials() {
                return ownKey.clone();
            }

            @Override
            public byte[] onChallenge(final byte[] encodedChallenge) {
                return ownKey.clone();
            }
        };
    }

    /** Creates the archive's authenticator, which runs on the archive's thread. */
    public Authenticator authenticator(final UUID clusterId, final long rulesHash, final SessionContext settings) {
        return new ArchiveAuthenticator(new ClusterAuthenticator(clusterId, rulesHash, settings, true, () -> false));
    }

    @Override
    public boolean isAuthorised(
            final int protocolId, final int actionId, final @Nullable Object type, final byte[] encodedPrincipal) {
        if (Arrays.equals(encodedPrincipal, OWNER)) {
            return true;
        }
        if (!READ_ACTIONS.contains(actionId)) {
            return false;
        }
        if (encodedPrincipal.length == 0) {
            return allowsAnonymousReads.getAsBoolean();
        }
        final Principal principal = Principal.decode(encodedPrincipal);
        final Role role = principal == null ? null : principal.role();
        if (role == Role.OPERATOR && actionId == FindLastMatchingRecordingRequestDecoder.TEMPLATE_ID) {
            onBackup.run();
        }
        return role == Role.MEMBER || role == Role.OPERATOR;
    }

    /**
     * Accepts this process by its key and anonymous readers if allowed, and delegates all others to the cluster's
     * authenticator.
     */
    private final class ArchiveAuthenticator implements Authenticator {
        private final Authenticator others;
        private final LongHashSet owners = new LongHashSet();
        private final LongHashSet anonymous = new LongHashSet();

        private ArchiveAuthenticator(final Authenticator others) {
            this.others = others;
        }

        @Override
        public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
            if (MessageDigest.isEqual(encodedCredentials, ownKey)) {
                owners.add(sessionId);
            } else if (encodedCredentials.length == 0 && allowsAnonymousReads.getAsBoolean()) {
                anonymous.add(sessionId);
            } else {
                others.onConnectRequest(sessionId, encodedCredentials, nowMs);
            }
        }

        @Override
        public void onConnectedSession(final SessionProxy sessionProxy, final long nowMs) {
            final long sessionId = sessionProxy.sessionId();
            if (owners.contains(sessionId)) {
                if (sessionProxy.authenticate(OWNER)) {
                    owners.remove(sessionId);
                }
            } else if (anonymous.contains(sessionId)) {
                if (sessionProxy.authenticate(ANONYMOUS)) {
                    anonymous.remove(sessionId);
                }
            } else {
                others.onConnectedSession(sessionProxy, nowMs);
            }
        }

        @Override
        public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
            others.onChallengeResponse(sessionId, encodedCredentials, nowMs);
        }

        @Override
        public void onChallengedSession(final SessionProxy sessionProxy, final long nowMs) {
            others.onChallengedSession(sessionProxy, nowMs);
        }
    }
}
