package io.stowage.client.keeper;

import io.stowage.client.internal.bridge.Bridges;
import io.stowage.client.keeper.internal.basics.ApiFactory;
import io.stowage.client.keeper.internal.basics.CounterValues;
import java.util.List;

/** Gives the keeper's internal packages the constructors that applications must not see. {@link ApiFactory} loads it by name. */
final class ApiConstructors implements ApiFactory {
    static {
        Bridges.register(new ApiConstructors());
    }

    private ApiConstructors() {}

    @Override
    public Copy copy(
            final Extent extent,
            final int index,
            final List<Chunk> sources,
            final Chunk destination,
            final FencingToken token,
            final CopyControl control) {
        return new Copy(extent, index, sources, destination, token, control);
    }

    @Override
    public Conversion conversion(
            final Extent extent,
            final ExtentKind target,
            final List<Chunk> sources,
            final List<Chunk> destinations,
            final FencingToken token,
            final CopyControl control) {
        return new Conversion(extent, target, sources, destinations, token, control);
    }

    @Override
    public ExtentWrite write(
            final WriteListener listener,
            final long extent,
            final long offset,
            final long length,
            final FencingToken token) {
        return new ExtentWrite(listener, extent, offset, length, token);
    }

    @Override
    public KeeperCounters counters(final CounterValues values) {
        return new KeeperCounters(values);
    }
}
