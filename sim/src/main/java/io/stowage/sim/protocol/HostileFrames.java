package io.stowage.sim.protocol;

import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.FreeForAllocationEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.SpaceDeltaEncoder;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.sim.simulation.World;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Builds invalid commands. Each has one random defect and is otherwise well-formed. */
final class HostileFrames {
    /** A space report version so high that no extent manager has reached it, so it is never refused as outdated. */
    private static final long FAR_VERSION = 1L << 40;

    private static final long ABSURD_BYTES = 1L << 60;
    private static final int NO_SUCH_ENUM = 7;
    private static final long TIB = 1L << 40;
    private static final int THICK = SpaceClasses.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final int THIN = SpaceClasses.of(Tier.CAPACITY, Provision.THIN, Priority.NORMAL);

    private final World world;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4_096]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();

    HostileFrames(final World world) {
        this.world = world;
    }

    byte[] reservation(final int em, final long incarnation) {
        final ReserveForAllocationWriter writer = new ReserveForAllocationWriter();
        final int fault = world.below(8);
        final long version = fault == 0 ? -world.below(5) : FAR_VERSION;
        fillHeader(writer.wrap(buffer, version), Role.EXTENT_MANAGER, em, incarnation);
        writer.item(THICK)
                .extents(fault == 1 ? 0xFFFF_FFF0L : 1)
                .segmentBytes(fault == 2 ? ABSURD_BYTES : fault == 3 ? -1 : 0)
                .pool(fault == 4 ? 77 : 0)
                .replicas((short) (fault == 5 ? 40 : 3))
                .ecData((short) (fault == 6 ? 20 : 0))
                .ecParity((short) (fault == 6 ? 20 : 0));
        if (fault == 7) {
            buffer.putByte(writer.itemOffset() + ReserveForAllocationEncoder.ItemsEncoder.tierEncodingOffset(), (byte)
                    NO_SUCH_ENUM);
        }
        return frame(writer.encodedLength());
    }

    byte[] reposition(final int em, final long incarnation, final int chunk) {
        final ReserveForRepositionWriter writer = new ReserveForRepositionWriter();
        final int fault = world.below(5);
        final long version = fault == 0 ? -1 : FAR_VERSION;
        fillHeader(writer.wrap(buffer, version, RepositionKind.MIGRATE), Role.EXTENT_MANAGER, em, incarnation);
        writer.item(THIN, fault == 2 ? 60_000 : chunk)
                .segmentBytes(fault == 1 ? ABSURD_BYTES : 0)
                .replicas((short) (fault == 3 ? 0 : 3))
                .redundancyLeft((short) 1);
        if (fault == 4) {
            writer.source(60_000);
        }
        return frame(writer.encodedLength());
    }

    byte[] delta(final int em, final long incarnation, final int chunk) {
        final SpaceRowsWriter writer = new SpaceRowsWriter();
        final int fault = world.below(7);
        fillHeader(writer.wrap(buffer, true, fault == 0 ? 0 : FAR_VERSION), Role.EXTENT_MANAGER, em, incarnation);
        writer.row(
                fault == 4 ? 60_000 : chunk,
                THIN,
                fault == 5 ? Integer.MIN_VALUE : fault == 2 ? 1 : -1,
                fault == 1 ? Long.MIN_VALUE : fault == 2 ? TIB : -64 * TIB,
                fault == 3 ? -1 : 0,
                fault == 3 ? -TIB : 0);
        if (fault == 6) {
            buffer.putByte(
                    writer.rowOffset() + SpaceDeltaEncoder.RowsEncoder.priorityEncodingOffset(), (byte) NO_SUCH_ENUM);
        }
        return frame(writer.encodedLength());
    }

    byte[] release(final int em, final long incarnation, final int chunk) {
        final FreeWriter writer = new FreeWriter();
        final int fault = world.below(4);
        final long segmentBytes = fault == 1 ? -1 : fault == 2 ? ABSURD_BYTES : TIB;
        fillHeader(
                writer.wrap(buffer, false, fault == 0 ? -1 : FAR_VERSION, THICK, segmentBytes),
                Role.EXTENT_MANAGER,
                em,
                incarnation);
        writer.chunk(chunk);
        return frame(writer.encodedLength());
    }

    /** Returns a {@code ReportSpaceEnd} for a report that was never begun. */
    byte[] report(final int em, final long incarnation) {
        final ReportSpaceEndEncoder encoder = new ReportSpaceEndEncoder();
        clear();
        fillHeader(Blank.message(encoder, buffer, messageHeader).header(), Role.EXTENT_MANAGER, em, incarnation);
        encoder.version(FAR_VERSION + world.below(9)).checksum(0).rowCount(0);
        return frame(encoder.encodedLength());
    }

    byte[] keepAlive(final int chunk, final long incarnation) {
        final KeepAliveWriter writer = new KeepAliveWriter();
        final int fault = world.below(7);
        fillHeader(
                writer.wrap(buffer, fault == 1 ? 60_000 : chunk, fault == 2 ? Long.MAX_VALUE : -1)
                        .header(),
                Role.CHUNK,
                chunk,
                fault == 0 ? 0 : incarnation);
        writer.tier(Tier.CAPACITY, fault == 3 ? ABSURD_BYTES : TIB)
                .failed(fault == 4 ? 2 * TIB : 0)
                .thinUsedNormal(fault == 5 ? TIB : 0)
                .thinUsedPrioritized(fault == 5 ? 1 : 0);
        writer.tier(fault == 6 ? Tier.CAPACITY : Tier.PERFORMANCE, TIB);
        return frame(writer.encodedLength());
    }

    byte[] setting() {
        final SetConfigEncoder encoder = new SetConfigEncoder();
        clear();
        fillHeader(Blank.message(encoder, buffer, messageHeader).header(), Role.OPERATOR, 0, 0);
        encoder.value(world.chance(500) ? -1 : Long.MAX_VALUE).key(ConfigKey.HEADROOM_NEW_PPM);
        return frame(encoder.encodedLength());
    }

    byte[] spreadReport(final int em, final long incarnation) {
        final ReportSpreadEncoder encoder = new ReportSpreadEncoder();
        final int fault = world.below(5);
        clear();
        fillHeader(Blank.message(encoder, buffer, messageHeader).header(), Role.EXTENT_MANAGER, em, incarnation);
        encoder.safetyVersion(fault == 0 ? 0 : fault == 1 ? FAR_VERSION : 1)
                .rowsCount(1)
                .next()
                .pool(fault == 2 ? 77 : 0)
                .tier(fault == 3 ? Tier.NULL_VAL : Tier.CAPACITY);
        encoder.checksCount(1).next().check((short) (fault == 4 ? Byte.SIZE : 0));
        return frame(encoder.encodedLength());
    }

    byte[] stopCheck() {
        final CheckStopEncoder encoder = new CheckStopEncoder();
        final int fault = world.below(8);
        clear();
        fillHeader(
                Blank.message(encoder, buffer, messageHeader).header(), fault == 0 ? Role.CHUNK : Role.OPERATOR, 0, 0);
        encoder.owner(fault == 1 ? 0 : 1)
                .durationMs(fault == 2 ? -1 : fault == 3 ? Long.MAX_VALUE : 1_000)
                .domain(fault == 4 ? 60_000 : 0)
                .mode(fault == 5 ? StopMode.NULL_VAL : StopMode.HOLD)
                .holder(fault == 6 ? "\n" : "operator");
        encoder.nodesCount(1).next().node(fault == 7 ? 60_000 : 1);
        return frame(encoder.encodedLength());
    }

    /** Returns a frame that is truncated, has wrong length fields, or has an unknown template or schema ID. */
    byte[] malformed(final int em, final long incarnation) {
        final byte[] whole = release(em, incarnation, 1);
        final UnsafeBuffer frame = new UnsafeBuffer(whole);
        switch (world.below(5)) {
            case 0 -> {
                return Arrays.copyOf(whole, world.below(whole.length));
            }
            case 1 -> frame.putShort(MessageHeaderEncoder.templateIdEncodingOffset(), (short) 999);
            case 2 -> frame.putShort(MessageHeaderEncoder.schemaIdEncodingOffset(), (short) 4);
            case 3 -> frame.putShort(MessageHeaderEncoder.blockLengthEncodingOffset(), (short) world.below(30));
            default ->
                frame.putShort(
                        MessageHeaderEncoder.ENCODED_LENGTH + FreeForAllocationEncoder.BLOCK_LENGTH + Short.BYTES,
                        (short) (2 + world.below(60_000)));
        }
        return whole;
    }

    private void clear() {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
    }

    private static void fillHeader(
            final CommandHeaderEncoder header, final Role role, final int sender, final long incarnation) {
        header.clusterHigh(World.CLUSTER_HIGH)
                .clusterLow(World.CLUSTER_LOW)
                .correlationId(0)
                .incarnation(incarnation)
                .sender(sender)
                .role(role);
    }

    private byte[] frame(final int encodedLength) {
        final byte[] frame = new byte[MessageHeaderEncoder.ENCODED_LENGTH + encodedLength];
        buffer.getBytes(0, frame);
        return frame;
    }
}
