package io.stowage.client.chunk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DiskFault;
import io.stowage.codecs.DiskGoneEncoder;
import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RegisterNodeEncoder;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.MountedFileSystem;
import io.stowage.codecs.wire.RegistrationWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a chunk's messages into a reused buffer. Each encoding method returns the length of the frame, which starts
 * at offset 0.
 */
final class ChunkFrames {
    /** What is known about a disk without an id. */
    enum Emptiness {
        NOT_EMPTY,
        MAYBE_EMPTY,
        EMPTY
    }

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);
    private final RegistrationWriter registrations = new RegistrationWriter();
    private final KeepAliveWriter keepAlive = new KeepAliveWriter();
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final FindPeersEncoder find = new FindPeersEncoder();
    private MountedFileSystem fileSystem = MountedFileSystem.UNKNOWN;

    /** Sets the file system of the chunk's directory. */
    void fileSystem(final MountedFileSystem found) {
        fileSystem = found;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int registerNode(final CommandIdentity identity, final long correlationId, final ChunkRegistration registration) {
        final RegisterNodeEncoder node = registrations.node(
                buffer,
                IpAddresses.parse(registration.ip()),
                registration.nodeName(),
                registration.zone(),
                registration.rack(),
                registration.brick());
        identity.writeTo(node.header(), correlationId);
        return MessageHeaderEncoder.ENCODED_LENGTH + node.encodedLength();
    }

    int registerChunk(
            final CommandIdentity identity,
            final long correlationId,
            final ChunkRegistration registration,
            final boolean keepsId,
            final Safeguard storedId,
            final Emptiness emptiness) {
        final RegisterChunkEncoder chunk = registrations
                .chunk(buffer, IpAddresses.parse(registration.ip()), registration.port(), registration.pool())
                .capabilities(registration.capabilities())
                .rawCapacityBytes(registration.rawCapacityBytes())
                .keepsId(keepsId ? BooleanType.TRUE : BooleanType.FALSE)
                .storedId(keepsId ? Safeguard.PRESENT : storedId)
                .emptyDisk(emptiness == Emptiness.NOT_EMPTY ? BooleanType.FALSE : BooleanType.TRUE)
                .maybeEmpty(emptiness == Emptiness.MAYBE_EMPTY ? BooleanType.TRUE : BooleanType.FALSE);
        identity.writeTo(chunk.header(), correlationId);
        return MessageHeaderEncoder.ENCODED_LENGTH + chunk.encodedLength();
    }

    int findPeers(final CommandIdentity identity, final long correlationId) {
        Blank.message(find, buffer, messageHeader);
        identity.writeTo(find.header(), correlationId);
        return MessageHeaderEncoder.ENCODED_LENGTH
                + find.chunk(identity.sender()).encodedLength();
    }

    /** Encodes the report of a fault, or of a missing disk if {@code fault} is null. */
    int diskGone(
            final CommandIdentity identity,
            final ChunkRegistration registration,
            final @Nullable DiskFault fault,
            final String text) {
        final DiskGoneEncoder gone = Blank.message(new DiskGoneEncoder(), buffer, messageHeader);
        if (fault == null) {
            gone.port(registration.port());
        } else {
            gone.port(0).faultPort(registration.port()).fault(fault);
        }
        identity.writeTo(gone.header(), identity.nextCorrelationId());
        final IpAddresses.Words ip = IpAddresses.parse(registration.ip());
        gone.ip().high(ip.high()).low(ip.low());
        // Truncates the text at a character boundary.
        final ByteBuffer bytes = ByteBuffer.allocate(DiskGoneEncoder.textLength());
        UTF_8.newEncoder().encode(CharBuffer.wrap(text), bytes, true);
        return MessageHeaderEncoder.ENCODED_LENGTH
                + gone.putText(bytes.array(), 0).encodedLength();
    }

    int keepAlive(
            final CommandIdentity identity,
            final long correlationId,
            final int chunk,
            final long capabilities,
            final long bootId,
            final ChunkMeasurement measured) {
        final KeepAliveEncoder figures = keepAlive.wrap(buffer, chunk, measured.fence());
        identity.writeTo(figures.header(), correlationId);
        figures.capabilities(capabilities)
                .bootId(bootId)
                .readIops(measured.readIops())
                .writeIops(measured.writeIops())
                .readBytesPerSecond(measured.readBytesPerSecond())
                .writeBytesPerSecond(measured.writeBytesPerSecond())
                .loadMeasured(measured.isLoadMeasured() ? BooleanType.TRUE : BooleanType.FALSE)
                .runningRecovers(measured.runningRecovers())
                .runningMigrates(measured.runningMigrates())
                .runningSinks(measured.runningSinks())
                .runningElevates(measured.runningElevates())
                .warning(measured.hasWarning() ? BooleanType.TRUE : BooleanType.FALSE);
        measured.diskFigures().writeTo(figures);
        measured.fileSystemFigures().writeTo(figures, fileSystem, measured.offeredBytes());
        encodeTier(measured, Tier.CAPACITY);
        encodeTier(measured, Tier.PERFORMANCE);
        // 80 peers fit an MTU of 1,280. The server keeps 16, and the chunk's own ID, which stands for its link.
        for (int i = 0; i < measured.peerCount(); i++) {
            if (i >= 80 && measured.peer(i) != chunk) {
                continue;
            }
            keepAlive
                    .peer(measured.peer(i))
                    .roundTripMicros(measured.peerRoundTripMicros(i))
                    .lossPerMille(measured.peerLossPerMille(i));
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + keepAlive.encodedLength();
    }

    private void encodeTier(final ChunkMeasurement measured, final Tier tier) {
        if (measured.offers(tier)) {
            keepAlive
                    .tier(tier, measured.totalBytes(tier))
                    .failed(measured.failedBytes(tier))
                    .thinUsedNormal(measured.thinUsedNormalBytes(tier))
                    .thinUsedPrioritized(measured.thinUsedPrioritizedBytes(tier));
        }
    }
}
