package io.stowage.testkit;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import java.util.concurrent.CompletableFuture;

/** Sends outdated tokens to disks that use fencing. A late deletion also shows whether the call before it had its token. */
record FencingChecks(TestStowage stowage, Disks disks) {
    Tier tierOf(final Extent extent) {
        return disks instanceof TieredDisks ? extent.kind().tier() : Tier.CAPACITY;
    }

    void requireEpoch(final Chunk chunk, final long sent, final long expected) {
        final long answer =
                Rule.FENCING.require("fence chunk " + chunk.id(), () -> stowage.await(disks.fence(chunk, sent)));
        Rule.FENCING.check(
                answer == expected,
                () -> "Chunk " + chunk.id() + " returned epoch " + answer + " instead of " + expected);
    }

    /** Requires that a deletion with a token from before {@code event} fails. */
    void requireRejected(final Extent extent, final Chunk chunk, final FencingToken token, final String event) {
        if (disks.usesFencing()) {
            final CompletableFuture<Boolean> isRejected = CompletableFuture.completedFuture(token)
                    .thenCompose(late -> disks.deleteFenced(chunk, tierOf(extent), extent.id(), late))
                    .handle((_, failure) -> failure != null);
            Rule.FENCING.check(
                    stowage.await(isRejected),
                    () -> "Chunk " + chunk.id() + " accepted a deletion of extent " + extent.id()
                            + " with a token from before " + event);
        }
    }
}
