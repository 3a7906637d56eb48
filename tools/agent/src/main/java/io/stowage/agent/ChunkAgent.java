package io.stowage.agent;

import io.stowage.client.ChunkClient;
import io.stowage.client.ResultText;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.Reading;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One chunk of this node: keeps its session, and measures its directory before each keepalive. Belongs to the agent's thread. */
public final class ChunkAgent implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ChunkAgent.class);

    /** Time that a way to the server gets to be answered, before another one is tried. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);

    /** After a refusal that somebody has to put right. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    /** Between looks at a place whose disk is not there. */
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(2);

    /** A disk that has not answered for so long is taken for gone: its data is of no use to anybody. */
    private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(30);

    /** After an identity could not be written. */
    private static final long MARK_NS = TimeUnit.MINUTES.toNanos(1);

    private final NodePlan plan;
    private final List<Supplier<SessionContext>> ways;
    private final ChunkDisks disks;
    private final DiskMeters diskMeters;
    /** None while the disk is not there. */
    private @Nullable ChunkClient client;

    /** Tells the server that the disk is gone, in a session that speaks for no chunk: the disk may be alive in another node. */
    private @Nullable ChunkClient messenger;

    private String goneText = "";

    private @Nullable ChunkIdentity identity;
    private int way;
    private long impatientNs;
    private final Function<ChunkSite, Reading<SiteMeter.Measured>> meter;
    private final Consumer<ChunkSite> onChange;
    private final Consumer<ChunkMeasurement> link;
    private final DiskActivity activity = new DiskActivity();
    private @Nullable PathWatch paths;
    private ChunkSite site;
    private @Nullable FileSystemReport fileSystem;
    private Health health = Health.INITIALIZING;
    private String trouble = "";
    private long ackCount;
    private boolean mayPass;
    private long retryNs;
    private ChunkDisks.Place place = ChunkDisks.Place.ITS_OWN;
    private long lookNs;
    private long answeredNs;
    private long markNs;
    private int emptyLooks;
    private boolean mayChangeCluster;
    private boolean isRemoved;

    ChunkAgent(
            final ChunkSite site,
            final NodePlan plan,
            final List<Supplier<SessionContext>> ways,
            final Function<ChunkSite, Reading<SiteMeter.Measured>> meter,
            final Consumer<ChunkSite> onChange,
            final ChunkDisks disks,
            final DiskMeters diskMeters,
            final Consumer<ChunkMeasurement> link) {
        this.site = site;
        this.meter = meter;
        this.onChange = onChange;
        this.disks = disks;
        this.diskMeters = diskMeters;
        this.link = link;
        this.plan = plan;
        this.ways = ways;
        lookNs = System.nanoTime();
        answeredNs = lookNs;
        markNs = lookNs;
    }

    private ChunkClient.Context context() {
        impatientNs = System.nanoTime() + PATIENCE_NS;
        return new ChunkClient.Context()
                .session(ways.get(way).get())
                .settings(ChunkSettings.DEFAULTS.withKeepAliveIntervalNs(plan.keepAliveIntervalNs()))
                .registration(plan.registration(site));
    }

    private ChunkClient connect() {
        final ChunkClient.Context context = context().probe(this::measure).listener(new Listener());
        if (identity != null && !mayChangeCluster) {
            context.identity(identity);
        }
        return ChunkClient.asyncConnect(context);
    }

    int poll() {
        final ChunkClient open = client;
        if (open == null) {
            return seek() + tellGone();
        }
        if (isGone()) {
            open.close();
            client = null;
            ackCount = 0;
            if (fileSystem != null) {
                diskMeters.forget(fileSystem);
            }
            return 1;
        }
        if (isRemoved && System.nanoTime() - lookNs >= 0) {
            // No keepalive looks any more, and a new disk may take this one's place.
            look();
        }
        if (isStopped() && mayPass && System.nanoTime() - retryNs > 0) {
            return reconnect(open);
        }
        if (ways.size() > 1 && !isKnown() && !isStopped() && System.nanoTime() - impatientNs > 0) {
            way = (way + 1) % ways.size();
            return reconnect(open);
        }
        if (paths != null && isKnown() && paths.isToFind()) {
            open.findPeers();
        }
        return open.poll();
    }

    private int reconnect(final ChunkClient open) {
        open.close();
        client = null;
        lookNs = System.nanoTime();
        return 1;
    }

    /** A disk that merely does not answer may be slow: its chunk falls silent, and gets the usual time. */
    private int tellGone() {
        if (place != ChunkDisks.Place.MISSING && place != ChunkDisks.Place.EMPTY) {
            CloseHelper.close(messenger);
            messenger = null;
            return 0;
        }
        ChunkClient open = messenger;
        if (open == null || (!open.isDiskGoneTold() && System.nanoTime() - impatientNs > 0)) {
            way = open == null ? way : (way + 1) % ways.size();
            CloseHelper.close(open);
            open = ChunkClient.asyncConnect(context());
            messenger = open;
        }
        open.diskGone(goneText);
        return open.poll();
    }

    /** Connects once the disk is there. */
    private int seek() {
        if (System.nanoTime() - lookNs < 0) {
            return 0;
        }
        final boolean wasGone = isGone();
        look();
        if (place != ChunkDisks.Place.ITS_OWN) {
            return 0;
        }
        if (wasGone) {
            LOGGER.info("chunk {} on port {}: its disk is back at {}", chunk(), site.port(), site.directory());
        }
        client = connect();
        return 1;
    }

    /** Looks which disk is there, and says so if it is not this chunk's. */
    private void look() {
        final long nowNs = System.nanoTime();
        lookNs = nowNs + LOOK_NS;
        final ChunkDisks.Look look = disks.look(site);
        if (look.place() != ChunkDisks.Place.UNKNOWN) {
            answeredNs = nowNs;
            identity = look.identity();
        }
        emptyLooks = look.place() == ChunkDisks.Place.EMPTY ? emptyLooks + 1 : 0;
        place = look.place();
        goneText = look.text();
        if (isRemoved) {
            return;
        }
        switch (place) {
            case ITS_OWN -> {}
            case EMPTY -> trouble("its disk is gone: " + look.text());
            case MISSING ->
                trouble("its disk is gone: " + look.text()
                        + "; bring it back, or mount an empty disk there to create a new chunk");
            case UNKNOWN -> trouble("its disk is unresponsive: " + look.text());
        }
    }

    /** Whether its disk is not there: it sends no keepalives. */
    boolean isGone() {
        return switch (place) {
            case ITS_OWN -> false;
            case EMPTY, MISSING -> true;
            case UNKNOWN -> client == null || System.nanoTime() - answeredNs > ANSWER_NS;
        };
    }

    /** Whether an empty disk stays in place of this chunk's, and the server was told: time for a new chunk. */
    boolean isReplaced() {
        return messenger != null && messenger.isDiskGoneTold() && emptyLooks > 1;
    }

    /** Speaks for the node's network too; null: another chunk does. */
    void speakFor(final @Nullable PathWatch network) {
        paths = network;
    }

    public ChunkSite site() {
        return site;
    }

    /** 0 before it is registered. */
    public int chunk() {
        final int registered = client == null ? 0 : client.chunk();
        return registered == 0 ? site.chunk() : registered;
    }

    public Health health() {
        return health;
    }

    public boolean isStopped() {
        return client != null && client.state() == ChunkState.STOPPED;
    }

    /** Whether the server knows what this chunk measured. */
    boolean isKnown() {
        return ackCount > 0;
    }

    /** Whether it was served, and has no session now. */
    boolean isCutOff() {
        return isKnown() && client != null && client.state() == ChunkState.DISCONNECTED;
    }

    /** One line on what is wrong; empty where nothing is. */
    public String trouble() {
        return trouble;
    }

    /** As in {@code ext4 on /dev/vda}. */
    public String fileSystemName() {
        final FileSystemReport found = fileSystem;
        return found == null ? "-" : found.type() + " on " + found.device();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, messenger);
    }

    private void measure(final ChunkMeasurement measurement) {
        if (paths != null && chunk() != 0) {
            paths.tell(measurement, chunk());
        }
        look();
        if (place != ChunkDisks.Place.ITS_OWN) {
            allFailed(measurement);
            return;
        }
        mark();
        switch (meter.apply(site)) {
            case Reading.Measured<SiteMeter.Measured>(SiteMeter.Measured measured) -> {
                fileSystem = measured.fileSystem();
                if (measured.capacityBytes() != site.capacityBytes()) {
                    site = site.withCapacity(measured.capacityBytes());
                    onChange.accept(site);
                }
                measurement.tier(site.tier(), measured.capacityBytes(), 0, measured.thinUsedBytes(), 0);
                activity.look(
                                DiskActivity.countersOf(measured.fileSystem().deviceNumber()),
                                measured.sharers(),
                                System.nanoTime())
                        .ifPresent(load ->
                                measurement.load(load.reads(), load.writes(), load.readBytes(), load.writtenBytes()));
                diskMeters.tell(measurement, site, measured);
                link.accept(measurement);
                trouble("");
            }
            case Reading.Unavailable<SiteMeter.Measured>(String reason) -> {
                allFailed(measurement);
                trouble(reason);
            }
        }
    }

    /** Nothing new comes here, and what is here counts on. */
    private void allFailed(final ChunkMeasurement measurement) {
        measurement
                .tier(site.tier(), site.capacityBytes(), site.capacityBytes(), 0, 0)
                .warning(true);
    }

    /** Writes on the disk whose it is, once that is known. */
    private void mark() {
        final ChunkClient open = client;
        if (open == null || open.chunk() == 0 || System.nanoTime() - markNs < 0) {
            return;
        }
        final boolean isMarked = identity != null
                && identity.clusterId().equals(open.clusterId())
                && identity.chunk() == open.chunk()
                && identity.port() == site.port()
                && identity.ip().equals(plan.state().dataIp())
                && !site.mountPoint().isEmpty()
                && site.chunk() == open.chunk();
        if (isMarked) {
            return;
        }
        final ChunkIdentity written =
                new ChunkIdentity(open.clusterId(), open.chunk(), plan.state().dataIp(), site.port());
        try {
            site = disks.mark(site, written);
            identity = written;
            mayChangeCluster = false;
            onChange.accept(site);
        } catch (final IOException unwritten) {
            markNs = System.nanoTime() + MARK_NS;
            LOGGER.warn(
                    "chunk {} on port {}: cannot write the identity file in {}, so another disk could be"
                            + " mistaken for this one ({}); check free space and permissions",
                    chunk(),
                    site.port(),
                    site.directory(),
                    unwritten.toString());
        }
    }

    private void trouble(final String text) {
        if (!text.isEmpty() && !text.equals(trouble)) {
            LOGGER.warn("chunk {} on port {}: {}", chunk(), site.port(), text);
        }
        trouble = text;
    }

    private final class Listener implements ChunkListener {
        @Override
        public void onRegistered(final int chunk, final int node) {
            isRemoved = false;
            LOGGER.info("chunk {} of node {}: port {}, {}", chunk, node, site.port(), site.directory());
        }

        @Override
        public void onAck(final long fence, final Health seen, final AdminState wanted, final Isolation isolatedAs) {
            ackCount++;
            if (seen != health) {
                LOGGER.info("chunk {} is {}", chunk(), seen);
            }
            health = seen;
        }

        @Override
        public void onTopology(final long topologyVersion, final long nodeMapVersion) {
            if (paths != null) {
                // A peer may have another address: at its old one it would seem out of reach.
                paths.findNow();
            }
        }

        @Override
        public void onPeers(final FindPeersReplyDecoder.PeersDecoder peers) {
            if (paths != null) {
                paths.onPeers(peers);
            }
        }

        @Override
        public void onRefused(final ResultCode result, final Reason reason, final long expected, final long found) {
            final String text = ResultText.of(result, reason, expected, found);
            if (reason == Reason.NODE_DIFFERS) {
                // No trouble: the chunk registers all the same.
                LOGGER.info("port {}: {}", site.port(), text);
            } else {
                trouble(result + ": " + text);
            }
        }

        @Override
        public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
            isRemoved = reason == Reason.CHUNK_REMOVED;
            if (isRemoved) {
                mayPass = false;
                trouble("it was removed, and its disk may be pulled; an empty one at " + site.directory()
                        + " becomes a new chunk");
                return;
            }
            // Whoever is refused by a wrong secret or another cluster's server is taken once that was put right there.
            mayPass = result == ResultCode.NOT_AUTHORISED || result == ResultCode.WRONG_CLUSTER;
            retryNs = System.nanoTime() + RETRY_NS;
            final ChunkIdentity written = identity;
            String cause = ResultText.of(result, reason, expected, found);
            if (result == ResultCode.WRONG_CLUSTER && written != null) {
                if (disks.isWithoutData(site)) {
                    // Nothing can be lost: the server may be a new one.
                    mayChangeCluster = true;
                    retryNs = System.nanoTime();
                    return;
                }
                cause = site.directory() + " has data of cluster " + written.clusterId()
                        + ", but this server belongs to another; connect to that cluster, or empty the directory";
            }
            trouble((mayPass ? "refused, " : "stopped permanently, ") + result + ": " + cause
                    + (mayPass ? "; trying again" : ""));
        }
    }
}
