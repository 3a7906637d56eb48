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
 * Tells when a leader must let another member lead because the node on which it stands is in maintenance: when an operator or a hold puts the
 * node into it, and when the member is elected meanwhile; this only once, for else members that all stand on such nodes would pass
 * the leadership round for ever. Belongs to the service's thread of the moment.
 */
public final class MaintenanceWatch {
    private static final int LEAST_BLOCK_LENGTH = FirstBlock.length(MaintenanceDecoder.class);

    private final String node;
    private final IpAddresses.@Nullable Words address;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MaintenanceDecoder maintenance = new MaintenanceDecoder();
    private final CheckStopDecoder stop = new CheckStopDecoder();
    private boolean hasYielded;

    /** The owner of the stop lock whose hold this member has already reacted to; 0: none. */
    private long yieldedToOwner;

    /**
     * Of one member, however often it joins.
     *
     * @param node name or id of the node on which it stands; empty: the one whose data IP is the member's address.
     * @param own  address of the member. What all machines call their own tells none from another, and nothing is watched by it.
     */
    public MaintenanceWatch(final String node, final @Nullable InetAddress own) {
        this.node = node;
        this.address = own == null || own.isLoopbackAddress() || own.isAnyLocalAddress()
                ? null
                : IpAddresses.parse(own.getHostAddress());
    }

    private boolean isBlind() {
        return node.isEmpty() && address == null;
    }

    private boolean isOwn(final int id, final String name, final long ipHigh, final long ipLow) {
        return node.isEmpty()
                ? address != null && address.high() == ipHigh && address.low() == ipLow
                : node.equals(name) || node.equals(Integer.toUnsignedString(id));
    }

    /** Whether an entry that was applied a moment ago has put this member's node into maintenance. */
    public boolean wantsToYield(final Engine engine, final DirectBuffer buffer, final int offset, final int length) {
        final int template = isBlind() ? 0 : Engine.templateId(buffer, offset, length);
        if (template == CheckStopDecoder.TEMPLATE_ID) {
            return isNewHold(engine, buffer, offset, length);
        } else if (template != MaintenanceDecoder.TEMPLATE_ID) {
            return false;
        }
        header.wrap(buffer, offset);
        if (header.blockLength() < LEAST_BLOCK_LENGTH) {
            return false;
        }
        maintenance.wrapAndApplyHeader(buffer, offset, header);
        final int named = (int) maintenance.node();
        return maintenance.on() == BooleanType.TRUE
                && engine.isInMaintenance((id, name, ipHigh, ipLow) -> id == named && isOwn(id, name, ipHigh, ipLow));
    }

    /** A hold is repeated every few seconds to renew it, and only its first entry counts. */
    private boolean isNewHold(final Engine engine, final DirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset);
        if (header.blockLength() < CheckStopDecoder.BLOCK_LENGTH
                || length < MessageHeaderDecoder.ENCODED_LENGTH + CheckStopDecoder.BLOCK_LENGTH) {
            return false;
        }
        stop.wrapAndApplyHeader(buffer, offset, header);
        if (stop.modeRaw() == StopMode.CHECK.value()) {
            return false;
        }
        final boolean isHeld = stop.modeRaw() == StopMode.HOLD.value() && isOn(engine);
        final boolean isNew = isHeld && stop.owner() != yieldedToOwner;
        yieldedToOwner = isHeld ? stop.owner() : 0;
        return isNew;
    }

    /** Whether this member, which was elected a moment ago, should not be the leader. */
    public boolean wantsToYield(final Engine engine) {
        if (!engine.isStarted()) {
            return false;
        }
        final boolean isOn = isOn(engine);
        final boolean wantsTo = isOn && !hasYielded;
        hasYielded = isOn;
        yieldedToOwner = isOn ? yieldedToOwner : 0;
        return wantsTo;
    }

    /** Whether this member's node is in maintenance. Looks at all nodes. */
    public boolean isOn(final Engine engine) {
        return engine.isInMaintenance(this::isOwn);
    }
}
