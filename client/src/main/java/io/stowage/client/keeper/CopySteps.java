package io.stowage.client.keeper;

import java.util.concurrent.CompletableFuture;

/** Makes the calls to a {@link BlockCopier} for one copy. {@code now} is the entry that the table has just returned. */
interface CopySteps {
    CompletableFuture<?> create(BlockCopier copier, Extent now);

    CompletableFuture<Long> copyBlock(BlockCopier copier, Extent now, long offset, int length);

    CompletableFuture<?> seal(BlockCopier copier, Extent now, long generation);
}
