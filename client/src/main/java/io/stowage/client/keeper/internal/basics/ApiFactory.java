package io.stowage.client.keeper.internal.basics;

import io.stowage.client.internal.bridge.Bridges;
import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.KeeperCounters;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Creates the API's objects whose constructors are not public.
 */
@SuppressWarnings("doclint:missing")
public interface ApiFactory {
    ApiFactory INSTANCE = Bridges.load(ApiFactory.class, "io.stowage.client.keeper.ApiConstructors");

    /** What a {@link Copy} or {@link Conversion} needs from the keeper. Any thread may call it. */
    interface CopyControl {
        boolean isCancelled();

        void cancel();

        CompletableFuture<Long> inBlocks(int blockBytes, BlockCopier copier);
    }

    /** Receives the end of each {@link ExtentWrite}. */
    interface WriteListener {
        void onClosed(long extent, long offset, long length);
    }

    Copy copy(
            Extent extent, int index, List<Chunk> sources, Chunk destination, FencingToken token, CopyControl control);

    Conversion conversion(
            Extent extent,
            ExtentKind target,
            List<Chunk> sources,
            List<Chunk> destinations,
            FencingToken token,
            CopyControl control);

    ExtentWrite write(WriteListener listener, long extent, long offset, long length, FencingToken token);

    KeeperCounters counters(CounterValues values);
}
