package io.stowage.api;

import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits the connections that buffer a long line. The request target arrives before the credentials, so no role's quota
 * can cover it. A connection holds its slot until it closes, because its decoder's buffer never shrinks. Confined to the
 * listener's thread.
 */
final class LongLineQuota {
    static final int MAX_CONNECTIONS = 32;

    /** A connection keeps its slot at least this long, so that requests complete under heavy load. */
    static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private record Holder(Channel channel, long sinceNs, BooleanSupplier isEvictable) {}

    private final Map<Channel, Holder> holders = new LinkedHashMap<>();

    /** Returns whether the connection has a slot. If none is free, closes the oldest evictable connection for it. */
    boolean tryAcquire(final Channel channel, final BooleanSupplier isEvictable, final long nowNs) {
        if (holders.containsKey(channel)) {
            return true;
        }
        if (holders.size() == MAX_CONNECTIONS && !evictOldest(nowNs)) {
            return false;
        }
        holders.put(channel, new Holder(channel, nowNs, isEvictable));
        final var _ = channel.closeFuture().addListener(_ -> holders.remove(channel));
        return true;
    }

    private boolean evictOldest(final long nowNs) {
        for (final Holder holder : holders.values()) {
            if (nowNs - holder.sinceNs() >= GRACE_NS && holder.isEvictable().getAsBoolean()) {
                holders.remove(holder.channel());
                final var _ = holder.channel().close();
                return true;
            }
        }
        return false;
    }
}
