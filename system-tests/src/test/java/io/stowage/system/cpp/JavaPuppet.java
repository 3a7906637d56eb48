package io.stowage.system.cpp;

import static io.stowage.system.cpp.Numbers.flag;
import static java.util.Objects.requireNonNull;

import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameSink;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.MovableSegments;
import io.stowage.client.space.MovePicker;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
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

/** Adapts the Java SDK's {@link ExtentProtocol} to the calls and callbacks of {@code cpp/test/puppet.cpp}. */
final class JavaPuppet implements Puppet {
    private static final List<ReserveAction> DECISIONS =
            List.of(ReserveAction.ACCEPT, ReserveAction.ABANDON, ReserveAction.DEFER);

    private final Puppet listener;
    private @Nullable Life life;

    JavaPuppet(final Puppet listener) {
        this.listener = listener;
    }

    @Override
    public long[] call(final String word, final long... numbers) {
        if (word.equals("start")) {
            life = new Life(new Numbers(numbers));
            return Numbers.of();
        }
        try {
            return requireNonNull(life).obey(word, new Numbers(numbers));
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

    private static Reposition reposition(final Numbers given) {
        final boolean isMissing = given.next() == 0;
        final long extent = given.next();
        final Reposition wanted = isMissing
                ? Reposition.recover(given.nextInt(), given.nextInt())
                : Reposition.move(given.nextInt(), given.nextInt());
        wanted.attach(extent).segmentBytes(given.next());
        final int replicas = given.nextInt();
        wanted.erasureCode(given.nextInt(), given.nextInt());
        return (replicas > 0 ? wanted.replicas(replicas) : wanted)
                .redundancyLeft(given.nextInt())
                .volumePriority(given.nextInt())
                .localNode(given.nextInt())
                .preferZone(given.nextInt())
                .failsRepeatedly(given.next() != 0)
                .sources(given.rest());
    }

    private static long extentOf(final Reposition reposition) {
        return (Long) requireNonNull(reposition.attachment());
    }

    /** One instance of the client. Each "start" call replaces it, as a process restart would. */
    private final class Life implements ExtentListener, FrameSink, MovableSegments {
        private final ExtentProtocol protocol;
        private final MovePicker picker;
        private final int maxFrameLength;
        private final boolean wantsPoolModes;
        private final JavaSpreadPuppet spread;
        private final Map<Long, Reposition> queuedByExtent = new HashMap<>();
        private final Map<Long, Reposition> runningByNumber = new HashMap<>();
        private final Map<Long, ReserveRequest> requests = new HashMap<>();
        private long nowNs;

        Life(final Numbers given) {
            final CommandIdentity identity = new CommandIdentity(Role.EXTENT_MANAGER, given.nextInt(), given.next());
            final ExtentSettings settings = new ExtentSettings()
                    .maxRowsPerMessage(given.nextInt())
                    .maxQueuedDeltas(given.nextInt())
                    .maxRequestsInFlight(given.nextInt());
            final int maxCopies = given.nextInt();
            protocol = new ExtentProtocol(settings.capabilities(given.next()), new ExtentLedger(64), identity, this);
            wantsPoolModes = given.next() != 0;
            spread = new JavaSpreadPuppet(protocol, listener);
            if (maxCopies != 0) {
                protocol.repositions().maxRunning(maxCopies);
            }
            maxFrameLength = given.nextInt();
            identity.cluster(given.next(), given.next());
            picker = protocol.balance(this);
        }

        long[] obey(final String word, final Numbers given) {
            return switch (word) {
                case "poll" -> Numbers.of(protocol.poll(time(given)));
                case "reserve" -> codeOf(reserve(given));
                case "giveBack", "abandon" -> giveBack(word.equals("abandon") ? given.next() : 0, given);
                case "owners" -> codeOf(protocol.findLeaseOwners(given.rest()));
                case "chunks" -> codeOf(protocol.queryChunks(0));
                case "inMaintenance" -> Numbers.of(flag(protocol.isInMaintenance(given.nextInt())));
                case "settle" -> Numbers.of(flag(protocol.settle(given.next())));
                case "unqueue" ->
                    Numbers.of(flag(protocol.repositions().remove(requireNonNull(queuedByExtent.get(given.next())))));
                case "acquire" -> Numbers.of(flag(protocol.tryAcquireSlot(kind(given), given.nextInt())));
                case "commit" -> {
                    final long request = given.next();
                    final Segment taken = given.segment();
                    yield Numbers.of(flag(protocol.commit(request, taken.spaceClass(), taken.bytes(), taken.chunk())));
                }
                case "state" ->
                    Numbers.of(
                            flag(protocol.state() == ExtentState.READY),
                            flag(protocol.isReporting() || protocol.pendingDeltas() > 0),
                            protocol.requestsInFlight(),
                            protocol.repositions().size());
                default -> {
                    act(word, given);
                    yield Numbers.of();
                }
            };
        }

        private void act(final String word, final Numbers given) {
            switch (word) {
                case "connect" -> protocol.onConnected(this);
                case "disconnect" -> protocol.onDisconnected();
                case "report" -> protocol.reportSpace();
                case "withdraw" -> picker.withdraw(given.next());
                case "takeMoves" -> protocol.takeMoves(given.next() != 0);
                case "reportSpread", "backlog", "index", "attach", "unindex" -> spread.obey(word, given);
                case "needsRecover" -> protocol.needsRecover(given.next() != 0);
                case "release" -> protocol.releaseSlot(kind(given), given.nextInt());
                case "want" -> protocol.wantSlots(kind(given), given.nextInt(), given.nextInt());
                case "preloadCommands" -> protocol.preloadCommands(kind(given), given.nextInt(), given.nextInt());
                case "queue" -> protocol.repositions().add(remembered(given));
                case "postpone" -> protocol.repositions().postpone(remembered(given));
                case "frame" -> {
                    time(given);
                    final UnsafeBuffer frame = new UnsafeBuffer(given.restAsBytes());
                    protocol.onFrame(frame, 0, frame.capacity(), nowNs);
                }
                case "end" -> {
                    final long number = given.next();
                    final Reposition ofQueue = runningByNumber.remove(number);
                    if (ofQueue == null) {
                        protocol.endReposition(number, given.next() != 0);
                    } else {
                        protocol.endReposition(ofQueue, given.next() != 0);
                    }
                }
                case "preloadCopy" -> {
                    final long number = given.next();
                    final Segment to = given.segment();
                    protocol.ledger().preload(to.chunk(), to.spaceClass(), 0, 0, 1, to.bytes());
                    protocol.preloadReposition(number, to.chunk(), to.spaceClass(), to.bytes());
                }
                default -> change(word, given.segment());
            }
        }

        private void change(final String word, final Segment one) {
            switch (word) {
                case "preload" -> protocol.ledger().preload(one.chunk(), one.spaceClass(), 1, one.bytes(), 0, 0);
                case "remove" -> protocol.removeSegments(one.version(), one.chunk(), one.spaceClass(), 1, one.bytes());
                case "thin" -> protocol.makeThin(one.version(), one.chunk(), one.spaceClass(), 1, one.bytes());
                default -> throw new AssertionError(word);
            }
        }

        private long time(final Numbers given) {
            nowNs = TimeUnit.MILLISECONDS.toNanos(given.next());
            return nowNs;
        }

        private static CommandKind kind(final Numbers given) {
            return CommandKind.get((short) given.next());
        }

        private Reposition remembered(final Numbers given) {
            final Reposition wanted = reposition(given);
            queuedByExtent.put(extentOf(wanted), wanted);
            return wanted;
        }

        private long reserve(final Numbers given) {
            final ReserveRequest request = new ReserveRequest();
            while (given.hasMore()) {
                request.item(given.nextInt(), Purpose.NEW, given.next());
                final int replicas = given.nextInt();
                request.erasureCode(given.nextInt(), given.nextInt());
                (replicas > 0 ? request.replicas(replicas) : request)
                        .segmentBytes(given.next())
                        .partial(given.next() != 0)
                        .prefer(given.nextInt())
                        .localNode(given.nextInt())
                        .exclude(given.nextInt());
            }
            final long code = protocol.reserve(request, nowNs);
            requests.put(code, request);
            return code;
        }

        /**
         * Releases segments: abandons them in the deferred reply with this request ID or, if {@code deferred} is 0,
         * frees accepted ones.
         */
        private long[] giveBack(final long deferred, final Numbers given) {
            final List<Segment> segments = new ArrayList<>();
            while (given.hasMore()) {
                segments.add(given.segment());
            }
            final Segment like = segments.getFirst();
            final int[] chunks = segments.stream().mapToInt(Segment::chunk).toArray();
            return deferred == 0
                    ? codeOf(protocol.free(
                            like.version(), like.spaceClass(), like.bytes(), chunks, 0, chunks.length, nowNs))
                    : Numbers.of(flag(protocol.abandon(
                            deferred, like.spaceClass(), like.bytes(), chunks, 0, chunks.length, nowNs)));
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
            final LongStream.Builder told = LongStream.builder().add(request);
            int index = 0;
            for (final AllocatedItem item : AllocatedItem.listOf(reply)) {
                final int spaceClass = requireNonNull(requests.get(request)).spaceClass(index++);
                told.add(item.result().value())
                        .add(item.reason().value())
                        .add(item.locations().size());
                for (final List<Integer> extent : item.locations()) {
                    told.add(extent.size());
                    extent.forEach(chunk -> told.add(chunk)
                            .add(spaceClass)
                            .add(item.segmentBytes())
                            .add(version));
                }
            }
            return DECISIONS.get((int) listener.call("reserved", told.build().toArray())[0]);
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
                final LongStream.Builder told = LongStream.builder().add(page.next());
                for (final var row : page.rows()) {
                    told.add(row.chunk()).add(row.health().value()).add(row.port());
                    IpAddresses.format(row.ip().high(), row.ip().low()).chars().forEach(told::add);
                }
                listener.call("chunks", told.build().toArray());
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
            final LongStream.Builder told = LongStream.builder();
            ranked.forEach(each -> told.add(each.chunk()));
            listener.call("owners", told.build().toArray());
        }

        @Override
        public void onReportFailed(
                final long version, final ResultCode result, final Reason why, final long expected, final long found) {
            onDeltaFailed(result, why, expected, found);
        }

        @Override
        public void onDeltaFailed(final ResultCode result, final Reason why, final long expected, final long found) {
            if (result != ResultCode.NULL_VAL) {
                listener.call("reportRefused", result.value(), why.value());
            }
        }

        @Override
        public void onRefused(
                final long request, final ResultCode result, final Reason why, final long expected, final long found) {
            listener.call("refused", request, result.value(), why.value());
        }

        @Override
        public void onStopped(final ResultCode result, final Reason why, final long expected, final long found) {
            listener.call("stopped", result.value(), why.value());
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
