package io.stowage.server.cluster.members;

import io.aeron.driver.NameResolverAgent;
import io.stowage.client.internal.address.Lookup;
import io.stowage.client.internal.address.NameCache;
import io.stowage.server.config.MemberEndpoints;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The media driver's name resolver. It maps a member's configured name to its host in the newest member list, and
 * resolves other names normally. The driver resolves a name again when its address stops responding, and so finds a
 * member that has moved. Ports cannot change.
 *
 * <p>Thread-safe: the driver resolves names while the service updates the list.
 */
public final class MemberNameResolver implements NameResolverAgent {
    /** How long a running member waits for a lookup. It is well below any election timeout. */
    private static final long RUNNING_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** For each member whose address does not receive large packets, the MTU that its path needs. */
    public final Map<Integer, Integer> neededMtus = new ConcurrentHashMap<>();

    private final MemberEndpoints members;
    private volatile long lookupTimeoutNs = Long.MAX_VALUE;
    private volatile ListedHosts list = ListedHosts.NONE;
    private volatile Map<String, String> hosts = Map.of();

    public MemberNameResolver(final MemberEndpoints members, final ListedHosts list) {
        this.members = members;
        accept(list);
    }

    /** Returns the newest member list, or {@link ListedHosts#NONE} if there has been none. */
    public ListedHosts list() {
        return list;
    }

    /** Returns a member's host from the member list, or else its configured name. */
    public String host(final int member) {
        final String listed = list.host(member);
        return listed.isEmpty() ? members.member(member).host() : listed;
    }

    /**
     * Switches to the given list of member hosts if its generation is higher than the current one's, and returns
     * whether it did. Log replay delivers older lists.
     */
    public synchronized boolean accept(final ListedHosts newer) {
        if (newer.generation() <= list.generation()) {
            return false;
        }
        final Map<String, String> moved = new HashMap<>();
        for (final MemberEndpoints.Member member : members.members()) {
            if (!newer.host(member.id()).isEmpty()) {
                moved.put(member.host(), newer.host(member.id()));
            }
        }
        hosts = Map.copyOf(moved);
        list = newer;
        return true;
    }

    /**
     * Makes later calls wait at most 100 ms for a name's first DNS lookup. Until this is called at startup, they wait
     * indefinitely.
     */
    void limitWaiting() {
        lookupTimeoutNs = RUNNING_TIMEOUT_NS;
    }

    /** Returns the last known IP address of a member's current host, or null if that has not resolved yet. */
    @Nullable
    public InetAddress address(final int member) {
        return resolve(members.member(member).host(), "", true);
    }

    @Override
    public @Nullable InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        final String host = hosts.getOrDefault(name, name);
        return NameCache.shared().address(host, Lookup.needsNameService(host) ? lookupTimeoutNs : Long.MAX_VALUE);
    }
}
