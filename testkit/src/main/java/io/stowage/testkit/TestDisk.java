package io.stowage.testkit;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.DiskGoneEncoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * A disk of a {@link TestStowage}. The kit registers it and sends its keepalives, and your code stores segments in its
 * {@link #directory}.
 */
public final class TestDisk {
    private final LocalServer server;
    private final Drive drive;
    private final Topology.Disk layout;
    private final String ip;
    private final int port;
    private final Sender daemon;
    private final Path directory;
    private final DaemonProcess process;
    private final Map<Tier, Double> fills = new EnumMap<>(Tier.class);
    private long fence = ChunkMeasurement.NO_FENCE;
    private volatile boolean isUp = true;
    private boolean isLost;
    private boolean isSilent;
    private int starts;

    TestDisk(final LocalServer server, final Drive drive, final Topology.Disk layout, final String ip, final int port) {
        this.server = server;
        this.drive = drive;
        this.layout = layout;
        this.ip = ip;
        this.port = port;
        daemon =
                new Sender(Role.CHUNK, server.register(layout, IpAddresses.parse(ip), port), 1, server.nextSessionId());
        directory = drive.directory("chunk-" + daemon.id());
        process = new DaemonProcess(drive, directory, new ChunkIdentity(new UUID(0, 1), daemon.id(), ip, port));
    }

    /** Returns the chunk ID. */
    public int id() {
        return daemon.id();
    }

    /** Returns the name of the node. */
    public String node() {
        return layout.node();
    }

    /** Returns the name of the rack. */
    public String rack() {
        return layout.rack();
    }

    /** Returns the name of the zone. */
    public String zone() {
        return layout.zone();
    }

    /** Returns a directory for the segments. I/O through this path fails while the disk is not {@link #isUp up}. */
    public Path directory() {
        return directory;
    }

    /**
     * Returns whether the disk is neither stopped nor lost. Code that does not use {@link #directory} must fail its I/O
     * while this is false. Thread-safe.
     */
    public boolean isUp() {
        return isUp;
    }

    /** Stops the daemon, and keeps the data. The server notices when the keepalives time out. */
    public void stop() {
        setUp(false);
    }

    /** Starts a stopped daemon, or restarts a running one. Throws {@link IllegalStateException} for a lost disk. */
    public void start() {
        if (isLost) {
            throw new IllegalStateException(this + " is lost; add a new disk instead");
        }
        starts++;
        process.kill();
        daemon.restart(server.nextSessionId());
        fence = ChunkMeasurement.NO_FENCE;
        isSilent = false;
        setUp(true);
    }

    /** Destroys the disk. Its daemon reports that, so the rebuild starts at once. */
    public void lose() {
        isLost = true;
        setUp(false);
    }

    /** Starts moving all segments off the disk. Throws {@link IllegalStateException} if the server refuses. */
    public void drain() {
        server.drain(id());
    }

    /** Sets the share of a tier, from 0 to 1, that the data of other applications occupies. */
    public void fill(final Tier tier, final double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("the share must be between 0 and 1, found " + share);
        }
        fills.put(tier, share);
        report();
    }

    /** Cuts the daemon off from the server until its next start. It still serves the store. */
    void silence() {
        isSilent = true;
    }

    private void setUp(final boolean value) {
        isUp = value;
        drive.setOnline(directory, value);
        report();
    }

    CompletableFuture<SegmentReply> send(
            final SegmentRequest request, final TestStowage.Daemon opener, final Executor executor) {
        final int startsBefore = starts;
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        if (!isUp || starts != startsBefore) {
                            throw new IOException("the daemon of " + this + " has stopped");
                        }
                        return process.serve(opener, request);
                    } catch (final IOException failure) {
                        throw new CompletionException(failure);
                    }
                },
                executor);
    }

    DaemonProcess process() {
        return process;
    }

    Topology.Disk layout() {
        return layout;
    }

    Chunk asHealthyChunk() {
        return new Chunk(id(), ip, port, Health.HEALTHY, AdminState.IN_USE, Isolation.NONE);
    }

    /** Sends what the daemon sends periodically. */
    void report() {
        if (!server.isUp()) {
            return;
        }
        final LocalEngine engine = server.engine();
        if (isLost) {
            final IpAddresses.Words address = IpAddresses.parse(ip);
            final DiskGoneEncoder gone =
                    engine.begin(new DiskGoneEncoder(), daemon).port(port);
            gone.ip().high(address.high()).low(address.low());
            engine.submit(gone.encodedLength());
        } else if (isUp && !isSilent) {
            final KeepAliveWriter keepAlive = engine.keepAlive(daemon, fence);
            layout.bytes()
                    .forEach((tier, bytes) ->
                            keepAlive.tier(tier, bytes).thinUsedNormal((long) (bytes * fills.getOrDefault(tier, 0.0))));
            if (engine.submit(keepAlive.encodedLength()) == ResultCode.OK) {
                fence = engine.fence();
            }
        }
    }

    @Override
    public String toString() {
        return "chunk " + id();
    }
}
