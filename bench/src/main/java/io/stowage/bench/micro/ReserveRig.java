package io.stowage.bench.micro;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Grants;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import org.agrona.DirectBuffer;

/**
 * Drives reservations through an in-process engine with a half-full cluster, from encoding the request to decoding the
 * chunk ids. Any refusal throws. It does not allocate after construction.
 */
final class ReserveRig implements ReplySink, AutoCloseable {
    private static final double FILL_SHARE = 0.5;
    private static final long EXTENT_BYTES = 256L << 20;

    private final LocalEngine local;
    private final Sender em;
    private final Grants grants;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReserveForAllocationReplyDecoder reserved = new ReserveForAllocationReplyDecoder();
    private final CommandReplyDecoder freed = new CommandReplyDecoder();

    /**
     * Starts an engine with a half-full cluster. The caller may have at most {@code maxExtents} extents reserved at a
     * time.
     */
    ReserveRig(final int chunks, final int maxExtents) {
        final FleetShape shape = new FleetShape(chunks);
        local = BenchFleet.start(shape.limits());
        final BenchFleet fleet = new BenchFleet(local);
        fleet.build(shape, FILL_SHARE);
        em = fleet.as(BenchFleet.MEASURED_EM);
        grants = new Grants(maxExtents);
    }

    /** Reserves extents in one request, and records the grants. */
    void reserve(final int extents) {
        local.submit(Grants.encodeReserve(local.allocation(em, 1), extents, EXTENT_BYTES), this);
    }

    /** Frees the oldest extents in one request. */
    void free(final int extents) {
        local.submit(grants.encodeFree(local.free(em, false, 1, BenchFleet.THICK, EXTENT_BYTES), extents), this);
    }

    /** Checks the engine's totals by recomputing them. */
    void verify() {
        local.engine().verify();
    }

    int outstanding() {
        return grants.extents();
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer reply, final int offset, final int length) {
        header.wrap(reply, offset);
        if (header.templateId() == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            reserved.wrapAndApplyHeader(reply, offset, header);
            final ResultCode result = reserved.header().result();
            if (reserved.header().correlationId() != local.correlationId() || !grants.add(reserved)) {
                throw new IllegalStateException("a reservation was answered " + result);
            }
        } else {
            freed.wrapAndApplyHeader(reply, offset, header);
            if (freed.header().result() != ResultCode.OK) {
                throw new IllegalStateException("command was answered "
                        + freed.header().result() + " / " + freed.header().reason());
            }
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer event, final int offset, final int length) {}

    @Override
    public void close() {
        local.close();
    }
}
