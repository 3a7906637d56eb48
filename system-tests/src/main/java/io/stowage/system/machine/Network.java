package io.stowage.system.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** A bridge with one network namespace for each member. The clients and the name server use the address of the bridge. */
public final class Network {
    public static final List<Integer> MEMBERS = List.of(0, 1, 2);
    /**
     * The host number of the machine that runs the clients, used in place of a member ID for addresses and partitions.
     */
    public static final int CLIENTS = 99;

    public static final int TLS_PORT = 5709;
    static final int BASE_PORT = 5710;

    private final Path directory;
    private final AtomicInteger tables = new AtomicInteger();

    Network(final Path directory) {
        this.directory = directory;
        Shell.run(
                "ip link set lo up; ip link add switch up type bridge; ip address add $1/24 dev switch",
                address(CLIENTS));
        for (final int member : MEMBERS) {
            Shell.run("""
                    touch "$1"
                    unshare --net="$1" ip link set lo up
                    ip link add port$2 type veth peer name eth0 netns "$1"
                    ip link set port$2 master switch up
                    nsenter --net="$1" ip address add $3/24 dev eth0
                    nsenter --net="$1" ip link set eth0 up
                    """, namespace(member), member, address(member));
        }
    }

    public static String address(final int host) {
        return "10.77.0." + (host + 1);
    }

    public static String hostName(final int member) {
        return "member" + member + ".stowage.test";
    }

    /** Returns the members as {@code id=host:port,...}, the format of the setting {@code cluster.members}. */
    public static String memberList() {
        return MEMBERS.stream()
                .map(member -> member + "=" + hostName(member) + ":" + BASE_PORT)
                .collect(Collectors.joining(","));
    }

    Path namespace(final int host) {
        return host == CLIENTS ? Path.of("/proc/self/ns/net") : directory.resolve("net-" + host);
    }

    /**
     * Drops all packets except DNS from host {@code from} to host {@code to}, until the returned action is run. They
     * are dropped at the receiver, so the sender sees no error.
     */
    public Repair drop(final int from, final int to) {
        final String table = "cut" + tables.incrementAndGet();
        filter(to, """
                add table ip %1$s
                add chain ip %1$s input { type filter hook input priority 0; }
                add rule ip %1$s input udp sport 53 accept
                add rule ip %1$s input udp dport 53 accept
                add rule ip %1$s input ip saddr %2$s drop
                """.formatted(table, address(from)));
        return () -> filter(to, "delete table ip " + table);
    }

    public Repair disconnect(final int one, final int other) {
        return drop(one, other).and(drop(other, one));
    }

    private void filter(final int host, final String rules) {
        Shell.run("nsenter --net=\"$1\" nft \"$2\"", namespace(host), rules);
    }
}
