package io.stowage.client.space;

import static io.stowage.client.space.EmHarness.MIB;
import static io.stowage.client.space.EmHarness.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.scripted.SentFrames;
import io.stowage.codecs.ChunkStateChangedEncoder;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.EndRepositionsDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SlotsFreedEncoder;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that repositions are requested in priority order, that those without a slot do not block others, and that they
 * resume when a slot is freed.
 */
class RepositionQueueTest {
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);

    private final EmHarness em = new EmHarness();
    private RepositionQueue queue = em.protocol.repositions();

    @BeforeEach
    void connect() {
        em.ready();
        queue = em.protocol.repositions();
    }

    private static Reposition missing(final String name, final int redundancyLeft, final int... sources) {
        return Reposition.recover(THICK, 99)
                .redundancyLeft(redundancyLeft)
                .sources(sources)
                .attach(name);
    }

    /** The request that was sent, with the first source of each item. */
    private record SentRequest(long correlationId, List<Integer> sources) {}

    private SentRequest takeRequest() {
        em.protocol.poll(em.nowNs);
        final SentFrames.Frame frame = em.sent.take(ReserveForRepositionDecoder.TEMPLATE_ID);
        final List<Integer> sources = new ArrayList<>();
        for (final var item : new ReserveForRepositionDecoder()
                .wrapAndApplyHeader(frame.buffer(), 0, frame.header())
                .items()) {
            sources.add((int) item.sources().next().chunk());
            item.exclude();
        }
        return new SentRequest(frame.correlationId(), sources);
    }

    /** Replies with one destination per item; 0 refuses the item with {@code NO_SLOT}. */
    private void answer(final SentRequest request, final int... destinations) {
        em.server.refuseWith(ResultCode.NO_SLOT);
        em.deliver(em.server.repositionReserved(request.correlationId(), MIB, destinations));
    }

    private void slotsFreed(final int chunk) {
        final UnsafeBuffer event = new UnsafeBuffer(new byte[64]);
        final int length = new SlotsFreedEncoder()
                .wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .chunk(chunk)
                .allowed(1)
                .kind(CommandKind.RECOVER)
                .encodedLength();
        em.protocol.onFrame(event, 0, MessageHeaderEncoder.ENCODED_LENGTH + length, em.nowNs);
    }

    @Test
    void shouldRequestTheLeastRedundantFirst() {
        queue.add(missing("late", 1, 1));
        queue.add(missing("urgent", 0, 2));
        queue.add(Reposition.move(THICK, 7).redundancyLeft(0).sources(3));
        queue.add(missing("important", 1, 4).volumePriority(9));

        final SentRequest first = takeRequest();
        assertThat(first.sources()).containsExactly(2);
        answer(first, 5);
        final SentRequest second = takeRequest();
        assertThat(second.sources()).containsExactly(4, 1);
        answer(second, 5, 6);
        assertThat(takeRequest().sources()).containsExactly(3);
        assertThat(em.listener.take()).containsExactly("runs urgent 1->5", "runs important 1->5", "runs late 1->6");
    }

    @Test
    void shouldDeferUnrecoverableSegmentsUntilASourceReturns() {
        queue.add(missing("a", 0, 1));
        queue.add(missing("b", 0, 2));
        em.server.refuseWith(ResultCode.NO_SOURCE, Reason.SOURCES_LOST);
        em.deliver(em.server.repositionReserved(takeRequest().correlationId(), MIB, 0, 0));
        assertThat(em.listener.take()).containsExactly("unrecoverable a", "unrecoverable b");
        assertThat(reportedUnrecoverable()).isEqualTo(2);
        for (int i = 0; i < 5; i++) {
            em.advanceTime(SECOND_NS);
        }
        assertThat(em.sent.isEmpty()).as("no request is sent before a change").isTrue();

        final UnsafeBuffer event = new UnsafeBuffer(new byte[64]);
        final int length = new ChunkStateChangedEncoder()
                .wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .chunk(2)
                .encodedLength();
        em.protocol.onFrame(event, 0, MessageHeaderEncoder.ENCODED_LENGTH + length, em.nowNs);
        em.nowNs += SECOND_NS;

        final SentRequest again = takeRequest();
        assertThat(again.sources()).containsExactly(2);
        answer(again, 5);
        assertThat(em.listener.take()).contains("runs b 1->5");
        assertThat(reportedUnrecoverable()).isEqualTo(1);

        // The queue also retries periodically, because events can be lost.
        for (int i = 0; i < 10 && em.sent.isEmpty(); i++) {
            em.advanceTime(SECOND_NS);
        }
        assertThat(takeRequest().sources()).containsExactly(1);
    }

    private long reportedUnrecoverable() {
        final UnsafeBuffer heartbeat = new UnsafeBuffer(new byte[256]);
        queue.encode(new EmHeartbeatEncoder().wrapAndApplyHeader(heartbeat, 0, new MessageHeaderEncoder()));
        return new EmHeartbeatDecoder()
                .wrapAndApplyHeader(heartbeat, 0, new MessageHeaderDecoder())
                .unrecoverable();
    }

    @Test
    void shouldResumeOnTheChunkWithAFreedSlot() {
        queue.add(missing("a", 1, 1));
        queue.add(missing("b", 1, 2));
        queue.add(missing("c", 1, 2));
        answer(takeRequest(), 0, 0, 0);
        assertThat(queue.waitingForSlots()).isEqualTo(3);
        em.protocol.poll(em.nowNs);
        assertThat(em.sent.isEmpty()).as("no request is sent before a change").isTrue();

        slotsFreed(2);

        final SentRequest retry = takeRequest();
        assertThat(retry.sources()).containsExactly(2, 2);
        answer(retry, 8, 0);
        assertThat(em.listener.take()).contains("runs b 1->8");
        assertThat(queue.size()).isEqualTo(2);
    }

    @Test
    void shouldRetryPeriodicallyWithoutAnEvent() {
        queue.add(missing("a", 1, 1));
        answer(takeRequest(), 0);

        em.advanceTime(SECOND_NS);

        answer(takeRequest(), 4);
        assertThat(em.listener.take()).containsExactly("runs a 1->4");
    }

    @Test
    void shouldNumberRepositionsLocallyAtFeatureLevelOne() {
        em.server.omitRepositionNumbers();
        final Reposition one = missing("a", 1, 1);
        final Reposition other = missing("b", 1, 1);
        queue.add(one);
        answer(takeRequest(), 4);
        queue.add(other);
        answer(takeRequest(), 5);
        assertThat(one.number()).isNotZero().isNotEqualTo(other.number());

        em.protocol.endReposition(one.number(), true);
        em.protocol.endReposition(other, true);
        assertThat(em.ledger.segments(4, THICK)).isEqualTo(1);
        assertThat(em.ledger.segments(5, THICK)).isEqualTo(1);
        assertThatThrownBy(() -> em.protocol.endReposition(one.number(), true)).hasMessageContaining("no reposition");
        em.protocol.poll(em.nowNs);
        while (!em.sent.isEmpty()) {
            assertThat(em.sent.take().templateId()).isNotEqualTo(EndRepositionsDecoder.TEMPLATE_ID);
        }
    }

    @Test
    void shouldHoldSlotsUntilTheRepositionEnds() {
        final Reposition segment = missing("a", 1, 1);
        queue.add(segment);
        answer(takeRequest(), 4);
        assertThat(segment.destination()).isEqualTo(4);
        assertThat(segment.readFrom()).containsExactly(1);
        assertThatThrownBy(() -> queue.add(segment)).hasMessageContaining("RUNNING");
        assertThat(em.ledger.rxSegments(4, THICK)).isEqualTo(1);

        em.protocol.endReposition(segment, true);
        em.protocol.poll(em.nowNs);

        final SentFrames.Frame first = em.sent.take(EndRepositionsDecoder.TEMPLATE_ID);
        assertThat(ended(first)).containsExactly(segment.number(), segment.number());
        assertThat(em.ledger.segments(4, THICK)).isEqualTo(1);
        // The message is resent until the server acknowledges it.
        em.advanceTime(SECOND_NS);
        final SentFrames.Frame second = em.sent.take(EndRepositionsDecoder.TEMPLATE_ID);
        assertThat(ended(second)).isEqualTo(ended(first));
        em.deliver(em.server.command(second.correlationId(), ResultCode.OK, Reason.NONE, 0, 0));
        em.advanceTime(SECOND_NS);
        assertThat(em.sent.isEmpty()).isTrue();
    }

    private static List<Long> ended(final SentFrames.Frame frame) {
        final var ranges = new EndRepositionsDecoder()
                .wrapAndApplyHeader(frame.buffer(), 0, frame.header())
                .ended();
        final List<Long> numbers = new ArrayList<>();
        for (final var range : ranges) {
            numbers.add(range.first());
            numbers.add(range.last());
        }
        return numbers;
    }

    @Test
    void shouldRebuildAndDrainWithoutAPreferredZoneThatWasRemoved() {
        for (final Reposition segment :
                List.of(missing("a", 1, 1), Reposition.move(THICK, 7).sources(1).attach("a"))) {
            queue.add(segment.preferZone(27));
            em.server.refuseWith(ResultCode.CONFLICT, Reason.UNKNOWN_ZONE);
            em.deliver(em.server.repositionReserved(takeRequest().correlationId(), MIB, 0));

            em.protocol.poll(em.nowNs);

            final SentFrames.Frame frame = em.sent.take(ReserveForRepositionDecoder.TEMPLATE_ID);
            final var request = new ReserveForRepositionDecoder().wrapAndApplyHeader(frame.buffer(), 0, frame.header());
            assertThat(request.items().next().preferZone()).isZero();
            em.deliver(em.server.repositionReserved(frame.correlationId(), MIB, 5));
            assertThat(em.listener.take()).containsExactly("runs a 1->5");
        }
    }

    @Test
    void shouldRetryAfterATimeout() {
        queue.add(missing("a", 1, 1));
        takeRequest();

        em.advanceTime(2 * SECOND_NS);

        assertThat(queue.size()).isEqualTo(1);
        assertThat(takeRequest().sources()).containsExactly(1);
    }

    @Test
    void shouldFreeSlotsWhoseGrantReplyWasLost() {
        final Reposition granted = missing("a", 1, 1);
        queue.add(granted);
        answer(takeRequest(), 4);
        em.recover(THICK);
        em.sent.take(ReserveForRepositionDecoder.TEMPLATE_ID);

        em.advanceTime(2 * SECOND_NS);
        final EmHarness.Report report = em.report();
        em.accept(report);
        em.protocol.poll(em.nowNs);

        final SentFrames.Frame frame = em.sent.take(EndRepositionsDecoder.TEMPLATE_ID);
        final var message = new EndRepositionsDecoder().wrapAndApplyHeader(frame.buffer(), 0, frame.header());
        assertThat(message.version()).isEqualTo(report.version());
        assertThat(ended(frame)).containsExactly(granted.number() + 1, Long.MAX_VALUE);
    }

    @Test
    void shouldNotRequestRemovedRepositions() {
        final Reposition waits = missing("a", 1, 1);
        queue.add(waits);
        assertThat(queue.remove(waits)).isTrue();
        assertThat(queue.remove(waits)).isFalse();
        final Reposition blocked = missing("b", 1, 2);
        queue.add(blocked);
        answer(takeRequest(), 0);
        assertThat(queue.remove(blocked)).isTrue();

        slotsFreed(2);
        em.advanceTime(2 * SECOND_NS);

        assertThat(em.sent.isEmpty()).isTrue();
        assertThat(queue.size()).isZero();
    }
}
