package io.stowage.client.chunk;

import io.stowage.client.chunk.ChunkFrames.Emptiness;
import io.stowage.client.chunk.internal.ChunkProtocol;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.codecs.CapabilityEnabledDecoder;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.DiskFault;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.wire.MountedFileSystem;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Implements a chunk's protocol in the package of the measurements, whose figures are not public. */
final class ChunkStateMachine implements ChunkProtocol {
    /**
     * How often a node whose IP address has changed retries its registration, while waiting for other chunks at its old
     * or new address to time out. By default that takes one minute, or four session timeouts.
     */
    private static final int RENUMBERING_TRIES = 60;

    private static final long FAULT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int PORT_MASK = 0xFF;
    private static final int OFFSET_FACTOR = 1_021;
    private static final int OFFSET_MASK = 0x7FFF;

    private final ChunkSettings settings;
    private final ChunkRegistration registration;
    private final CommandIdentity identity;
    private final @Nullable ChunkProbe probe;
    private final ChunkListener listener;
    private final ChunkFrames frames = new ChunkFrames();
    private final ChunkMeasurement probed = new ChunkMeasurement();
    private final FrameReader reader = new FrameReader();
    private final CommandReplyDecoder commandReply = new CommandReplyDecoder();
    private final RegisterNodeReplyDecoder nodeReply = new RegisterNodeReplyDecoder();
    private final RegisterChunkReplyDecoder chunkReply = new RegisterChunkReplyDecoder();
    private final KeepAliveReplyDecoder keepAliveReply = new KeepAliveReplyDecoder();
    private final FindPeersReplyDecoder peersReply = new FindPeersReplyDecoder();
    private final CapabilityEnabledDecoder capabilityEnabled = new CapabilityEnabledDecoder();

    private @Nullable FrameSink sink;
    private @Nullable ChunkMeasurement latest;
    private ChunkState state = ChunkState.DISCONNECTED;
    private long newestFence = ChunkMeasurement.NO_FENCE;
    private int fenceEpoch;
    private long bootId;
    private long awaitedCorrelationId;
    private long firstAwaitedCorrelationId;
    private long deadlineNs;
    private boolean isScheduled;
    private long dueNs;
    private boolean wantsPeers;
    private boolean mustRegister;
    private boolean keepsId;
    private Safeguard storedId = Safeguard.NOT_STATED;
    private Emptiness emptiness = Emptiness.NOT_EMPTY;
    private boolean isJustRegistered;
    private boolean insistsOnId;
    private int renumberingTries;
    private boolean isAccepted;
    private boolean capabilitiesKnown;
    private long enabledCapabilities;
    private long topologyVersion;
    private long nodeMapVersion;
    private @Nullable Refusal refusal;
    private @Nullable String goneText;
    private boolean isDiskLossReported;
    private @Nullable DiskFault fault;
    private String faultText = "";
    private boolean isFaultChanged;
    private long faultDueNs;
    private boolean isSuspended;

    ChunkStateMachine(
            final ChunkSettings settings,
            final ChunkRegistration registration,
            final CommandIdentity identity,
            final @Nullable ChunkProbe probe,
            final ChunkListener listener) {
        this.settings = settings;
        this.registration = registration;
        this.identity = identity;
        this.probe = probe;
        this.listener = listener;
    }

    @Override
    public void bootId(final long id) {
        bootId = id;
    }

    @Override
    public void onConnected(final FrameSink newSink) {
        if (state != ChunkState.STOPPED) {
            sink = newSink;
            isScheduled = false;
            awaitedCorrelationId = 0;
            state = identity.sender() == 0 || mustRegister ? ChunkState.REGISTER_NODE : ChunkState.ALIVE;
        }
    }

    @Override
    public void register() {
        if (!keepsId) {
            identity.incarnation(identity.incarnation() + (registration.port() & PORT_MASK));
        }
        keepsId = true;
        mustRegister = true;
    }

