package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.GroupSizeEncodingDecoder;
import io.stowage.codecs.GroupSizeEncodingEncoder;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RebalanceWindowEncoder;
import io.stowage.codecs.ReportSpaceRowsEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationEncoder;
import io.stowage.codecs.ReserveForRepositionEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.snapshot.SnapshotLayout;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares snapshots of each feature level with golden files, byte by byte. The files of a released level must never
 * change: a difference means that its data directories become unreadable, or that members of different versions
 * diverge.
 *
 * <p>New decisions and row fields belong to the newest level; see {@link FeatureLevel}. Until that level is released,
 * regenerate its files by setting the environment variable {@code WRITE_GOLDEN=yes}.
 */
class SnapshotFormatTest {
    private static final int BYTES_PER_LINE = 32;

    /** A sequence of commands that builds the state for a snapshot. */
    enum History {
        SPACE(FeatureLevel.V0_1) {
            @Override
            void applyTo(final EngineFixture fixture) {
                buildSpaceState(fixture);
            }
        },
        RECOVERY(FeatureLevel.V0_2) {
            @Override
            void applyTo(final EngineFixture fixture) {
                buildRecoveryState(fixture);
            }
        },
        MOVES(FeatureLevel.V0_3) {
            @Override
            void applyTo(final EngineFixture fixture) {
                buildMoveState(fixture);
            }
        };

        private final int minLevel;

        History(final int minLevel) {
            this.minLevel = minLevel;
        }

        abstract void applyTo(EngineFixture fixture);

        /** Returns the golden file for the snapshot format of the given feature level. */
        Path golden(final int level) {
            final String name = this == SPACE ? "snapshot" : name().toLowerCase(Locale.ROOT);
            return Path.of("src/test/resources/io/stowage/engine/golden")
                    .resolve(name + "-v" + SnapshotLayout.format(level) + ".hex");
        }
    }

    private static List<Arguments> histories() {
        return Stream.of(History.values())
                .flatMap(history -> IntStream.rangeClosed(history.minLevel, FeatureLevel.NEWEST)
                        .mapToObj(level -> Arguments.of(history, level)))
                .toList();
    }

    @ParameterizedTest(name = "{0}, level {1}")
    @MethodSource("histories")
    void shouldWriteTheGoldenSnapshots(final History history, final int level) throws IOException {
        try (EngineFixture fixture = fixture(level)) {
            history.applyTo(fixture);
            final byte[] snapshot = takeSnapshot(fixture.engine);
            if (level == FeatureLevel.NEWEST && "yes".equals(System.getenv("WRITE_GOLDEN"))) {
                Files.writeString(history.golden(level), lines(snapshot));
            }

            assertThat(lines(snapshot)).isEqualTo(Files.readString(history.golden(level)));
        }
    }

    @ParameterizedTest(name = "{0}, level {1}")
    @MethodSource("histories")
    void shouldLoadTheGoldenSnapshots(final History history, final int level) throws IOException {
        final byte[] golden =
                HexFormat.of().parseHex(Files.readString(history.golden(level)).replace("\n", ""));
        try (EngineFixture fixture = fixture(level);
                Engine engine = new Engine(Limits.small())) {
            history.applyTo(fixture);

            engine.load(new UnsafeBuffer(golden), 0, golden.length);

            engine.verify();
            assertThat(engine.level()).isEqualTo(level);
            assertThat(engine.stateHash()).isEqualTo(fixture.engine.stateHash());
            assertThat(engine.position()).isEqualTo(fixture.engine.position());
            assertThat(engine.commands()).isEqualTo(fixture.engine.commands());
            assertThat(takeSnapshot(engine)).isEqualTo(golden);
        }
    }

    /** Creates rows in most tables, including freed rows. */
    private static void buildSpaceState(final EngineFixture fixture) {
        for (int number = 1; number <= 4; number++) {
            fixture.healthyChunk(number, 20 * GIB);
        }
        fixture.connectEm(1, 1);
        fixture.connectEm(2, 1);
        fixture.connectEm(3, 1);
        fixture.reserve(1, 1, Provision.THICK, 3, 2);
        fixture.reserve(2, 1, Provision.THIN, 2, 1);
        fixture.report(1, 2, new Row(1, Provision.THICK, 2, 2 * EXTENT), new Row(2, Provision.THICK, 1, EXTENT));
        fixture.reserve(1, 2, Provision.THIN, 1, 1);
        fixture.removeEm(3);
        fixture.tick(1_000);
    }

