package io.stowage.agent;

import io.stowage.client.ChunkClient;
import io.stowage.client.ResultText;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.ChunkState;
import io.stowage.client.internal.access.ClientAccess;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.DiskFault;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages one chunk of this node: maintains its session, and reports what its {@link ChunkDirectory} finds. Never blocks. Confined to
 * the agent's thread.
 */
public final class ChunkAgent implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ChunkAgent.class);

    /** How long to wait for a response on one channel before trying the next. */
    private static final long CHANNEL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** The delay before reconnecting after a refusal that an operator must fix. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    /** A fenced chunk is taken back only if it was in service this recently, so that its data cannot be outdated. */
    private static final long IN_SERVICE_NS = TimeUnit.SECONDS.toNanos(15);

    /**
     * An original takes its chunk back with an incarnation that is exactly this much higher than the clone's, which tells
     * the clone to give up. No other step of a client is as large.
     */
    private static final long TAKE_BACK_STEP = 40_009;

    /** A client with an identity adds these bits of its port to its incarnation. */
    private static final int PORT_MASK = 0xFF;

    private final NodePlan plan;
    private final List<Supplier<SessionContext>> channels;
    private final ChunkDisks disks;
    private final NodeAgent node;
    private final ChunkDirectory directory;
    private final AddressContest contest = new AddressContest();
    private final BackgroundCall<String> identityWrite = new BackgroundCall<>(Throwable::toString);

    /** Decides, from files, whether a chunk that the server has stopped may connect again at once. */
    private final BackgroundCall<Boolean> mayResume = new BackgroundCall<>(_ -> false);

    /** Whether an agent older than 0.3 saved the site. Such an agent wrote no identity file, so an unused disk looks new. */
    private final boolean predatesIdentities;

    /** The chunk's client; null while its disk is absent. */
    private @Nullable ChunkClient client;

    /**
     * Reports to the server why the chunk has no client. Its session is not bound to the chunk, because the disk may be in
     * use in another node.
     */
    private @Nullable ChunkClient reporter;

    private boolean isReportingLoss;
    private @Nullable ChunkIdentity identity;
    private @Nullable ChunkIdentity identityAtConnect;
    private @Nullable ChunkIdentity identityInWriting;
    private String identityError = "";
    private int channelIndex;
    private long channelDeadlineNs;
    private @Nullable PathWatch paths;
    private Health health = Health.INITIALIZING;
    private Fault fault = Fault.NONE;
    private String refusal = "";
    private final Set<String> loggedSpaceNotes = new HashSet<>();
    private ResultCode stoppedBy = ResultCode.OK;
    private long incarnation;
    private long ackCount;
    private long firstAckNs;
    private long lastAckNs;
    private boolean isRetryable;
    private long retryNs;
    private int emptyChecks;
    private boolean hasSeenDisk;
    private @Nullable ChunkIdentity returnedDisk;
    private boolean mayChangeCluster;
    private boolean isRemoved;
    private boolean isFenced;
    private boolean wasTakenBack;
    private boolean isSessionLost;

    ChunkAgent(
            final ChunkSite site,
            final NodePlan plan,
            final List<Supplier<SessionContext>> channels,
            final NodeAgent node) {
        this.plan = plan;
        this.channels = channels;
        this.node = node;
        incarnation = plan.state().incarnation();
        predatesIdentities = site.capacityBytes() > 0 && site.mountPoint().isEmpty();
        disks = new ChunkDisks(plan.settings().mounts(), plan.state().dataIp());
        directory = new ChunkDirectory(site, disks)
                .intervalNs(plan.keepAliveIntervalNs())
                .writeProbe(plan.settings().probesWrites())
                .probe(measurement -> addNetwork(measurement.inMemory(isInMemory())))
                .warnings(new SpaceWarnings("agent.shared-space", this::logSpaceWarning))
                .log(LOGGER::info);
    }

    private ChunkClient.Context context() {
        channelDeadlineNs = System.nanoTime() + CHANNEL_TIMEOUT_NS;
        return new ChunkClient.Context()
                .session(channels.get(channelIndex).get().incarnation(incarnation))
                .settings(ChunkSettings.DEFAULTS.withKeepAliveIntervalNs(plan.keepAliveIntervalNs()))
                .registration(plan.registration(site()));
    }

    private void connect() {
        CloseHelper.close(reporter);
        reporter = null;
        identity = directory.lastCheck().identity();
        identityAtConnect = identity;
        final ChunkClient.Context context = context().listener(new Listener());
        if (identity != null && !mayChangeCluster) {
            client = ChunkClient.asyncConnect(context.identity(identity));
            return;
        }
        final boolean isEmpty = mayChangeCluster || (directory.lastCheck().holdsNoData() && !predatesIdentities);
        client = ChunkClient.asyncConnect(context.emptyDisk(isEmpty));
        // A chunk that has been in service without an identity file is known by its address until it has the file.
        ClientAccess.INSTANCE.storesIdentity(client, site().isNew() || mayChangeCluster);
    }

    /**
     * Returns whether the directory shows another disk that once had this chunk's address. That happens when a chunk was
     * created on an empty mount point, and the real disk is mounted later.
     */
    private boolean isSwapped(final ChunkClient open) {
        final ChunkIdentity found = directory.lastCheck().identity();
        return found != null && !found.equals(identityAtConnect) && found.chunk() != open.chunk();
    }

    /** Runs one step. A chunk without an ID connects only if {@code mayRegister}. */
    int poll(final boolean mayRegister) {
        final int work = pollDirectory();
        final ChunkClient open = client;
        if (open != null) {
            return work + poll(open);
        }
        final boolean mayCreate = mayRegister && node.mayCreate(site()) && !isInMemory();
        if (directory.isPresent() && !isFenced && (!site().isNew() || mayCreate)) {
            connect();
            return 1;
        }
        return work + report();
    }

    private int poll(final ChunkClient open) {
        final Boolean resumes = mayResume.take();
        if (resumes != null) {
            isFenced = stoppedBy == ResultCode.FENCED && !resumes;
            mayChangeCluster = stoppedBy == ResultCode.WRONG_CLUSTER && resumes;
            if (resumes) {
                return disconnect(open);
            }
            refuse(
                    isFenced
                            ? "another agent has started with the same data directory"
                            : "refused, WRONG_CLUSTER: " + site().directory() + " has data of cluster "
                                    + Objects.requireNonNull(identity).clusterId()
                                    + ", but this server belongs to another; connect to that cluster, or use another directory; trying again");
        }
        if (isGone() || isFenced || isSwapped(open)) {
            ackCount = 0;
            return disconnect(open);
        }
        if (isStopped() && isRetryable && !mayResume.isPending() && System.nanoTime() - retryNs > 0) {
            return disconnect(open);
        }
        if (channels.size() > 1
                && !isAcknowledged()
                && !isStopped()
                && open.state() != ChunkState.ALIVE
                && System.nanoTime() - channelDeadlineNs > 0) {
            channelIndex = (channelIndex + 1) % channels.size();
            return disconnect(open);
        }
        if (paths != null && isAcknowledged() && paths.isPeerRefreshDue()) {
            open.findPeers();
        }
        if (isAcknowledged() || fault.exists()) {
            open.diskFault(fault.kind(), fault.text());
        }
        final int work = open.poll();
        if (isStopped()) {
            isSessionLost = isRetryable;
        } else if (open.state() == ChunkState.DISCONNECTED) {
            isSessionLost = true;
        }
        return work;
    }

    private int disconnect(final ChunkClient open) {
        open.close();
        client = null;
        return 1;
    }

    private int pollDirectory() {
        final long nowNs = System.nanoTime();
        final ChunkSite before = site();
        final ChunkClient open = client;
        final boolean isAlive = open != null && open.state() == ChunkState.ALIVE;
        onIdentityWritten(identityWrite.take());
        if (open != null && isAlive) {
            writeIdentity(open, nowNs);
        }
        // The identity file precedes the first keepalive, unless the disk is slow to write it.
        final boolean isIdentified =
                isAlive && (!identityWrite.isPending() || identityWrite.ageNs(nowNs) > DiskWatchdog.FIRST_DEADLINE_NS);
        final int checks = directory.measure(isAcknowledged() || isIdentified ? open : null);
        final DirectoryCheck check = directory.lastCheck();
        emptyChecks = check.presence() == ChunkDisks.Presence.EMPTY ? emptyChecks + checks : 0;
        if (!hasSeenDisk && check.identity() != null) {
            hasSeenDisk = true;
            if (directory.isMissing()) {
                // The disk was mounted, or responded, only after the chunks were planned.
                node.planAgain();
            }
        }
        noticeReturnedDisk(check.identity());
        if (!site().equals(before)) {
            node.onChange(site());
        }
        updateFault();
        logSpaceNote();
        return checks;
    }

    /** Logs each reason once, because a limit that barely applies can come and go. */
    private void logSpaceNote() {
        if (!spaceNote().isEmpty() && loggedSpaceNotes.add(spaceNote())) {
            LOGGER.info(
                    "chunk {} at {} {}, so it offers less than df shows; if that is wrong, see agent.separate-space and agent.shared-space",
                    chunk(),
                    site().directory(),
                    spaceNote());
        }
    }

    /** Returns why the chunk offers less than its file system suggests, or an empty string if it does not. */
    public String spaceNote() {
        return directory.spaceNote();
    }

    private void logSpaceWarning(final System.Logger.Level level, final String text) {
        (level == System.Logger.Level.WARNING ? LOGGER.atWarn() : LOGGER.atInfo())
                .log("chunk {} at {}: {}", chunk(), site().directory(), text);
    }

    /** Returns why the agent cannot vouch for the chunk's space, with the remedy; an empty string if it can. */
    public String spaceWarning() {
        return directory.spaceWarning();
    }

    void statements(final SpaceStatements stated) {
        directory.statements(stated);
    }

    /**
     * Has the chunks planned again if a disk that was replaced is back in the directory. That drops this chunk, so its own loss
     * is reported first.
     */
    private void noticeReturnedDisk(final @Nullable ChunkIdentity found) {
        if (found == null || !node.isFormerChunk(found)) {
            returnedDisk = null;
        } else if (!found.equals(returnedDisk) && reporter != null && reporter.isDiskGoneTold()) {
            returnedDisk = found;
            node.planAgain();
        }
    }

    private void updateFault() {
        final Fault before = fault;
        if (contest.isLost()) {
            fault = new Fault(
                    DiskFault.DUPLICATE,
                    "refused on " + plan.nodeName() + ": another agent has a disk at this address and port;"
                            + " give this agent a data IP of its own");
        } else if (isFenced) {
            fault = new Fault(
                    DiskFault.DUPLICATE,
                    "refused on " + plan.nodeName() + ": another agent took over this chunk at the same address"
                            + (plan.hasBridgeAddress() ? ", that of a container bridge" : ""));
        } else if ((directory.isMissing() || site().isNew()) && node.mayBeClone()) {
            fault = node.cloneFault();
        } else if (site().isNew() && client == null && isInMemory()) {
            fault = new Fault(
                    DiskFault.UNUSABLE,
                    "a reboot erases tmpfs, so use a disk, or --trial for a trial: " + site().directory());
        } else {
            fault = isRemoved ? Fault.NONE : directory.fault().or(node.stateFault());
        }
        if (fault.exists() && !fault.equals(before)) {
            LOGGER.warn("chunk {} on port {}: {}", chunk(), site().port(), problem());
        } else if (before.exists() && !fault.exists() && !isRemoved) {
            LOGGER.info("chunk {} on port {}: {} has no fault any more", chunk(), site().port(), site().directory());
        }
    }

    /** Returns whether the directory is on tmpfs although this is no trial. */
    private boolean isInMemory() {
        return directory.isInMemory() && !plan.settings().isTrial();
    }

    /** Returns whether the chunk must be declared lost. An unresponsive disk may only be slow, so the normal timeout applies to it. */
    private boolean isLost() {
        return directory.isMissing() && !site().isNew() && fault.kind() != DiskFault.DUPLICATE;
    }

    /** Reports why the chunk is not in service. */
    private int report() {
        ChunkClient open = reporter;
        if (open == null && !fault.exists() && !isLost()) {
            return 0;
        }
        final boolean isUnanswered = open != null
                && (open.state() == ChunkState.DISCONNECTED || open.state() == ChunkState.STOPPED)
                && System.nanoTime() - channelDeadlineNs > 0;
        if (open == null || isUnanswered || isReportingLoss != isLost()) {
            channelIndex = isUnanswered ? (channelIndex + 1) % channels.size() : channelIndex;
            CloseHelper.close(open);
            open = ChunkClient.asyncConnect(context());
            open.suspend(true);
            reporter = open;
            isReportingLoss = isLost();
        }
        if (isReportingLoss) {
            open.diskGone(directory.problem());
        } else {
            open.diskFault(fault.kind(), fault.text());
        }
        return open.poll();
    }

    /** Returns whether a fault keeps the chunk from sending keepalives. */
    public boolean isGone() {
        return directory.isMissing() || directory.isUnreadable() || (client == null && fault.blocksWrites());
    }

    /**
     * Returns whether a new chunk should be created: repeated checks found an empty disk in place of this chunk's, and
     * the server has been notified.
     */
    boolean isReplaced() {
        return reporter != null && reporter.isDiskGoneTold() && emptyChecks > 1;
    }

    /** Returns whether an agent that was running before this one has taken the chunk back. */
    boolean wasTakenBack() {
        return wasTakenBack;
    }

    /** Returns whether the chunk has been in service for so long that a running original would have taken it back. */
    boolean isUncontested() {
        return isAcknowledged() && lastAckNs - firstAckNs > IN_SERVICE_NS;
    }

    /**
     * Makes this chunk's keepalives carry the node's network measurements, or stops that if {@code network} is null.
     */
    void reportNetworkFrom(final @Nullable PathWatch network) {
        paths = network;
    }

    public ChunkSite site() {
        return directory.site();
    }

    /** Returns the chunk's ID, or 0 before it is registered. */
    public int chunk() {
        final int registered = client == null ? 0 : client.chunk();
        return registered == 0 ? site().chunk() : registered;
    }

    public Health health() {
        return health;
    }

    public boolean isStopped() {
        return isFenced || (client != null && client.state() == ChunkState.STOPPED);
    }

    /**
     * Returns whether the server has acknowledged a keepalive from this chunk. Losing the disk resets this; losing the
     * connection does not.
     */
    boolean isAcknowledged() {
        return ackCount > 0;
    }

    /** Returns whether the chunk has lost its session and is still retrying. Only an acknowledged keepalive counts as recovery. */
    boolean isDisconnected() {
        return isAcknowledged() && isSessionLost;
    }

    /** Returns a one-line description of the current problem, or an empty string if there is none. */
    public String problem() {
        if (!fault.exists()) {
            return refusal;
        }
        return isLost()
                ? "its disk is gone: " + fault.text()
                        + "; bring it back, or mount an empty disk there to create a new chunk"
                : fault.text();
    }

    /** Describes the chunk's file system, as in {@code ext4 on /dev/vda}; a dash if it is not known yet. */
    public String fileSystemName() {
        final DirectoryCheck.Disk disk = directory.lastCheck().disk();
        return disk == null ? "-" : disk.mount().type() + " on " + disk.mount().device();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, reporter, directory);
    }

    private void addNetwork(final ChunkMeasurement measurement) {
        if (paths != null && chunk() != 0) {
            paths.addTo(measurement, chunk());
        }
        node.addLinkSpeed(measurement);
    }

    /** Starts writing the chunk's identity file, unless it is up to date. A failure is retried later. */
    private void writeIdentity(final ChunkClient open, final long nowNs) {
        final ChunkSite site = site();
        final ChunkIdentity wanted =
                new ChunkIdentity(open.clusterId(), open.chunk(), plan.state().dataIp(), site.port());
        if ((!wanted.equals(identity) || site.chunk() != wanted.chunk())
                && identityWrite.isDue(nowNs, identityError.isEmpty() ? 0 : RETRY_NS)) {
            final ChunkIdentity before = identity;
            identityInWriting = wanted;
            identityWrite.start(nowNs, () -> {
                disks.writeIdentity(site, before, wanted);
                return "";
            });
        }
    }

    private void onIdentityWritten(final @Nullable String error) {
        if (error == null) {
            return;
        }
        if (error.isEmpty()) {
            identity = Objects.requireNonNull(identityInWriting);
            directory.identify(identity.chunk());
            mayChangeCluster = false;
        } else if (!error.equals(identityError)) {
            LOGGER.warn(
                    "chunk {} on port {}: cannot write the identity file in {}, so another disk could be"
                            + " mistaken for this one ({}); check free space and permissions",
                    chunk(),
                    site().port(),
                    site().directory(),
                    error);
        }
        identityError = error;
        if (client != null) {
            // Without the file, the chunk must remain known by its address, or it would be lost at the next start.
            ClientAccess.INSTANCE.storesIdentity(client, identity != null && !mayChangeCluster);
        }
    }

    /** Takes the chunk back from a process that started while this one was serving it, unless that is this agent's successor. */
    private void onFenced(final long otherIncarnation, final long ownIncarnation) {
        final long step = otherIncarnation - ownIncarnation;
        wasTakenBack = step == TAKE_BACK_STEP || step == TAKE_BACK_STEP + (site().port() & PORT_MASK);
        isFenced = wasTakenBack || !isAcknowledged() || System.nanoTime() - lastAckNs > IN_SERVICE_NS;
        if (!isFenced) {
            refuse("another agent has registered this chunk at the same address; is it a clone of this machine?");
            incarnation = otherIncarnation + TAKE_BACK_STEP;
            mayResume.start(System.nanoTime(), () -> !node.hasSuccessor());
        }
    }

    private void refuse(final String text) {
        if (!text.equals(refusal)) {
            LOGGER.warn("chunk {} on port {}: {}", chunk(), site().port(), text);
        }
        refusal = text;
    }

    private final class Listener implements ChunkListener {
        @Override
        public void onRegistered(final int chunk, final int node) {
            isRemoved = false;
            contest.onRegistered(System.nanoTime());
            LOGGER.info("chunk {} of node {}: port {}, {}", chunk, node, site().port(), site().directory());
        }

        @Override
        public void onAck(final long fence, final Health seen, final AdminState wanted, final Isolation isolatedAs) {
            lastAckNs = System.nanoTime();
            firstAckNs = isAcknowledged() ? firstAckNs : lastAckNs;
            refusal = "";
            ackCount++;
            isSessionLost = false;
            if (seen != health) {
                LOGGER.info("chunk {} is {}", chunk(), seen);
            }
            health = seen;
        }

        @Override
        public void onTopology(final long topologyVersion, final long nodeMapVersion) {
            if (paths != null) {
                // A peer's address may have changed, and the peer would appear unreachable at the old one.
                paths.refreshPeersNow();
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
            if (result == ResultCode.UNKNOWN_CHUNK) {
                contest.onDisplaced(System.nanoTime());
                isFenced |= contest.isLost();
            }
            if (reason == Reason.NODE_DIFFERS) {
                // Not a problem: the chunk is registered anyway.
                LOGGER.info("port {}: {}", site().port(), text);
            } else {
                refuse(result + ": " + text);
            }
        }

        @Override
        public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
            isRemoved = reason == Reason.CHUNK_REMOVED;
            if (isRemoved) {
                isRetryable = false;
                refuse("it was removed; an empty disk at " + site().directory() + " becomes a new chunk");
                return;
            }
            // A wrong secret or a wrong cluster can be fixed on the server, so keep retrying.
            isRetryable = result == ResultCode.NOT_AUTHORISED || result == ResultCode.WRONG_CLUSTER;
            retryNs = System.nanoTime() + RETRY_NS;
            stoppedBy = result;
            if (reason == Reason.INCARNATION_TOO_OLD) {
                onFenced(expected, found);
            } else if (reason == Reason.SESSION_SUPERSEDED) {
                // A clone that includes the memory has the same incarnation.
                onFenced(incarnation, incarnation);
            } else if (result == ResultCode.WRONG_CLUSTER && identity != null && !mayChangeCluster) {
                // A disk with no data to lose may join the server's cluster, which may be newly created.
                mayResume.start(System.nanoTime(), () -> ChunkDisks.isEmpty(site().directory()));
            } else {
                refuse((isRetryable ? "refused, " : "stopped permanently, ") + result + ": "
                        + ResultText.of(result, reason, expected, found) + (isRetryable ? "; trying again" : ""));
            }
        }
    }
}
