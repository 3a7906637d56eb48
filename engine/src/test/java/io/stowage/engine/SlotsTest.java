package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.EndRepositionsEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionEncoder.ItemsEncoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SlotsFreedDecoder;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a reposition atomically gets its space and a slot at each source and the destination, and that waiting
 * extent managers are notified of freed slots.
 */
class SlotsTest {
    private static final int EM = 1;
    private static final int OTHER_EM = 2;
    private static final int MISSING = 999;

    /** The number of the first reposition, which is derived from the log time. */
    private static final long FIRST_NUMBER = 1_000_000;

    /** A {@code SlotsFreed} event: its recipient and the chunk with the free slot. */
    private record SlotEvent(int em, int chunk) {}

    /** The reply to one reposition item. */
    private record ItemReply(ResultCode result, int source, int destination, long number) {}

    private final List<SlotEvent> slotEvents = new ArrayList<>();
    private final ReserveForRepositionWriter request = new ReserveForRepositionWriter();
    private final EngineFixture fixture = new EngineFixture() {
        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
            super.onEvent(role, id, buffer, offset, length);
            if (events.getLast() == SlotsFreedDecoder.TEMPLATE_ID) {
                final SlotsFreedDecoder freed =
                        new SlotsFreedDecoder().wrapAndApplyHeader(buffer, offset, headerDecoder);
                slotEvents.add(new SlotEvent(id, (int) freed.chunk()));
            }
        }
    };

    @BeforeEach
    void fourChunksWithTwoSlotsEach() {
        for (int i = 1; i <= 4; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        fixture.connectEm(EM, 1);
        fixture.connectEm(OTHER_EM, 1);
        fixture.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 2);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    /** Requests the rebuild of a missing replica from a single source. */
    private ItemReply recover(final int em, final int redundancyLeft, final int source, final int... exclude) {
        return reserve(em, 1, MISSING, item -> item.replicas((short) 2).redundancyLeft((short) redundancyLeft), () -> {
            request.source(source);
            for (final int chunk : exclude) {
                request.exclude(chunk);
            }
        });
    }

    private ItemReply reserve(
            final int em,
            final long version,
            final int replace,
            final Consumer<ItemsEncoder> fields,
            final Runnable chunks) {
        fixture.send(buffer -> {
            fixture.header(request.wrap(buffer, version, RepositionKind.RECOVER), Role.EXTENT_MANAGER, em, 1);
            request.takeSlots();
            fields.accept(request.item(0, replace));
            chunks.run();
            return request.encodedLength();
        });
        final var item = new ReserveForRepositionReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .items()
                .next();
        return new ItemReply(item.result(), (int) item.source(), (int) item.destination(), item.reposition());
    }

    /** Ends the repositions in the given inclusive ranges, passed as pairs of first and last number. */
    private void end(final int em, final long belowVersion, final long... ranges) {
        final ResultCode result = fixture.send(buffer -> {
            final var encoder = new EndRepositionsEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(encoder.header(), Role.EXTENT_MANAGER, em, 1);
            final var ended = encoder.version(belowVersion).endedCount(ranges.length / 2);
            for (int i = 0; i < ranges.length; i += 2) {
                ended.next().first(ranges[i]).last(ranges[i + 1]);
            }
            return encoder.encodedLength();
        });
        assertThat(result).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldTakeSourceAndDestinationSlotsAtomically() {
        assertThat(recover(EM, 0, 1, 3, 4)).isEqualTo(new ItemReply(ResultCode.OK, 1, 2, FIRST_NUMBER));
        assertThat(recover(EM, 0, 1, 3, 4)).isEqualTo(new ItemReply(ResultCode.OK, 1, 2, FIRST_NUMBER + 1));

        // both slots of the source are taken
        assertThat(recover(EM, 0, 1, 2, 3)).isEqualTo(new ItemReply(ResultCode.NO_SLOT, 0, 0, 0));
        assertThat(fixture.space(4).allocated()).isZero();

        // both slots of the only destination are taken
        assertThat(recover(EM, 0, 3, 1, 4)).isEqualTo(new ItemReply(ResultCode.NO_SLOT, 0, 0, 0));
        assertThat(fixture.space(2).allocated()).isEqualTo(2 * EXTENT);
        assertThat(recover(EM, 0, 3, 1, 2).result()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldFindTheOnlyChunkForALargeSegmentAlthoughOthersHaveMoreFreeSlots() {
        final int large = addOneLargeChunkAmongMany();
        recover(EM, 0, large);

        final ItemReply granted = recoverLargeSegment();

        assertThat(granted.result()).isEqualTo(ResultCode.OK);
        assertThat(granted.destination()).isEqualTo(large);
    }

    @Test
    void shouldWaitForASlotOfTheOnlyChunkForALargeSegment() {
        final int large = addOneLargeChunkAmongMany();
        final ItemReply first = recover(EM, 0, large);
        recover(EM, 0, large);

        assertThat(recoverLargeSegment().result()).isEqualTo(ResultCode.NO_SLOT);

        end(EM, 0, first.number(), first.number());
        assertThat(slotEvents).contains(new SlotEvent(OTHER_EM, large));
        assertThat(recoverLargeSegment().destination()).isEqualTo(large);
    }

    /** Adds so many chunks that random sampling misses the one large chunk, and returns its ID. */
    private int addOneLargeChunkAmongMany() {
        for (int i = 5; i < MISSING - 1; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        return fixture.healthyChunk(MISSING - 1, 200 * GIB);
    }

    private ItemReply recoverLargeSegment() {
        return reserve(
                OTHER_EM,
                1,
                MISSING,
                item -> item.replicas((short) 2).segmentBytes(110 * GIB),
                () -> request.source(1));
    }

    @Test
    void shouldHoldTheSlotsUntilTheRepositionHasEnded() {
        recover(EM, 0, 1, 3, 4);
        final ItemReply second = recover(EM, 0, 1, 3, 4);
        fixture.report(EM, 2);
        assertThat(reserve(EM, 2, MISSING, item -> item.replicas((short) 2), () -> request.source(1))
                        .result())
                .isEqualTo(ResultCode.NO_SLOT);

        end(OTHER_EM, 0, second.number(), second.number());
        assertThat(reserve(EM, 2, MISSING, item -> item.replicas((short) 2), () -> request.source(1))
                        .result())
                .as("a manager cannot end another's repositions")
                .isEqualTo(ResultCode.NO_SLOT);

        end(EM, 0, second.number(), second.number());
        end(EM, 0, second.number(), second.number());
        assertThat(reserve(EM, 2, MISSING, item -> item.replicas((short) 2), () -> request.source(1))
                        .result())
                .isEqualTo(ResultCode.OK);
        assertThat(reserve(EM, 2, MISSING, item -> item.replicas((short) 2), () -> request.source(1))
                        .result())
                .as("a reposition that ends twice frees its slot once")
                .isEqualTo(ResultCode.NO_SLOT);
    }

    @Test
    void shouldNotifyTheWaiterWithLeastRedundancyFirst() {
        final ItemReply first = recover(EM, 1, 1, 3, 4);
        final ItemReply second = recover(EM, 1, 1, 3, 4);
        fixture.connectEm(3, 1);
        fixture.connectEm(4, 1);
        assertThat(recover(OTHER_EM, 1, 1, 2).result()).isEqualTo(ResultCode.NO_SLOT);
        assertThat(recover(3, 0, 1, 2).result()).isEqualTo(ResultCode.NO_SLOT);
        assertThat(recover(4, 1, 1, 2).result()).isEqualTo(ResultCode.NO_SLOT);
        assertThat(slotEvents).isEmpty();

        end(EM, 0, first.number(), first.number());
        assertThat(slotEvents).containsExactly(new SlotEvent(3, 1));

        // Two slots are free now, because the first freed slot was not taken.
        end(EM, 0, second.number(), second.number());
        assertThat(slotEvents).containsExactly(new SlotEvent(3, 1), new SlotEvent(OTHER_EM, 1), new SlotEvent(4, 1));
    }

    @Test
    void shouldNotifyAWaiterOfAFreedDestinationSlot() {
        final ItemReply granted = recover(EM, 1, 1, 3, 4);
        recover(EM, 1, 1, 3, 4);
        assertThat(recover(OTHER_EM, 0, 3, 1, 4).result()).isEqualTo(ResultCode.NO_SLOT);

        end(EM, 0, granted.number(), granted.number());

        assertThat(slotEvents).containsExactly(new SlotEvent(OTHER_EM, 2));
    }

    @Test
    void shouldWaitRatherThanShareARack() {
        fixture.registerNode("10.0.1.1", "m1", "z", "far");
        fixture.registerChunk("10.0.1.1", 1);
        fixture.registerNode("10.0.1.2", "m2", "z", "near");
        fixture.registerChunk("10.0.1.2", 1);
        fixture.registerNode("10.0.1.3", "m3", "z", "near");
        fixture.registerChunk("10.0.1.3", 1);
        final int far = 5;
        final int near = 6;
        final int source = 7;
        for (final int chunk : new int[] {far, near, source}) {
            fixture.keepAlive(chunk, 1, -1, 100 * GIB, 0);
        }
        for (int i = 0; i < 2; i++) {
            assertThat(recover(EM, 0, source - i, 1, 2, 3, 4).destination()).isEqualTo(far);
        }

        assertThat(recover(EM, 0, source, 1, 2, 3, 4).result()).isEqualTo(ResultCode.NO_SLOT);
    }

    @Test
    void shouldTakeASlotAtEverySourceThatIsRead() {
        for (int i = 5; i <= 6; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        final IntConsumer isRefused = chunk ->
                assertThat(recover(EM, 0, chunk).result()).as("chunk %d", chunk).isEqualTo(ResultCode.NO_SLOT);
        for (int i = 0; i < 2; i++) {
            final ItemReply granted =
                    reserve(EM, 1, MISSING, item -> item.ecData((short) 3).ecParity((short) 2), () -> {
                        for (int chunk = 1; chunk <= 3; chunk++) {
                            request.source(chunk);
                        }
                        request.exclude(4);
                        request.exclude(5);
                    });
            assertThat(granted.destination()).isEqualTo(6);
        }

        isRefused.accept(1);
        isRefused.accept(2);
        isRefused.accept(3);
        assertThat(recover(EM, 0, 4).result()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldEndRangesOnlyBelowTheGivenVersion() {
        fixture.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 4);
        for (int i = 0; i < 4; i++) {
            assertThat(recover(EM, 0, 1, 3, 4).number()).isEqualTo(FIRST_NUMBER + i);
        }
        assertThat(recover(EM, 0, 1, 2).result()).isEqualTo(ResultCode.NO_SLOT);

        // After report version 2, the extent manager ends all earlier repositions except the second.
        fixture.report(EM, 2);
        end(EM, 2, FIRST_NUMBER + 2, Long.MAX_VALUE, FIRST_NUMBER, FIRST_NUMBER);

        for (int i = 0; i < 3; i++) {
            assertThat(reserve(EM, 2, MISSING, item -> item.replicas((short) 2), () -> request.source(1))
                            .result())
                    .isEqualTo(ResultCode.OK);
        }
        // Repeating the command does not end repositions reserved with version 2.
        end(EM, 2, FIRST_NUMBER + 2, Long.MAX_VALUE, FIRST_NUMBER, FIRST_NUMBER);
        assertThat(reserve(EM, 2, MISSING, item -> item.replicas((short) 2), () -> request.source(1))
                        .result())
                .isEqualTo(ResultCode.NO_SLOT);
    }

    @Test
    void shouldFreeTheSlotsOfARemovedExtentManager() {
        recover(EM, 0, 1, 3, 4);
        recover(EM, 0, 1, 3, 4);
        assertThat(recover(OTHER_EM, 0, 1, 2).result()).isEqualTo(ResultCode.NO_SLOT);

        fixture.removeEm(EM);

        assertThat(slotEvents).containsExactly(new SlotEvent(OTHER_EM, 1));
        assertThat(recover(OTHER_EM, 0, 1, 2).result()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRestoreSlotsFromASnapshot() {
        final ItemReply granted = recover(EM, 0, 1, 3, 4);
        recover(EM, 0, 1, 3, 4);
        recover(OTHER_EM, 0, 1, 2);
        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        final int length = DeterminismTest.takeSnapshot(fixture.engine, snapshot);
        end(EM, 0, granted.number(), granted.number());
        recover(OTHER_EM, 0, 1, 2);

        try (Engine restarted = new Engine(Limits.small())) {
            restarted.load(snapshot, 0, length);
            restarted.verify();
            EngineFixture.replay(fixture.log, restarted);
            restarted.verify();
            assertThat(restarted.stateHash()).isEqualTo(fixture.engine.stateHash());
        }
    }

    @Test
    void shouldRefuseToRemoveTheSourceOfARunningCopy() {
        recover(EM, 0, 1, 3, 4);
        fixture.send(buffer -> {
            final var encoder =
                    new io.stowage.codecs.RemoveChunkEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(encoder.header(), Role.OPERATOR, 0, 0);
            return encoder.chunk(1).encodedLength();
        });
        assertThat(completeRemoval(1)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(io.stowage.codecs.Reason.REPOSITIONS_LEFT);

        end(EM, 0, FIRST_NUMBER, FIRST_NUMBER);
        assertThat(completeRemoval(1)).isEqualTo(ResultCode.OK);
    }

    private ResultCode completeRemoval(final int chunk) {
        return fixture.send(buffer -> {
            final var encoder =
                    new io.stowage.codecs.CompleteRemovalEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(encoder.header(), Role.OPERATOR, 0, 0);
            return encoder.chunk(chunk)
                    .removeNode(io.stowage.codecs.BooleanType.FALSE)
                    .encodedLength();
        });
    }
}
