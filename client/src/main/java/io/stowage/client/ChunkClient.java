package io.stowage.client;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkProbe;
import io.stowage.client.chunk.ChunkProtocol;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.ChunkState;
import io.stowage.client.frame.FrameHandler;
import io.stowage.codecs.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The client of a chunk: registers its node and itself, keeps alive with measured space and fences, and reconnects.
 *
 * <p>Drive it by calling {@link #poll()} in a duty cycle, or give it to an {@code AgentInvoker} or {@code AgentRunner}. It
 * never blocks. Not thread-safe.
 */
public final class ChunkClient implements Agent, AutoCloseable {
    private final SessionLink link;
    private final NanoClock clock;
    private final ChunkListener listener;
    private final ChunkProtocol protocol;
    private final FrameHandler frameHandler = this::onFrame;
    private final ChunkRegistration registration;
    private final @Nullable Path directory;
    private @Nullable ChunkIdentity known;
    private UUID clusterId = new UUID(0, 0);

    private ChunkClient(
            final Context context,
            final ChunkRegistration registration,
            final @Nullable ChunkIdentity known,
            final SessionContext session,
            final @Nullable Deadline deadline) {
        clock = session.nanoClock();
        link = new SessionLink(session, session.newIdentity(), new LinkListener(), deadline);
        listener = context.listener;
        this.registration = registration;
        this.known = known;
        directory = context.directory;
        protocol = new ChunkProtocol(context.settings, registration, link.identity(), context.probe, listener);
        if (known != null || directory != null) {
            protocol.register();
            if (known != null
                    && (known.port() != registration.port() || !known.ip().equals(registration.ip()))) {
                protocol.insistOnId();
            }
        }
    }

    /**
     * Connects, registers, and waits until keepalives flow, with the idle strategy of the session's context.
     *
     * @param context not used before.
     * @return a client in state {@link ChunkState#ALIVE}.
     * @throws StowageException in one line what is wrong and what to do.
     */
    public static ChunkClient connect(final Context context) {
        final ChunkClient client = open(context, Deadline.after(context.session, context.session.connectTimeoutNs()));
        try {
            client.link.await(client::poll, () -> client.state() == ChunkState.ALIVE, client.protocol::refusal);
        } catch (final RuntimeException failure) {
            client.close();
            throw failure;
        }
        return client;
    }

    /**
     * Starts to connect: {@link #poll()} the client. It goes on trying by itself.
     *
     * @param context not used before.
     * @return a client that is not registered yet.
     * @throws StowageException if the context is not valid.
     */
    public static ChunkClient asyncConnect(final Context context) {
        return open(context, null);
    }

    private static ChunkClient open(final Context context, final @Nullable Deadline deadline) {
        final ChunkRegistration registration = context.registration();
        final SessionContext session = context.session.role(Role.CHUNK);
        final ChunkIdentity known = context.known();
        if (known != null) {
            session.senderId(known.chunk()).clusterId(known.clusterId());
        }
        session.concludeFor(deadline);
        return new ChunkClient(context, registration, known, session, deadline);
    }

    /** Keeps the chunk's id where its data is, before the first keepalive under that id. */
    private void remember() {
        final ChunkIdentity now = new ChunkIdentity(clusterId, chunk(), registration.ip(), registration.port());
        if (directory == null || chunk() == 0 || now.equals(known)) {
            return;
        }
        try {
            now.write(directory);
            known = now;
        } catch (final IOException e) {
            link.context()
                    .errorHandler()
                    .onError(new StowageException("cannot store the id of chunk " + chunk() + " in " + directory + " ("
                            + e + "); check free space and permissions"));
        }
    }

    /**
     * One step of the duty cycle: session, registration, keepalives.
     *
     * @return how much was done; 0 for nothing.
     */
    public int poll() {
        int work = link.poll(frameHandler);
        if (protocol.state() == ChunkState.REOPEN) {
            protocol.onDisconnected();
            link.reopen();
            work += 1 + link.poll(frameHandler);
        }
        return work + protocol.poll(clock.nanoTime());
    }

    @Override
    public int doWork() {
        return poll();
    }

    @Override
    public String roleName() {
        return "stowage-chunk-" + chunk();
    }

    @Override
    public void onClose() {
        close();
    }

    /**
     * A measurement that takes its time begins now; see {@link ChunkProtocol#startMeasurement}.
     *
     * @param measurement to be filled.
     */
    public void startMeasurement(final ChunkMeasurement measurement) {
        protocol.startMeasurement(measurement);
    }

    /**
     * A measurement is complete; see {@link ChunkProtocol#completeMeasurement}.
     *
     * @param measurement started before.
     */
    public void completeMeasurement(final ChunkMeasurement measurement) {
        protocol.completeMeasurement(measurement);
    }

    /**
     * The chunk's disk is gone; see {@link ChunkProtocol#diskGone}.
     *
     * @param text for operators: which disk, and what is in its place.
     */
    public void diskGone(final String text) {
        protocol.diskGone(text);
    }

    /**
     * Whether what {@link #diskGone} says has been sent.
     *
     * @return false before a session took it.
     */
    public boolean isDiskGoneTold() {
        return protocol.isDiskGoneTold();
    }

    /** Asks whom this node is to probe; see {@link ChunkProtocol#findPeers}. */
    public void findPeers() {
        protocol.findPeers();
    }

    /**
     * Where this client stands.
     *
     * @return its state.
     */
    public ChunkState state() {
        return protocol.state();
    }

    /**
     * The chunk's id.
     *
     * @return 0 before it is registered.
     */
    public int chunk() {
        return protocol.chunk();
    }

    /**
     * The cluster of the server.
     *
     * @return its UUID; all zeros before the first session.
     */
    public UUID clusterId() {
        return clusterId;
    }

    /**
     * Whether {@link #close()} was called.
     *
     * @return true from then on.
     */
    public boolean isClosed() {
        return link.isClosed();
    }

    /** Ends the session. A shared Aeron stays open. Idempotent. */
    @Override
    public void close() {
        if (!link.isClosed()) {
            link.close();
            protocol.onDisconnected();
        }
    }

    private boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        protocol.onFrame(frame, offset, length, clock.nanoTime());
        return true;
    }

    private final class LinkListener implements SessionLink.Listener {
        @Override
        public void onOpen(final StowageClient session) {
            clusterId = session.clusterId();
            remember();
            protocol.onConnected(session);
        }

        @Override
        public void onLost(final String text) {
            protocol.onDisconnected();
            link.context().errorHandler().onError(new StowageException("session lost: " + text));
        }

        @Override
        public void onLeaderChange(final StowageClient session) {
            listener.onLeaderChange(session.leaderMember());
            // A chunk that has just got its id opens another session anyway: this one does not speak for it.
            if (protocol.state() != ChunkState.REOPEN) {
                protocol.onDisconnected();
                protocol.onConnected(session);
            }
        }

        @Override
        public void onConnectFailed(final StowageException reason, final boolean isFinal) {
            if (!link.isAwaited()) {
                link.context().errorHandler().onError(reason);
            }
            if (isFinal) {
                protocol.stop(reason.result(), reason.reason());
            }
        }
    }

    /** Everything that a chunk's client needs; fluent, serves one client. */
    public static final class Context {
        private SessionContext session = new SessionContext();
        private ChunkSettings settings = ChunkSettings.DEFAULTS;
        private @Nullable ChunkRegistration registration;
        private @Nullable Path directory;
        private @Nullable ChunkIdentity identity;
        private @Nullable ChunkProbe probe;
        private ChunkListener listener = new ChunkListener() {};

        /** All defaults; a registration is to be told. */
        public Context() {}

        /**
         * How to reach the server; the role is told by the client.
         *
         * @param context with the chunk's incarnation, and its id as sender if it has one.
         * @return this.
         */
        public Context session(final SessionContext context) {
            session = context;
            return this;
        }

        /**
         * Times.
         *
         * @param values default: {@link ChunkSettings#DEFAULTS}.
         * @return this.
         */
        public Context settings(final ChunkSettings values) {
            settings = values;
            return this;
        }

        /**
         * What to register.
         *
         * @param what chunk and node.
         * @return this.
         */
        public Context registration(final ChunkRegistration what) {
            registration = what;
            return this;
        }

        /**
         * Where the chunk's data is. The client keeps the chunk's id and cluster there, in the file {@link ChunkIdentity#FILE}, and tells them at the next start: the
         * chunk keeps its id, also at another address, and no other cluster takes the disk for an empty one.
         *
         * @param ofData is there; not told: nothing is kept.
         * @return this.
         */
        public Context directory(final Path ofData) {
            directory = ofData;
            return this;
        }

        /**
         * What is written on the chunk's disk, told by who reads and writes that himself; others tell the {@link #directory}.
         *
         * @param ofDisk with the id that the chunk has.
         * @return this.
         */
        public Context identity(final ChunkIdentity ofDisk) {
            identity = ofDisk;
            return this;
        }

        /**
         * Measures just before each keepalive; not told: measurements are handed over.
         *
         * @param measures quickly.
         * @return this.
         */
        public Context probe(final ChunkProbe measures) {
            probe = measures;
            return this;
        }

        /**
         * Who is told of acks, capabilities and refusals.
         *
         * @param told called from {@link ChunkClient#poll()}.
         * @return this.
         */
        public Context listener(final ChunkListener told) {
            listener = told;
            return this;
        }

        private @Nullable ChunkIdentity known() {
            if (directory == null) {
                return identity;
            }
            try {
                return ChunkIdentity.read(directory);
            } catch (final IOException e) {
                throw new StowageException("cannot read the chunk identity in " + directory + " (" + e
                        + "); check the disk and its permissions");
            }
        }

        private ChunkRegistration registration() {
            final ChunkRegistration told = registration;
            if (told == null) {
                throw new StowageException(
                        "the context has no registration; call registration(...) with the node and chunk");
            }
            return told;
        }
    }
}
