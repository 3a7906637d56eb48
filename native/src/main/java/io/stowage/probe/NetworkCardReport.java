package io.stowage.probe;

import java.util.List;

/**
 * One network interface, physical or virtual.
 *
 * @param name the interface name, such as {@code eth0}
 * @param index the kernel's interface index, which is not reused while the system runs
 * @param kind {@link #HARDWARE}, {@link #LOOPBACK}, or the kernel's name for a virtual type, such as {@code bond},
 *     {@code bridge}, {@code vlan} or {@code veth}
 * @param state the operational state
 * @param macAddress as in {@code 02:fc:00:00:00:01}
 * @param addresses its IPv4 and IPv6 addresses
 * @param master the bond or bridge to which it belongs
 * @param active whether it is an active member of its bond, as opposed to a backup
 * @param members the interfaces that belong to this bond or bridge
 * @param lower the underlying interface of a device such as a VLAN
 * @param speedBitsPerSecond the link speed; unavailable without a link and on most virtual machines
 * @param driver the driver's name, such as {@code mlx5_core}
 * @param received the receive counters
 * @param sent the transmit counters
 */
public record NetworkCardReport(
        String name,
        int index,
        String kind,
        State state,
        int mtuBytes,
        Reading<String> macAddress,
        List<Address> addresses,
        Reading<String> master,
        Reading<Boolean> active,
        List<String> members,
        Reading<String> lower,
        Reading<Long> speedBitsPerSecond,
        Reading<Boolean> fullDuplex,
        Reading<String> driver,
        NetworkTraffic received,
        NetworkTraffic sent) {
    /** The kind of a physical card, or of one that a hypervisor presents as hardware. */
    public static final String HARDWARE = "hardware";
    /** The kind of the loopback interface. */
    public static final String LOOPBACK = "loopback";

    /** The operational state of a network interface. */
    public enum State {
        /** Ready to carry packets. */
        UP,
        /** Enabled, but without carrier: for example, the cable is unplugged or the switch is off. */
        NO_LINK,
        /** Has carrier but is not operational yet, as during authentication with the switch. */
        NOT_READY,
        /** Administratively down. */
        OFF
    }

    /**
     * An IP address of an interface.
     *
     * @param ip the address, without the prefix length
     * @param prefixLength the length of the network prefix, in bits
     */
    public record Address(String ip, int prefixLength) {}
}
