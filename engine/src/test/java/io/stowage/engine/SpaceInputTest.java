package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static io.stowage.engine.EngineFixture.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.UpdateProvisionDecoder;
import io.stowage.engine.SpaceCommandSender.Item;
import io.stowage.engine.SpaceCommandSender.SpaceKey;
import io.stowage.model.space.Amount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests invalid allocation, reposition and free requests at each limit: they are refused with the right reason and
 * values, and leave the state unchanged.
 */
class SpaceInputTest {
    private static final int EM = 1;
    private static final int THICK = 0;
    private static final long MAX_BYTES = 1L << 48;

    private final EngineFixture fixture = new EngineFixture();
    private final SpaceCommandSender commands = new SpaceCommandSender(fixture);

    @BeforeEach
    void threeChunks() {
        for (int i = 1; i <= 3; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        fixture.connectEm(EM, 1);
        assertThat(report(1, List.of(row(1, THICK, 4, 4 * EXTENT)))).isEqualTo(ResultCode.OK);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    private static Map.Entry<SpaceKey, Amount> row(
            final int chunk, final int spaceClass, final long segments, final long bytes) {
        return Map.entry(new SpaceKey(chunk, spaceClass), new Amount(segments, bytes, 0, 0));
    }

    private ResultCode report(final long version, final List<Map.Entry<SpaceKey, Amount>> rows) {
        final ResultCode begun = commands.begin(EM, 1, version);
        if (begun != ResultCode.OK) {
            return begun;
        }
        commands.rows(EM, 1, version, rows, -1);
        return commands.end(EM, 1, version, rows.size(), SpaceCommandSender.checksum(rows));
    }

    @Test
    void shouldRefuseRequestsWithoutItemsOrWithTooMany() {
        commands.assertRefused(ResultCode.MALFORMED, Reason.EMPTY, 1, 0, () -> commands.reserve(EM, 1, 1));
        commands.assertRefused(
                ResultCode.MALFORMED, Reason.EMPTY, 1, 0, () -> commands.reposition(EM, 1, 1, RepositionKind.MIGRATE));
        final Item[] atLimit = Collections.nCopies(4_096, new Item(THICK)).toArray(Item[]::new);
        for (final Item item : atLimit) {
            item.bytes = MIB;
            item.replace = 1;
        }
        assertThat(commands.reserve(EM, 1, 1, atLimit)).isEqualTo(ResultCode.OK);
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, atLimit))
                .isEqualTo(ResultCode.OK);
        final Item[] oneMore = Collections.nCopies(4_097, new Item(THICK)).toArray(Item[]::new);
        commands.assertRefused(
                ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, 4_096, 4_097, () -> commands.reserve(EM, 1, 1, oneMore));
        commands.assertRefused(
                ResultCode.MALFORMED,
                Reason.TOO_MANY_ITEMS,
                4_096,
                4_097,
                () -> commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, oneMore));
    }

    @Test
    void shouldRankNoMoreSourcesThanAReplyHolds() {
        // given so many wide extents that their ranked sources would not fit into one reply
        final int holders = 24;
        for (int i = 4; i <= holders + 1; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        final Item item = new Item(THICK);
        item.bytes = MIB;
        item.existing = IntStream.rangeClosed(1, holders).toArray();
        final Item[] atLimit = Collections.nCopies(4_096, item).toArray(Item[]::new);

        // when
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.RECOVER, atLimit))
                .isEqualTo(ResultCode.PARTIAL);

        // then
        final List<SpaceCommandSender.Moved> moved = commands.moved();
        assertThat(moved.stream().filter(each -> each.result() == ResultCode.OK))
                .hasSize(65_534 / holders)
                .allMatch(each -> each.ranked().size() == holders);
        assertThat(moved.getLast().result()).isEqualTo(ResultCode.MALFORMED);
        assertThat(moved.getLast().ranked()).isEmpty();
    }

    @Test
    void shouldRefuseANinthVersionInFlight() {
        for (int version = 1; version <= 8; version++) {
            assertThat(commands.reserve(EM, 1, version, new Item(THICK))).isEqualTo(ResultCode.OK);
        }
        final Item move = new Item(THICK);
        move.replace = 1;
        commands.assertRefused(
                ResultCode.BUSY, Reason.VERSIONS_IN_FLIGHT, 8, 9, () -> commands.reserve(EM, 1, 9, new Item(THICK)));
        commands.assertRefused(
                ResultCode.BUSY,
                Reason.VERSIONS_IN_FLIGHT,
                8,
                9,
                () -> commands.reposition(EM, 1, 9, RepositionKind.MIGRATE, move));
    }

    @Test
    void shouldCloseVersionsWithoutReservations() {
        final Item tooLarge = new Item(THICK);
        tooLarge.bytes = 200 * GIB;
        tooLarge.replace = 1;
        for (int version = 1; version <= 20; version++) {
            assertThat(commands.reserve(EM, 1, version, tooLarge)).isEqualTo(ResultCode.NO_SPACE);
            assertThat(commands.reposition(EM, 1, version, RepositionKind.MIGRATE, tooLarge))
                    .isEqualTo(ResultCode.NO_SPACE);
            assertThat(commands.reserve(EM, 1, version, new Item(THICK))).isEqualTo(ResultCode.OK);
            final List<Integer> chunks = commands.granted().getFirst().chunks();
            assertThat(commands.free(EM, 1, version, THICK, EXTENT, chunks)).isEqualTo(ResultCode.OK);
            assertThat(new SpaceViews(commands.fixture).extentManagers().get(EM))
                    .element(4)
                    .isEqualTo(0L);
        }
    }

    private void assertItemRefused(final ResultCode result, final Reason reason, final Item item) {
        final long hash = fixture.engine.stateHash();
        assertThat(commands.reserve(EM, 1, 1, item)).isEqualTo(result);
        assertThat(fixture.reason()).isEqualTo(reason);
        assertThat(commands.granted().getFirst().result()).isEqualTo(result);
        assertThat(commands.granted().getFirst().chunks()).isEmpty();
        if (result == ResultCode.NO_SPACE || result == ResultCode.NO_DOMAIN) {
            assertThat(commands.granted().getFirst().registered()).isEqualTo(3);
        } else {
            assertThat(fixture.engine.stateHash()).isEqualTo(hash);
            assertThat(commands.granted().getFirst().registered()).isZero();
        }
    }

    private static Item coded(final int replicas, final int data, final int parity) {
        final Item item = new Item(THICK);
        item.replicas = replicas;
        item.data = data;
        item.parity = parity;
        item.replace = 1;
        return item;
    }

    @Test
    void shouldRefuseInvalidResiliency() {
        for (final Item item : List.of(
                coded(0, 0, 0),
                coded(0, 2, 0),
                coded(0, 0, 2),
                coded(1, 2, 1),
                coded(1, 2, 0),
                coded(1, 0, 1),
                coded(33, 0, 0),
                coded(0, 30, 3),
                coded(0, 1, 32))) {
            assertItemRefused(ResultCode.MALFORMED, Reason.BAD_RESILIENCY, item);
            final long hash = fixture.engine.stateHash();
            assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, item))
                    .isEqualTo(ResultCode.MALFORMED);
            assertThat(fixture.reason()).isEqualTo(Reason.BAD_RESILIENCY);
            assertThat(fixture.engine.stateHash()).isEqualTo(hash);
        }
        for (final Item item : List.of(coded(32, 0, 0), coded(0, 30, 2), coded(0, 1, 31))) {
            assertItemRefused(ResultCode.NO_DOMAIN, Reason.NONE, item);
        }
    }

    @Test
    void shouldRefuseSizesOutOfRange() {
        for (final long bytes : new long[] {-1, Long.MIN_VALUE, MAX_BYTES + 1, Long.MAX_VALUE}) {
            final Item item = new Item(THICK);
            item.bytes = bytes;
            item.replace = 1;
            assertItemRefused(ResultCode.MALFORMED, Reason.BAD_SIZE, item);
            assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, item))
                    .isEqualTo(ResultCode.MALFORMED);
            assertThat(fixture.reason()).isEqualTo(Reason.BAD_SIZE);
            commands.assertRefused(
                    ResultCode.MALFORMED,
                    Reason.BAD_SIZE,
                    MAX_BYTES,
                    bytes,
                    () -> commands.free(EM, 1, 1, THICK, bytes, List.of(1)));
        }
        final Item largest = new Item(THICK);
        largest.bytes = MAX_BYTES;
        largest.replace = 1;
        assertItemRefused(ResultCode.NO_SPACE, Reason.NONE, largest);
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, largest))
                .isEqualTo(ResultCode.NO_SPACE);
        commands.assertRefused(
                ResultCode.CONFLICT,
                Reason.NOT_RESERVED,
                0,
                MAX_BYTES,
                () -> commands.free(EM, 1, 1, THICK, MAX_BYTES, List.of(1)));
        commands.assertRefused(
                ResultCode.MALFORMED,
                Reason.BAD_SIZE,
                MAX_BYTES,
                0,
                () -> commands.free(EM, 1, 1, THICK, 0, List.of(1)));
        final Item smallest = new Item(THICK);
        smallest.bytes = 1;
        smallest.replace = 1;
        assertThat(commands.reserve(EM, 1, 1, smallest)).isEqualTo(ResultCode.OK);
        final List<Integer> chunks = commands.granted().getFirst().chunks();
        assertThat(commands.free(EM, 1, 1, THICK, 1, chunks)).isEqualTo(ResultCode.OK);
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, smallest))
                .isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRefuseZeroExtentsAndTooManySegments() {
        final Item noExtents = coded(2, 0, 0);
        noExtents.extents = 0;
        assertItemRefused(ResultCode.MALFORMED, Reason.BAD_SIZE, noExtents);
        for (final long extents : new long[] {65_534 / 2 + 1, 0xFFFF_FFFEL}) {
            final Item item = coded(2, 0, 0);
            item.extents = extents;
            assertItemRefused(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, item);
        }
        final Item atLimit = coded(2, 0, 0);
        atLimit.bytes = 1;
        atLimit.extents = 65_534 / 2;
        final Item none = new Item(THICK);
        assertThat(commands.reserve(EM, 1, 1, atLimit, none)).isEqualTo(ResultCode.PARTIAL);
        assertThat(commands.granted().getFirst().chunks()).hasSize(65_534);
        assertThat(commands.granted().getFirst().extents()).isEqualTo(65_534 / 2);
        assertThat(commands.granted().getFirst().segmentsPerExtent()).isEqualTo(2);
        assertThat(commands.granted().getLast().result()).isEqualTo(ResultCode.MALFORMED);
    }

    @Test
    void shouldGiveTheReasonOfTheFirstItemThatFailed() {
        final Item negative = new Item(THICK);
        negative.bytes = -1;
        final Item pool = new Item(THICK);
        pool.pool = 77;

        assertThat(commands.reserve(EM, 1, 1, new Item(THICK), negative, pool, new Item(THICK)))
                .isEqualTo(ResultCode.PARTIAL);
        assertThat(fixture.reason()).isEqualTo(Reason.BAD_SIZE);
        assertThat(commands.granted())
                .extracting(SpaceCommandSender.Granted::result)
                .containsExactly(ResultCode.OK, ResultCode.MALFORMED, ResultCode.CONFLICT, ResultCode.OK);
        assertThat(commands.reserve(EM, 1, 1, pool, negative)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.UNKNOWN_POOL);
    }

    @Test
    void shouldRefuseUnknownPoolsAndChunks() {
        final Item pool = new Item(THICK);
        pool.pool = 77;
        assertItemRefused(ResultCode.CONFLICT, Reason.UNKNOWN_POOL, pool);
        final Item existing = new Item(THICK);
        existing.existing = new int[] {77};
        existing.replace = 1;
        assertItemRefused(ResultCode.UNKNOWN_CHUNK, Reason.UNKNOWN_CHUNK_IN_ROW, existing);
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, existing))
                .isEqualTo(ResultCode.UNKNOWN_CHUNK);
        final Item replaced = new Item(THICK);
        replaced.replace = 77;
        replaced.existing = new int[] {1};
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, replaced))
                .isEqualTo(ResultCode.UNKNOWN_CHUNK);
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.RECOVER, replaced))
                .isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldLimitExcludedAndExistingChunks() {
        final Item atLimit = new Item(THICK);
        atLimit.exclude = Collections.nCopies(256, 77).stream()
                .mapToInt(Integer::intValue)
                .toArray();
        atLimit.exclude[0] = 1;
        atLimit.exclude[255] = 2;
        assertThat(commands.reserve(EM, 1, 1, atLimit)).isEqualTo(ResultCode.OK);
        assertThat(commands.granted().getFirst().chunks()).containsExactly(3);
        atLimit.exclude = java.util.Arrays.copyOf(atLimit.exclude, 257);
        assertItemRefused(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, atLimit);
        for (int chunk = 4; chunk <= 34; chunk++) {
            fixture.healthyChunk(chunk, 100 * GIB);
        }
        final Item many = new Item(THICK);
        many.existing = IntStream.rangeClosed(1, 31).toArray();
        assertThat(commands.reserve(EM, 1, 1, many)).isEqualTo(ResultCode.OK);
        assertThat(commands.granted().getFirst().chunks().getFirst()).isGreaterThan(31);
        many.existing = IntStream.rangeClosed(1, 32).toArray();
        assertItemRefused(ResultCode.MALFORMED, Reason.BAD_RESILIENCY, many);
        many.purpose = Purpose.TEMPORARY;
        assertThat(commands.reserve(EM, 1, 1, many)).isEqualTo(ResultCode.OK);
        many.existing = IntStream.rangeClosed(1, 33).toArray();
        assertItemRefused(ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, many);
    }

    @Test
    void shouldLimitSourcesAndExclusionsOfAReposition() {
        final Item item = new Item(THICK);
        for (int chunk = 4; chunk <= 34; chunk++) {
            fixture.healthyChunk(chunk, 100 * GIB);
        }
        item.replace = 1;
        item.existing = IntStream.rangeClosed(2, 33).toArray();
        item.exclude = Collections.nCopies(255, 77).stream()
                .mapToInt(Integer::intValue)
                .toArray();
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, item)).isEqualTo(ResultCode.OK);
        assertThat(commands.moved().getFirst().destination()).isEqualTo(34);
        item.exclude[254] = 34;
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, item)).isEqualTo(ResultCode.NO_DOMAIN);
        item.exclude = Collections.nCopies(256, 77).stream()
                .mapToInt(Integer::intValue)
                .toArray();
        final long hash = fixture.engine.stateHash();
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, item)).isEqualTo(ResultCode.MALFORMED);
        assertThat(fixture.reason()).isEqualTo(Reason.TOO_MANY_ITEMS);
        item.exclude = new int[0];
        item.existing = IntStream.rangeClosed(2, 34).toArray();
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, item)).isEqualTo(ResultCode.MALFORMED);
        assertThat(fixture.reason()).isEqualTo(Reason.TOO_MANY_ITEMS);
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
    }

    @Test
    void shouldRefuseADuplicateExistingChunk() {
        final Item item = new Item(THICK);
        item.existing = new int[] {1, 2, 1};
        item.replace = 3;
        assertItemRefused(ResultCode.MALFORMED, Reason.DUPLICATE_ROW, item);
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.RECOVER, item)).isEqualTo(ResultCode.MALFORMED);
        assertThat(fixture.reason()).isEqualTo(Reason.DUPLICATE_ROW);
    }

    @Test
    void shouldRefuseToPreferAnExcludedOrReplacedChunk() {
        final Item item = new Item(THICK);
        item.existing = new int[] {2};
        item.replace = 1;
        item.exclude = new int[] {3};
        for (final int preferred : new int[] {1, 3}) {
            item.prefer = preferred;
            assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, item))
                    .isEqualTo(ResultCode.MALFORMED);
            assertThat(fixture.reason()).isEqualTo(Reason.PREFERS_EXCLUDED);
        }
    }

    @Test
    void shouldRefuseInvalidEnumValues() {
        for (final int field : new int[] {
            ReserveForAllocationDecoder.ItemsDecoder.purposeEncodingOffset(),
            ReserveForAllocationDecoder.ItemsDecoder.tierEncodingOffset(),
            ReserveForAllocationDecoder.ItemsDecoder.provisionEncodingOffset(),
            ReserveForAllocationDecoder.ItemsDecoder.priorityEncodingOffset(),
            ReserveForAllocationDecoder.ItemsDecoder.partialEncodingOffset(),
            ReserveForAllocationDecoder.ItemsDecoder.strictSpreadEncodingOffset()
        }) {
            final Item item = new Item(THICK);
            item.badField = field;
            assertItemRefused(ResultCode.MALFORMED, Reason.BAD_ENUM, item);
        }
        for (final int field : new int[] {
            ReserveForRepositionDecoder.ItemsDecoder.tierEncodingOffset(),
            ReserveForRepositionDecoder.ItemsDecoder.provisionEncodingOffset(),
            ReserveForRepositionDecoder.ItemsDecoder.priorityEncodingOffset()
        }) {
            final Item item = new Item(THICK);
            item.replace = 1;
            item.badField = field;
            assertThat(commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, item))
                    .isEqualTo(ResultCode.MALFORMED);
            assertThat(fixture.reason()).isEqualTo(Reason.BAD_ENUM);
        }
        for (final int field : new int[] {
            FreeForAllocationDecoder.tierEncodingOffset(),
            FreeForAllocationDecoder.provisionEncodingOffset(),
            FreeForAllocationDecoder.priorityEncodingOffset()
        }) {
            commands.assertRefused(
                    ResultCode.MALFORMED,
                    Reason.BAD_ENUM,
                    0,
                    0,
                    () -> commands.free(EM, 1, 1, THICK, EXTENT, List.of(1), field));
        }
        for (final int field : new int[] {
            SpaceDeltaDecoder.RowsDecoder.tierEncodingOffset(),
            SpaceDeltaDecoder.RowsDecoder.provisionEncodingOffset(),
            SpaceDeltaDecoder.RowsDecoder.priorityEncodingOffset()
        }) {
            final List<Map.Entry<SpaceKey, Amount>> less = List.of(row(1, THICK, -1, -EXTENT));
            assertThat(commands.delta(EM, 1, 1, less, field)).isEqualTo(ResultCode.MALFORMED);
            assertThat(fixture.reason()).isEqualTo(Reason.BAD_ENUM);
        }
        for (final int field : new int[] {
            UpdateProvisionDecoder.RowsDecoder.tierEncodingOffset(),
            UpdateProvisionDecoder.RowsDecoder.priorityEncodingOffset()
        }) {
            final List<Map.Entry<SpaceKey, Amount>> one = List.of(row(1, THICK, 1, EXTENT));
            assertThat(commands.becomeThin(EM, 1, 1, one, field)).isEqualTo(ResultCode.MALFORMED);
            assertThat(fixture.reason()).isEqualTo(Reason.BAD_ENUM);
            assertThat(commands.removeExtents(EM, 1, 1, one, field)).isEqualTo(ResultCode.MALFORMED);
            assertThat(fixture.reason()).isEqualTo(Reason.BAD_ENUM);
        }
        for (final int field : new int[] {
            ReportSpaceRowsDecoder.RowsDecoder.tierEncodingOffset(),
            ReportSpaceRowsDecoder.RowsDecoder.provisionEncodingOffset(),
            ReportSpaceRowsDecoder.RowsDecoder.priorityEncodingOffset()
        }) {
            commands.begin(EM, 1, 2);
            assertThat(commands.rows(EM, 1, 2, List.of(row(1, THICK, 1, EXTENT)), field))
                    .isEqualTo(ResultCode.MALFORMED);
            assertThat(fixture.reason()).isEqualTo(Reason.BAD_ENUM);
        }
        final long hash = fixture.engine.stateHash();
        assertThat(commands.reposition(EM, 1, 1, RepositionKind.NULL_VAL, new Item(THICK)))
                .isEqualTo(ResultCode.MALFORMED);
        assertThat(fixture.reason()).isEqualTo(Reason.BAD_ENUM);
        assertThat(fixture.commandReply().found()).isEqualTo(255);
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
    }

    @Test
    void shouldFreeAtomically() {
        final Item item = new Item(THICK);
        item.prefer = 2;
        commands.reserve(EM, 1, 1, item);
        commands.reserve(EM, 1, 1, item);
        commands.assertRefused(
                ResultCode.UNKNOWN_CHUNK,
                Reason.NONE,
                0,
                77,
                () -> commands.free(EM, 1, 1, THICK, EXTENT, List.of(2, 2, 77)));
        commands.assertRefused(
                ResultCode.CONFLICT,
                Reason.NOT_RESERVED,
                2 * EXTENT,
                3 * EXTENT,
                () -> commands.free(EM, 1, 1, THICK, EXTENT, List.of(2, 2, 2)));
        commands.assertRefused(
                ResultCode.CONFLICT,
                Reason.NOT_RESERVED,
                2 * EXTENT,
                2 * EXTENT,
                () -> commands.free(EM, 1, 1, THICK, 2 * EXTENT, List.of(2)));
        commands.assertRefused(
                ResultCode.CONFLICT,
                Reason.NOT_RESERVED,
                0,
                EXTENT,
                () -> commands.free(EM, 1, 2, THICK, EXTENT, List.of(2)));
        commands.assertRefused(
                ResultCode.CONFLICT,
                Reason.NOT_RESERVED,
                0,
                EXTENT,
                () -> commands.freeRx(EM, 1, 1, THICK, EXTENT, List.of(2)));
        assertThat(commands.free(EM, 1, 1, THICK, EXTENT, List.of(2, 2))).isEqualTo(ResultCode.OK);
        commands.assertRefused(
                ResultCode.CONFLICT,
                Reason.NOT_RESERVED,
                0,
                EXTENT,
                () -> commands.free(EM, 1, 1, THICK, EXTENT, List.of(2)));
        assertThat(commands.free(EM, 1, 1, THICK, EXTENT, new ArrayList<>())).isEqualTo(ResultCode.OK);
        final Item move = new Item(THICK);
        move.replace = 1;
        move.prefer = 2;
        commands.reposition(EM, 1, 1, RepositionKind.MIGRATE, move);
        commands.assertRefused(
                ResultCode.CONFLICT,
                Reason.NOT_RESERVED,
                EXTENT,
                2 * EXTENT,
                () -> commands.freeRx(EM, 1, 1, THICK, 2 * EXTENT, List.of(2)));
        commands.assertRefused(
                ResultCode.CONFLICT,
                Reason.NOT_RESERVED,
                0,
                EXTENT,
                () -> commands.free(EM, 1, 1, THICK, EXTENT, List.of(2)));
    }
}
