package io.stowage.server.encryption;

import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.session.Secrets;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** An initiator and a responder, joined by an in-memory network with a manual clock. */
final class TestLink {
    static final MemberEndpoints MEMBERS = MemberEndpoints.parse("0=127.0.0.1:5710,1=127.0.0.2:5710");
    static final InetSocketAddress SOURCE = address(1, 40_000);
    static final InetSocketAddress DESTINATION = address(2, 5_711);

    final Deque<Datagram> inFlight = new ArrayDeque<>();
    final List<Datagram> recorded = new ArrayList<>();
    final List<String> delivered = new ArrayList<>();
    final MemberEncryption sender;
    final MemberEncryption receiver;
    long nowNs;
    Secrets senderSecrets = newSecrets();
    Secrets receiverSecrets = senderSecrets;
    Initiator initiator;
    Responder responder;

    record Datagram(boolean isReply, UnsafeBuffer bytes) {
        int type() {
            return EnvelopeLayout.type(bytes);
        }

        Datagram withBitFlipped(final int index) {
            final byte[] copy = bytes.byteArray().clone();
            copy[index] ^= 1;
            return new Datagram(isReply, new UnsafeBuffer(copy));
        }
    }

    TestLink() {
        this(EncryptionMode.REQUIRED, EncryptionMode.REQUIRED, false);
    }

    TestLink(final EncryptionMode senderMode, final EncryptionMode receiverMode, final boolean isToBackup) {
        sender = new MemberEncryption(senderMode, () -> senderSecrets, MEMBERS, MEMBERS.member(0), () -> nowNs);
        receiver = new MemberEncryption(
                receiverMode, () -> receiverSecrets, MEMBERS, isToBackup ? null : MEMBERS.member(1), () -> nowNs);
        initiator = new Initiator(sender, DESTINATION, true, (datagram, _) -> enqueue(false, datagram));
        responder = newResponder(DESTINATION);
    }

    static Secrets newSecrets() {
        return Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), MEMBERS.ids());
    }

    static InetSocketAddress address(final int host, final int port) {
        return new InetSocketAddress(InetAddress.ofLiteral("127.0.0." + host), port);
    }

    Responder newResponder(final InetSocketAddress local) {
        return new Responder(receiver, local, (datagram, _) -> enqueue(true, datagram));
    }

    void send(final String text) {
        initiator.send(StandardCharsets.UTF_8.encode(text));
    }

    void reply(final String text) {
        responder.send(StandardCharsets.UTF_8.encode(text), SOURCE, responder.lastPeer());
    }

    /** Sends a new text one second later, and returns whether it arrives encrypted. */
    boolean works() {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        final String text = "sent at " + nowNs;
        send(text);
        flush();
        return delivered.contains(text);
    }

    void flush() {
        while (!inFlight.isEmpty()) {
            deliver(inFlight.remove());
        }
    }

    void deliver(final Datagram datagram) {
        final UnsafeBuffer copy = new UnsafeBuffer(datagram.bytes().byteArray().clone());
        if (EnvelopeLayout.matches(copy, copy.capacity())) {
            final int length = datagram.isReply()
                    ? initiator.receive(copy, copy.capacity())
                    : responder.receive(copy, copy.capacity(), SOURCE);
            if (length > 0) {
                delivered.add(copy.getStringWithoutLengthUtf8(0, length));
            }
        }
    }

    private boolean enqueue(final boolean isReply, final ByteBuffer datagram) {
        final byte[] bytes = new byte[datagram.remaining()];
        datagram.get(bytes);
        recorded.add(new Datagram(isReply, new UnsafeBuffer(bytes)));
        return inFlight.add(recorded.getLast());
    }
}
