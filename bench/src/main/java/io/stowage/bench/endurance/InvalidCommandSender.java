package io.stowage.bench.endurance;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Coding;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.SegmentRowsWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.util.SplittableRandom;

/** Sends invalid commands, such as those with old incarnations or impossible sizes, and checks that each is refused. */
final class InvalidCommandSender {
    private static final int KINDS = 6;

    /**
     * A size larger than an extent manager's total reservations, so that freeing it is refused. A smaller size could be
     * accepted, because the engine tracks only totals.
     */
    private static final long NEVER_RESERVED_BYTES = 1L << 47;

    private final LocalEngine local;
    private final SplittableRandom random;
    private final Sender sender;
    private final Sender oldIncarnation;
    private final int[] chunkIds;

    InvalidCommandSender(
            final LocalEngine local, final SplittableRandom random, final Sender sender, final int[] chunkIds) {
        this.local = local;
        this.random = random;
        this.sender = sender;
        this.chunkIds = chunkIds;
        oldIncarnation = new Sender(sender.role(), sender.id(), 0, 0);
    }

    void step(final long version) {
        final int chunk = chunkIds[random.nextInt(chunkIds.length)];
        final long bytes = Coding.REPLICAS.segmentBytes();
        switch (random.nextInt(KINDS)) {
            case 0 -> require(ResultCode.FENCED, local.reportBegin(oldIncarnation, version + 1));
            case 1 -> require(ResultCode.MALFORMED, local.reportBegin(sender, 0));
            case 2 -> require(ResultCode.MALFORMED, free(version, chunk, 0));
            case 3 -> require(ResultCode.CONFLICT, free(version, chunk, NEVER_RESERVED_BYTES));
            case 4 -> require(ResultCode.LEDGER_MISMATCH, remove(version, chunk, 1 << 20, NEVER_RESERVED_BYTES));
            default -> require(ResultCode.UNKNOWN_CHUNK, remove(version, -1, 1, bytes));
        }
    }

    private ResultCode free(final long version, final int chunk, final long bytes) {
        final FreeWriter free = local.free(sender, false, version, BenchFleet.THICK, bytes);
        free.chunk(chunk);
        return local.submit(free.encodedLength());
    }

    private ResultCode remove(final long version, final int chunk, final int segments, final long bytes) {
        final SegmentRowsWriter rows = local.segments(sender, true, version);
        rows.row(chunk, BenchFleet.THICK, segments, bytes);
        return local.submit(rows.encodedLength());
    }

    private static void require(final ResultCode expected, final ResultCode result) {
        if (result != expected) {
            throw new IllegalStateException("the request that should return " + expected + " was answered " + result);
        }
    }
}
