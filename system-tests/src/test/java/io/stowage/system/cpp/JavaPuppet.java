package io.stowage.system.cpp;

import static io.stowage.system.cpp.Numbers.flag;
import static java.util.Objects.requireNonNull;

import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.MovableSegments;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.Safeguards;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.system.cpp.Numbers.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Adapts the Java SDK's {@link ManagerProtocol} to the calls and callbacks of {@code cpp/test/puppet.cpp}. */
final class JavaPuppet implements Puppet {
    private static final List<ReserveAction> DECISIONS =
            List.of(ReserveAction.ACCEPT, ReserveAction.ABANDON, ReserveAction.DEFER);

    private final Puppet listener;
    private @Nullable Instance instance;

    JavaPuppet(final Puppet listener) {
        this.listener = listener;
    }

    @Override
    public long[] call(final String name, final long... numbers) {
        if (name.equals("start")) {
            instance = new Instance(new Numbers(numbers));
            return Numbers.of();
        }
        try {
            return requireNonNull(instance).dispatch(name, new Numbers(numbers));
        } catch (final IllegalArgumentException notHeld) {
            return Numbers.of(NOT_HELD);
        }
    }

    private static long[] codeOf(final long code) {
        return Numbers.of(Map.of(
                        OfferCode.NOT_CONNECTED, NOT_READY,
                        OfferCode.NOT_READY, NOT_READY,
                        OfferCode.BACK_PRESSURED, BACK_PRESSURED,
                        OfferCode.TOO_MANY_IN_FLIGHT, TOO_MANY_IN_FLIGHT,
                        OfferCode.FRAME_TOO_LONG, TOO_LONG,
                        OfferCode.VERSION_ENDED, VERSION_ENDED,
                        OfferCode.STOPPED, STOPPED)
                .getOrDefault(code, code));
    }

    private static Reposition reposition(final Numbers arguments) {
        final boolean isMissing = arguments.next() == 0;
        final long extent = arguments.next();
        final Reposition wanted = isMissing
                ? Reposition.recover(arguments.nextInt(), arguments.nextInt())
                : Reposition.move(arguments.nextInt(), arguments.nextInt());
        wanted.attach(extent).segmentBytes(arguments.next());
        final int replicas = arguments.nextInt();
        wanted.erasureCode(arguments.nextInt(), arguments.nextInt());
        return (replicas > 0 ? wanted.replicas(replicas) : wanted)
                .redundancyLeft(arguments.nextInt())
                .volumePriority(arguments.nextInt())
                .localNode(arguments.nextInt())
                .preferZone(arguments.nextInt())
                .failsRepeatedly(arguments.next() != 0)
                .sources(arguments.rest());
    }

    private static long extentOf(final Reposition reposition) {
        return (Long) requireNonNull(reposition.attachment());
    }

    /** One instance of the client. Each "start" call replaces it, as a process restart would. */
    private final class Instance implements ExtentListener, FrameSink, MovableSegments {
        private final ManagerProtocol protocol;
        private final int maxFrameLength;
        private final boolean wantsPoolModes;
        private final JavaSpreadPuppet spread;
        private final Map<Long, Reposition> queuedByExtent = new HashMap<>();
        private final Map<Long, Reposition> runningByNumber = new HashMap<>();
        private final Map<Long, ReserveRequest> requests = new HashMap<>();
        private long nowNs;

        Instance(final Numbers arguments) {
            final CommandIdentity identity =
                    new CommandIdentity(Role.EXTENT_MANAGER, arguments.nextInt(), arguments.next());
            final ExtentSettings settings = new ExtentSettings()
                    .maxRowsPerMessage(arguments.nextInt())
                    .maxQueuedDeltas(arguments.nextInt())
                    .maxRequestsInFlight(arguments.nextInt());
            final int maxCopies = arguments.nextInt();
            protocol = ManagerProtocol.create(
                    settings.capabilities(arguments.next()), new ExtentLedger(64), identity, this);
            protocol.safeguards(Safeguards.WAIVED);
            wantsPoolModes = arguments.next() != 0;
            spread = new JavaSpreadPuppet(protocol, listener);
            if (maxCopies != 0) {
                protocol.repositions().maxRunning(maxCopies);
            }
            maxFrameLength = arguments.nextInt();
            identity.cluster(arguments.next(), arguments.next());
            protocol.balance(this);
        }

