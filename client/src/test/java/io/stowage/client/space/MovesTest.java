package io.stowage.client.space;

import static io.stowage.client.space.EmHarness.MIB;
import static io.stowage.client.space.EmHarness.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.scripted.SentFrames;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SlotsFreedEncoder;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests how an extent manager receives balance orders, picks segments to move, and queues moves together with rebuilds.
 */
class MovesTest implements MovableSegments {
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final int FAST = SpaceClass.of(Tier.PERFORMANCE, Provision.THICK, Priority.NORMAL);
    private static final int FULL = 7;
    private static final int EMPTY = 8;

    private final EmHarness em = new EmHarness(EmHarness.manualSettings().heartbeatIntervalNs(SECOND_NS)).ready();
    private final RepositionQueue queue = em.protocol.repositions();
    private final List<Reposition> described = new ArrayList<>();

    /** The chunk that each requested item replaces, negated for balance moves. */
    private final List<Integer> requested = new ArrayList<>();

    private EmHeartbeatDecoder heartbeat = new EmHeartbeatDecoder();
    private int extents = 1_000;
    private int spaceClass = THICK;
    private int destination;

    @Override
    public long[] extentsOn(final int chunk) {
        return LongStream.rangeClosed(1, extents).toArray();
    }

    @Override
    public @Nullable Reposition move(final long extent, final int chunk) {
        described.add(Reposition.move(spaceClass, chunk)
                .segmentBytes(MIB)
                .sources(1, 2)
                .attach(extent));
        return described.getLast();
    }

    /** Polls and replies to every request until the protocol is idle. */
    private void serve() {
        for (int idle = 0; idle < 8; idle++) {
            em.protocol.poll(em.nowNs);
            for (; !em.sent.isEmpty(); idle = 0) {
                answer(em.sent.take());
            }
        }
    }

    private void answer(final SentFrames.Frame frame) {
        switch (frame.header().templateId()) {
            case EmHeartbeatDecoder.TEMPLATE_ID -> {
                heartbeat = new EmHeartbeatDecoder().wrapAndApplyHeader(frame.buffer(), 0, frame.header());
                em.deliver(em.server.heartbeat(frame.correlationId(), 1, MigrateStrategy.LOW, false));
            }
            case ReserveForRepositionDecoder.TEMPLATE_ID -> {
                final var items = new ReserveForRepositionDecoder()
                        .wrapAndApplyHeader(frame.buffer(), 0, frame.header())
                        .items();
                final int[] destinations = new int[items.count()];
                Arrays.fill(destinations, destination);
                for (final var item : items) {
                    requested.add((int) item.replace() * (item.forBalance() == BooleanType.TRUE ? -1 : 1));
                    item.sbeSkip();
                }
                em.deliver(em.server.repositionReserved(frame.correlationId(), MIB, destinations));
            }
            default -> em.deliver(em.server.command(frame.correlationId(), ResultCode.OK, Reason.NONE, 0, 0));
        }
    }

    private void advanceOneSecond() {
        requested.clear();
        em.nowNs += SECOND_NS;
        serve();
    }

    private void plan(final long number, final int chunk, final long bytes) {
        described.clear();
        em.server.plan(number, chunk, bytes);
        advanceOneSecond();
    }

    private List<Long> describedExtents() {
        return described.stream()
                .map(each -> (Long) Objects.requireNonNull(each.attachment()))
                .toList();
    }

    @Test
    void shouldNotDeliverMovesUnlessEnabled() {
        plan(1, FULL, MIB);
        assertThat(heartbeat.takesMoves()).isEqualTo(BooleanType.FALSE);
        plan(2, 0, 0);
        assertThat(em.listener.moves).isEmpty();
    }

