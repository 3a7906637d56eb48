package io.stowage.client.keeper.internal.writes;

import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Extent;
import java.util.concurrent.CompletableFuture;

/** Makes the calls to a {@link BlockCopier} for one copy. {@code now} is the entry that the table has just returned. */
@SuppressWarnings("doclint:missing")
public interface CopySteps {
    CompletableFuture<?> create(BlockCopier copier, Extent now);

    CompletableFuture<Long> copyBlock(BlockCopier copier, Extent now, long offset, int length);

    CompletableFuture<?> seal(BlockCopier copier, Extent now, long generation);
}
