package io.stowage.server;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A test client for the TLS listener that can send arbitrary bytes. It implements the framing from the manual,
 * independently of the SDK.
 */
public final class RawTlsClient implements AutoCloseable {
    public final FrameBuilder frames = new FrameBuilder();

    private final SSLSocket socket;
    private final DataInputStream in;

    public RawTlsClient(final SSLContext tls, final int port) throws IOException {
        socket = (SSLSocket) tls.getSocketFactory().createSocket();
        final SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {TlsFiles.VERSION});
        parameters.setApplicationProtocols(new String[] {"stowage/1"});
        socket.setSSLParameters(parameters);
        socket.setReceiveBufferSize(16 << 10);
        socket.setSoTimeout(120_000);
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.startHandshake();
        in = new DataInputStream(socket.getInputStream());
    }

    /**
     * Requests a session, responds to a challenge if there is one, and returns the event that accepts or refuses it.
     */
    public SessionEventDecoder open(final UUID cluster, final Role role, final int sender, final byte[] secret)
            throws IOException {
        return request("", cluster, role, sender, secret);
    }

    /** Requests a standby connection, and returns the event that accepts or refuses it. */
    public SessionEventDecoder standBy(final UUID cluster, final Role role, final byte[] secret) throws IOException {
        return request("standby", cluster, role, 1, secret);
    }

    private SessionEventDecoder request(
            final String responseChannel, final UUID cluster, final Role role, final int sender, final byte[] secret)
            throws IOException {
        send(frames.as(cluster, role, sender).connect(Protocol.VERSION, 0, responseChannel));
        DirectBuffer reply = next();
        if (templateOf(reply) == ChallengeDecoder.TEMPLATE_ID) {
            final ChallengeDecoder challenge =
                    new ChallengeDecoder().wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder());
            final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
            challenge.getNonce(nonce, 0, nonce.length);
            send(frames.challengeResponse(
                    challenge.sessionId(),
                    SessionProof.compute(secret, nonce, challenge.sessionId(), role.value(), sender)));
            reply = next();
        }
        return new SessionEventDecoder().wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder());
    }

    public static byte[] framed(final DirectBuffer frame) {
        final byte[] bytes = new byte[frame.capacity()];
        frame.getBytes(0, bytes);
        return ByteBuffer.allocate(6 + bytes.length)
                .put(header(bytes.length))
                .put(bytes)
                .array();
    }

    public static byte[] header(final int frameLength) {
        return ByteBuffer.allocate(6)
                .putInt(6 + frameLength)
                .putShort((short) 0xEB50)
                .array();
    }

    public void send(final DirectBuffer frame) throws IOException {
        send(framed(frame));
    }

    public void send(final byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    public DirectBuffer next() throws IOException {
        final byte[] frame = new byte[in.readInt() - 6];
        in.readShort();
        in.readFully(frame);
        return new UnsafeBuffer(frame);
    }

    /** Returns the next session event, discarding any frames before it. */
    public SessionEventDecoder nextEvent() throws IOException {
        DirectBuffer frame = next();
        while (templateOf(frame) != SessionEventDecoder.TEMPLATE_ID) {
            frame = next();
        }
        return new SessionEventDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
    }

    public static int templateOf(final DirectBuffer frame) {
        return new MessageHeaderDecoder().wrap(frame, 0).templateId();
    }

    /** Reads until the server closes the connection, and returns the number of bytes read. */
    public long awaitClose() throws IOException {
        return in.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
