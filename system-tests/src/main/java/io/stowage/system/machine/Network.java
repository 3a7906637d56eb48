package io.stowage.system.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A bridge with one network namespace for each member. The clients and the name server use the address of the bridge. */
public final class Network {
    /**
     * The host number of the machine that runs the clients, used in place of a member ID for addresses and partitions.
     */
    public static final int CLIENTS = 99;

    public static final int TLS_PORT = 5709;
    static final int BASE_PORT = 5710;

    private final List<Integer> members;
    private final Map<Integer, String> changed = new ConcurrentHashMap<>();
    private final Path directory;
    private final AtomicInteger tables = new AtomicInteger();

    Network(final Path directory, final int size) {
        members = IntStream.range(0, size).boxed().toList();
        this.directory = directory;
        Shell.run(
                "ip link set lo up; ip link add switch up type bridge; ip address add $1/24 dev switch",
                address(CLIENTS));
        for (final int member : members) {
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

    public List<Integer> members() {
        return members;
    }

    public String address(final int host) {
        return changed.getOrDefault(host, "10.77.0." + (host + 1));
    }

    /** Returns an address that no host has. */
    public String freeAddress() {
        return IntStream.range(1, CLIENTS)
                .mapToObj(host -> "10.77.0." + host)
                .filter(free -> members.stream().map(this::address).noneMatch(free::equals))
                .findFirst()
                .orElseThrow();
    }

    /** Gives a member another address, in DNS too, and takes that from any member that has it. */
    public void changeAddress(final int member, final String address) {
        for (final int each : members) {
            if (each == member || address(each).equals(address)) {
                ip(each, "-4 address flush dev eth0");
            }
        }
        ip(member, "address add " + address + "/24 dev eth0");
        changed.put(member, address);
        flushNeighbours();
    }

    public static String hostName(final int member) {
        return "member" + member + ".stowage.test";
    }

    /** Returns the members as {@code id=host:port,...}, the format of the setting {@code cluster.members}. */
    public String memberList() {
        return members.stream()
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
        return filter(
                to,
                "input priority 0",
                "udp sport 53 accept; udp dport 53 accept; ip saddr " + address(from) + " drop");
    }

    /** Makes sends fail with an error, through a withdrawn route or the sender's own firewall. */
    public Repair refuse(final int from, final int to, final boolean isRoute) {
        if (!isRoute) {
            return filter(from, "output priority 0", "ip daddr " + address(to) + " drop");
        }
        ip(from, "route add unreachable " + address(to));
        return () -> ip(from, "route delete unreachable " + address(to));
    }

    /** Takes a member off the bridge, so that packets for it queue in the senders' kernels, waiting for ARP. */
    public Repair unplug(final int member) {
        ip(CLIENTS, "link set port" + member + " nomaster");
        flushNeighbours();
        return () -> ip(CLIENTS, "link set port" + member + " master switch");
    }

    /**
     * Takes a member's link down and up, each for {@code phaseMs}, until the returned action is run. That action leaves
     * the link up, and throws if a change has failed.
     */
    public Repair flap(final int member, final long phaseMs) {
        final AtomicBoolean isLifted = new AtomicBoolean();
        final CompletableFuture<Void> flapping = CompletableFuture.runAsync(
                () -> {
                    while (!isLifted.get()) {
                        // Use the bridge's end, so that the member loses its carrier but keeps its routes.
                        ip(CLIENTS, "link set port" + member + " down");
                        Timeline.sleep(phaseMs);
                        ip(CLIENTS, "link set port" + member + " up");
                        Timeline.sleep(phaseMs);
                    }
                },
                Thread.ofPlatform().name("flapping-link").daemon()::start);
        return () -> {
            isLifted.set(true);
            flapping.join();
        };
    }

    /** Gives a member the MTU of a narrow overlay network, and drops the fragments that reach it. */
    public Repair lowerMtu(final int member) {
        final IntConsumer mtu = bytes -> {
            ip(member, "link set eth0 mtu " + bytes);
            ip(CLIENTS, "link set port" + member + " mtu " + bytes);
        };
        mtu.accept(1280);
        return filter(member, "prerouting priority -450", "ip frag-off & 0x3fff != 0 drop")
                .and(() -> mtu.accept(1500));
    }

    /** Drops a member's large UDP packets in both directions, while its heartbeats pass. */
    public Repair dropLargePackets(final int member) {
        final String rule = "iifname != lo udp length > 1000 drop";
        return members.stream()
                .map(each -> filter(
                        each, "input priority 0", each == member ? rule : "ip saddr " + address(member) + " " + rule))
                .reduce(Repair.NONE, Repair::and);
    }

    public Repair disconnect(final int one, final int other) {
        return drop(one, other).and(drop(other, one));
    }

    private Repair filter(final int host, final String hook, final String rules) {
        final String table = "table ip cut" + tables.incrementAndGet();
        final String nft = "nsenter --net=\"$1\" nft \"$2\"";
        Shell.run(nft, namespace(host), table + " { chain rules { type filter hook " + hook + "; " + rules + "; }; }");
        return () -> Shell.run(nft, namespace(host), "delete " + table);
    }

    private void flushNeighbours() {
        members.forEach(member -> ip(member, "neighbour flush all"));
        ip(CLIENTS, "neighbour flush all");
    }

    private void ip(final int host, final String arguments) {
        Shell.run("nsenter --net=\"$1\" ip $2", namespace(host), arguments);
    }
}
