package io.stowage.server.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.Header;
import io.aeron.security.CredentialsSupplier;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.StateHashReplyDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.FrameBuilder;
import io.stowage.server.config.IdleStrategyKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A test client built directly on Aeron Cluster and the codecs, so that it can violate the protocol. Not thread-safe.
 */
public final class RawClusterClient implements AutoCloseable, EgressListener {
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(60);
    /** The timeout of one connect attempt, after which the client looks for the leader again. */
    private static final long ATTEMPT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long RESEND_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long KEEPALIVE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int FIRST_EVENT = 300;

    private final String aeronDirectory;
    private final String ingressEndpoints;
    private final byte[] secret;
    private final Deque<UnsafeBuffer> received = new ArrayDeque<>();
    private final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
    private @Nullable AeronCluster cluster;
    private long termOfLastFrame;
    private long nextKeepAliveNs;
    private Role role = Role.OPERATOR;
    private int sender;

    final FrameBuilder frames = new FrameBuilder();
    int leaderChanges;

    RawClusterClient(final String aeronDirectory, final String ingressEndpoints, final byte[] secret) {
        this.aeronDirectory = aeronDirectory;
        this.ingressEndpoints = ingressEndpoints;
        this.secret = secret.clone();
    }

    /** Connects and authenticates with Aeron Cluster, without opening the Stowage session. */
    RawClusterClient connect(final UUID clusterId, final Role newRole, final int newSender) {
        return connect(clusterId, newRole, newSender, CONNECT_NS);
    }

