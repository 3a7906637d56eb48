package io.stowage.tools.serve;

import java.security.Security;

/**
 * Shortens the JVM's DNS caching. A member that moves to another machine keeps its host name, and the others resolve it
 * again when the old address stops responding; they must not get the old address from the cache.
 */
final class DnsCache {
    /** How long a resolved address is cached. */
    static final int TTL_SECONDS = 1;

    /** How long a failed lookup is cached. */
    static final int NEGATIVE_TTL_SECONDS = 1;

    private DnsCache() {}

    /** Sets the cache lifetimes. This has an effect only before the process's first name lookup. */
    static void useShortTtl() {
        Security.setProperty("networkaddress.cache.ttl", Integer.toString(TTL_SECONDS));
        Security.setProperty("networkaddress.cache.negative.ttl", Integer.toString(NEGATIVE_TTL_SECONDS));
    }
}
