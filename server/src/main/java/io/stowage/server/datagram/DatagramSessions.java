package io.stowage.server.datagram;

import io.stowage.codecs.ChallengeResponseDecoder;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.ConnectRequestDecoder;
import io.stowage.codecs.DatagramDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionCloseDecoder;
import io.stowage.codecs.wire.DatagramSeal;
import io.stowage.engine.Engine;
import io.stowage.server.session.Admission;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.ClientClaim;
import io.stowage.server.session.ConnectFrame;
import io.stowage.server.session.ProofFrame;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.SessionContext;
import io.stowage.server.session.SessionEventFrame;
import io.stowage.server.session.ShareIndex;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Implements the datagram session protocol, independently of the socket. It opens the sessions that {@link Admission}
 * accepts, forwards their authenticated frames to the main loop, and signs the replies. Anything else gets a short
 * refusal or is dropped. Confined to the listener thread.
 *
 * <p>A session that has registered a chunk continues under that chunk's ID, from the first frame that uses it. All
 * chunks share one secret, so a second handshake would prove nothing.
 *
 * <p>Source addresses can be forged. To prevent amplification and loops, a reply outside a session is never longer than
 * its request, and is never itself answered.
 */
final class DatagramSessions implements MessageHandler {
    /** Sends outgoing datagrams. */
    @FunctionalInterface
    interface DatagramSender {
        /** Sends the first {@code length} bytes of the array, without a delivery guarantee. */
        void send(byte[] datagram, int length, SocketAddress to);
    }

    private static final int SENDER_OFFSET = DatagramSeal.FRAME_OFFSET
            + MessageHeaderDecoder.ENCODED_LENGTH
            + CommandHeaderDecoder.senderEncodingOffset();

    private final SessionContext settings;
    private final Admission admission;
    private final int maxSessions;
    private final DatagramLink link;
    private final DatagramHost host;
    private final DatagramSender outlet;
    private final DatagramNonces nonces;
    private final SourceRateLimiter rateLimiter;
    private final ConnectFrame connect = new ConnectFrame();
    private final ProofFrame answer = new ProofFrame();
    private final RegisterChunkReplyDecoder registration = new RegisterChunkReplyDecoder();
    private final SessionEventFrame event;

    /** Encodes refusals without any cluster details, because the recipient may be unauthenticated. */
    private final SessionEventFrame refused = new SessionEventFrame(0, 0, DatagramHost.STANDALONE, 0);

    private final Long2ObjectHashMap<DatagramSession> byId = new Long2ObjectHashMap<>();
    private final ShareIndex<DatagramSession> shares =
            new ShareIndex<>(byId.values(), each -> each.client.share(each.sender));
    private final Map<SocketAddress, DatagramSession> byAddress = new HashMap<>();
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private final byte[] out = new byte[DatagramSeal.MAX_LENGTH];
    private byte[] in = out;
    private int inLength;
    private long nowNs;

    DatagramSessions(
            final SessionContext settings,
            final long clusterHigh,
            final long clusterLow,
            final int maxSessions,
            final DatagramLink link,
            final DatagramHost host,
            final DatagramSender outlet) {
        this.settings = settings;
        this.admission = new Admission(new UUID(clusterHigh, clusterLow), settings);
        this.maxSessions = maxSessions;
        this.link = link;
        this.host = host;
        this.outlet = outlet;
        this.nonces = new DatagramNonces(settings.random());
        this.rateLimiter = new SourceRateLimiter(settings.random().nextInt());
        this.event = new SessionEventFrame(clusterHigh, clusterLow, host.member(), host.maxCommandLength());
    }

    int size() {
        return byId.size();
    }

