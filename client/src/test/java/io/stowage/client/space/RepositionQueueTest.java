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
    private record Asked(long correlationId, List<Integer> sources) {}

    private Asked asked() {
        em.protocol.poll(em.nowNs);
        final SentFrames.Frame frame = em.sent.take(ReserveForRepositionDecoder.TEMPLATE_ID);
        final List<Integer> sources = new ArrayList<>();
        for (final var item : new ReserveForRepositionDecoder()
                .wrapAndApplyHeader(frame.buffer(), 0, frame.header())
                .items()) {
            sources.add((int) item.sources().next().chunk());
            item.exclude();
        }
        return new Asked(frame.correlationId(), sources);
    }

    /** Replies with one destination per item; 0 refuses the item with {@code NO_SLOT}. */
    private void answer(final Asked request, final int... destinations) {
        em.server.refuseBy(ResultCode.NO_SLOT);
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
    void shouldAskForTheLeastRedundantFirst() {
        queue.add(missing("late", 1, 1));
        queue.add(missing("urgent", 0, 2));
        queue.add(Reposition.move(THICK, 7).redundancyLeft(0).sources(3));
        queue.add(missing("important", 1, 4).volumePriority(9));

        final Asked first = asked();
        assertThat(first.sources()).containsExactly(2);
        answer(first, 5);
        final Asked second = asked();
        assertThat(second.sources()).containsExactly(4, 1);
        answer(second, 5, 6);
        assertThat(asked().sources()).containsExactly(3);
        assertThat(em.listener.take()).containsExactly("runs urgent 1->5", "runs important 1->5", "runs late 1->6");
    }

    @Test
    void shouldLeaveAloneWhatHasNoSourceUntilOneComesBack() {
        queue.add(missing("a", 0, 1));
        queue.add(missing("b", 0, 2));
        em.server.refuseBy(ResultCode.NO_SOURCE, Reason.SOURCES_LOST);
        em.deliver(em.server.repositionReserved(asked().correlationId(), MIB, 0, 0));
        assertThat(em.listener.take()).containsExactly("unrecoverable a", "unrecoverable b");
        assertThat(toldUnrecoverable()).isEqualTo(2);
        for (int i = 0; i < 5; i++) {
            em.pass(SECOND_NS);
        }
        assertThat(em.sent.isEmpty()).as("nobody asks before there is news").isTrue();

        final UnsafeBuffer event = new UnsafeBuffer(new byte[64]);
        final int length = new ChunkStateChangedEncoder()
                .wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .chunk(2)
                .encodedLength();
        em.protocol.onFrame(event, 0, MessageHeaderEncoder.ENCODED_LENGTH + length, em.nowNs);
        em.nowNs += SECOND_NS;

        final Asked again = asked();
        assertThat(again.sources()).containsExactly(2);
        answer(again, 5);
        assertThat(em.listener.take()).contains("runs b 1->5");
        assertThat(toldUnrecoverable()).isEqualTo(1);

        // The queue also retries periodically, because events can be lost.
        for (int i = 0; i < 10 && em.sent.isEmpty(); i++) {
            em.pass(SECOND_NS);
        }
        assertThat(asked().sources()).containsExactly(1);
    }

    private long toldUnrecoverable() {
        final UnsafeBuffer beat = new UnsafeBuffer(new byte[256]);
        queue.encode(new EmHeartbeatEncoder().wrapAndApplyHeader(beat, 0, new MessageHeaderEncoder()));
        return new EmHeartbeatDecoder()
                .wrapAndApplyHeader(beat, 0, new MessageHeaderDecoder())
                .unrecoverable();
    }

    @Test
    void shouldGoOnWhereASlotIsFree() {
        queue.add(missing("a", 1, 1));
        queue.add(missing("b", 1, 2));
        queue.add(missing("c", 1, 2));
        answer(asked(), 0, 0, 0);
        assertThat(queue.waitingForSlots()).isEqualTo(3);
        em.protocol.poll(em.nowNs);
        assertThat(em.sent.isEmpty()).as("nobody asks before there is news").isTrue();

        slotsFreed(2);

        final Asked there = asked();
        assertThat(there.sources()).containsExactly(2, 2);
        answer(there, 8, 0);
        assertThat(em.listener.take()).contains("runs b 1->8");
        assertThat(queue.size()).isEqualTo(2);
    }

    @Test
    void shouldAskAgainAfterAWhileWithoutNews() {
        queue.add(missing("a", 1, 1));
        answer(asked(), 0);

        em.pass(SECOND_NS);

        answer(asked(), 4);
        assertThat(em.listener.take()).containsExactly("runs a 1->4");
    }

    @Test
    void shouldNumberThemWhereTheServerDoesNot() {
        em.server.countsNoRepositions();
        final Reposition one = missing("a", 1, 1);
        final Reposition other = missing("b", 1, 1);
        queue.add(one);
        answer(asked(), 4);
        queue.add(other);
        answer(asked(), 5);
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
    void shouldHoldItsSlotsUntilItHasEnded() {
        final Reposition segment = missing("a", 1, 1);
        queue.add(segment);
        answer(asked(), 4);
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
        em.pass(SECOND_NS);
        final SentFrames.Frame second = em.sent.take(EndRepositionsDecoder.TEMPLATE_ID);
        assertThat(ended(second)).isEqualTo(ended(first));
        em.deliver(em.server.command(second.correlationId(), ResultCode.OK, Reason.NONE, 0, 0));
        em.pass(SECOND_NS);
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
    void shouldAskAgainForWhatWasNeverAnswered() {
        queue.add(missing("a", 1, 1));
        asked();

        em.pass(2 * SECOND_NS);

        assertThat(queue.size()).isEqualTo(1);
        assertThat(asked().sources()).containsExactly(1);
    }

    @Test
    void shouldFreeWhatWasGrantedAndNeverHeardOf() {
        final Reposition heard = missing("a", 1, 1);
        queue.add(heard);
        answer(asked(), 4);
        em.recover(THICK);
        em.sent.take(ReserveForRepositionDecoder.TEMPLATE_ID);

        em.pass(2 * SECOND_NS);
        final EmHarness.Report report = em.report();
        em.accept(report);
        em.protocol.poll(em.nowNs);

        final SentFrames.Frame frame = em.sent.take(EndRepositionsDecoder.TEMPLATE_ID);
        final var message = new EndRepositionsDecoder().wrapAndApplyHeader(frame.buffer(), 0, frame.header());
        assertThat(message.version()).isEqualTo(report.version());
        assertThat(ended(frame)).containsExactly(heard.number() + 1, Long.MAX_VALUE);
    }

    @Test
    void shouldForgetWhatIsTakenOut() {
        final Reposition waits = missing("a", 1, 1);
        queue.add(waits);
        assertThat(queue.remove(waits)).isTrue();
        assertThat(queue.remove(waits)).isFalse();
        final Reposition blocked = missing("b", 1, 2);
        queue.add(blocked);
        answer(asked(), 0);
        assertThat(queue.remove(blocked)).isTrue();

        slotsFreed(2);
        em.pass(2 * SECOND_NS);

        assertThat(em.sent.isEmpty()).isTrue();
        assertThat(queue.size()).isZero();
    }
}
