package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.internal.KeeperChannel;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckTableEncoder;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TableCheck;
import io.stowage.codecs.TableState;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Sends a keeper's table checks and findings, and handles their replies. */
final class KeeperExchange implements KeeperChannel {
    private static final int MAX_SILENT_CHUNKS = 256;

    private final @Nullable Owner owner;
    private final CommandIdentity identity;
    private final EmConnector connector;
    private final Heartbeat heartbeat;
    private final RepositionQueue repositions;
    private final SlotLease lease;
    private final ChunkListing listing;
    private final AwaitedCommand command;
    private final FindingsPublisher findings;
    private final CheckTableEncoder message = new CheckTableEncoder();
    private Claim claim = Claim.NONE;

    /** What the server has yet to do with the claim, or null. */
    private @Nullable TableCheck pending = TableCheck.CHECK;

    private boolean checksTables;

    KeeperExchange(
            final ExtentListener listener,
            final CommandIdentity identity,
            final EmConnector connector,
            final Heartbeat heartbeat,
            final RepositionQueue repositions,
            final SlotLease lease,
            final ChunkListing listing,
            final long timeoutNs) {
        this.identity = identity;
        this.connector = connector;
        this.heartbeat = heartbeat;
        this.repositions = repositions;
        this.lease = lease;
        this.listing = listing;
        command = new AwaitedCommand(identity, timeoutNs);
        findings = new FindingsPublisher(new AwaitedCommand(identity, timeoutNs));
        owner = listener instanceof Owner keeper ? keeper : null;
        if (owner != null) {
            owner.bind(this);
        }
    }

    @Override
    public int sender() {
        return identity.sender();
    }

    @Override
    public ChunkListing chunkListing() {
        return listing;
    }

    @Override
    public boolean hasLease(final long nowNs) {
        return connector.state() != ExtentState.STOPPED && lease.isValidAt(nowNs);
    }

    @Override
    public boolean isAnsweredSince(final long timeNs) {
        return lease.isRenewedSince(timeNs);
    }

    @Override
    public void backlog(final Backlog backlog) {
        repositions.backlog(backlog);
    }

    @Override
    public void fillingQueue(final boolean isFilling) {
        repositions.filling(isFilling);
    }

    @Override
    public void requestHeartbeat() {
        heartbeat.request();
    }

    @Override
    public boolean checksTables() {
        return checksTables;
    }

    @Override
    public void record(final Claim saved, final boolean isStart) {
        claim = saved;
        pending = isStart ? TableCheck.START : TableCheck.CHANGE;
    }

    @Override
    public boolean isRecording() {
        return checksTables && pending != null;
    }

    @Override
    public void report(final NavigableMap<Integer, Long> unexplained, final List<Finding> current) {
        findings.set(unexplained, current);
    }

    /**
     * Returns whether {@code ConnectEm} may be sent. A doubtful table is checked separately first, because a server
     * below feature level 6 would accept it, and displace the running manager.
     */
    boolean prepareConnect(final FrameSink out, final long nowNs) {
        final Claim current = owner == null ? claim : owner.claim(nowNs);
        if (current == null) {
            listing.poll(out, nowNs);
            return false;
        }
        claim = current;
        if (pending == TableCheck.CHECK
                && localRefusal() == Reason.NONE
                && claim.silent().isEmpty()) {
            pending = null;
        } else if (pending == TableCheck.CHECK) {
            send(out, nowNs);
            return false;
        }
        connector.present(claim);
        return true;
    }

    private Reason localRefusal() {
        return claim.state() == TableState.EMPTY_WITH_SEGMENTS
                ? Reason.TABLE_EMPTY
                : claim.state() == TableState.IDENTIFIED && claim.sender() != identity.sender()
                        ? Reason.TABLE_FOREIGN
                        : Reason.NONE;
    }

    void onConnectReply(final ConnectEmReplyDecoder reply) {
        if (owner != null && reply.header().result() == ResultCode.OK) {
            checksTables = reply.checksTables() == BooleanType.TRUE;
            onDisconnected();
            owner.onTableAccepted(checksTables ? reply.tableId() : 0, checksTables ? reply.tableVersion() : 0);
        }
    }

    void onHeartbeatReply(final EmHeartbeatReplyDecoder reply) {
        checksTables |= owner != null && reply.checksTables() == BooleanType.TRUE;
    }

    void onDisconnected() {
        command.end();
        findings.restart();
    }

    int poll(final FrameSink out, final long nowNs) {
        return checksTables ? findings.poll(out, nowNs) + send(out, nowNs) : 0;
    }

    private int send(final FrameSink out, final long nowNs) {
        if (pending == null || command.isOutstanding(nowNs)) {
            return 0;
        }
        command.begin(message);
        message.mode(pending)
                .tableState(claim.state())
                .tableSender(Integer.toUnsignedLong(claim.sender()))
                .tableId(claim.id())
                .tableVersion(claim.version())
                .silentChunks(claim.silent().size());
        final CheckTableEncoder.SilentEncoder silent =
                message.silentCount(Math.min(MAX_SILENT_CHUNKS, claim.silent().size()));
        claim.silent().stream()
                .limit(MAX_SILENT_CHUNKS)
                .forEach(chunk -> silent.next().chunk(chunk));
        return command.send(out, message.header(), message.encodedLength(), nowNs);
    }

    boolean awaits(final long correlationId) {
        return command.awaits(correlationId) || findings.awaits(correlationId);
    }

    /** Handles an awaited reply. After a transient refusal, the timeout repeats the command. */
    void onReply(final long correlationId, final ResultCode result, final Reason reason) {
        if (findings.awaits(correlationId)) {
            findings.onReply(result);
            return;
        }
        final boolean isUnsupported = pending == TableCheck.CHECK && reason == Reason.NOT_AVAILABLE;
        if (isUnsupported && localRefusal() != Reason.NONE) {
            connector.stop(ResultCode.FENCED, localRefusal(), 0, claim.version());
        } else if (isUnsupported || result == ResultCode.OK) {
            command.end();
            pending = null;
        }
    }
}