    /**
     * Handles a received datagram: answers a handshake message, or passes an authenticated session frame to the main
     * loop.
     *
     * @return false if it was dropped as malformed, late, unauthenticated or over a limit; otherwise true, also for a
     *     refused handshake.
     */
    boolean onDatagram(final InetSocketAddress from, final byte[] datagram, final int length, final long timeNs) {
        in = datagram;
        inLength = length;
        nowNs = timeNs;
        frame.wrap(datagram);
        return switch (Engine.templateId(frame, 0, length)) {
            case ConnectRequestDecoder.TEMPLATE_ID ->
                rateLimiter.allow(from.getAddress(), nowNs) && onConnect(from, length);
            case ChallengeResponseDecoder.TEMPLATE_ID ->
                rateLimiter.allow(from.getAddress(), nowNs) && onChallengeResponse(from, length);
            // A datagram without a frame is a server's "unknown session" reply. Two servers that answered those would
            // loop forever.
            default ->
                length > DatagramSeal.FRAME_OFFSET && DatagramSeal.isOfSession(in, length) && onFrame(from, length);
        };
    }

    private boolean onConnect(final InetSocketAddress from, final int length) {
        if (!connect.wrap(frame, 0, length)) {
            return false;
        }
        final ClientClaim claim = connect.claim();
        final Refusal refusal = admission.onDatagramRequest(claim, host.isServing());
        if (refusal != null) {
            sendVerdict(from, claim, 0, refusal);
            return true;
        }
        // There is no session ID yet, so that field carries the period, which the response echoes.
        final long period = nonces.periodAt(nowNs);
        final DirectBuffer challenge =
                ProofFrame.challenge(claim.correlationId(), period, nonces.of(from, claim, period));
        send(from, challenge, challenge.capacity());
        return true;
    }

    private boolean onChallengeResponse(final InetSocketAddress from, final int length) {
        if (!answer.wrap(frame, 0, length) || !nonces.isRecent(answer.sessionId(), nowNs)) {
            return false;
        }
        final ClientClaim claim = answer.claim();
        final long period = answer.sessionId();
        final byte[] nonce = nonces.of(from, claim, period);
        final Refusal refusal = admission.onDatagramProof(
                from.getAddress().isLoopbackAddress(), nonce, answer, host.isServing(), byId.size(), maxSessions);
        if (refusal != null && refusal.reason() != Reason.TOO_MANY_SESSIONS) {
            sendVerdict(from, claim, 0, refusal);
            return true;
        }
        if (!nonces.useOnce(nonce, period)) {
            return false;
        }
        final long id = host.newSessionId();
        final DatagramSeal seal = new DatagramSeal(true, answer.secret(), nonce, id, claim.sender());
        final AuthenticatedClient client = settings.access()
                .clients()
                .add(answer.identity(), Role.CHUNK, from.getAddress().getHostAddress(), claim.schemaVersion());
        final DatagramSession session = new DatagramSession(id, claim.sender(), seal, client, from, nowNs);
        if (refusal != null) {
            final DatagramSession victim = shares.victimFor(client.share(claim.sender()), false);
            if (victim == null) {
                sendVerdict(from, claim, 0, refusal);
                return true;
            }
            forget(byAddress.remove(victim.address));
        }
        forget(byAddress.put(from, session));
        byId.put(id, session);
        shares.update(session, true);
        sendVerdict(from, claim, id, null);
        return true;
    }

    private boolean onFrame(final InetSocketAddress from, final int length) {
        final long id = frame.getLong(MessageHeaderDecoder.ENCODED_LENGTH, DatagramDecoder.BYTE_ORDER);
        final DatagramSession session = byId.get(id);
        if (session == null || !host.serves(id)) {
            // Echo the header, which makes the client open a new session with the leader.
            if (rateLimiter.allow(from.getAddress(), nowNs)) {
                outlet.send(in, DatagramSeal.FRAME_OFFSET, from);
            }
            return false;
        }
        if (!session.seal.opens(in, length)) {
            return false;
        }
        session.lastReceivedNs = nowNs;
        if (!from.equals(session.address)) {
            byAddress.remove(session.address, session);
            session.address = from;
            forget(byAddress.put(from, session));
        }
        final int frameLength = length - DatagramSeal.FRAME_OFFSET;
        if (Engine.templateId(frame, DatagramSeal.FRAME_OFFSET, frameLength) == SessionCloseDecoder.TEMPLATE_ID) {
            byAddress.remove(from, session);
            forget(session);
            return true;
        }
        if (session.sender != session.registered
                && length >= SENDER_OFFSET + Integer.BYTES
                && frame.getInt(SENDER_OFFSET, CommandHeaderDecoder.BYTE_ORDER) == session.registered) {
            shares.update(session, false);
            session.sender = session.registered;
            shares.update(session, true);
        }
        return link.request(id, session.sender, frame, DatagramSeal.FRAME_OFFSET, frameLength);
    }