    @Test
    void shouldNotifyOfMovesAndTheirCancellation() {
        em.protocol.takeMoves(true);
        plan(1, FULL, 3);
        assertThat(heartbeat.takesMoves()).isEqualTo(BooleanType.TRUE);
        plan(1, FULL, 4);
        plan(2, FULL, 5);
        plan(3, 0, 0);
        plan(4, FULL, 6);
        em.protocol.takeMoves(false);
        advanceOneSecond();

        assertThat(em.listener.moves)
                .containsExactly(
                        "3 off 7 CAPACITY",
                        "4 off 7 CAPACITY",
                        "void",
                        "5 off 7 CAPACITY",
                        "void",
                        "6 off 7 CAPACITY",
                        "void");
    }

    @Test
    void shouldNotifyOfLoadChanges() {
        em.listener.loads.clear();
        em.server.performanceLoadPpm(250_000);
        advanceOneSecond();
        advanceOneSecond();
        em.server.performanceLoadPpm(300_000);
        em.deliver(em.server.modeChanged(MigrateStrategy.MEDIUM));

        assertThat(em.listener.loads).containsExactly("load 250000", "load 300000", "cause 610000 300000");
    }

    @Test
    void shouldRequestRebuildsThenDrainsThenBalance() {
        queue.add(Reposition.move(THICK, 3).forBalance().volumePriority(254).sources(1));
        queue.add(Reposition.move(THICK, 4).redundancyLeft(254).sources(1));
        queue.add(Reposition.recover(THICK, 5).redundancyLeft(254).sources(1));
        serve();

        assertThat(requested).containsExactly(5, 4, -3);
        assertThatThrownBy(() -> Reposition.recover(THICK, 5).forBalance()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void shouldCountOnlyMissingSegmentsAsWaiting() {
        for (final ResultCode refusal : List.of(ResultCode.NO_SLOT, ResultCode.NO_SPACE, ResultCode.NO_SOURCE)) {
            em.server.refuseWith(refusal);
            queue.add(Reposition.move(THICK, 4).sources(1));
            queue.add(Reposition.recover(THICK, 5).sources(1));
            serve();
        }
        advanceOneSecond();

        assertThat(queue.size()).isEqualTo(6);
        assertThat(heartbeat.missingAtRisk()).isEqualTo(3);
        assertThat(heartbeat.waitingForSlot()).isEqualTo(1);
        assertThat(heartbeat.waitingForSpace()).isEqualTo(2);
    }

    @Test
    void shouldReportARefusedRebuildAsWaitingUntilItIsGrantedOrRemoved() {
        final Reposition removed = Reposition.recover(THICK, 4).sources(1);
        em.server.refuseWith(ResultCode.NO_SPACE);
        em.nowNs += SECOND_NS * 9 / 10;
        queue.add(removed);
        queue.add(Reposition.recover(THICK, 5).sources(1));
        serve();
        em.nowNs += SECOND_NS / 10;
        serve();
        em.nowNs += SECOND_NS * 9 / 10;
        em.protocol.poll(em.nowNs);
        final SentFrames.Frame retry = em.sent.take(ReserveForRepositionDecoder.TEMPLATE_ID);

        em.nowNs += SECOND_NS / 10;
        serve();
        assertThat(heartbeat.waitingForSpace()).as("during the retry").isEqualTo(2);

        answer(retry);
        queue.remove(removed);
        destination = EMPTY;
        advanceOneSecond();
        advanceOneSecond();
        assertThat(heartbeat.missingAtRisk()).isOne();
        assertThat(heartbeat.waitingForSpace()).isZero();
    }

    @Test
    void shouldRetryRebuildsFirstAndResumeADrainWhenSpaceReturns() {
        em.server.refuseWith(ResultCode.NO_SPACE);
        for (int i = 0; i < 500; i++) {
            queue.add(Reposition.move(THICK, 4).sources(1));
        }
        serve();
        queue.add(Reposition.recover(THICK, 5).sources(1));
        serve();

        advanceOneSecond();
        assertThat(requested).startsWith(5).hasSizeLessThan(20);

        em.server.refuseWith(ResultCode.NO_SLOT);
        advanceOneSecond();
        assertThat(queue.waitingForSlots()).isEqualTo(501);
    }

    @Test
    void shouldBackOffAfterMoveUphill() {
        em.server.refuseWith(ResultCode.NO_SPACE, Reason.MOVE_UPHILL);
        queue.add(Reposition.move(THICK, 4).sources(1));
        serve();
        int tries = 0;
        for (int i = 0; i < 30; i++) {
            advanceOneSecond();
            tries += requested.size();
        }
        assertThat(tries).isBetween(1, 3);
    }

    @Test
    void shouldRetryShardsOnTheChunkWithAFreedSlot() {
        em.server.refuseWith(ResultCode.NO_SLOT);
        for (int i = 0; i < 20; i++) {
            queue.add(Reposition.move(THICK, i < 18 ? 4 : 5).erasureCode(2, 1).sources(1, 2));
        }
        serve();
        requested.clear();

        final UnsafeBuffer event = new UnsafeBuffer(new byte[64]);
        new SlotsFreedEncoder()
                .wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .chunk(5)
                .allowed(1)
                .kind(CommandKind.RECOVER);
        em.protocol.onFrame(event, 0, event.capacity(), em.nowNs);
        serve();

        assertThat(requested).containsExactly(5, 5);
    }

    @Test
    void shouldPickTheRequestedNumberOfBytes() {
        em.protocol.balance(this);
        destination = EMPTY;
        plan(1, FULL, 10 * MIB + MIB / 4);

        assertThat(requested).hasSize(10).containsOnly(-FULL);
    }

    @Test
    void shouldPickNothingOfAnotherTier() {
        em.protocol.balance(this);
        spaceClass = FAST;
        plan(1, FULL, MIB);

        assertThat(described).isNotEmpty();
        assertThat(requested).isEmpty();
    }

    @Test
    void shouldQueueAFewMovesUntilWithdrawnOrCancelled() {
        em.protocol.balance(this);
        em.server.refuseWith(ResultCode.NO_SLOT);
        plan(1, FULL, 500 * MIB);
        assertThat(queue.size()).isEqualTo(4);

        em.protocol.withdrawMove(describedExtents().getFirst());
        serve();
        assertThat(described).hasSize(5);
        assertThat(queue.size()).isEqualTo(4);

        plan(2, 0, 0);
        assertThat(queue.size()).isZero();
    }

    @Test
    void shouldTryALimitedNumberOfExtentsIfSiblingsBlockMoves() {
        em.protocol.balance(this);
        em.server.refuseWith(ResultCode.NO_DOMAIN, Reason.SIBLINGS_IN_THE_WAY);
        plan(1, FULL, MIB);
        final List<Long> first = describedExtents();
        assertThat(first).hasSize(32).doesNotHaveDuplicates();
        assertThat(em.listener.moves).endsWith("refused SIBLINGS_IN_THE_WAY");
        advanceOneSecond();
        assertThat(requested).isEmpty();

        plan(2, FULL, MIB);
        assertThat(describedExtents()).hasSize(32).filteredOn(first::contains).hasSizeLessThan(8);
    }

    @Test
    void shouldDropRemainingMovesAfterNothingToBalance() {
        em.protocol.balance(this);
        em.server.refuseWith(ResultCode.CONFLICT, Reason.NOTHING_TO_BALANCE);
        plan(1, FULL, 500 * MIB);

        assertThat(requested).hasSize(4);
        assertThat(queue.size()).isZero();
    }

    @Test
    void shouldMoveOneSegmentOfAnExtentAtATimeAndNoneTwiceInARun() {
        em.protocol.balance(this);
        extents = 1;
        destination = EMPTY;
        plan(1, FULL, MIB);
        final Reposition running = described.getFirst();

        plan(2, 1, MIB);
        assertThat(requested).isEmpty();

        em.protocol.endReposition(running, true);
        for (int number = 3; number < 12; number++) {
            plan(number, EMPTY, MIB);
            assertThat(requested).isEmpty();
        }
        plan(12, EMPTY, MIB);
        assertThat(requested).as("the run is over").containsExactly(-EMPTY);
    }
}
