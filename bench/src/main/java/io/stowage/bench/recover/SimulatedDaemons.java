package io.stowage.bench.recover;

import io.stowage.client.SessionContext;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.Replicas;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentTransport;
import io.stowage.client.keeper.internal.daemon.CopyOrder;
import io.stowage.client.keeper.internal.daemon.Offers;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/**
 * Answers the requests of {@link Replicas} after the time that their data needs, so that the SDK's own copier and flow
 * control run. Like the SDK's transport, the daemons copy from each other and leave out holes. They store no data.
 */
final class SimulatedDaemons implements DataPath {
    private static final long ONE_WAY_NS = 500_000;

    /** A keeper sees a reply late by the time that a disk needs for this much, which bounds the number of polls. */
    private static final double POLL_BYTES = 128 << 10;

    private static final byte[] NO_DATA = {};

    private record Segment(int chunk, long extent) {}

    final Timeline timeline = new Timeline();
    private final Loss loss;
    private final Devices<Timeline.Device, Timeline.Link> devices;
    private final Copies copies;
    private final long pollNs;
    private final Map<Segment, Copies.Running> running = new HashMap<>();
    private final Map<Long, byte[]> blanks = new HashMap<>();

    SimulatedDaemons(final Loss loss) {
        this.loss = loss;
        devices = new Devices<>(loss.scenario(), speed -> timeline.new Disk(speed), speed -> timeline.new Link(speed));
        copies = new Copies(loss, () -> timeline.nowNs() / 1_000_000);
        pollNs = (long) (1e9 * POLL_BYTES / loss.scenario().hardware().diskBytesPerSecond());
    }

    @Override
    public long nowNs() {
        return timeline.nowNs();
    }

    @Override
    public void advance(final long limitNs) {
        timeline.advance(pollNs, limitNs);
    }

    @Override
    public List<DoubleSupplier> linkTotals() {
        return devices.links().<DoubleSupplier>map(link -> link::movedBytes).toList();
    }

    @Override
    public Copies copies() {
        return copies;
    }

    @Override
    public ExtentKeeper.Context context(final SessionContext session, final SimulatedStore store, final Runnable wake) {
        return new ExtentKeeper.Context(session, store, new Replicas.Context(new Transport(store, wake)));
    }

    /** The transport of one keeper, whose machine has a card like those of the nodes. */
    private final class Transport implements SegmentTransport {
        private final SimulatedStore store;
        private final Runnable wake;
        private final Devices.Card<Timeline.Link> card = devices.newCard();

        Transport(final SimulatedStore store, final Runnable wake) {
            this.store = store;
            this.wake = wake;
        }

        @Override
        public CompletableFuture<SegmentReply> send(final Chunk chunk, final SegmentRequest request) {
            if (copies.hasBegun() && loss.scenario().isLost(SimulatedChunks.index(chunk.id()))) {
                return CompletableFuture.failedFuture(new IOException("the disk is gone"));
            }
            final CompletableFuture<SegmentReply> result = new CompletableFuture<>();
            timeline.after(
                    ONE_WAY_NS,
                    () -> serve(
                            request,
                            reply -> timeline.after(ONE_WAY_NS, () -> {
                                result.complete(reply);
                                wake.run();
                            })));
            return result;
        }

        private void serve(final SegmentRequest request, final Consumer<SegmentReply> done) {
            if (Offers.isQuestion(request)) {
                done.accept(Offers.answer(true));
                return;
            }
            final int chunk = SimulatedChunks.index(request.chunk());
            final Timeline.Device disk = devices.disk(chunk);
            switch (request.operation()) {
                case FENCE, MAKE_THIN -> done.accept(reply(request, Status.OK, NO_DATA));
                case LIST ->
                    done.accept(new SegmentReply(
                            Status.OK,
                            request.token().epoch(),
                            0,
                            NO_DATA,
                            request.tier() == Tier.CAPACITY ? store.list(request.chunk()) : List.of()));
                case DELETE -> {
                    end(request, false);
                    store.delete(request.chunk(), request.extent());
                    done.accept(reply(request, Status.OK, NO_DATA));
                }
                case VERIFY ->
                    timeline.pass(
                            List.of(disk), storedBytes(request), () -> done.accept(reply(request, Status.OK, NO_DATA)));
                case READ -> {
                    final SegmentReply reply = reply(
                            request,
                            Status.OK,
                            blanks.computeIfAbsent(storedBytes(request), bytes -> new byte[Math.toIntExact(bytes)]));
                    timeline.pass(
                            List.of(disk, devices.cardOf(chunk).out(), card.in()),
                            reply.data().length,
                            () -> done.accept(reply));
                }
                case COPY -> copy(request, done);
                case CREATE, WRITE, WRITE_RANGES, DISCARD, MARK_DAMAGED ->
                    timeline.pass(List.of(card.out(), devices.cardOf(chunk).in(), disk), request.data().length, () -> {
                        if (request.expectedGeneration() == 0 && request.generation() != 0) {
                            end(request, true);
                        }
                        store.write(request.chunk(), request.extent(), request.generation());
                        done.accept(reply(request, Status.OK, NO_DATA));
                    });
            }
        }

        private void copy(final SegmentRequest request, final Consumer<SegmentReply> done) {
            final CopyOrder order = CopyOrder.decode(request.data());
            final int[] source = {SimulatedChunks.index(order.source().id())};
            final int destination = SimulatedChunks.index(request.chunk());
            running.computeIfAbsent(
                    new Segment(request.chunk(), request.extent()), _ -> copies.onStarted(source, destination));
            timeline.after(2 * ONE_WAY_NS, () -> {
                final boolean isCurrent = store.generation(order.source().id(), request.extent()) == order.generation();
                timeline.pass(
                        devices.path(source, destination, null),
                        storedBytes(request),
                        () -> done.accept(reply(request, isCurrent ? Status.OK : Status.OTHER_GENERATION, NO_DATA)));
            });
        }

        private void end(final SegmentRequest request, final boolean isComplete) {
            final Copies.Running copy = running.remove(new Segment(request.chunk(), request.extent()));
            if (copy != null) {
                copies.onEnded(copy, isComplete);
            }
        }

        /** A thin segment has its data at its start. */
        private long storedBytes(final SegmentRequest request) {
            final long end =
                    loss.extents().get(SimulatedStore.index(request.extent())).bytes();
            return Math.clamp(end - request.offset(), 0, request.length());
        }

        private SegmentReply reply(final SegmentRequest request, final Status status, final byte[] data) {
            return new SegmentReply(
                    status,
                    request.token().epoch(),
                    store.generation(request.chunk(), request.extent()),
                    data,
                    List.of());
        }
    }
}