        long[] dispatch(final String name, final Numbers arguments) {
            return switch (name) {
                case "poll" -> Numbers.of(protocol.poll(time(arguments)));
                case "reserve" -> codeOf(reserve(arguments));
                case "giveBack", "abandon" -> giveBack(name.equals("abandon") ? arguments.next() : 0, arguments);
                case "owners" -> codeOf(protocol.findLeaseOwners(arguments.rest()));
                case "chunks" -> codeOf(protocol.queryChunks(0));
                case "inMaintenance" -> Numbers.of(flag(protocol.isInMaintenance(arguments.nextInt())));
                case "settle" -> Numbers.of(flag(protocol.settle(arguments.next())));
                case "unqueue" ->
                    Numbers.of(
                            flag(protocol.repositions().remove(requireNonNull(queuedByExtent.get(arguments.next())))));
                case "acquire" -> Numbers.of(flag(protocol.tryAcquireSlot(kind(arguments), arguments.nextInt())));
                case "commit" -> {
                    final long request = arguments.next();
                    final Segment taken = arguments.segment();
                    yield Numbers.of(flag(protocol.commit(request, taken.spaceClass(), taken.bytes(), taken.chunk())));
                }
                case "state" ->
                    Numbers.of(
                            flag(protocol.state() == ExtentState.READY),
                            flag(protocol.isReporting() || protocol.pendingDeltas() > 0),
                            protocol.requestsInFlight(),
                            protocol.repositions().size());
                default -> {
                    act(name, arguments);
                    yield Numbers.of();
                }
            };
        }

        private void act(final String name, final Numbers arguments) {
            switch (name) {
                case "connect" -> protocol.onConnected(this);
                case "disconnect" -> protocol.onDisconnected();
                case "report" -> protocol.reportSpace();
                case "withdraw" -> protocol.withdrawMove(arguments.next());
                case "takeMoves" -> protocol.takeMoves(arguments.next() != 0);
                case "reportSpread", "backlog", "index", "attach", "unindex" -> spread.dispatch(name, arguments);
                case "needsRecover" -> protocol.needsRecover(arguments.next() != 0);
                case "release" -> protocol.releaseSlot(kind(arguments), arguments.nextInt());
                case "want" -> protocol.wantSlots(kind(arguments), arguments.nextInt(), arguments.nextInt());
                case "preloadCommands" ->
                    protocol.preloadCommands(kind(arguments), arguments.nextInt(), arguments.nextInt());
                case "queue" -> protocol.repositions().add(remembered(arguments));
                case "postpone" -> protocol.repositions().postpone(remembered(arguments));
                case "frame" -> {
                    time(arguments);
                    final UnsafeBuffer frame = new UnsafeBuffer(arguments.restAsBytes());
                    protocol.onFrame(frame, 0, frame.capacity(), nowNs);
                }
                case "end" -> {
                    final long number = arguments.next();
                    final Reposition running = runningByNumber.remove(number);
                    if (running == null) {
                        protocol.endReposition(number, arguments.next() != 0);
                    } else {
                        protocol.endReposition(running, arguments.next() != 0);
                    }
                }
                case "preloadCopy" -> {
                    final long number = arguments.next();
                    final Segment to = arguments.segment();
                    protocol.ledger().preload(to.chunk(), to.spaceClass(), 0, 0, 1, to.bytes());
                    protocol.preloadReposition(number, to.chunk(), to.spaceClass(), to.bytes());
                }
                default -> change(name, arguments.segment());
            }
        }

        private void change(final String name, final Segment one) {
            switch (name) {
                case "preload" -> protocol.ledger().preload(one.chunk(), one.spaceClass(), 1, one.bytes(), 0, 0);
                case "remove" -> protocol.removeSegments(one.version(), one.chunk(), one.spaceClass(), 1, one.bytes());
                case "thin" -> protocol.makeThin(one.version(), one.chunk(), one.spaceClass(), 1, one.bytes());
                default -> throw new AssertionError(name);
            }
        }

        private long time(final Numbers arguments) {
            nowNs = TimeUnit.MILLISECONDS.toNanos(arguments.next());
            return nowNs;
        }

        private static CommandKind kind(final Numbers arguments) {
            return CommandKind.get((short) arguments.next());
        }

