package io.stowage.client;

import io.aeron.driver.NameResolverAgent;
import io.stowage.client.internal.address.Lookup;
import io.stowage.client.internal.address.NameCache;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Caches the last known address of each host name. Look-ups run in the background, and one that fails or hangs leaves
 * the cached address in place, so a failover needs no DNS. Callers only ever wait for the first look-up of a name.
 * Thread-safe.
 *
 * <p>The SDK and its embedded media drivers use {@link #shared()}. For a media driver of your own, pass that to
 * {@code MediaDriver.Context.nameResolver}.
 */
public final class AddressCache implements NameResolverAgent {
    private static final AddressCache SHARED = new AddressCache(NameCache.shared());

    private final NameCache names;

    /**
     * Creates an empty cache.
     *
     * @param resolver does the look-ups; it may block, and is called by several threads.
     * @param clock    decides when a name is looked up again.
     */
    public AddressCache(final NameResolverAgent resolver, final NanoClock clock) {
        this(new NameCache(resolver, clock));
    }

    AddressCache(final NameCache names) {
        this.names = names;
    }

    /** {@return the cache of this process, which uses the system's resolver} */
    public static AddressCache shared() {
        return SHARED;
    }

    /**
     * Returns whether resolving a host may involve a name server.
     *
     * @param host a name or a literal address.
     * @return false for a literal address and for {@code localhost}.
     */
    public static boolean needsDns(final String host) {
        return Lookup.needsNameService(host);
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
        return names.address(host, timeoutNs);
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
        return names.socketAddress(host, port);
    }

    /**
     * Supplies an address stored by an earlier run, for use until a look-up succeeds. It is ignored if an address is
     * already cached.
     *
     * @param host the host name.
     * @param stored the address that the host had in that run.
     */
    public void seed(final String host, final InetAddress stored) {
        names.seed(host, stored);
    }

    /**
     * Returns whether the last look-up of a name failed, or the current one has taken two seconds.
     *
     * @param host a name or a literal address.
     * @return false if it was never looked up.
     */
    public boolean isFailing(final String host) {
        return names.isFailing(host);
    }

    @Override
    public @Nullable InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        return address(name, Long.MAX_VALUE);
    }

    /**
     * Refreshes all cached names every ten seconds; called by a media driver. This keeps unused names current, so that
     * a failover finds a member whose address changed long ago.
     */
    @Override
    public int doWork() {
        return names.doWork();
    }
}
