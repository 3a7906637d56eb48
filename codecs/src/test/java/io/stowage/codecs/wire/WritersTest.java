package io.stowage.codecs.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the message writers encode the given fields and zero all others, whatever the buffer held before. */
class WritersTest {
    private static final int THIN = SpaceClasses.of(Tier.CAPACITY, Provision.THIN, Priority.PRIORITIZED);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** Returns writers of minimal messages, with an entry in each group. */
    private static Stream<Named<ToIntFunction<UnsafeBuffer>>> messages() {
        return Stream.of(
                Named.of("ReserveForAllocation", buffer -> {
                    final ReserveForAllocationWriter writer = new ReserveForAllocationWriter();
                    writer.wrap(buffer, 5);
                    writer.item(THIN);
                    writer.exclude(7);
                    writer.existing(8);
                    writer.item(THIN);
                    return writer.encodedLength();
                }),
                Named.of("ReserveForReposition", buffer -> {
                    final ReserveForRepositionWriter writer = new ReserveForRepositionWriter();
                    writer.wrap(buffer, 5, RepositionKind.MIGRATE);
                    writer.item(THIN, 3);
                    writer.source(7);
                    writer.exclude(8);
                    writer.item(THIN, 4);
                    return writer.encodedLength();
                }),
                Named.of("FreeForAllocation", buffer -> {
                    final FreeWriter writer = new FreeWriter();
                    writer.wrap(buffer, false, 5, THIN, 6);
                    writer.chunk(7);
                    return writer.encodedLength();
                }),
                Named.of("ReportSpaceRows", buffer -> {
                    final SpaceRowsWriter writer = new SpaceRowsWriter();
                    writer.wrap(buffer, false, 5);
                    writer.row(1, THIN, 2, 3, 4, 5);
                    return writer.encodedLength();
                }),
                Named.of("RemoveExtents", buffer -> segments(buffer, true)),
                Named.of("UpdateProvision", buffer -> segments(buffer, false)),
                Named.of("KeepAlive", buffer -> {
                    final KeepAliveWriter writer = new KeepAliveWriter();
                    writer.wrap(buffer, 3, -1);
                    writer.tier(Tier.PERFORMANCE, 9);
                    writer.peer(4);
                    return writer.encodedLength();
                }),
                Named.of(
                        "RegisterNode",
                        buffer -> new RegistrationWriter()
                                .node(buffer, IpAddresses.parse("10.0.0.1"), "", "", "", "")
                                .encodedLength()),
                Named.of(
                        "RegisterChunk",
                        buffer -> new RegistrationWriter()
                                .chunk(buffer, IpAddresses.parse("10.0.0.1"), 1, "")
                                .encodedLength()));
    }

    private static int segments(final UnsafeBuffer buffer, final boolean isRemoval) {
        final SegmentRowsWriter writer = new SegmentRowsWriter();
        writer.wrap(buffer, isRemoval, 5);
        writer.row(1, THIN, 2, 3);
        return writer.encodedLength();
    }

    @ParameterizedTest
    @MethodSource("messages")
    void shouldOverwriteStaleBufferContents(final ToIntFunction<UnsafeBuffer> message) {
        assertThat(writtenOver(0xFF, message)).isEqualTo(writtenOver(0, message));
    }

    private static byte[] writtenOver(final int fillByte, final ToIntFunction<UnsafeBuffer> message) {
        final byte[] bytes = new byte[1024];
        Arrays.fill(bytes, (byte) fillByte);
        final int length = message.applyAsInt(new UnsafeBuffer(bytes));
        return Arrays.copyOf(bytes, MessageHeaderEncoder.ENCODED_LENGTH + length);
    }

    @Test
    void shouldWriteItemsOfAnAllocationWithTheirChunks() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final ReserveForAllocationWriter writer = new ReserveForAllocationWriter();
        writer.wrap(buffer, 5).correlationId(1);
        writer.item(THIN).extents(2);
        writer.existing(8);
        writer.exclude(7);
        writer.exclude(9);
        writer.item(0).replicas((short) 3);
        final int length = writer.encodedLength();
        writer.header(6).correlationId(2);