    @Override
    public void storesId(final boolean isStored) {
        if (isStored == keepsId) {
            return;
        }
        if (isStored) {
            register();
        }
        keepsId = isStored;
        mustRegister = true;
        if (state == ChunkState.ALIVE || state == ChunkState.AWAIT_CHUNK) {
            state = ChunkState.REGISTER_NODE;
            awaitedCorrelationId = 0;
            isScheduled = false;
        }
    }

    @Override
    public void emptyDisk() {
        emptiness = Emptiness.EMPTY;
    }

    @Override
    public void maybeEmptyDisk() {
        emptiness = Emptiness.MAYBE_EMPTY;
    }

    @Override
    public void storedId(final Safeguard stated) {
        storedId = stated;
    }

    @Override
    public void fileSystem(final MountedFileSystem found) {
        frames.fileSystem(found);
    }

    @Override
    public void insistOnId() {
        insistsOnId = true;
    }

    @Override
    public void onDisconnected() {
        sink = null;
        forgetFences();
        if (state != ChunkState.STOPPED) {
            state = ChunkState.DISCONNECTED;
        }
    }

    @Override
    public void stop(final ResultCode result, final Reason reason) {
        if (state != ChunkState.STOPPED) {
            state = ChunkState.STOPPED;
            listener.onStopped(result, reason, 0, 0);
        }
    }

    @Override
    public int poll(final long nowNs) {
        final FrameSink out = sink;
        if (out == null) {
            return 0;
        }
        if (!isScheduled) {
            isScheduled = true;
            dueNs = nowNs;
        }
        if (goneText != null) {
            return reportDiskGone(out, goneText, nowNs);
        }
        return reportFault(out, nowNs) + (isSuspended ? 0 : sendDue(out, nowNs));
    }

    private int reportFault(final FrameSink out, final long nowNs) {
        final boolean isDue = isFaultChanged || (fault != null && fault != DiskFault.NONE && nowNs - faultDueNs >= 0);
        // The reply is not tracked. Between two attempts of a request, it would be mistaken for that request's.
        if (!isDue
                || state == ChunkState.STOPPED
                || (awaitedCorrelationId != 0 && !isSuspended)
                || out.offer(frames.buffer(), 0, frames.diskGone(identity, registration, fault, faultText)) < 0) {
            return 0;
        }
        awaitedCorrelationId = 0;
        isFaultChanged = false;
        faultDueNs = nowNs + FAULT_INTERVAL_NS;
        return 1;
    }

    private int sendDue(final FrameSink out, final long nowNs) {
        return switch (state) {
            case DISCONNECTED, REOPEN, STOPPED -> 0;
            case REGISTER_NODE -> registerNode(out, nowNs);
            case AWAIT_NODE -> isLate(nowNs) ? registerNode(out, nowNs) : 0;
            case REGISTER_CHUNK -> registerChunk(out, nowNs);
            case AWAIT_CHUNK -> isLate(nowNs) ? registerChunk(out, nowNs) : 0;
            case ALIVE -> keepAlive(out, nowNs);
        };
    }

    @Override
    public void onFrame(final DirectBuffer frame, final int offset, final int length, final long nowNs) {
        if (!reader.wrap(frame, offset, length)) {
            return;
        }
        switch (reader.templateId()) {
            case KeepAliveReplyDecoder.TEMPLATE_ID ->
                onKeepAliveReply(keepAliveReply.wrapAndApplyHeader(frame, offset, reader.header()), nowNs);
            case RegisterNodeReplyDecoder.TEMPLATE_ID -> {
                nodeReply.wrapAndApplyHeader(frame, offset, reader.header());
                onReply(nodeReply.header(), nodeReply.expected(), nodeReply.found(), nowNs);
            }
            case RegisterChunkReplyDecoder.TEMPLATE_ID ->
                onChunkReply(chunkReply.wrapAndApplyHeader(frame, offset, reader.header()), nowNs);
            case CommandReplyDecoder.TEMPLATE_ID -> {
                commandReply.wrapAndApplyHeader(frame, offset, reader.header());
                onReply(commandReply.header(), commandReply.expected(), commandReply.found(), nowNs);
            }
            case FindPeersReplyDecoder.TEMPLATE_ID ->
                listener.onPeers(peersReply
                        .wrapAndApplyHeader(frame, offset, reader.header())
                        .peers());
            case CapabilityEnabledDecoder.TEMPLATE_ID ->
                onCapabilities(capabilityEnabled
                        .wrapAndApplyHeader(frame, offset, reader.header())
                        .capabilities());
            default -> listener.onEvent(reader.templateId(), frame, offset, length);
        }
    }