        private Reposition remembered(final Numbers arguments) {
            final Reposition wanted = reposition(arguments);
            queuedByExtent.put(extentOf(wanted), wanted);
            return wanted;
        }

        private long reserve(final Numbers arguments) {
            final ReserveRequest request = new ReserveRequest();
            while (arguments.hasMore()) {
                request.item(arguments.nextInt(), Purpose.NEW, arguments.next());
                final int replicas = arguments.nextInt();
                request.erasureCode(arguments.nextInt(), arguments.nextInt());
                (replicas > 0 ? request.replicas(replicas) : request)
                        .segmentBytes(arguments.next())
                        .partial(arguments.next() != 0)
                        .prefer(arguments.nextInt())
                        .localNode(arguments.nextInt())
                        .exclude(arguments.nextInt());
            }
            final long code = protocol.reserve(request, nowNs);
            requests.put(code, request);
            return code;
        }

        /**
         * Releases the reserved segments listed in {@code arguments}. If {@code deferred} is 0, frees already accepted
         * segments and returns the send result. Otherwise {@code deferred} is the ID of a request whose grant is still
         * undecided: abandons the segments, and returns 1 on success or 0.
         */
        private long[] giveBack(final long deferred, final Numbers arguments) {
            final List<Segment> segments = new ArrayList<>();
            while (arguments.hasMore()) {
                segments.add(arguments.segment());
            }
            final Segment first = segments.getFirst();
            final int[] chunks = segments.stream().mapToInt(Segment::chunk).toArray();
            return deferred == 0
                    ? codeOf(protocol.free(
                            first.version(), first.spaceClass(), first.bytes(), chunks, 0, chunks.length, nowNs))
                    : Numbers.of(flag(protocol.abandon(
                            deferred, first.spaceClass(), first.bytes(), chunks, 0, chunks.length, nowNs)));
        }

        @Override
        public long offer(final DirectBuffer buffer, final int offset, final int length) {
            final byte[] frame = Numbers.copyOf(buffer, offset, length);
            return listener.call("offer", Numbers.ofBytes(frame))[0] == 0 ? OfferCode.BACK_PRESSURED : 1;
        }

        @Override
        public int maxFrameLength() {
            return maxFrameLength;
        }

        @Override
        public ReserveAction onReserved(
                final long request, final long version, final ReserveForAllocationReplyDecoder reply) {
            final LongStream.Builder values = LongStream.builder().add(request);
            int index = 0;
            for (final AllocatedItem item : AllocatedItem.listOf(reply)) {
                final int spaceClass = requireNonNull(requests.get(request)).spaceClass(index++);
                values.add(item.result().value())
                        .add(item.reason().value())
                        .add(item.locations().size());
                for (final List<Integer> extent : item.locations()) {
                    values.add(extent.size());
                    extent.forEach(chunk -> values.add(chunk)
                            .add(spaceClass)
                            .add(item.segmentBytes())
                            .add(version));
                }
            }
            return DECISIONS.get((int) listener.call("reserved", values.build().toArray())[0]);
        }

        @Override
        public void onReposition(final Reposition granted) {
            runningByNumber.put(granted.number(), granted);
            // The SDK does not expose the granted size, but every request of the scenario specifies one.
            final long bytes = listener.call("bytesOf", extentOf(granted))[0];
            final int purpose =
                    granted.isForBalance() ? 1 : granted.isForSpread() ? 2 : granted.isForLocality() ? 3 : 0;
            listener.call(
                    "copy",
                    Numbers.join(
                            Numbers.of(extentOf(granted), purpose, granted.number()),
                            Numbers.of(granted.destination(), granted.spaceClass(), bytes, granted.version()),
                            Arrays.stream(granted.readFrom()).asLongStream().toArray()));
        }

        @Override
        public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length) {
            if (templateId == ChunkStateChangedDecoder.TEMPLATE_ID) {
                final var event =
                        new ChunkStateChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                listener.call("chunk", event.chunk(), event.health().value());
            } else if (templateId == ChunksReplyDecoder.TEMPLATE_ID) {
                final var page =
                        new ChunksReplyDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                final LongStream.Builder values = LongStream.builder().add(page.next());
                for (final var row : page.rows()) {
                    values.add(row.chunk()).add(row.health().value()).add(row.port());
                    IpAddresses.format(row.ip().high(), row.ip().low()).chars().forEach(values::add);
                }
                listener.call("chunks", values.build().toArray());
            }
        }

