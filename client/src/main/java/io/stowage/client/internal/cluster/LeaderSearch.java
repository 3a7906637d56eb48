package io.stowage.client.internal.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.client.ControlledEgressListener;
import io.aeron.exceptions.TimeoutException;
import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.address.ClusterMembers;
import io.stowage.client.internal.aeron.SessionAeron;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.ConnectState;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Finds a cluster's leader and obtains an Aeron Cluster session from it, retrying until a deadline.
 *
 * <p>AeronCluster sends one request to the first member that it reaches, and gets no error if that member dies, stalls,
 * loses its leadership or is partitioned from the others. Each attempt therefore has a timeout, after which the members
 * are tried one by one, starting at a random one. The timeout grows by half with each attempt, so that retries do not
 * overload a cluster that is merely slow.
 */
final class LeaderSearch implements AutoCloseable {
    private static final long FIRST_ATTEMPT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    /** The streams between members. A cluster that requires encryption ignores a client that wants replies on one. */
    private static final Set<Integer> MEMBER_STREAMS = Set.of(10, 20, 100, 101, 106, 107, 108, 120, 5790, 5792);

    private final SessionSettings settings;
    private final SessionAeron aeron;
    private final ClusterMembers members;
    private final CommandIdentity identity;
    private final HandshakeCredentials credentials;
    private final ControlledEgressListener egress;
    private final String responseChannel;
    private final Deadline deadline;
    private final long beganNs;
    private final int firstMemberIndex = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE / 2);
    private final Set<String> unreachable = new LinkedHashSet<>();
    private long attemptTimeoutNs = FIRST_ATTEMPT_TIMEOUT_NS;
    private int singleMemberAttempts;
    private int requestsBefore;
    private AeronCluster.Context attemptContext;
    private AeronCluster.AsyncConnect attempt;

    LeaderSearch(
            final SessionSettings settings,
            final SessionAeron aeron,
            final ClusterMembers members,
            final CommandIdentity identity,
            final HandshakeCredentials credentials,
            final ControlledEgressListener egress,
            final String responseChannel,
            final Deadline deadline) {
        this.settings = settings;
        this.aeron = aeron;
        this.members = members;
        this.identity = identity;
        this.credentials = credentials;
        this.egress = egress;
        this.responseChannel = responseChannel;
        this.deadline = deadline;
        beganNs = settings.nanoClock().nanoTime();
        attemptContext = newAttemptContext(members.ingressEndpoints(), beganNs);
        attempt = AeronCluster.asyncConnect(attemptContext);
    }

    /**
     * Creates the settings for the next attempt to connect to the members in {@code endpoints}. The attempt's timeout
     * does not extend beyond the overall deadline.
     */
    private AeronCluster.Context newAttemptContext(final String endpoints, final long nowNs) {
        return new AeronCluster.Context()
                .aeron(aeron.client())
                .ownsAeronClient(false)
                .clientName("stowage-" + identity.role().name().toLowerCase(Locale.ROOT))
                .ingressChannel(IngressTerm.channelFor(identity.role(), settings.isInsideLeader()))
                .ingressEndpoints(settings.isInsideLeader() ? null : endpoints)
                // The cluster closes a session when its ingress image closes, so a shared publication would couple
                // clients.
                .isIngressExclusive(true)
                .egressChannel(responseChannel)
                .egressStreamId(aeron.nextResponseStreamId())
                .messageTimeoutNs(nextTimeoutNs(deadline.atNs() - nowNs))
                .credentialsSupplier(credentials)
                .controlledEgressListener(egress)
                .errorHandler(settings.errorHandler());
    }

    /**
     * Advances the search. Returns the session once a leader has opened it, otherwise null. The caller then owns the
     * session. Retries an attempt that timed out or lost its connection; throws on other errors, or when no time is
     * left for a retry.
     */
    @Nullable
    AeronCluster poll() {
        try {
            return attempt.poll();
        } catch (final TimeoutException late) {
            noteUnreachable(late);
        } catch (final ClusterException gone) {
            // Sending fails only if the member has disconnected. A refusal comes in a later state.
            if (attempt.state() != AeronCluster.AsyncConnect.State.SEND_MESSAGE) {
                throw gone;
            }
        }
        retry(timeoutText());
        return null;
    }

    /** Starts a new attempt, or throws with the given message if the overall deadline has passed. */
    void retry(final String timeoutMessage) {
        final long nowNs = settings.nanoClock().nanoTime();
        if (deadline.atNs() - nowNs <= 0) {
            throw new StowageException(
                    timeoutMessage + (unreachable.isEmpty() ? "" : " (" + String.join("; ", unreachable) + ')'));
        }
        close();
        attemptTimeoutNs = Math.min(attemptTimeoutNs + attemptTimeoutNs / 2, settings.connectTimeoutNs());
        attemptContext = newAttemptContext(nextEndpoints(), nowNs);
        attempt = AeronCluster.asyncConnect(attemptContext);
    }

    /** Returns whether the overall deadline has passed. */
    boolean isExpired() {
        return deadline.isExpired(settings.nanoClock());
    }

    /** Returns the progress of the current attempt. */
    ConnectState state() {
        return switch (attempt.state()) {
            case CREATE_EGRESS_SUBSCRIPTION -> ConnectState.AWAIT_SUBSCRIPTION;
            case CREATE_INGRESS_PUBLICATIONS -> ConnectState.ADD_PUBLICATION;
            case AWAIT_PUBLICATION_CONNECTED -> ConnectState.AWAIT_PUBLICATION;
            case SEND_MESSAGE ->
                credentials.isChallenged() ? ConnectState.SEND_CHALLENGE_RESPONSE : ConnectState.SEND_CONNECT_REQUEST;
            case POLL_RESPONSE ->
                credentials.isChallenged() ? ConnectState.AWAIT_SESSION_EVENT : ConnectState.AWAIT_CHALLENGE;
            case CONCLUDE_CONNECT, DONE -> ConnectState.AWAIT_SESSION_EVENT;
        };
    }

    /**
     * Raises the open session's timeout for finding a new leader to at least the connect timeout, so that a repeated
     * election does not end the session.
     */
    void extendNewLeaderTimeout() {
        final long timeoutNs = Math.max(attemptContext.newLeaderTimeoutNs(), settings.connectTimeoutNs());
        attemptContext.newLeaderTimeoutNs(timeoutNs).messageTimeoutNs(timeoutNs);
    }

    /** Returns the error message for an expired deadline, with the likely cause for the current step. */
    String timeoutText() {
        final String what = switch (state()) {
            case ADD_SUBSCRIPTION, AWAIT_SUBSCRIPTION, ADD_PUBLICATION ->
                "the media driver did not set up the channels; check that it is running";
            case AWAIT_PUBLICATION ->
                credentials.requests() > 0
                        ? noLeaderText()
                        : "none of these members is reachable; start them, or check hosts and ports";
            default -> noLeaderText();
        };
        return timeoutText(state(), what);
    }

    /**
     * Formats the error message for a connect timeout in step {@code state}. It gives {@code what} as the cause, unless
     * nearly all the time was used up before this search began.
     */
    String timeoutText(final ConnectState state, final String what) {
        return "no session with " + settings.channel() + " " + deadline.text() + " (" + state + "): "
                + deadline.cause(beganNs, what);
    }

    /** Cancels the current attempt. A session that was already returned stays open. */
    @Override
    public void close() {
        CloseHelper.close(settings.errorHandler(), attempt);
    }

    /**
     * Returns the endpoints for the next attempt: all members if the last attempt reached none, otherwise the next
     * single member in turn. With the full list, the same member would be reached first again.
     */
    private String nextEndpoints() {
        final boolean isReached = credentials.requests() > requestsBefore;
        requestsBefore = credentials.requests();
        return isReached
                ? members.ingressEndpoint(firstMemberIndex + singleMemberAttempts++)
                : members.ingressEndpoints();
    }

    /**
     * Returns the timeout of the next attempt: the current per-attempt timeout, or all the remaining time,
     * {@code leftNs}, if that is too short for two attempts. The result is at least 1 ns, because Aeron throws
     * otherwise.
     */
    private long nextTimeoutNs(final long leftNs) {
        return leftNs < 2 * attemptTimeoutNs ? Math.max(1, leftNs) : attemptTimeoutNs;
    }

    private String noLeaderText() {
        final int stream = attemptContext.egressStreamId();
        if (MEMBER_STREAMS.contains(stream) && !settings.isInsideLeader()) {
            return "no leader answered, and a cluster with encryption refuses the response stream ID " + stream
                    + ", which its members use; leave responseStreamId unset, or check that a majority is running";
        }

        return "a member was reached but no leader answered; check that a majority of the members is"
                + " running and can reach " + responseChannel;
    }

    /**
     * Saves the media driver's errors that are attached to a connect timeout, for the final error message. They concern
     * members that the driver could not even try to contact.
     */
    private void noteUnreachable(final TimeoutException late) {
        for (final Throwable reason : late.getSuppressed()) {
            final String message = reason.getMessage();
            if (message != null) {
                unreachable.add(message.lines().findFirst().orElse(message));
            }
        }
    }
}