    @Override
    public void startMeasurement(final ChunkMeasurement measurement) {
        measurement.begin(newestFence, fenceEpoch);
    }

    @Override
    public void completeMeasurement(final ChunkMeasurement measurement) {
        if (measurement.fenceEpoch() != fenceEpoch) {
            measurement.dropFence();
        }
        latest = measurement;
    }

    @Override
    public void findPeers() {
        wantsPeers = true;
    }

    @Override
    public void diskGone(final String text) {
        isScheduled &= text.equals(goneText);
        goneText = text;
        awaitedCorrelationId = 0;
    }

    @Override
    public void diskFault(final DiskFault kind, final String text) {
        isFaultChanged |= kind != fault;
        fault = kind;
        faultText = text;
    }

    @Override
    public void suspend(final boolean suspended) {
        isSuspended = suspended;
    }

    @Override
    public boolean isDiskGoneTold() {
        return isDiskLossReported;
    }

    @Override
    public ChunkState state() {
        return state;
    }

    @Override
    public @Nullable Refusal refusal() {
        return refusal;
    }

    @Override
    public int chunk() {
        return identity.sender();
    }

    @Override
    public long newestFence() {
        return newestFence;
    }

    private int registerNode(final FrameSink out, final long nowNs) {
        if (nowNs - dueNs < 0) {
            return 0;
        }
        final long correlationId = identity.nextCorrelationId();
        final int length = frames.registerNode(identity, correlationId, registration);
        return send(out, length, correlationId, ChunkState.AWAIT_NODE, nowNs);
    }

    private int registerChunk(final FrameSink out, final long nowNs) {
        if (nowNs - dueNs < 0) {
            return 0;
        }
        final long correlationId = identity.nextCorrelationId();
        final int length = frames.registerChunk(
                identity,
                correlationId,
                registration,
                keepsId,
                storedId,
                chunk() == 0 ? emptiness : Emptiness.NOT_EMPTY);
        return send(out, length, correlationId, ChunkState.AWAIT_CHUNK, nowNs);
    }

    private int reportDiskGone(final FrameSink out, final String text, final long nowNs) {
        if (nowNs - dueNs < 0
                || state == ChunkState.STOPPED
                || out.offer(frames.buffer(), 0, frames.diskGone(identity, registration, null, text)) < 0) {
            return 0;
        }
        isDiskLossReported = true;
        dueNs = nowNs + settings.keepAliveIntervalNs();
        return 1;
    }

    private int keepAlive(final FrameSink out, final long nowNs) {
        final boolean waits = awaitedCorrelationId != 0 && nowNs - deadlineNs < 0;
        if (wantsPeers && !waits) {
            // The reply is not tracked, because the application repeats this request periodically. Clear the awaited
            // id, so that a refusal is not mistaken for that of a keepalive.
            awaitedCorrelationId = 0;
            wantsPeers = out.offer(frames.buffer(), 0, frames.findPeers(identity, identity.nextCorrelationId())) < 0;
            return wantsPeers ? 0 : 1;
        }
        if (waits || nowNs - dueNs < 0) {
            return 0;
        }
        final ChunkMeasurement measured = measure();
        if (measured == null) {
            return 0;
        }
        final long correlationId = identity.nextCorrelationId();
        final int length = frames.keepAlive(
                identity, correlationId, identity.sender(), registration.capabilities(), bootId, measured);
        final int work = send(out, length, correlationId, ChunkState.ALIVE, nowNs);
        if (work > 0) {
            dueNs = nowNs + settings.keepAliveIntervalNs();
        }
        return work;
    }

