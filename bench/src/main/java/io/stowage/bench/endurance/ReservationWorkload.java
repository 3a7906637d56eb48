package io.stowage.bench.endurance;

import io.stowage.bench.fleet.Coding;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.SpaceClass;
import java.util.SplittableRandom;

/** Makes and frees random reservations for one extent manager, in all space classes and codings. */
final class ReservationWorkload {
    /** The maximum number of segments granted to one request. */
    static final int MAX_SEGMENTS = 3 * 2 * 6;

    private static final int MAX_ITEMS = 3;
    private static final int MAX_EXTENTS = 2;
    private static final int MAX_FREED = 6;
    private static final long TOO_LARGE_BYTES = 1L << 40;
    private static final int ODDS = 1_000;

    private final LocalEngine local;
    private final SplittableRandom random;
    private final Sender sender;
    private final int[] chunkIds;
    private final Segments granted;
    private final int[] classes = new int[MAX_ITEMS];
    private final Coding[] codings = new Coding[MAX_ITEMS];

    ReservationWorkload(
            final LocalEngine local,
            final SplittableRandom random,
            final Sender sender,
            final int[] chunkIds,
            final Segments granted) {
        this.local = local;
        this.random = random;
        this.sender = sender;
        this.chunkIds = chunkIds;
        this.granted = granted;
    }

    void allocate(final long version) {
        final int items = random.nextInt(ODDS) < 850 ? 1 : 1 + random.nextInt(MAX_ITEMS);
        final ReserveForAllocationWriter request = local.allocation(sender, version);
        for (int i = 0; i < items; i++) {
            classes[i] = random.nextInt(SpaceClass.COUNT);
            codings[i] = random.nextInt(ODDS) < 800 ? Coding.REPLICAS : Coding.of(1 + random.nextInt(3));
            final int roll = random.nextInt(ODDS);
            final int replicas = 1 + random.nextInt(3);
            request.item(classes[i])
                    .replicas((short) (codings[i] == Coding.REPLICAS ? replicas : 0))
                    .ecData((short) codings[i].data())
                    .ecParity((short) codings[i].parity())
                    .extents(1 + random.nextInt(MAX_EXTENTS))
                    .segmentBytes(roll < 3 ? TOO_LARGE_BYTES : 0)
                    .purpose(roll < 900 ? Purpose.NEW : Purpose.TEMPORARY)
                    .prefer(roll % 4 == 0 ? anyChunk() : 0)
                    .partial(roll % 3 == 0 ? BooleanType.TRUE : BooleanType.FALSE);
            if (roll % 7 == 0) {
                request.exclude(anyChunk());
            }
        }
        local.submit(request.encodedLength());
        final boolean replyIsLost = random.nextInt(ODDS) < 10;
        if (!replyIsLost && local.replyTemplateId() == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            take();
        }
    }

    private void take() {
        int item = 0;
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder each =
                        local.allocated().items();
                each.hasNext();
                item++) {
            each.next();
            for (final ReserveForAllocationReplyDecoder.ItemsDecoder.ChunksDecoder chunks = each.chunks();
                    chunks.hasNext(); ) {
                granted.add(
                        Segments.key((int) chunks.next().chunk() - chunkIds[0], classes[item], false, codings[item]));
            }
        }
    }

    void reposition(final long version) {
        final int spaceClass = random.nextInt(SpaceClass.COUNT);
        final Coding coding = random.nextInt(ODDS) < 800 ? Coding.REPLICAS : Coding.of(1 + random.nextInt(3));
        final ReserveForRepositionWriter request = local.reposition(
                sender, version, random.nextBoolean() ? RepositionKind.RECOVER : RepositionKind.MIGRATE);
        final ReserveForRepositionEncoder.ItemsEncoder item = request.item(spaceClass, anyChunk());
        request.source(anyChunk());
        item.prefer(random.nextInt(ODDS) < 250 ? anyChunk() : 0)
                .replicas((short) (coding == Coding.REPLICAS ? 3 : 0))
                .ecData((short) coding.data())
                .ecParity((short) coding.parity())
                .redundancyLeft((short) 1);
        final ResultCode result = local.submit(request.encodedLength());
        final boolean replyIsLost = random.nextInt(ODDS) < 10;
        if (result == ResultCode.OK && !replyIsLost) {
            final int destination = (int) local.repositioned().items().next().destination();
            granted.add(Segments.key(destination - chunkIds[0], spaceClass, true, coding));
        }
    }

    /**
     * Frees one random reserved segment, and up to five more that differ only in their chunk, in one command. Sends a
     * heartbeat instead if nothing is reserved.
     *
     * @param version the extent manager's current space report version.
     */
    void freeSome(final long version) {
        if (granted.size() == 0) {
            local.heartbeat(sender);
            return;
        }
        final int key = granted.remove(random.nextInt(granted.size()));
        final FreeWriter free = local.free(
                sender,
                Segments.isRx(key),
                version,
                Segments.spaceClass(key),
                Segments.coding(key).segmentBytes());
        free.chunk(chunkIds[Segments.chunkIndex(key)]);
        int count = 1;
        for (int i = granted.size() - 1, scanned = 0; i >= 0 && scanned < 16 && count < MAX_FREED; i--, scanned++) {
            if (Segments.isAlike(granted.at(i), key)) {
                free.chunk(chunkIds[Segments.chunkIndex(granted.remove(i))]);
                count++;
            }
        }
        local.require(local.submit(free.encodedLength()));
    }

    private int anyChunk() {
        return chunkIds[random.nextInt(chunkIds.length)];
    }
}