    /** Creates held slots, slot waiters, quotas, and a node that is isolated for a degraded link. */
    private static void buildRecoveryState(final EngineFixture fixture) {
        fixture.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1);
        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        final int[] chunks = IntStream.rangeClosed(1, 4)
                .map(number -> fixture.healthyChunk(number, 20 * GIB))
                .toArray();
        fixture.connectEm(1, 1);
        fixture.connectEm(2, 1);
        assertThat(recover(fixture, 1, chunks[0])).isEqualTo(ResultCode.OK);
        assertThat(recover(fixture, 2, chunks[0])).isEqualTo(ResultCode.NO_SLOT);
        assertThat(wantSinks(fixture, 1, chunks[1], 9)).isEqualTo(ResultCode.OK);
        assertThat(wantSinks(fixture, 2, chunks[1], 1)).isEqualTo(ResultCode.OK);
        for (final int chunk : chunks) {
            assertThat(findPeers(fixture, chunk)).isEqualTo(ResultCode.OK);
        }
        reportPacketLoss(fixture, chunks[0], chunks[1]);
        reportPacketLoss(fixture, chunks[3], chunks[3]);
        for (int second = 0; second < 40; second++) {
            fixture.tick(1_000);
        }
        assertThat(fixture.status().isolated()).isEqualTo(1);
    }

    /** Creates extent widths, a balance plan and window, a running drain, and a failing disk. */
    private static void buildMoveState(final EngineFixture fixture) {
        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        fixture.setConfig(ConfigKey.DISK_HEALTH_SHARE_PPM, 500_000);
        IntStream.rangeClosed(1, 6).forEach(number -> fixture.healthyChunk(number, 20 * GIB));
        fixture.connectEm(1, 1);
        fixture.reserve(1, 1, Provision.THICK, 3, 8);
        fixture.reserve(1, 2, Provision.THIN, 2, 1);
        fixture.report(1, 2, new Row(1, Provision.THICK, 8, 8 * EXTENT), new Row(2, Provision.THICK, 8, 8 * EXTENT));
        final LocalEngine local = fixture.local;
        final KeepAliveWriter alive = local.keepAlive(fixture.sender(Role.CHUNK, 2, 1), -1);
        alive.fields().diskLatencyMicros(500).diskWarnings((short) 1);
        alive.tier(Tier.CAPACITY, 20 * GIB);
        local.require(local.submit(asOfVersion(
                4, local.buffer(), alive.encodedLength(), KeepAliveEncoder.diskExtendedWarningsEncodingOffset())));
        local.require(local.submit(local.begin(new RebalanceWindowEncoder(), fixture.operator())
                .startMinute(60)
                .endMinute(300)
                .days((short) 31)
                .offsetMinutes((short) 60)
                .encodedLength()));
        local.require(local.removeChunk(fixture.operator(), 1));
        for (int second = 0; second < 70; second++) {
            fixture.tick(1_000);
        }
    }

    private static ResultCode recover(final EngineFixture fixture, final int em, final int source) {
        final ReserveForRepositionWriter request = new ReserveForRepositionWriter();
        fixture.send(buffer -> {
            fixture.header(request.wrap(buffer, 1, RepositionKind.RECOVER), Role.EXTENT_MANAGER, em, 1);
            request.takeSlots();
            request.item(0, 99).replicas((short) 2);
            request.source(source);
            return fixture.adaptFrame(buffer, request.encodedLength());
        });
        return fixture.repositioned().result();
    }

    private static ResultCode wantSinks(final EngineFixture fixture, final int em, final int chunk, final int waiting) {
        return fixture.send(buffer -> {
            final EmHeartbeatEncoder heartbeat = Blank.message(new EmHeartbeatEncoder(), buffer, fixture.headerEncoder);
            fixture.header(heartbeat.header(), Role.EXTENT_MANAGER, em, 1);
            heartbeat.needsRecover(BooleanType.TRUE).missingAtRisk(waiting).slotsNeeded(2L * waiting);
            heartbeat
                    .quotasCount(1)
                    .next()
                    .grantSeen(0)
                    .chunk(chunk)
                    .executing(0)
                    .waiting(waiting)
                    .kind(CommandKind.SINK)
                    .allowed(0);
            heartbeat.unusableCount(0);
            return asOfVersion(2, buffer, heartbeat.encodedLength(), EmHeartbeatEncoder.unrecoverableEncodingOffset());
        });
    }

    /**
     * Removes the fields added after a schema version from a command, and returns its new length. Log positions depend on
     * frame lengths, and the state contains log positions.
     */
    private static int asOfVersion(
            final int version, final UnsafeBuffer buffer, final int length, final int blockLength) {
        final int wholeBlock = new MessageHeaderDecoder().wrap(buffer, 0).blockLength();
        final byte[] groups = new byte[length - wholeBlock];
        buffer.getBytes(MessageHeaderEncoder.ENCODED_LENGTH + wholeBlock, groups);
        buffer.putBytes(MessageHeaderEncoder.ENCODED_LENGTH + blockLength, groups);
        new MessageHeaderEncoder().wrap(buffer, 0).blockLength(blockLength).version(version);
        return blockLength + groups.length;
    }

    /**
     * Removes the fields added after version 0.3 from each entry of a command's first group, and returns the new
     * length. Only the last entry may have nested groups.
     */
    private static int asOfVersion03(final UnsafeBuffer buffer, final int length, final int entryLength) {
        final int group = MessageHeaderEncoder.ENCODED_LENGTH
                + new MessageHeaderDecoder().wrap(buffer, 0).blockLength();
        final GroupSizeEncodingDecoder dimensions = new GroupSizeEncodingDecoder().wrap(buffer, group);
        final int cut = dimensions.blockLength() - entryLength;
        final byte[] frame = new byte[MessageHeaderEncoder.ENCODED_LENGTH + length];
        buffer.getBytes(0, frame);
        for (int entry = 1; entry <= dimensions.numInGroup(); entry++) {
            final int end = group + GroupSizeEncodingDecoder.ENCODED_LENGTH + entry * dimensions.blockLength();
            buffer.putBytes(end - entry * cut, frame, end, frame.length - end);
        }
        new GroupSizeEncodingEncoder().wrap(buffer, group).blockLength(entryLength);
        new MessageHeaderEncoder().wrap(buffer, 0).version(3);
        return length - cut * dimensions.numInGroup();
    }

    private static ResultCode findPeers(final EngineFixture fixture, final int chunk) {
        return fixture.send(buffer -> {
            final FindPeersEncoder find = new FindPeersEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(find.header(), Role.CHUNK, chunk, 1);
            return find.chunk(chunk).encodedLength();
        });
    }

    private static void reportPacketLoss(final EngineFixture fixture, final int chunk, final int peer) {
        final KeepAliveWriter alive = new KeepAliveWriter();
        fixture.send(buffer -> {
            fixture.header(alive.wrap(buffer, chunk, -1).header(), Role.CHUNK, chunk, 1);
            alive.tier(Tier.CAPACITY, 20 * GIB);
            alive.peer(peer).lossPerMille(300);
            return asOfVersion(2, buffer, alive.encodedLength(), KeepAliveEncoder.diskLatencyMicrosEncodingOffset());
        });
    }

    /**
     * Returns a fixture that encodes keepalives as version 0.2 does, and reservations and report rows as version 0.3
     * does.
     */
    private static EngineFixture fixture(final int level) {
        return new EngineFixture(level) {
            @Override
            int adaptFrame(final UnsafeBuffer buffer, final int length) {
                return switch (new MessageHeaderDecoder().wrap(buffer, 0).templateId()) {
                    case ReserveForAllocationEncoder.TEMPLATE_ID ->
                        asOfVersion03(
                                buffer, length, ReserveForAllocationEncoder.ItemsEncoder.localNodeEncodingOffset());
                    case ReserveForRepositionEncoder.TEMPLATE_ID ->
                        asOfVersion03(buffer, length, ReserveForRepositionEncoder.ItemsEncoder.goalEncodingOffset());
                    default ->
                        asOfVersion03(buffer, length, ReportSpaceRowsEncoder.RowsEncoder.localBytesEncodingOffset());
                };
            }

            @Override
            ResultCode connectEm(final int em, final long incarnation) {
                final int length =
                        local.begin(new ConnectEmEncoder(), em(em, incarnation)).encodedLength();
                return local.submit(
                        asOfVersion(5, local.buffer(), length, ConnectEmEncoder.tableStateEncodingOffset()));
            }

            @Override
            ResultCode keepAlive(
                    final int chunk, final long incarnation, final long fence, final long total, final long thinUsed) {
                final KeepAliveWriter alive = local.keepAlive(sender(Role.CHUNK, chunk, incarnation), fence);
                alive.tier(Tier.CAPACITY, total).thinUsedNormal(thinUsed);
                return local.submit(asOfVersion(
                        2, local.buffer(), alive.encodedLength(), KeepAliveEncoder.diskLatencyMicrosEncodingOffset()));
            }
        };
    }

    static byte[] takeSnapshot(final Engine engine) {
        final ExpandableArrayBuffer target = new ExpandableArrayBuffer();
        final int[] length = {0};
        engine.snapshot((buffer, offset, count) -> {
            target.putBytes(length[0], buffer, offset, count);
            length[0] += count;
        });
        final byte[] bytes = new byte[length[0]];
        target.getBytes(0, bytes);
        return bytes;
    }

    private static String lines(final byte[] bytes) {
        return IntStream.iterate(0, at -> at < bytes.length, at -> at + BYTES_PER_LINE)
                .mapToObj(at -> HexFormat.of().formatHex(bytes, at, Math.min(bytes.length, at + BYTES_PER_LINE)))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