    /**
     * Sends a message that the main loop has queued: a reply to its session, or an event to the sessions of one chunk
     * or of all. A successful registration reply also lets its session use the new chunk ID.
     */
    @Override
    public void onMessage(final int kind, final MutableDirectBuffer buffer, final int index, final int length) {
        final long to = buffer.getLong(index);
        final int offset = index + DatagramLink.ANSWER_OFFSET;
        final int frameLength = length - DatagramLink.ANSWER_OFFSET;
        if (kind == DatagramLink.REPLY) {
            final DatagramSession session = byId.get(to);
            if (session != null) {
                send(session, buffer, offset, frameLength);
                if (Engine.templateId(buffer, offset, frameLength) == RegisterChunkReplyDecoder.TEMPLATE_ID) {
                    onRegistration(session, buffer, offset);
                }
            }
        } else {
            for (final DatagramSession session : byId.values()) {
                if (to == 0 || to == Integer.toUnsignedLong(session.sender)) {
                    send(session, buffer, offset, frameLength);
                }
            }
        }
    }

    private void onRegistration(final DatagramSession session, final DirectBuffer reply, final int offset) {
        registration.wrap(
                reply,
                offset + MessageHeaderDecoder.ENCODED_LENGTH,
                RegisterChunkReplyDecoder.BLOCK_LENGTH,
                RegisterChunkReplyDecoder.SCHEMA_VERSION);
        final int chunk = (int) registration.chunk();
        if (registration.header().result() != ResultCode.OK || chunk == session.registered) {
            return;
        }
        if (session.registered == session.sender) {
            session.registered = chunk;
        } else {
            // Two registrations returned different IDs, and the client may have received either. Force a new handshake.
            byAddress.remove(session.address, session);
            forget(session);
        }
    }

    private void send(final DatagramSession session, final DirectBuffer reply, final int offset, final int length) {
        if (length > out.length - DatagramSeal.FRAME_OFFSET) {
            link.countDropped();
            return;
        }
        reply.getBytes(offset, out, DatagramSeal.FRAME_OFFSET, length);
        session.seal.seal(out, DatagramSeal.FRAME_OFFSET + length);
        outlet.send(out, DatagramSeal.FRAME_OFFSET + length, session.address);
    }

    private void send(final InetSocketAddress to, final DirectBuffer reply, final int length) {
        if (length <= inLength) {
            reply.getBytes(0, out, 0, length);
            outlet.send(out, length, to);
        }
    }

    private void sendVerdict(
            final InetSocketAddress to,
            final ClientClaim claim,
            final long sessionId,
            final @Nullable Refusal refusal) {
        settings.refusals().note(claim, to.getAddress().getHostAddress(), refusal);
        if (refusal == null) {
            send(to, event.verdict(claim.correlationId(), sessionId, host.position(), null), event.length());
            return;
        }
        DirectBuffer reply = refused.verdict(claim.correlationId(), 0, 0, refusal);
        if (refusal.reason() == Reason.PROTOCOL_VERSION && !refusal.detail().isEmpty()) {
            // An outdated client has no text for this refusal. It has proved its address, so the reply may be longer.
            reply.getBytes(0, out, 0, refused.length());
            outlet.send(out, refused.length(), to);
            return;
        }
        if (refused.length() > inLength) {
            reply = refused.verdict(claim.correlationId(), 0, 0, refusal.withoutDetail());
        }
        send(to, reply, refused.length());
    }

    /** Removes the sessions that have timed out, or whose secret was removed or revoked. Their clients find out when they next send. */
    void sweep(final long timeNs) {
        byAddress.values().removeIf(session -> {
            final boolean isExpired = timeNs - session.lastReceivedNs > settings.sessionTimeoutNs()
                    || settings.access().check(session.client) != null;
            if (isExpired) {
                forget(session);
            }
            return isExpired;
        });
    }

    private void forget(final @Nullable DatagramSession session) {
        if (session != null) {
            shares.update(byId.remove(session.id), false);
        }
    }
}