        @Override
        public long[] extentsOn(final int chunk) {
            return listener.call("extentsOn", chunk);
        }

        @Override
        public @Nullable Reposition move(final long extent, final int chunk) {
            final Numbers answer = new Numbers(listener.call("movable", extent, chunk));
            return answer.hasMore() ? reposition(answer) : null;
        }

        @Override
        public long extentWidths() {
            return listener.call("widths")[0];
        }

        @Override
        public void onLeaseOwners(final long request, final LeaseOwnerReplyDecoder.RankedDecoder ranked) {
            final LongStream.Builder values = LongStream.builder();
            ranked.forEach(each -> values.add(each.chunk()));
            listener.call("owners", values.build().toArray());
        }

        @Override
        public void onReportFailed(
                final long version,
                final ResultCode result,
                final Reason reason,
                final long expected,
                final long found) {
            onDeltaFailed(result, reason, expected, found);
        }

        @Override
        public void onDeltaFailed(final ResultCode result, final Reason reason, final long expected, final long found) {
            if (result != ResultCode.NULL_VAL) {
                listener.call("reportRefused", result.value(), reason.value());
            }
        }

        @Override
        public void onRefused(
                final long request,
                final ResultCode result,
                final Reason reason,
                final long expected,
                final long found) {
            listener.call("refused", request, result.value(), reason.value());
        }

        @Override
        public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
            listener.call("stopped", result.value(), reason.value());
        }

        @Override
        public void onReady(final long version) {
            listener.call("ready");
        }

        @Override
        public void onFreed(final long request) {
            listener.call("givenBack", request);
        }

        @Override
        public void onUnknown(final long request) {
            listener.call("unknown", request);
        }

        @Override
        public void onReported(final long version, final long rows, final long position) {
            listener.call("reported", version, rows);
        }

        @Override
        public void onUnrecoverable(final Reposition lost) {
            listener.call("unrecoverable", extentOf(lost));
        }

        @Override
        public void onStopReposition(final long number) {
            listener.call("stopCopy", number);
        }

        @Override
        public void onMoves(final int chunk, final Tier tier, final long bytes) {
            listener.call("moves", chunk, tier.value(), bytes);
        }

        @Override
        public void onMovesVoid() {
            listener.call("movesVoid");
        }

        @Override
        public void onMoveRefused(final Reposition move) {
            listener.call("moveRefused", extentOf(move), move.reason().value());
        }

        @Override
        public void onSlots(final CommandKind kind, final int chunk, final int slots) {
            listener.call("slots", kind.value(), chunk, slots);
        }

        @Override
        public void onStopCommands() {
            listener.call("stopCommands");
        }

        @Override
        public void onModes(final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
            listener.call("modes", migrate.value(), drain.value(), flag(elevate));
        }

        @Override
        public boolean wantsPoolModes() {
            return wantsPoolModes;
        }

        @Override
        public void onPoolModes(
                final int pool, final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
            listener.call("poolModes", pool, migrate.value(), drain.value(), flag(elevate));
        }

        @Override
        public void onModeCause(final long capacityLoadPpm, final long performanceLoadPpm) {
            listener.call("modeCause", capacityLoadPpm, performanceLoadPpm);
        }

        @Override
        public void onNoDestination(final Reposition waiting) {
            listener.call("noDestination", extentOf(waiting));
        }

        @Override
        public void onCapabilities(final long enabled) {
            listener.call("capabilities", enabled);
        }

        @Override
        public void onChunkCapabilities(final long enabled) {
            listener.call("chunkCapabilities", enabled);
        }

        @Override
        public long localBytes(final int chunk, final int spaceClass) {
            return listener.call("localBytes", chunk, spaceClass)[0];
        }

        @Override
        public void onPerformanceLoad(final long loadPpm) {
            listener.call("load", loadPpm);
        }

        @Override
        public void onLeaseHint(final int chunk, final boolean mayOwn) {
            listener.call("leaseHint", chunk, flag(mayOwn));
        }

        @Override
        public void onTopology(final long topologyVersion, final long nodeMapVersion) {
            listener.call("topology", topologyVersion, nodeMapVersion);
        }
    }
}
