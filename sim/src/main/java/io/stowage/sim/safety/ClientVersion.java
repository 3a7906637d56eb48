package io.stowage.sim.safety;

import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.engine.Engine;
import io.stowage.sim.simulation.World;
import java.util.Collection;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The SDK version of a simulated extent manager, which determines what it reports about the redundancy of its data. An
 * older client is simulated by disabling placement policies and filtering its outgoing frames.
 */
enum ClientVersion {
    /** The current SDK, which reports how many failures its extents can survive. */
    CURRENT,
    /** Reports the number of stale segments in each heartbeat. */
    STALE_COUNTS,
    /** Reports only whether there are stale segments. */
    RECOVER_FLAG,
    /** Reports only its queued rebuilds, and takes no part in balance. */
    OLDEST;

    static ClientVersion any(final World world) {
        return world.chance(820) ? CURRENT : values()[1 + world.below(3)];
    }

    FrameSink filter(final FrameSink sink, final Collection<ExtentRecord> table) {
        return this == CURRENT
                ? sink
                : new FrameSink() {
                    @Override
                    public long offer(final DirectBuffer buffer, final int offset, final int length) {
                        final int templateId = Engine.templateId(buffer, offset, length);
                        if (templateId == EmHeartbeatEncoder.TEMPLATE_ID) {
                            downgrade(
                                    new EmHeartbeatEncoder()
                                            .wrap(
                                                    new UnsafeBuffer(buffer, offset, length),
                                                    MessageHeaderEncoder.ENCODED_LENGTH),
                                    table);
                        }
                        return templateId == ReportSpreadDecoder.TEMPLATE_ID ? 1 : sink.offer(buffer, offset, length);
                    }

                    @Override
                    public int maxFrameLength() {
                        return sink.maxFrameLength();
                    }
                };
    }

    private void downgrade(final EmHeartbeatEncoder heartbeat, final Collection<ExtentRecord> table) {
        final long stale =
                table.stream().mapToLong(each -> Long.bitCount(each.stale())).sum();
        heartbeat.reportsSpread(BooleanType.FALSE).staleSegments(this == STALE_COUNTS ? stale : 0);
        if (this == RECOVER_FLAG && stale > 0) {
            heartbeat.needsRecover(BooleanType.TRUE);
        }
    }
}