    private RawClusterClient connect(
            final UUID clusterId, final Role newRole, final int newSender, final long timeoutNs) {
        role = newRole;
        sender = newSender;
        frames.as(clusterId, newRole, newSender);
        cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(aeronDirectory)
                .ingressChannel("aeron:udp?term-length=1m")
                .ingressEndpoints(ingressEndpoints)
                .isIngressExclusive(true)
                .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
                .messageTimeoutNs(timeoutNs)
                .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(60))
                .idleStrategy(IdleStrategyKind.BACKOFF.create())
                .credentialsSupplier(new Credentials())
                .egressListener(this)
                .errorHandler(thrownByTheCall -> {}));
        return this;
    }

    /**
     * Connects and opens a Stowage session, retrying across leader changes. Fails the test if the session is refused.
     */
    public RawClusterClient open(final UUID clusterId, final Role newRole, final int newSender) {
        final long deadline = System.nanoTime() + DEADLINE_NS;
        while (System.nanoTime() - deadline < 0) {
            if (cluster == null || cluster.isClosed()) {
                try {
                    connect(clusterId, newRole, newSender, ATTEMPT_NS);
                } catch (final TimeoutException leaderGone) {
                    continue;
                }
            }
            final UnsafeBuffer reply = exchange(frames.connect(Protocol.VERSION, 0, ""));
            if (reply != null) {
                final SessionEventDecoder event = sessionEvent(reply);
                if (event.result() != ResultCode.OK) {
                    throw new AssertionError(
                            "refused: " + event.result() + " " + event.reason() + " " + event.detail());
                }
                return this;
            }
        }
        throw new AssertionError("no session was opened");
    }

    public RawClusterClient open(final UUID clusterId) {
        return open(clusterId, Role.OPERATOR, 0);
    }

    /** Sends Stowage's connect request, and returns the resulting session event. */
    SessionEventDecoder requestSession(final int protocolVersion) {
        send(frames.connect(protocolVersion, 0, ""));
        return sessionEvent(await());
    }

    long sessionId() {
        return cluster().clusterSessionId();
    }

    /** Offers the frame once, without polling for replies. Returns whether the publication accepted it. */
    boolean offer(final UnsafeBuffer frame) {
        return cluster().offer(frame, 0, frame.capacity()) > 0;
    }

    /** Sends a frame on this client's stream, but with the ID of another session. */
    void sendInSession(final long sessionId, final UnsafeBuffer frame) {
        final UnsafeBuffer header = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH]);
        new SessionMessageHeaderEncoder()
                .wrapAndApplyHeader(header, 0, new MessageHeaderEncoder())
                .leadershipTermId(cluster().leadershipTermId())
                .clusterSessionId(sessionId);
        awaitUntil(
                () -> cluster().ingressPublication().offer(header, 0, header.capacity(), frame, 0, frame.capacity())
                        > 0,
                "the frame was not taken");
    }

    boolean isClosed() {
        return cluster().isClosed();
    }

    /** Offers the frame until the publication accepts it. Fails after two minutes. */
    public void send(final UnsafeBuffer frame) {
        awaitUntil(() -> cluster().offer(frame, 0, frame.capacity()) > 0, "the frame was not taken");
    }

    /** Waits for the next frame that is not a pushed event, and returns it. */
    public UnsafeBuffer await() {
        awaitUntil(() -> !received.isEmpty(), "no frame arrived");
        return received.removeFirst();
    }

    /** Waits for the next frame that is not a pushed event, asserts its template, and returns it. */
    public UnsafeBuffer await(final int templateId) {
        final UnsafeBuffer frame = await();
        if (templateOf(frame) != templateId) {
            throw new AssertionError("expected template " + templateId + " but got " + templateOf(frame));
        }
        return frame;
    }

    /**
     * Sends an idempotent command until it gets a reply, and returns the result. Resends after a timeout or a leader
     * change, reconnects if the session is lost, and fails after two minutes.
     */
    ResultCode sendWithRetry(final Supplier<UnsafeBuffer> command) {
        final long deadline = System.nanoTime() + DEADLINE_NS;
        while (System.nanoTime() - deadline < 0) {
            if (cluster().isClosed()) {
                open(TestCluster.CLUSTER, role, sender);
            }
            final UnsafeBuffer reply = exchange(command.get());
            if (reply != null) {
                return new ReplyHeaderDecoder()
                        .wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH)
                        .result();
            }
        }
        throw new AssertionError("the command was not answered");
    }

    /** Returns the leader's state hash. */
    long stateHash() {
        send(frames.stateHashQuery());
        final UnsafeBuffer frame = await(StateHashReplyDecoder.TEMPLATE_ID);
        return new StateHashReplyDecoder()
                .wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder())
                .hash();
    }

    void awaitUntil(final BooleanSupplier condition, final String failureMessage) {
        final long deadline = System.nanoTime() + DEADLINE_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(failureMessage);
            }
            idle.idle(poll());
        }
    }

    int poll() {
        if (System.nanoTime() - nextKeepAliveNs >= 0 && !cluster().isClosed()) {
            nextKeepAliveNs = System.nanoTime() + KEEPALIVE_NS;
            cluster().sendKeepAlive();
        }
        return cluster().pollEgress();
    }

    @Override
    public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        termOfLastFrame = buffer.getLong(offset - SessionMessageHeaderDecoder.BLOCK_LENGTH);
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        final UnsafeBuffer frame = new UnsafeBuffer(copy);
        if (templateOf(frame) < FIRST_EVENT) {
            received.add(frame);
        }
    }

    @Override
    public void onNewLeader(
            final long clusterSessionId,
            final long leadershipTermId,
            final int leaderMemberId,
            final String endpoints) {
        leaderChanges++;
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    static int templateOf(final UnsafeBuffer frame) {
        return new MessageHeaderDecoder().wrap(frame, 0).templateId();
    }

    /**
     * Sends {@code frame}, which must be the one that {@link #frames} built last, and returns its reply, discarding
     * others. Returns null after a timeout, a lost session or a leader change.
     */
    private @Nullable UnsafeBuffer exchange(final UnsafeBuffer frame) {
        final long correlationId = frames.lastCorrelationId();
        final long resendNs = System.nanoTime() + RESEND_NS;
        boolean isSent = false;
        final int leaderChangesAtSend = leaderChanges;
        while (System.nanoTime() - resendNs < 0 && !cluster().isClosed() && leaderChangesAtSend == leaderChanges) {
            isSent = isSent || cluster().offer(frame, 0, frame.capacity()) > 0;
            idle.idle(poll());
            while (!received.isEmpty()) {
                final UnsafeBuffer reply = received.removeFirst();
                if (correlationIdOf(reply) == correlationId) {
                    return reply;
                }
            }
        }
        return null;
    }

    private static long correlationIdOf(final UnsafeBuffer reply) {
        return templateOf(reply) == SessionEventDecoder.TEMPLATE_ID
                ? sessionEvent(reply).correlationId()
                : new ReplyHeaderDecoder()
                        .wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH)
                        .correlationId();
    }

    private static SessionEventDecoder sessionEvent(final UnsafeBuffer frame) {
        if (templateOf(frame) != SessionEventDecoder.TEMPLATE_ID) {
            throw new AssertionError("not a session event: template " + templateOf(frame));
        }
        return new SessionEventDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
    }

    /** Returns whether the Aeron header of the last received frame carries the current leadership term. */
    boolean isLastReplyFromCurrentTerm() {
        return termOfLastFrame == cluster().leadershipTermId();
    }

    private AeronCluster cluster() {
        if (cluster == null) {
            throw new AssertionError("connect first");
        }
        return cluster;
    }

    /** Supplies the connect request and the challenge response for Aeron Cluster's authentication. */
    private final class Credentials implements CredentialsSupplier {
        @Override
        public byte[] encodedCredentials() {
            return frames.connect(Protocol.VERSION, 0, "").byteArray();
        }

        @Override
        public byte[] onChallenge(final byte[] encodedChallenge) {
            final ChallengeDecoder challenge = new ChallengeDecoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(encodedChallenge), 0, new MessageHeaderDecoder());
            final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
            challenge.getNonce(nonce, 0, nonce.length);
            final byte[] proof = SessionProof.compute(secret, nonce, challenge.sessionId(), role.value(), sender);
            return frames.challengeResponse(challenge.sessionId(), proof).byteArray();
        }
    }
}
