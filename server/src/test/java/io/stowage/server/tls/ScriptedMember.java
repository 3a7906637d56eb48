package io.stowage.server.tls;

import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.state.Limits;
import io.stowage.faults.Authority;
import io.stowage.server.config.Key;
import io.stowage.server.datagram.DatagramHost;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.standalone.StandaloneServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.agrona.LangUtil;

/** A real TLS listener whose leadership the test decides. It opens sessions, but has no engine. */
final class ScriptedMember implements ListenerHost.Leadership, DatagramHost, AutoCloseable {
    /** Holding this lock stops the listener's thread. */
    final ReentrantLock freeze = new ReentrantLock();

    final AtomicInteger sessions = new AtomicInteger();
    final AtomicInteger refusals = new AtomicInteger();
    final AtomicInteger sessionEvents = new AtomicInteger();
    final ScriptedService service = new ScriptedService();
    final DatagramLink link = new DatagramLink(Limits.small());
    final TlsListener listener;
    final StandaloneServer.Context ctx;
    final int id;
    volatile boolean isLeading;
    volatile boolean isStarting;

    /** Whether a chunk has a standby connection, or has asked for a session. */
    volatile boolean hasDemand;

    private boolean isClosed;

    ScriptedMember(final int id, final Authority.Issued certificate) {
        this(id, certificate, _ -> {});
    }

    ScriptedMember(
            final int id, final Authority.Issued certificate, final Consumer<StandaloneServer.Context> settings) {
        this.id = id;
        isLeading = id == 0;
        ctx = new StandaloneServer.Context()
                .directory(Objects.requireNonNull(certificate.key().getParent()));
        ctx.config()
                .set(Key.TLS_CERTIFICATE, certificate.certificate().toString())
                .set(Key.TLS_KEY, certificate.key().toString());
        ctx.sessions().sessionTimeoutNs(TimeUnit.MINUTES.toNanos(5)).handshakeTimeoutNs(TimeUnit.MINUTES.toNanos(1));
        settings.accept(ctx);
        listener = TlsListener.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new ListenerHost(
                        ctx,
                        new UUID(1, 2),
                        Protocol.IPC_CHANNEL,
                        this,
                        new ListenerHost.ChunkWay(link, this),
                        LangUtil::rethrowUnchecked),
                service.link);
    }

    @Override
    public boolean isStarting() {
        return isStarting;
    }

    @Override
    public boolean isLeading() {
        freeze.lock();
        try {
            return isLeading;
        } finally {
            freeze.unlock();
        }
    }

    @Override
    public int leaderMember() {
        sessionEvents.incrementAndGet();
        return isLeading ? id : -1;
    }

    @Override
    public String tlsEndpointOf(final int member, final int ownPort) {
        refusals.incrementAndGet();
        return "";
    }

    @Override
    public int member() {
        return id;
    }

    @Override
    public int maxCommandLength() {
        return 1 << 10;
    }

    @Override
    public boolean isServing() {
        hasDemand = true;
        return isLeading;
    }

    @Override
    public long newSessionId() {
        return sessions.incrementAndGet();
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public void close() {
        if (freeze.isHeldByCurrentThread()) {
            freeze.unlock();
        }
        if (!isClosed) {
            isClosed = true;
            listener.close();
        }
    }
}
