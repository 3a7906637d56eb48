package io.stowage.client;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkProbe;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.ChunkState;
import io.stowage.client.chunk.DiskRequest;
import io.stowage.client.chunk.WrongDiskException;
import io.stowage.client.chunk.internal.BootId;
import io.stowage.client.chunk.internal.ChunkProtocol;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.internal.files.IdentityFile;
import io.stowage.client.internal.session.OpenSession;
import io.stowage.client.internal.session.SessionLink;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.codecs.DiskFault;
import io.stowage.codecs.Role;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.wire.MountedFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The client for a storage daemon. It registers the node and the chunk, sends keepalives with space measurements and
 * fences (log positions that show how recent a measurement is), and reconnects automatically.
 *
 * <p>Call {@link #poll()} in a duty cycle, or run the client with an {@code AgentInvoker} or {@code AgentRunner}. Only
 * {@link #connect} and the disk checks block. Not thread-safe, except for {@link #withOwnDisk} and {@link #checkDisk}.
 */
public final class ChunkClient implements Agent, AutoCloseable {
    private final SessionLink link;
    private final NanoClock clock;
    private final ChunkListener listener;
    private final ChunkProtocol protocol;
    private final FrameHandler frameHandler = this::onFrame;
    private final ChunkRegistration registration;
    private final @Nullable IdentityFile identityFile;
    private UUID clusterId = new UUID(0, 0);

    private ChunkClient(
            final Context context,
            final ChunkRegistration registration,
            final @Nullable ChunkIdentity storedIdentity,
            final SessionContext session,
            final @Nullable Deadline deadline) {
        clock = session.nanoClock();
        link = new SessionLink(session.resources(), session.settings().newIdentity(), new LinkListener(), deadline);
        listener = context.listener;
        this.registration = registration;
        identityFile = context.directory == null ? null : new IdentityFile(context.directory, storedIdentity);
        protocol = ChunkProtocol.create(context.settings, registration, link.identity(), context.probe, listener);
        protocol.bootId(context.bootId);
        protocol.storedId(context.storedId());
        if (storedIdentity == null && Boolean.TRUE.equals(context.emptyDisk)) {
            protocol.emptyDisk();
        } else if (storedIdentity == null && context.looksEmpty()) {
            protocol.maybeEmptyDisk();
        }
        if (storedIdentity != null || identityFile != null) {
            protocol.register();
            if (storedIdentity != null
                    && (storedIdentity.port() != registration.port()
                            || !storedIdentity.ip().equals(registration.ip()))) {
                protocol.insistOnId();
            }
        }
    }

    /**
     * Connects, registers, and blocks until keepalives are flowing. Waits with the idle strategy of the session's
     * context.
     *
     * @param context a context that has not been used before.
     * @return a client in state {@link ChunkState#ALIVE}.
     * @throws StowageException if the connection is refused or times out; the message gives the cause and the remedy.
     */
    public static ChunkClient connect(final Context context) {
        final ChunkClient client =
                open(context, Deadline.after(context.session.settings(), context.session.connectTimeoutNs()));
        try {
            client.link.await(client::poll, () -> client.state() == ChunkState.ALIVE, client.protocol::refusal);
        } catch (final RuntimeException failure) {
            client.close();
            throw failure;
        }
        return client;
    }

    /**
     * Starts connecting without blocking. The client retries as long as {@link #poll()} is called.
     *
     * @param context a context that has not been used before.
     * @return a client that is not registered yet.
     * @throws StowageException if the context is not valid.
     */
    public static ChunkClient asyncConnect(final Context context) {
        return open(context, null);
    }

    private static ChunkClient open(final Context context, final @Nullable Deadline deadline) {
        final ChunkRegistration registration = context.registration();
        final SessionContext session = context.session.role(Role.CHUNK);
        final ChunkIdentity storedIdentity = context.readIdentity();
        if (storedIdentity != null) {
            session.senderId(storedIdentity.chunk()).clusterId(storedIdentity.clusterId());
        }
        final MountedFileSystem fileSystem = context.readFileSystem(storedIdentity == null);
        session.resources().conclude(deadline);
        final ChunkClient client = new ChunkClient(context, registration, storedIdentity, session, deadline);
        client.protocol.fileSystem(fileSystem);
        return client;
    }

    /**
     * Writes the chunk's id, cluster UUID and address to its data directory, if it has one and they have changed. Runs
     * before the first keepalive under that id; a write failure goes to the error handler.
     */
    private void storeIdentity() {
        if (identityFile == null || chunk() == 0) {
            return;
        }
        try {
            identityFile.store(new ChunkIdentity(clusterId, chunk(), registration.ip(), registration.port()));
        } catch (final IOException e) {
            link.errorHandler()
                    .onError(new StowageException("cannot store the id of chunk " + chunk() + " in "
                            + identityFile.directory() + " (" + e + "); check the mount, free space and permissions"));
        }
    }

    /**
     * Declares whether the application has stored the chunk's identity on its disk; see {@link ChunkProtocol#storesId}.
     * A client with a {@linkplain Context#directory directory} or an {@linkplain Context#identity identity} starts with
     * true.
     *
     * @param isStored true if it is stored, or will be before the first keepalive; false if that has failed.
     */
    void storesIdentity(final boolean isStored) {
        protocol.storesId(isStored);
    }

    /**
     * Runs a request only on the chunk's own disk. Pass every read, write, listing and deletion through it, and reply
     * only after it has returned. It calls {@link #checkDisk} before the request, and again afterwards, in case the disk
     * was unmounted meanwhile. Thread-safe.
     *
     * @param request runs on this thread.
     * @param <T> the type of its result.
     * @return its result.
     * @throws WrongDiskException if the disk is missing, or another one is in its place.
     * @throws IOException if the request fails, or the disk cannot be identified.
     * @throws IllegalStateException if the context has no {@linkplain Context#directory directory}.
     */
    public <T extends @Nullable Object> T withOwnDisk(final DiskRequest<T> request) throws IOException {
        checkDisk();
        final T result = request.run();
        checkDisk();
        return result;
    }

    /**
     * Reads the identity file, and checks that it names this chunk and its cluster. Thread-safe.
     *
     * @throws WrongDiskException if the disk is missing, or another one is in its place; see {@link #diskGone}.
     * @throws IOException if the file is unreadable or damaged, or a new chunk has not stored it yet.
     * @throws IllegalStateException if the context has no {@linkplain Context#directory directory}.
     */
    public void checkDisk() throws IOException {
        if (identityFile == null) {
            throw new IllegalStateException("the disk cannot be checked without ChunkClient.Context.directory");
        }
        identityFile.check();
    }

    /**
     * Runs one step of the duty cycle: maintains the session, registers, and sends keepalives.
     *
     * @return the amount of work done; 0 if idle.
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
     * Clears a measurement and stamps it with the latest fence (a log position from the server). Call it before
     * measuring, so that the server does not count segments that become live later as measured.
     *
     * @param measurement the measurement that the caller will fill in.
     */
    public void startMeasurement(final ChunkMeasurement measurement) {
        protocol.startMeasurement(measurement);
    }

    /**
     * Submits a finished measurement. Keepalives carry it from now on, so it must not be modified until another one
     * replaces it.
     *
     * @param measurement a measurement passed to {@link #startMeasurement} before, and not the instance that was
     *     submitted last.
     */
    public void completeMeasurement(final ChunkMeasurement measurement) {
        protocol.completeMeasurement(measurement);
    }

    /**
     * Reports that the chunk's disk is gone. From now on, this report is sent instead of registrations and keepalives,
     * and the server marks the chunk at this address as lost immediately.
     * If the disk returns, create a new client.
     *
     * @param text a description for operators: which disk is gone, and what is in its place; truncated to 128 bytes.
     */
    public void diskGone(final String text) {
        protocol.diskGone(text);
    }

    /**
     * Sets the fault that {@code stowage health} shows for the chunk's directory. The report is
     * repeated until it is withdrawn. It does not affect placement; {@link ChunkMeasurement#warning} does.
     *
     * @param kind the fault, or {@link DiskFault#NONE} to withdraw it.
     * @param text the cause and the directory, for operators; truncated to 128 bytes.
     */
    public void diskFault(final DiskFault kind, final String text) {
        protocol.diskFault(kind, text);
    }

    /**
     * Suspends or resumes registration and keepalives, as for a disk that cannot be read. The server sees an unresponsive
     * chunk. Faults are still reported.
     *
     * @param suspended true to suspend, false to resume.
     */
    public void suspend(final boolean suspended) {
        protocol.suspend(suspended);
    }

    /**
     * Returns whether the report of {@link #diskGone} has been sent at least once. It need not have reached the server.
     *
     * @return false until it has been sent.
     */
    public boolean isDiskGoneTold() {
        return protocol.isDiskGoneTold();
    }

    /**
     * Requests the peers that this node should probe; the result goes to {@link ChunkListener#onPeers}. Call it
     * periodically, because the topology changes.
     *
     * <p>From then on, other nodes also probe this node, on the UDP port with the same number as this chunk's port.
     * This chunk reports the node's probe results with {@link ChunkMeasurement#peer(int, long, int)}: each peer with a
     * degraded path, and its own id if the node's link is degraded.
     */
    public void findPeers() {
        protocol.findPeers();
    }

    /** {@return the state of this client} */
    public ChunkState state() {
        return protocol.state();
    }

    /** {@return the chunk id, or 0 before registration} */
    public int chunk() {
        return protocol.chunk();
    }

    /** {@return the UUID of the server's cluster, or all zeros before the first session} */
    public UUID clusterId() {
        return clusterId;
    }

    /** {@return whether {@link #close()} has been called} */
    public boolean isClosed() {
        return link.isClosed();
    }

    /** Closes the session. A shared Aeron client stays open. Idempotent. */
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
        public void onOpen(final OpenSession session) {
            clusterId = session.clusterId();
            storeIdentity();
            protocol.onConnected(session);
        }

        @Override
        public void onLost(final String text) {
            protocol.onDisconnected();
            link.errorHandler().onError(new StowageException("session lost: " + text));
        }

        @Override
        public void onLeaderChange(final OpenSession session) {
            listener.onLeaderChange(session.leaderMember());
            // A chunk that has just received its id opens a new session anyway, because this one is not authenticated
            // for that id.
            if (protocol.state() != ChunkState.REOPEN) {
                protocol.onDisconnected();
                protocol.onConnected(session);
            }
        }

        @Override
        public void onConnectFailed(final StowageException reason, final boolean isFinal) {
            if (!link.isAwaited()) {
                link.errorHandler().onError(reason);
            }
            if (isFinal) {
                protocol.stop(reason.result(), reason.reason());
            }
        }
    }

    /** Configuration of a {@link ChunkClient}, with fluent setters. Use each context for one client only. */
    public static final class Context {
        private SessionContext session = new SessionContext();
        private ChunkSettings settings = ChunkSettings.DEFAULTS;
        private @Nullable ChunkRegistration registration;
        private @Nullable Path directory;
        private @Nullable ChunkIdentity identity;
        private @Nullable Boolean emptyDisk;
        private boolean waivesStoredId;
        private boolean isTrial = Boolean.parseBoolean(System.getenv("STOWAGE_TRIAL_ENABLED"));
        private @Nullable ChunkProbe probe;
        private ChunkListener listener = new ChunkListener() {};
        private long bootId = BootId.ofKernel();

        /** Creates a context with default settings. A registration must be set before use. */
        public Context() {}

        /**
         * Sets the connection settings. The client sets the role itself.
         *
         * @param context the settings, including the chunk's incarnation and, if the chunk has an id, that id as sender
         *     id.
         * @return this context.
         */
        public Context session(final SessionContext context) {
            session = context;
            return this;
        }

        /**
         * Sets the intervals and timeouts.
         *
         * @param values the settings; {@link ChunkSettings#DEFAULTS} by default.
         * @return this context.
         */
        public Context settings(final ChunkSettings values) {
            settings = values;
            return this;
        }

        /**
         * Sets the number by which {@code stowage node roll} recognises a reboot. By default it comes from the boot ID of
         * Linux, so set it only on another system, or if the disk is in another machine than the daemon.
         *
         * @param id a positive number that changes when the machine reboots, and only then.
         * @return this context.
         */
        public Context bootId(final long id) {
            bootId = id;
            return this;
        }

        /**
         * Sets the chunk and node to register. Required.
         *
         * @param newRegistration the registration.
         * @return this context.
         */
        public Context registration(final ChunkRegistration newRegistration) {
            registration = newRegistration;
            return this;
        }

        /**
         * Sets the chunk's data directory. The client stores the chunk id and cluster UUID there, in the file
         * {@link ChunkIdentity#FILE}, and sends them at the next start. The chunk then keeps its id even at a new
         * address, and no other cluster mistakes the disk for an empty one.
         *
         * @param dataDirectory an existing directory. A new daemon without one is refused, unless it
         *     {@linkplain #emptyDisk stores the identity itself} or {@linkplain #withoutStoredId waives that}.
         * @return this context.
         */
        public Context directory(final Path dataDirectory) {
            directory = dataDirectory;
            return this;
        }

        /**
         * Sets the identity stored on the chunk's disk, for applications that read and write it themselves. Others
         * should set {@link #directory}.
         *
         * @param diskIdentity the identity, including the chunk's id.
         * @return this context.
         */
        public Context identity(final ChunkIdentity diskIdentity) {
            identity = diskIdentity;
            return this;
        }

        /**
         * States whether a disk without an identity is empty. An empty disk becomes a new chunk, and a chunk with
         * segments at its address is LOST at once. Without a {@link #directory}, this call also states that the
         * application stores the {@link #identity} itself.
         *
         * <p>By default, a directory that {@linkplain ChunkIdentity#holdsNoData holds no data} is only possibly empty,
         * because its mount may have failed, or its segments may be elsewhere. It is refused while it may be the disk of
         * the chunk at its address.
         *
         * @param isEmpty true only if the right disk is mounted, and has no segments.
         * @return this context.
         */
        public Context emptyDisk(final boolean isEmpty) {
            emptyDisk = isEmpty;
            return this;
        }

        /**
         * Declares that the daemon deliberately does not store its chunk's id. The chunk is then identified only by its
         * address, so an empty replacement disk passes for the old one.
         *
         * @return this context.
         */
        public Context withoutStoredId() {
            waivesStoredId = true;
            return this;
        }

        /**
         * Declares a trial, whose data may be lost. Only then may a new chunk's {@link #directory} be on tmpfs.
         *
         * @param value by default, whether the environment variable {@code STOWAGE_TRIAL_ENABLED} is {@code true}.
         * @return this context.
         */
        public Context trial(final boolean value) {
            isTrial = value;
            return this;
        }

        /**
         * Sets a probe that measures space just before each keepalive. Without one, the application submits the
         * measurements.
         *
         * @param newProbe the probe, which must return quickly.
         * @return this context.
         */
        public Context probe(final ChunkProbe newProbe) {
            probe = newProbe;
            return this;
        }

        /**
         * Sets the listener for acknowledgements, capabilities and refusals.
         *
         * @param value the listener, which is called from {@link ChunkClient#poll()}.
         * @return this context.
         */
        public Context listener(final ChunkListener value) {
            listener = value;
            return this;
        }

        private boolean looksEmpty() {
            return emptyDisk == null && directory != null && ChunkIdentity.holdsNoData(directory);
        }

        private Safeguard storedId() {
            if (directory != null || identity != null || emptyDisk != null) {
                return Safeguard.PRESENT;
            }
            return waivesStoredId ? Safeguard.WAIVED : Safeguard.MISSING;
        }

        private MountedFileSystem readFileSystem(final boolean lacksIdentity) {
            if (directory == null) {
                return MountedFileSystem.UNKNOWN;
            }
            final MountedFileSystem found = MountedFileSystem.of(directory);
            final boolean isInMemory = found.isInMemory() && !isTrial;
            if (isInMemory && lacksIdentity && ChunkIdentity.holdsNoData(directory)) {
                throw new StowageException(directory + " is on tmpfs, which a reboot erases; use a directory on a disk,"
                        + " or declare a trial with STOWAGE_TRIAL_ENABLED=true");
            }
            return new MountedFileSystem(found.id(), found.sizeBytes(), isInMemory);
        }

        private @Nullable ChunkIdentity readIdentity() {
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
            final ChunkRegistration value = registration;
            if (value == null) {
                throw new StowageException(
                        "the context has no registration; call registration(...) with the node and chunk");
            }
            return value;
        }
    }
}