    private @Nullable ChunkMeasurement measure() {
        if (probe != null) {
            startMeasurement(probed);
            probe.measure(probed);
            latest = probed;
        }
        return latest;
    }

    private int send(
            final FrameSink out, final int length, final long correlationId, final ChunkState next, final long nowNs) {
        if (out.offer(frames.buffer(), 0, length) < 0) {
            return 0;
        }
        if (awaitedCorrelationId == 0) {
            firstAwaitedCorrelationId = correlationId;
        }
        awaitedCorrelationId = correlationId;
        deadlineNs = nowNs + settings.requestTimeoutNs();
        state = next;
        return 1;
    }

    private boolean isLate(final long nowNs) {
        return nowNs - deadlineNs >= 0;
    }

    /**
     * Returns whether a reply belongs to the outstanding request. If the request was resent, a reply to any of its
     * attempts counts.
     */
    private boolean isAwaited(final ReplyHeaderDecoder header) {
        return awaitedCorrelationId != 0
                && header.correlationId() >= firstAwaitedCorrelationId
                && header.correlationId() <= awaitedCorrelationId;
    }

    private void onChunkReply(final RegisterChunkReplyDecoder reply, final long nowNs) {
        final ReplyHeaderDecoder header = reply.header();
        if (!isAwaited(header) || header.result() != ResultCode.OK) {
            onReply(header, reply.expected(), reply.found(), nowNs);
            return;
        }
        awaitedCorrelationId = 0;
        if (insistsOnId && (int) reply.chunk() != chunk()) {
            final long own = Integer.toUnsignedLong(chunk());
            refusal = new Refusal(ResultCode.CONFLICT, Reason.CHUNK_ELSEWHERE, reply.chunk(), own, true);
            state = ChunkState.STOPPED;
            listener.onStopped(ResultCode.CONFLICT, Reason.CHUNK_ELSEWHERE, reply.chunk(), own);
            return;
        }
        insistsOnId = false;
        final long enabled = reply.enabledCapabilities();
        identity.sender((int) reply.chunk());
        state = ChunkState.REOPEN;
        mustRegister = false;
        isJustRegistered = true;
        renumberingTries = 0;
        listener.onRegistered(identity.sender(), (int) reply.node());
        onCapabilities(enabled);
    }

    private void onKeepAliveReply(final KeepAliveReplyDecoder reply, final long nowNs) {
        final ReplyHeaderDecoder header = reply.header();
        final ResultCode result = header.result();
        if (result != ResultCode.OK && result != ResultCode.PARTIAL) {
            onReply(header, reply.expected(), reply.found(), nowNs);
            return;
        }
        if (isAwaited(header)) {
            awaitedCorrelationId = 0;
        }
        isAccepted = true;
        isJustRegistered = false;
        if (result == ResultCode.PARTIAL) {
            listener.onUnlicensed(reply.expected(), reply.found());
        }
        // A late acknowledgement is still valid: keep the newest fence, whichever keepalive it answers.
        newestFence = Math.max(newestFence, reply.fence());
        if (topologyVersion != reply.topologyVersion() || nodeMapVersion != reply.nodeMapVersion()) {
            topologyVersion = reply.topologyVersion();
            nodeMapVersion = reply.nodeMapVersion();
            listener.onTopology(topologyVersion, nodeMapVersion);
        }
        onCapabilities(reply.enabledCapabilities());
        listener.onAck(reply.fence(), reply.health(), reply.adminState(), reply.isolation());
    }

