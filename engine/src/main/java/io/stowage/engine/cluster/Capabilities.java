package io.stowage.engine.cluster;

import io.stowage.codecs.CapabilityEnabledEncoder;
import io.stowage.codecs.ChunkCapabilitiesEnabledEncoder;
import io.stowage.codecs.HoldCapabilityDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;

/**
 * Permanently enables each capability that all chunks support, and likewise for extent managers. Clients that lack it
 * are refused from then on. An operator can hold a capability back before it is enabled.
 *
 * <p>Nothing is enabled until the topology is stable, because the first clients of a starting or upgrading cluster are
 * not representative.
 */
public final class Capabilities {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final Replies replies;
    private final HoldCapabilityDecoder hold = new HoldCapabilityDecoder();
    private final CapabilityEnabledEncoder enabled = new CapabilityEnabledEncoder();
    private final ChunkCapabilitiesEnabledEncoder chunksEnabled = new ChunkCapabilitiesEnabledEncoder();

    public Capabilities(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        ems = tables.ems;
        this.replies = replies;
    }

    /**
     * Handles an operator's command to block or unblock the automatic enabling of some capabilities. Refuses to block
     * one that is already enabled.
     */
    public void hold(final CommandContext command) {
        hold.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final boolean ofManagers = CommandContext.isTrue(hold.ofExtentManagers());
        final boolean isHeld = CommandContext.isTrue(hold.on());
        final long bits = hold.capabilities();
        final long inUse = bits & (ofManagers ? cluster.enabledEmCapabilities() : cluster.enabledCapabilities());
        if (bits == 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.EMPTY, 1, 0);
        } else if (isHeld && inUse != 0) {
            replies.send(command, ResultCode.CONFLICT, Reason.CAPABILITY_IN_USE, 0, inUse);
        } else {
            final long held = cluster.heldCapabilities(ofManagers);
            cluster.hold(isHeld ? held | bits : held & ~bits, ofManagers);
            replies.send(command, ResultCode.OK);
        }
    }

    /**
     * Enables the capabilities that all clients of a role now support, if the topology is stable and no operator has
     * blocked them.
     */
    public void onTick(final CommandContext command) {
        if (!cluster.isTopologyStable(command.timestampMs(), config)) {
            return;
        }
        long ofChunks = chunks.count() == 0 ? 0 : -1;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            ofChunks &= chunks.isUsed(chunk) ? chunks.capabilities(chunk) : -1;
        }
        enable(command, ofChunks, cluster.enabledCapabilities(), false);
        long ofManagers = ems.count() == 0 ? 0 : -1;
        for (int em = 0; em < ems.highWater(); em++) {
            ofManagers &= ems.isUsed(em) ? ems.capabilities(em) : -1;
        }
        enable(command, ofManagers, cluster.enabledEmCapabilities(), true);
    }

    /**
     * Clears the capabilities of all chunks and extent managers when leaving feature level 1, where they had no effect.
     * Running clients will report them again.
     */
    public void clearReported() {
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk)) {
                chunks.capabilities(chunk, 0);
            }
        }
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                ems.capabilities(em, 0);
            }
        }
    }

    private void enable(final CommandContext command, final long common, final long before, final boolean ofManagers) {
        final long now = before | (common & ~cluster.heldCapabilities(ofManagers));
        if (now != before) {
            cluster.enable(now, ofManagers);
            enabled.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                    .position(command.position())
                    .capabilities(now);
            replies.announce(command, ofManagers ? Role.EXTENT_MANAGER : Role.CHUNK, enabled.encodedLength());
            if (!ofManagers && cluster.level() >= FeatureLevel.V0_4) {
                chunksEnabled
                        .wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                        .position(command.position())
                        .capabilities(now);
                replies.announce(command, Role.EXTENT_MANAGER, chunksEnabled.encodedLength());
            }
        }
    }
}
