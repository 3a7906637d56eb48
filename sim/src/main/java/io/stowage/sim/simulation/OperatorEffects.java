package io.stowage.sim.simulation;

import io.stowage.codecs.CompleteRemovalDecoder;
import io.stowage.codecs.DeclareLostDecoder;
import io.stowage.codecs.IsolateDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MoveChunkDecoder;
import io.stowage.codecs.MoveNodeDecoder;
import io.stowage.codecs.RemoveChunkDecoder;
import io.stowage.codecs.RemoveEmDecoder;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.codecs.SetPoolConfigDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tracks the operator commands that the engine accepted: counts them in the simulation's fault statistics, and makes
 * the fencing check forget removed chunks and extent managers.
 */
public final class OperatorEffects {
    public static final String CHUNK_REMOVED = "chunk removed";
    public static final String CHUNK_DRAIN_STARTED = "chunk removal begun";
    public static final String CHUNK_MOVED = "chunk moved to a pool";
    public static final String NODE_MOVED = "node moved";
    public static final String MAINTENANCE = "maintenance";
    public static final String ISOLATION = "isolation";
    public static final String DECLARED_LOST = "chunk declared lost";
    public static final String CONFIG_CHANGED = "configuration changed";
    public static final String LICENCE_CHANGED = "licence changed";
    public static final String MEMBERS_MOVED = "member list changed";
    public static final String EM_REMOVED = "extent manager removed";

    private final World world;
    private final FenceCheck fences;

    public OperatorEffects(final World world, final FenceCheck fences) {
        this.world = world;
        this.fences = fences;
    }

    public void onApplied(final byte[] frame, final byte[] reply) {
        if (!FrameFields.isOk(reply)) {
            return;
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        switch (FrameFields.templateId(frame)) {
            case RemoveChunkDecoder.TEMPLATE_ID -> world.faults.add(CHUNK_DRAIN_STARTED);
            case MoveChunkDecoder.TEMPLATE_ID -> world.faults.add(CHUNK_MOVED);
            case MoveNodeDecoder.TEMPLATE_ID -> world.faults.add(NODE_MOVED);
            case MaintenanceDecoder.TEMPLATE_ID -> world.faults.add(MAINTENANCE);
            case IsolateDecoder.TEMPLATE_ID -> world.faults.add(ISOLATION);
            case DeclareLostDecoder.TEMPLATE_ID -> world.faults.add(DECLARED_LOST);
            case SetConfigDecoder.TEMPLATE_ID, SetPoolConfigDecoder.TEMPLATE_ID, ResetPoolConfigDecoder.TEMPLATE_ID ->
                world.faults.add(CONFIG_CHANGED);
            case SetMemberListDecoder.TEMPLATE_ID -> world.faults.add(MEMBERS_MOVED);
            case SetLicenceDecoder.TEMPLATE_ID -> world.faults.add(LICENCE_CHANGED);
            case CompleteRemovalDecoder.TEMPLATE_ID -> {
                world.faults.add(CHUNK_REMOVED);
                final CompleteRemovalDecoder removal = new CompleteRemovalDecoder();
                fences.forget(Role.CHUNK, (int)
                        removal.wrapAndApplyHeader(buffer, 0, header).chunk());
            }
            case RemoveEmDecoder.TEMPLATE_ID -> {
                world.faults.add(EM_REMOVED);
                final RemoveEmDecoder removal = new RemoveEmDecoder();
                fences.forget(Role.EXTENT_MANAGER, (int)
                        removal.wrapAndApplyHeader(buffer, 0, header).em());
            }
            default -> {}
        }
    }
}