    private void onReply(final ReplyHeaderDecoder header, final long expected, final long found, final long nowNs) {
        if (!isAwaited(header)) {
            return;
        }
        awaitedCorrelationId = 0;
        final ResultCode result = header.result();
        final Reason reason = header.reason();
        if (result == ResultCode.OK) {
            if (state == ChunkState.AWAIT_NODE) {
                state = ChunkState.REGISTER_CHUNK;
            }
        } else if (reason == Reason.INCARNATION_TOO_OLD && !isAccepted) {
            // A chunk that has just started is the newest instance, even if its incarnation came from a clock that went
            // backwards.
            identity.incarnation(expected + 1 + (keepsId ? incarnationOffset() : 0));
            if (keepsId) {
                // The server accepts keepalives only from the incarnation that registered.
                state = ChunkState.REGISTER_NODE;
            }
            dueNs = nowNs;
        } else if (isFinal(result, reason)) {
            refusal = new Refusal(result, reason, expected, found, true);
            state = ChunkState.STOPPED;
            listener.onStopped(result, reason, expected, found);
        } else {
            refusal = new Refusal(result, reason, expected, found, false);
            retry(result, reason, nowNs);
            listener.onRefused(result, reason, expected, found);
        }
    }

    /**
     * Returns an address-dependent offset for a raised incarnation, so that clones of a disk that get the same refusal
     * do not all choose the same next incarnation.
     */
    private int incarnationOffset() {
        return (registration.ip().hashCode() * OFFSET_FACTOR + registration.port()) & OFFSET_MASK;
    }

    private void retry(final ResultCode result, final Reason reason, final long nowNs) {
        switch (state) {
            case AWAIT_NODE -> {
                // Go on to register the chunk if an operator moved or renamed the node, because that change takes
                // precedence. Also go on after too many retries: a new disk in this machine may keep another node alive
                // at this address forever.
                renumberingTries = reason == Reason.CHUNK_ELSEWHERE ? renumberingTries + 1 : 0;
                final boolean isElsewhere = reason == Reason.NODE_DIFFERS || renumberingTries > RENUMBERING_TRIES;
                state = isElsewhere ? ChunkState.REGISTER_CHUNK : ChunkState.REGISTER_NODE;
                dueNs = isElsewhere ? nowNs : nowNs + settings.retryDelayNs();
            }
            case AWAIT_CHUNK -> {
                state = renumberingTries > RENUMBERING_TRIES ? ChunkState.REGISTER_NODE : ChunkState.REGISTER_CHUNK;
                dueNs = nowNs + settings.retryDelayNs();
            }
            case ALIVE -> {
                if (reason == Reason.FENCE_FROM_THE_FUTURE) {
                    forgetFences();
                } else if (result == ResultCode.UNKNOWN_CHUNK) {
                    // Register again with the previous id, which a server that was started afresh lets the chunk keep.
                    // The delay stops two disks with the same identity from taking it from each other forever.
                    forgetFences();
                    dueNs = keepsId && isJustRegistered ? nowNs + settings.retryDelayNs() : nowNs;
                    state = ChunkState.REGISTER_NODE;
                }
            }
            default -> {}
        }
    }

    /**
     * Discards all received fences (log positions that date measurements). A restarted server may have lost the end of
     * its log and rewritten it, so that an old fence would denote a later moment than it did. Without a fence, the
     * server merely waits for one more keepalive.
     */
    private void forgetFences() {
        newestFence = ChunkMeasurement.NO_FENCE;
        fenceEpoch++;
        if (latest != null) {
            latest.dropFence();
        }
    }

    private void onCapabilities(final long enabled) {
        if (!capabilitiesKnown || enabled != enabledCapabilities) {
            capabilitiesKnown = true;
            enabledCapabilities = enabled;
            listener.onCapabilities(enabled);
        }
    }

    private static boolean isFinal(final ResultCode result, final Reason reason) {
        return result == ResultCode.FENCED
                || result == ResultCode.WRONG_CLUSTER
                || result == ResultCode.NOT_AUTHORISED
                || reason == Reason.CHUNK_REMOVED
                || reason == Reason.NO_STORED_ID;
    }
}