        final ReserveForAllocationDecoder decoder =
                new ReserveForAllocationDecoder().wrapAndApplyHeader(buffer, 0, header);
        assertThat(decoder.sbeDecodedLength()).isEqualTo(length).isEqualTo(writer.encodedLength());
        assertThat(decoder.header().correlationId()).isEqualTo(2);
        assertThat(decoder.version()).isEqualTo(6);
        final ReserveForAllocationDecoder.ItemsDecoder items = decoder.items();
        assertThat(items.count()).isEqualTo(2);
        assertThat(items.next().extents()).isEqualTo(2);
        assertThat(items.provision()).isEqualTo(Provision.THIN);
        assertThat(items.priority()).isEqualTo(Priority.PRIORITIZED);
        final List<Long> excluded = new ArrayList<>();
        items.exclude().forEach(each -> excluded.add(each.chunk()));
        assertThat(excluded).containsExactly(7L, 9L);
        assertThat(items.existing().next().chunk()).isEqualTo(8);
        assertThat(items.next().replicas()).isEqualTo((short) 3);
        assertThat(items.extents()).isZero();
        assertThat(items.exclude().count()).isZero();
        assertThat(items.existing().count()).isZero();
    }

    @Test
    void shouldWriteSegmentsOfARepositionWithTheirChunks() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final ReserveForRepositionWriter writer = new ReserveForRepositionWriter();
        writer.wrap(buffer, 5, RepositionKind.MIGRATE);
        writer.item(THIN, 3).preferZone(4);
        writer.exclude(8);
        writer.source(7);
        writer.encodedLength();

        final ReserveForRepositionDecoder decoder =
                new ReserveForRepositionDecoder().wrapAndApplyHeader(buffer, 0, header);
        assertThat(decoder.kind()).isEqualTo(RepositionKind.MIGRATE);
        assertThat(decoder.version()).isEqualTo(5);
        final ReserveForRepositionDecoder.ItemsDecoder item = decoder.items().next();
        assertThat(item.replace()).isEqualTo(3);
        assertThat(item.preferZone()).isEqualTo(4);
        assertThat(item.provision()).isEqualTo(Provision.THIN);
        assertThat(item.sources().next().chunk()).isEqualTo(7);
        assertThat(item.exclude().next().chunk()).isEqualTo(8);
    }

    /** One writer encodes both messages, which works only while they have the same fields. */
    @Test
    void shouldEncodeBothFreeMessagesAlike() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final FreeWriter writer = new FreeWriter();
        writer.wrap(buffer, true, 5, THIN, 6);
        writer.chunk(7);
        final int length = writer.encodedLength();
        final FreeForRepositionDecoder rx = new FreeForRepositionDecoder().wrapAndApplyHeader(buffer, 0, header);
        final String destinations = fields(rx.toString());
        assertThat(rx.sbeDecodedLength()).isEqualTo(length);

        writer.wrap(buffer, false, 5, THIN, 6);
        writer.chunk(7);
        writer.encodedLength();
        final String locations = fields(new FreeForAllocationDecoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .toString());

        assertThat(destinations)
                .isEqualTo(locations)
                .contains("version=5", "segmentBytes=6", "provision=THIN", "priority=PRIORITIZED", "chunk=7");
    }

    @Test
    void shouldEncodeReportAndDeltaRowsAlike() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final SpaceRowsWriter writer = new SpaceRowsWriter();
        writer.wrap(buffer, false, 5);
        assertThat(writer.row(1, THIN, 2, 3, 4, 6)).isEqualTo(ReportChecksum.ofRow(1, THIN, 2, 3, 4, 6));
        final int length = writer.encodedLength();
        final ReportSpaceRowsDecoder rows = new ReportSpaceRowsDecoder().wrapAndApplyHeader(buffer, 0, header);
        assertThat(rows.sbeDecodedLength()).isEqualTo(length);
        final String report =
                fields(rows.toString()).replace("|localBytes=0|prefetchedBytes=0|prefetchedSegments=0", "");
        writer.localBytes(2);
        assertThat(rows.wrapAndApplyHeader(buffer, 0, header).rows().next().localBytes())
                .isEqualTo(2);

        writer.wrap(buffer, true, 5);
        writer.row(1, THIN, 2, 3, 4, 6);
        writer.encodedLength();

        assertThat(fields(new SpaceDeltaDecoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .toString()))
                .isEqualTo(report)
                .contains("bytes=3|rxBytes=6|chunk=1|segments=2|rxSegments=4|", "provision=THIN");
        writer.wrap(buffer, true, 5);
        writer.row(1, THIN, -2, -3, 0, 0);
        writer.encodedLength();
        final SpaceDeltaDecoder.RowsDecoder change = new SpaceDeltaDecoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .rows()
                .next();
        assertThat(change.segments()).isEqualTo(-2);
        assertThat(change.bytes()).isEqualTo(-3);
    }

    @Test
    void shouldWriteAKeepAliveWithoutTiers() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final KeepAliveWriter writer = new KeepAliveWriter();
        writer.wrap(buffer, 3, 11).readIops(12);
        writer.peer(4).lossPerMille(5);
        writer.peer(6);
        writer.encodedLength();

        final KeepAliveDecoder decoder = new KeepAliveDecoder().wrapAndApplyHeader(buffer, 0, header);
        assertThat(decoder.chunk()).isEqualTo(3);
        assertThat(decoder.fence()).isEqualTo(11);
        assertThat(decoder.readIops()).isEqualTo(12);
        assertThat(decoder.tiers().count()).isZero();
        final KeepAliveDecoder.PeersDecoder peers = decoder.peers();
        assertThat(peers.count()).isEqualTo(2);
        assertThat(peers.next().lossPerMille()).isEqualTo(5);
        assertThat(peers.next().chunk()).isEqualTo(6);
        assertThat(peers.lossPerMille()).isZero();
    }

    /** Strips the message name and lengths from a decoder's {@code toString()}, leaving the fields. */
    private static String fields(final String printed) {
        return printed.substring(printed.indexOf("):"));
    }
}
