package io.stowage.server.cluster.leadership;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.Engine;
import java.net.InetAddress;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader should transfer leadership because its node is in maintenance: when an operator or a stop lock
 * starts the maintenance, and when the member is elected during it. The latter applies only once, or members whose
 * nodes are all in maintenance would transfer leadership forever. Confined to the current service thread.
 */
public final class MaintenanceWatch {
    private static final int MIN_BLOCK_LENGTH = FirstBlock.length(MaintenanceDecoder.class);
    private static final int MIN_STOP_BLOCK_LENGTH = FirstBlock.length(CheckStopDecoder.class);

    private final String node;
    private final IpAddresses.@Nullable Words address;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MaintenanceDecoder maintenance = new MaintenanceDecoder();
    private final CheckStopDecoder stop = new CheckStopDecoder();
    private boolean hasYielded;

    /**
     * The owner ID of the last stop lock (an operator's lock for stopping nodes) that triggered a leadership transfer,
     * or 0 if none.
     */
    private long yieldedToOwner;

    /**
     * Creates the watch, which a member keeps across rejoins.
     *
     * @param node the name or ID of the member's node; empty for the node whose data IP is the member's address.
     * @param own the member's address. A loopback or wildcard address identifies no node, and is ignored.
     */
    public MaintenanceWatch(final String node, final @Nullable InetAddress own) {
        this.node = node;
        this.address = own == null || own.isLoopbackAddress() || own.isAnyLocalAddress()
                ? null
                : IpAddresses.parse(own.getHostAddress());
    }

    private boolean isNodeUnknown() {
        return node.isEmpty() && address == null;
    }

    private boolean isOwnNode(final int id, final String name, final long ipHigh, final long ipLow) {
        return node.isEmpty()
                ? address != null && address.high() == ipHigh && address.low() == ipLow
                : node.equals(name) || node.equals(Integer.toUnsignedString(id));
    }

    /**
     * Returns whether the entry just applied calls for a leadership transfer: this member's node is in maintenance, and
     * the entry is a command to put it there or takes a new stop lock.
     */
    public boolean shouldTransfer(final Engine engine, final DirectBuffer buffer, final int offset, final int length) {
        final int template = isNodeUnknown() ? 0 : Engine.templateId(buffer, offset, length);
        if (template == CheckStopDecoder.TEMPLATE_ID) {
            return isNewHold(engine, buffer, offset, length);
        } else if (template != MaintenanceDecoder.TEMPLATE_ID) {
            return false;
        }
        header.wrap(buffer, offset);
        if (header.blockLength() < MIN_BLOCK_LENGTH) {
            return false;
        }
        maintenance.wrapAndApplyHeader(buffer, offset, header);
        final int named = (int) maintenance.node();
        return maintenance.on() == BooleanType.TRUE
                && engine.isInMaintenance(
                        (id, name, ipHigh, ipLow) -> id == named && isOwnNode(id, name, ipHigh, ipLow));
    }

    /**
     * Returns whether a {@code CheckStop} command takes a stop lock for a new owner, and this member's node is now in
     * maintenance. Remembers the owner, so that its periodic renewals return false.
     */
    private boolean isNewHold(final Engine engine, final DirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset);
        if (header.blockLength() < MIN_STOP_BLOCK_LENGTH
                || length < MessageHeaderDecoder.ENCODED_LENGTH + MIN_STOP_BLOCK_LENGTH) {
            return false;
        }
        stop.wrapAndApplyHeader(buffer, offset, header);
        if (stop.modeRaw() == StopMode.CHECK.value()) {
            return false;
        }
        final boolean isHeld = stop.modeRaw() == StopMode.HOLD.value() && isInMaintenance(engine);
        final boolean isNew = isHeld && stop.owner() != yieldedToOwner;
        yieldedToOwner = isHeld ? stop.owner() : 0;
        return isNew;
    }

    /**
     * Returns whether this newly elected leader should transfer leadership: its node is in maintenance, but was not
     * when it last became the leader. Call once per election won, because it records the maintenance state.
     */
    public boolean shouldTransfer(final Engine engine) {
        if (!engine.isStarted()) {
            return false;
        }
        final boolean isInMaintenance = isInMaintenance(engine);
        final boolean wantsTo = isInMaintenance && !hasYielded;
        hasYielded = isInMaintenance;
        yieldedToOwner = isInMaintenance ? yieldedToOwner : 0;
        return wantsTo;
    }

    /** Returns whether this member's node is in maintenance. Scans all nodes. */
    public boolean isInMaintenance(final Engine engine) {
        return engine.isInMaintenance(this::isOwnNode);
    }
}
