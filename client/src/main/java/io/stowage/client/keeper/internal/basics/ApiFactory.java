package io.stowage.client.keeper.internal.basics;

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
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Creates the API's objects whose constructors are not public. Java has no access level between a package and everyone,
 * so the API's package implements this interface, and the internal packages call it.
 */
@SuppressWarnings("doclint:missing")
public interface ApiFactory {
    ApiFactory INSTANCE = Registry.load();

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

    /** Receives the one implementation, which registers itself when its class is initialised. */
    final class Registry {
        private static @Nullable ApiFactory registered;

        private Registry() {}

        public static void register(final ApiFactory factory) {
            registered = factory;
        }

        private static ApiFactory load() {
            try {
                Class.forName("io.stowage.client.keeper.ApiConstructors");
            } catch (final ClassNotFoundException impossible) {
                throw new IllegalStateException("the SDK's jar is incomplete", impossible);
            }
            return Objects.requireNonNull(registered);
        }
    }
}
