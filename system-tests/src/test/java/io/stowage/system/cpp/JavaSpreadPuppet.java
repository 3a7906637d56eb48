package io.stowage.system.cpp;

import io.stowage.client.space.ChunkListing;
import io.stowage.client.space.ExtentIndex;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Tier;
import org.agrona.collections.IntHashSet;

/** Handles the calls and callbacks of a {@link JavaPuppet} that concern the extent index and the chunk listing. */
final class JavaSpreadPuppet implements ChunkListing.Listener {
    private final ManagerProtocol protocol;
    private final Puppet listener;
    private final ExtentIndex index = new ExtentIndex();

    JavaSpreadPuppet(final ManagerProtocol protocol, final Puppet listener) {
        this.protocol = protocol;
        this.listener = listener;
    }

    void dispatch(final String name, final Numbers arguments) {
        switch (name) {
            case "reportSpread" -> {
                index.writeQuorum(arguments.nextInt());
                protocol.reportSpread(index, chunk -> listener.call("verified", chunk)[0] != 0);
                protocol.chunkListing().subscribe(this);
            }
            case "backlog" ->
                protocol.tieringBacklog(
                        arguments.nextInt(), arguments.next(), arguments.nextInt(), arguments.nextInt());
            case "index" -> {
                final long id = arguments.next();
                final Tier tier = Tier.get((short) arguments.next());
                final int needed = arguments.nextInt();
                final long stale = arguments.next();
                index.put(id, tier, needed, arguments.rest(), stale);
            }
            case "attach" ->
                index.attach(arguments.next(), arguments.nextInt(), arguments.nextInt(), arguments.next() != 0);
            case "unindex" -> index.remove(arguments.next());
            default -> throw new AssertionError(name);
        }
    }

    @Override
    public void onChunk(final ChunksReplyDecoder.RowsDecoder row) {
        listener.call(
                "located",
                Numbers.join(
                        Numbers.of(row.chunk(), row.node(), row.zone(), row.rack(), row.brick(), row.stopping()),
                        Numbers.of(row.incarnation(), row.capabilities(), row.capacityBytes(), row.capacityAllocated()),
                        Numbers.of(row.performanceBytes(), row.performanceAllocated())));
    }

    @Override
    public void onListed(final IntHashSet ids) {
        listener.call("listed", ids.size());
    }

    @Override
    public void onStateChanged(final ChunkStateChangedDecoder event) {
        listener.call("listedState", event.chunk(), event.isolation().value());
    }
}
