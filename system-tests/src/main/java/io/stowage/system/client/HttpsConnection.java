package io.stowage.system.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.stowage.client.TlsFiles;
import io.stowage.system.machine.Cluster;
import io.stowage.system.machine.Network;
import io.stowage.system.machine.Shell;
import io.stowage.system.machine.Timeline;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** JSON over HTTPS, on a plain socket: an HTTP library would hide whether a request was sent, and might send it twice. */
final class HttpsConnection implements Connection {
    private static final String CONTENT_LENGTH = "content-length:";

    private final Network network;
    private final SSLContext tls;
    private final String secret;
    private final int timeoutMs;
    private int member;
    private Socket tcp = new Socket();
    private @Nullable SSLSocket socket;

    HttpsConnection(final Cluster cluster, final String role, final int timeoutMs, final int firstMember) {
        final Path clientFiles = cluster.clientFiles(role);
        network = cluster.network();
        tls = new TlsFiles(clientFiles.resolve("ca.crt"), null, null).read();
        secret = Shell.run("grep -m 1 '^[A-Z_]*=' \"$1\"", clientFiles.resolve("secrets"));
        this.timeoutMs = timeoutMs;
        member = firstMember;
    }

    @Override
    public Reply send(final String json) {
        return post("/v1", json);
    }

    Reply post(final String path, final String json) {
        final Reply reply = exchange(request(path, json));
        if (!reply.isAcknowledged()) {
            close();
            member = (member + 1) % network.members().size();
        }
        return reply;
    }

    /** Pipelines requests whose replies nobody reads. Returns their socket, which the caller must close. */
    Socket leak(final String json, final int requests) {
        exchange(request("/v1", json).repeat(requests));
        final Socket leaked = tcp;
        tcp = new Socket();
        socket = null;
        return leaked;
    }

    private String request(final String path, final String json) {
        return "POST " + path + " HTTP/1.1\r\nHost: " + Network.hostName(member) + "\r\nAuthorization: Bearer " + secret
                + "\r\nIdempotency-Key: " + UUID.randomUUID() + "\r\nContent-Length: " + json.length() + "\r\n\r\n"
                + json;
    }

    @Override
    public void idle(final long durationMs) {
        Timeline.sleep(durationMs);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(tcp);
        socket = null;
    }

    private Reply exchange(final String request) {
        boolean wasSent = false;
        try {
            final SSLSocket open = socket == null ? connect() : socket;
            socket = open;
            wasSent = true;
            open.getOutputStream().write(request.getBytes(UTF_8));
            return Reply.of(member, readResponse(new BufferedInputStream(open.getInputStream())));
        } catch (final IOException failure) {
            return Reply.missing(member, wasSent, failure);
        }
    }

    private SSLSocket connect() throws IOException {
        tcp = new Socket(Proxy.NO_PROXY);
        // Closing discards undelivered bytes. Otherwise the kernel could deliver an abandoned request after a
        // partition, as a new one.
        tcp.setSoLinger(true, 0);
        tcp.setTcpNoDelay(true);
        tcp.setSoTimeout(timeoutMs);
        tcp.connect(new InetSocketAddress(InetAddress.ofLiteral(network.address(member)), Network.TLS_PORT), timeoutMs);
        final SSLSocket secure =
                (SSLSocket) tls.getSocketFactory().createSocket(tcp, Network.hostName(member), Network.TLS_PORT, true);
        final SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        return secure;
    }

    private static JsonNode readResponse(final InputStream in) throws IOException {
        int length = 0;
        for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
            if (line.toLowerCase(Locale.ROOT).startsWith(CONTENT_LENGTH)) {
                length =
                        Integer.parseInt(line.substring(CONTENT_LENGTH.length()).strip());
            }
        }
        final byte[] body = in.readNBytes(length);
        if (body.length < length) {
            throw new EOFException();
        }
        return JsonMapper.shared().readTree(body);
    }

    private static String readLine(final InputStream in) throws IOException {
        final StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
