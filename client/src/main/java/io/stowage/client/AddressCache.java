package io.stowage.client;

import io.aeron.driver.NameResolverAgent;
import io.stowage.client.internal.address.NameCache;
import java.net.InetAddress;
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

    AddressCache(final NameCache names) {
        this.names = names;
    }

    /** {@return the cache of this process, which uses the system's resolver} */
    public static AddressCache shared() {
        return SHARED;
    }

    @Override
    public @Nullable InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        return names.address(name, Long.MAX_VALUE);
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
