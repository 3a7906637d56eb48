package io.stowage.client.keeper.internal.replicas;

import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.collections.Int2IntCounterMap;

/** The replicas in which a damaged block was found within the last day. A repair does not remove them: the disk is failing. */
@SuppressWarnings("doclint:missing")
public final class DamageLog {
    private static final long KEPT_NS = TimeUnit.DAYS.toNanos(1);

    /** Bounds the memory. The replica that was found longest ago is forgotten. */
    private static final int MAX_REPLICAS = 10_000;

    private record Replica(long extent, int chunk) {}

    private final LinkedHashMap<Replica, Long> foundAtNs = new LinkedHashMap<>();
    private final Int2IntCounterMap byChunk = new Int2IntCounterMap(0);

    void add(final long extent, final int chunk, final long nowNs) {
        if (foundAtNs.putLast(new Replica(extent, chunk), nowNs) == null) {
            byChunk.incrementAndGet(chunk);
        }
        expire(nowNs);
    }

    void expire(final long nowNs) {
        while (!foundAtNs.isEmpty()
                && (foundAtNs.size() > MAX_REPLICAS
                        || nowNs - foundAtNs.firstEntry().getValue() >= KEPT_NS)) {
            byChunk.decrementAndGet(foundAtNs.pollFirstEntry().getKey().chunk);
        }
    }

    public int count() {
        return foundAtNs.size();
    }

    /** Returns the chunk with the most damaged replicas; 0 if there is none. */
    public int worstChunk() {
        final int[] worst = {0};
        byChunk.forEach((chunk, count) -> worst[0] = count > byChunk.get(worst[0]) ? chunk : worst[0]);
        return worst[0];
    }

    public Stream<Long> extents() {
        return foundAtNs.keySet().stream().map(Replica::extent).distinct();
    }
}
