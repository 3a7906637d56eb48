package io.stowage.server.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.Limits;
import io.stowage.server.FrameBuilder;
import io.stowage.server.ingress.JournalState;
import io.stowage.server.ingress.RequestSink;
import io.stowage.server.ingress.UnloggedKeepAlives;
import io.stowage.server.session.Authorisation;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class DatagramAdapterTest {
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final int CHUNK = 7;

    @Test
    void shouldAcceptOnlyAChunksOwnCommands() {
        final DatagramLink link = new DatagramLink(64 << 10);
        final FrameBuilder frames = new FrameBuilder().as(CLUSTER, Role.CHUNK, CHUNK);
        final Log log = new Log();
        for (final UnsafeBuffer frame : List.of(
                frames.registerNode("10.0.0.1", "n1"),
                frames.statusQuery(),
                frames.removeNode(1),
                frames.keepAlive(CHUNK + 1),
                frames.as(CLUSTER, Role.OPERATOR, CHUNK).removeNode(1),
                frames.as(CLUSTER, Role.EXTENT_MANAGER, CHUNK).connectEm())) {
            link.request(1, CHUNK, frame, 0, frame.capacity());
        }

        try (Engine engine = new Engine(Limits.small())) {
            final UnloggedKeepAlives unlogged = new UnloggedKeepAlives(engine, ReplySink.NONE, 1);
            final DatagramAdapter adapter = new DatagramAdapter(
                    link,
                    new Authorisation(true),
                    1,
                    2,
                    4 << 10,
                    log,
                    log,
                    unlogged,
                    new RegistrationPacer(() -> 0, () -> 0));
            adapter.poll(100);

            assertThat(log.accepted).containsExactly(RegisterNodeDecoder.TEMPLATE_ID);
            assertThat(adapter.refusedCount()).isEqualTo(5);
        }
    }

    @Test
    void shouldDelayOnlyNewChunksWhenEventsHaveManyRecipients() {
        final DatagramLink link = new DatagramLink(1 << 20);
        final CachedNanoClock clock = new CachedNanoClock();
        final Log log = new Log();
        try (Engine engine = new Engine(Limits.small())) {
            final UnloggedKeepAlives unlogged = new UnloggedKeepAlives(engine, ReplySink.NONE, 1);
            final DatagramAdapter adapter = new DatagramAdapter(
                    link,
                    new Authorisation(true),
                    1,
                    2,
                    4 << 10,
                    log,
                    log,
                    unlogged,
                    new RegistrationPacer(() -> 1_024, clock));
            final IntUnaryOperator acceptedOf500 = sender -> {
                final UnsafeBuffer frame =
                        new FrameBuilder().as(CLUSTER, Role.CHUNK, sender).registerNode("10.0.0.1", "n1");
                log.accepted.clear();
                for (int i = 0; i < 500; i++) {
                    link.request(1, sender, frame, 0, frame.capacity());
                }
                adapter.poll(500);
                return log.accepted.size();
            };

            final int burst = acceptedOf500.applyAsInt(0);
            assertThat(burst).isBetween(10, 100);
            assertThat(adapter.refusedCount()).isEqualTo(500 - burst);
            assertThat(acceptedOf500.applyAsInt(0)).isZero();
            assertThat(acceptedOf500.applyAsInt(CHUNK))
                    .as("a chunk that restarts")
                    .isEqualTo(500);

            clock.advance(TimeUnit.HOURS.toNanos(1));
            assertThat(acceptedOf500.applyAsInt(0)).as("after an idle hour").isEqualTo(burst);
        }
    }

    /** A fake journal that is never full and records the template ID of each request. */
    private static final class Log implements RequestSink, JournalState {
        private final List<Integer> accepted = new ArrayList<>();

        @Override
        public boolean canAccept(final int length) {
            return true;
        }

        @Override
        public void addCommand(final long sessionId, final DirectBuffer source, final int offset, final int length) {
            accepted.add(Engine.templateId(source, offset, length));
        }

        @Override
        public void addQuery(final long sessionId, final DirectBuffer source, final int offset, final int length) {
            addCommand(sessionId, source, offset, length);
        }

        @Override
        public boolean hasSpace() {
            return true;
        }

        @Override
        public long neededBytes() {
            return 0;
        }

        @Override
        public long freeBytes() {
            return 0;
        }

        @Override
        public long position() {
            return 0;
        }
    }
}
