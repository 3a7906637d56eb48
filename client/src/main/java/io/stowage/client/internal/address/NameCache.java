package io.stowage.client.internal.address;

import io.aeron.driver.DefaultNameResolver;
import io.aeron.driver.NameResolverAgent;
import io.stowage.codecs.wire.IpAddresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The last known address of each host name, refreshed in the background. {@code AddressCache} is its public face, and
 * documents the methods that they share. Thread-safe.
 */
@SuppressWarnings("doclint:missing")
public final class NameCache {
    /** Shortest time between two look-ups of a name. Most are answered from the JVM's own cache. */
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long DRIVER_REFRESH_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long HANGING_NS = TimeUnit.SECONDS.toNanos(2);
    private static final NameCache SHARED = new NameCache(DefaultNameResolver.INSTANCE, SystemNanoClock.INSTANCE);

    private final NameResolverAgent resolver;
    private final NanoClock clock;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private volatile long driverRefreshedNs;
    private volatile boolean hasDnsNames;

    private final class Entry {
        final String host;
        final long createdNs = clock.nanoTime();
        final CompletableFuture<Boolean> firstLookup = new CompletableFuture<>();
        volatile @Nullable InetAddress address;
        private @Nullable CompletableFuture<?> lookup;
        private long startedNs;
        private boolean hasFailed;

        Entry(final String host) {
            this.host = host;
        }

        synchronized CompletableFuture<?> refresh() {
            final long nowNs = clock.nanoTime();
            if (lookup == null || (lookup.isDone() && nowNs - startedNs >= REFRESH_NS)) {
                startedNs = nowNs;
                lookup = CompletableFuture.runAsync(this::lookUp, Lookup.THREADS);
            }
            return lookup;
        }

        private void lookUp() {
            InetAddress found = null;
            try {
                found = resolver.resolve(host, "", firstLookup.isDone());
            } finally {
                finish(found);
                firstLookup.complete(true);
            }
        }

        private synchronized void finish(final @Nullable InetAddress found) {
            hasFailed = found == null;
            if (found != null) {
                address = found;
            }
        }

        synchronized void seed(final InetAddress stored) {
            if (address == null) {
                address = stored;
            }
        }

        synchronized boolean isFailing() {
            return hasFailed || (lookup != null && !lookup.isDone() && clock.nanoTime() - startedNs >= HANGING_NS);
        }

        /** Does not use {@code completeOnTimeout}, which would leave a timer thread in the process for good. */
        void awaitFirstLookup(final long timeoutNs) {
            final long leftNs = timeoutNs - (clock.nanoTime() - createdNs);
            if (leftNs <= 0) {
                return;
            }
            final long startNs = System.nanoTime();
            boolean isInterrupted = false;
            while (true) {
                try {
                    firstLookup.get(leftNs - (System.nanoTime() - startNs), TimeUnit.NANOSECONDS);
                    break;
                } catch (final InterruptedException ignored) {
                    // The caller would take an early return for an unknown host.
                    isInterrupted = true;
                } catch (final TimeoutException | ExecutionException ignored) {
                    break;
                }
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    public NameCache(final NameResolverAgent resolver, final NanoClock clock) {
        this.resolver = resolver;
        this.clock = clock;
        this.driverRefreshedNs = clock.nanoTime();
    }

    public static NameCache shared() {
        return SHARED;
    }

    /**
     * Returns the last known address of a host, and refreshes it in the background.
     *
     * @param host a name or a literal address.
     * @param timeoutNs how long to wait for the name's first look-up if no address is known, in nanoseconds from the
     *     start of that look-up.
     * @return the address, or null if none is known.
     */
    public @Nullable InetAddress address(final String host, final long timeoutNs) {
        final InetAddress literal = IpAddresses.literal(host);
        if (literal != null) {
            return literal;
        }
        final Entry entry = refreshed(host);
        if (entry.address == null) {
            entry.awaitFirstLookup(timeoutNs);
        }
        return entry.address;
    }

    /**
     * Returns the last known address of a host, combined with a port. Like {@link #address}, but waits for the first
     * look-up without a timeout.
     *
     * @param host a name or a literal address.
     * @param port the port of the result.
     * @return the socket address, which is unresolved if no address is known.
     */
    public InetSocketAddress socketAddress(final String host, final int port) {
        return socketAddress(host, address(host, Long.MAX_VALUE), port);
    }

    private static InetSocketAddress socketAddress(
            final String host, final @Nullable InetAddress address, final int port) {
        return address == null ? InetSocketAddress.createUnresolved(host, port) : new InetSocketAddress(address, port);
    }

    /**
     * Resolves a host without blocking. The future is already complete if an address is cached, and otherwise completes
     * when the current look-up ends.
     */
    private CompletableFuture<InetSocketAddress> socketAddressAsync(final String host, final int port) {
        final InetAddress known = address(host, 0);
        if (known != null) {
            return CompletableFuture.completedFuture(new InetSocketAddress(known, port));
        }
        final Entry entry = refreshed(host);
        return entry.refresh().thenApply(done -> socketAddress(host, entry.address, port));
    }

    /**
     * Resolves an endpoint's name without blocking; the result is unresolved if the look-up fails. Call this for each use,
     * to pick up address changes.
     */
    public Future<InetSocketAddress> lookUp(final InetSocketAddress name) {
        return socketAddressAsync(name.getHostString(), name.getPort());
    }

    /** Starts to look up a name that will be needed. */
    public void prefetch(final InetSocketAddress name) {
        final var _ = lookUp(name);
    }

    /**
     * Supplies an address stored by an earlier run, for use until a look-up succeeds. It is ignored if an address is
     * already cached.
     *
     * @param host the host name.
     * @param stored the address that the host had in that run.
     */
    public void seed(final String host, final InetAddress stored) {
        refreshed(host).seed(stored);
    }

    /**
     * Returns whether the last look-up of a name failed, or the current one has taken two seconds.
     *
     * @param host a name or a literal address.
     * @return false if it was never looked up.
     */
    public boolean isFailing(final String host) {
        final Entry entry = entries.get(host);
        return entry != null && entry.isFailing();
    }

    public int doWork() {
        final long nowNs = clock.nanoTime();
        if (!hasDnsNames || nowNs - driverRefreshedNs < DRIVER_REFRESH_NS) {
            return 0;
        }
        driverRefreshedNs = nowNs;
        entries.keySet().forEach(this::refreshed);
        return 1;
    }

    private Entry refreshed(final String host) {
        final Entry entry = entries.computeIfAbsent(host, Entry::new);
        if (Lookup.needsNameService(host)) {
            hasDnsNames = true;
        }
        final var _ = entry.refresh();
        return entry;
    }
}
