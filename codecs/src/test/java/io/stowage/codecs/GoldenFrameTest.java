package io.stowage.codecs;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.SpaceClasses;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests wire compatibility with a recorded frame of schema version 1, which must always remain readable. */
class GoldenFrameTest {
    @Test
    void shouldReadAndWriteAReservationOfVersionOne() throws IOException {
        final UnsafeBuffer golden = golden("reserve-for-allocation.hex");
        final ReserveForAllocationDecoder decoder =
                new ReserveForAllocationDecoder().wrapAndApplyHeader(golden, 0, new MessageHeaderDecoder());
        assertThat(decoder.header().correlationId()).isEqualTo(77);
        assertThat(decoder.header().role()).isEqualTo(Role.EXTENT_MANAGER);
        assertThat(decoder.version()).isEqualTo(5);
        final ReserveForAllocationDecoder.ItemsDecoder item = decoder.items().next();
        assertThat(item.extents()).isEqualTo(2);
        assertThat(item.replicas()).isEqualTo((short) 3);
        assertThat(item.provision()).isEqualTo(Provision.THIN);
        assertThat(item.exclude().next().chunk()).isEqualTo(9);
        assertThat(item.existing().count()).isZero();

        final UnsafeBuffer written = new UnsafeBuffer(new byte[2 * golden.capacity()]);
        assertThat(hex(asOfVersionOne(written, write(written)))).isEqualTo(hex(golden));
    }

    /**
     * Converts a current frame to schema version 1 by resetting the version and removing the fields appended to its
     * item.
     */
    private static UnsafeBuffer asOfVersionOne(final UnsafeBuffer frame, final int length) {
        final int group = MessageHeaderEncoder.ENCODED_LENGTH + ReserveForAllocationEncoder.BLOCK_LENGTH;
        final int itemLength = ReserveForAllocationEncoder.ItemsEncoder.localNodeEncodingOffset();
        final int added = ReserveForAllocationEncoder.ItemsEncoder.sbeBlockLength() - itemLength;
        final int itemEnd = group + GroupSizeEncodingEncoder.ENCODED_LENGTH + itemLength;
        final UnsafeBuffer old = new UnsafeBuffer(new byte[length - added]);
        old.putBytes(0, frame, 0, itemEnd);
        old.putBytes(itemEnd, frame, itemEnd + added, old.capacity() - itemEnd);
        new MessageHeaderEncoder().wrap(old, 0).version(1);
        new GroupSizeEncodingEncoder().wrap(old, group).blockLength(itemLength);
        return old;
    }

    private static int write(final UnsafeBuffer buffer) {
        final ReserveForAllocationWriter writer = new ReserveForAllocationWriter();
        writer.wrap(buffer, 5)
                .clusterHigh(1)
                .clusterLow(2)
                .correlationId(77)
                .incarnation(3)
                .sender(4)
                .role(Role.EXTENT_MANAGER);
        writer.item(SpaceClasses.of(Tier.CAPACITY, Provision.THIN, Priority.NORMAL))
                .extents(2)
                .replicas((short) 3);
        writer.exclude(9);
        return MessageHeaderEncoder.ENCODED_LENGTH + writer.encodedLength();
    }

    private static UnsafeBuffer golden(final String name) throws IOException {
        try (InputStream in = GoldenFrameTest.class.getResourceAsStream("/golden/v1/" + name)) {
            final String text = new String(in.readAllBytes(), StandardCharsets.US_ASCII).replaceAll("\\s", "");
            return new UnsafeBuffer(HexFormat.of().parseHex(text));
        }
    }

    private static String hex(final UnsafeBuffer buffer) {
        return HexFormat.of().formatHex(buffer.byteArray());
    }
}
