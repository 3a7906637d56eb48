package io.stowage.server.cluster.members;

import io.stowage.client.internal.address.Lookup;
import io.stowage.client.internal.address.NameCache;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.tls.TlsEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically resolves the host names of the members and of this member's listeners, logs DNS failures, and stores the
 * IP addresses for a restart during a DNS outage. The file {@code cluster/member-addresses} has a name and an address
 * on each line.
 */
public final class MemberAddresses implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberAddresses.class);
    private static final String FILE = "member-addresses";
    private static final long INTERVAL_MS = 1_000;

    /**
     * How long a starting member waits for DNS before it uses a stored address, which may be stale if another member
     * has moved.
     */
    private static final long STARTUP_WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    private final ClusterMemberContext ctx;
    private final MemberNameResolver names;
    private final NameCache cache;
    private final Path directory;
    private final Set<String> failing = new HashSet<>();
    private final PeriodicTask task = PeriodicTask.shared(
            INTERVAL_MS,
            this::refresh,
            error -> LOGGER.warn("the members' addresses were not refreshed: {}", error.toString()));
    private Map<String, InetAddress> stored;
    private boolean hasWriteFailed;

    MemberAddresses(final ClusterMemberContext ctx, final MemberNameResolver names, final NameCache cache) {
        this.ctx = ctx;
        this.names = names;
        this.cache = cache;
        this.directory = ctx.directory().resolve("cluster");
        this.stored = read(directory.resolve(FILE));
        final Set<String> hosts = hosts();
        hosts.forEach(host -> cache.address(host, 0));
        for (final String host : hosts) {
            final InetAddress last = stored.get(host);
            if (cache.address(host, last == null ? Long.MAX_VALUE : STARTUP_WAIT_NS) == null && last != null) {
                cache.seed(host, last);
            }
        }
        requireOwnAddress();
        requireReachableAddress();
        names.limitWaiting();
        refresh();
    }

    /**
     * A member's sockets keep the address with which they were opened. If DNS returned in the middle of its start, some
     * would have none, and it could never fetch the state. {@link MoveWatch} checks a host from the member list.
     */
    private void requireOwnAddress() {
        final String host = names.host(ctx.memberId());
        final boolean isListed = !names.list().host(ctx.memberId()).isEmpty();
        if (!isListed && Lookup.needsNameService(host) && cache.address(host, 0) == null) {
            throw new ServerException(unresolved(ctx.memberId(), host));
        }
    }

    /** Returns the message for a member that cannot start without the address of {@code host}. */
    public static String unresolved(final int member, final String host) {
        return "member " + member + " cannot start: the host name " + host
                + " does not resolve on this machine; add it to DNS or /etc/hosts, or correct cluster.members";
    }

    /**
     * Refuses to listen on loopback if the other members are on other machines, which could never reach this one.
     * Debian's installer maps a machine's own name to 127.0.1.1.
     */
    private void requireReachableAddress() {
        final String host = names.host(ctx.memberId());
        final InetAddress own = cache.address(host, 0);
        if (!Lookup.needsNameService(host) || own == null || !own.isLoopbackAddress()) {
            return;
        }
        final List<InetAddress> others = ctx.members().ids().stream()
                .filter(member -> member != ctx.memberId())
                .map(member -> cache.address(names.host(member), 0))
                .filter(Objects::nonNull)
                .toList();
        if (!others.isEmpty() && others.stream().noneMatch(MemberAddresses::mayBeLocal)) {
            throw new ServerException(
                    "this member's name " + host + " resolves to the loopback address " + own.getHostAddress()
                            + ", where the other members cannot reach it; give the name this machine's network address in /etc/hosts");
        }
    }

    private static boolean mayBeLocal(final InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (final SocketException unknown) {
            return true;
        }
    }

    /**
     * Resolves the members' host names on this thread, so that the media driver need not wait for DNS, and starts to
     * refresh them in the background. Call it before any name is used.
     */
    public static MemberAddresses start(final ClusterMemberContext ctx, final MemberNameResolver names) {
        final MemberAddresses addresses = new MemberAddresses(ctx, names, NameCache.shared());
        addresses.task.start();
        return addresses;
    }

    private Set<String> hosts() {
        final Set<String> hosts = new TreeSet<>();
        ctx.members().ids().forEach(member -> hosts.add(names.host(member)));
        final TlsEndpoint tls = ctx.tlsEndpoint();
        if (tls != null) {
            hosts.add(tls.host());
            // The listener connects to its own member by the configured name.
            hosts.add(ctx.members().member(ctx.memberId()).host());
        }
        final AdminSettings admin = ctx.admin();
        if (admin != null) {
            hosts.add(admin.host());
        }
        hosts.removeIf(host -> !Lookup.needsNameService(host));
        return hosts;
    }

    void refresh() {
        final Map<String, InetAddress> known = new TreeMap<>();
        for (final String host : hosts()) {
            final InetAddress address = cache.address(host, 0);
            if (address != null) {
                known.put(host, address);
            }
            if (!cache.isFailing(host)) {
                if (failing.remove(host)) {
                    LOGGER.info("DNS resolves {} again", host);
                }
            } else if (failing.add(host)) {
                LOGGER.warn(
                        "the DNS lookup of {} fails or hangs, {}; check the name server and /etc/hosts",
                        host,
                        address == null
                                ? "and no earlier address is known"
                                : "so this member uses the last known address, " + address.getHostAddress());
            }
        }
        // A member that has not joined yet must stay empty, and joining may replace the directory.
        if (!known.isEmpty()
                && Files.isDirectory(directory)
                && !(known.equals(stored) && Files.exists(directory.resolve(FILE)))) {
            write(known);
        }
    }

    private void write(final Map<String, InetAddress> known) {
        final StringBuilder text = new StringBuilder();
        known.forEach((host, address) ->
                text.append(host).append(' ').append(address.getHostAddress()).append('\n'));
        try {
            DurableFiles.replace(directory.resolve(FILE), text);
            stored = known;
            hasWriteFailed = false;
        } catch (final IOException e) {
            if (!hasWriteFailed) {
                LOGGER.warn(
                        "{} cannot be written, so a restart may need DNS: {}", directory.resolve(FILE), e.toString());
            }
            hasWriteFailed = true;
        }
    }

    private static Map<String, InetAddress> read(final Path file) {
        final Map<String, InetAddress> addresses = new TreeMap<>();
        try {
            if (Files.exists(file)) {
                for (final String line : Files.readAllLines(file)) {
                    final int space = line.indexOf(' ');
                    addresses.put(
                            line.substring(0, Math.max(0, space)), InetAddress.ofLiteral(line.substring(space + 1)));
                }
            }
            return addresses;
        } catch (final IOException | IllegalArgumentException e) {
            LOGGER.warn("{} cannot be read, so this start needs DNS: {}", file, e.toString());
            return new TreeMap<>();
        }
    }

    @Override
    public void close() {
        task.close(INTERVAL_MS);
    }
}
