package io.stowage.probe;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An immutable snapshot of a machine's network interfaces, with lookups by address and through bonds, bridges and
 * VLANs.
 *
 * @param all the interfaces, sorted by index
 */
public record NetworkCards(List<NetworkCardReport> all) {
    /** The number of 16-bit groups in an IPv6 address. */
    private static final int GROUP_COUNT = 8;

    private static final Set<String> VIRTUAL_CABLES = Set.of("veth", "tun", "netkit");

    /** Finds the interface that has an IPv4 or IPv6 address. The reading is unavailable if none has it. */
    public Reading<NetworkCardReport> carrying(final InetAddress address) {
        final String ip = text(address);
        return all.stream()
                .filter(card ->
                        card.addresses().stream().anyMatch(each -> each.ip().equals(ip)))
                .findFirst()
                .map(Reading::measured)
                .orElseGet(() -> Reading.unavailable("no network card has the address " + ip));
    }

    /**
     * Returns the lowest-level interfaces beneath one, such as the members of a bond or bridge, or the parent of a
     * VLAN. Cable errors are counted on these. Returns the given interface itself if there is none beneath it.
     */
    public List<NetworkCardReport> under(final NetworkCardReport card) {
        final Set<NetworkCardReport> seen = new LinkedHashSet<>();
        final Deque<NetworkCardReport> next = new ArrayDeque<>(List.of(card));
        while (!next.isEmpty()) {
            final NetworkCardReport each = next.remove();
            if (seen.add(each)) {
                next.addAll(below(each));
            }
        }
        return seen.stream().filter(each -> below(each).isEmpty()).toList();
    }

    /**
     * Returns the speed at which an interface can send to other machines, in bits per second; 0 if it is not known. A
     * bond's standby members do not count, and neither do virtual cables, whose speed is a placeholder.
     */
    public long speedBitsPerSecond(final NetworkCardReport card) {
        return speed(card, new HashSet<>());
    }

    private long speed(final NetworkCardReport card, final Set<String> seen) {
        if (VIRTUAL_CABLES.contains(card.kind()) || !card.active().orElse(true) || !seen.add(card.name())) {
            return 0;
        }
        final long own = card.speedBitsPerSecond().orElse(0L);
        if (below(card).isEmpty()) {
            return own;
        }
        final long ofLower =
                below(card).stream().mapToLong(each -> speed(each, seen)).sum();
        // Only the bond knows its mode. One that sends everything on every member has the speed of the slowest.
        return card.kind().equals("bond") && own > 0 ? Math.min(own, ofLower) : ofLower;
    }

    private List<NetworkCardReport> below(final NetworkCardReport card) {
        final String lower = card.lower().orElse("");
        return all.stream()
                .filter(other ->
                        card.members().contains(other.name()) || other.name().equals(lower))
                .toList();
    }

    /**
     * Formats an IP address canonically. For IPv6, drops the scope suffix and writes the longest run of zeros as
     * {@code ::}.
     */
    static String text(final InetAddress address) {
        final String text = address.getHostAddress();
        if (!(address instanceof Inet6Address)) {
            return text;
        }
        final int scope = text.indexOf('%');
        final String groups = scope < 0 ? text : text.substring(0, scope);
        for (int zeroCount = GROUP_COUNT; zeroCount > 1; zeroCount--) {
            final Matcher zeros =
                    Pattern.compile("(^|:)0(:0){" + (zeroCount - 1) + "}(:|$)").matcher(groups);
            if (zeros.find()) {
                return zeros.replaceFirst("::");
            }
        }
        return groups;
    }
}
