package io.stowage.probe;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The network cards of a machine at one moment, and how they belong together. Immutable.
 *
 * @param all by their numbers
 */
public record NetworkCards(List<NetworkCardReport> all) {
    /** Of an IPv6 address. */
    private static final int GROUP_COUNT = 8;

    /**
     * The card that has an address.
     *
     * @param address IPv4 or IPv6
     * @return the card, or that none has it
     */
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
     * The cards that do the work of a card: the members of a bond or bridge, the card under a VLAN. Errors of a cable
     * are counted there.
     *
     * @return cards that have none below them; just the given one if that is true of it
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

    private List<NetworkCardReport> below(final NetworkCardReport card) {
        final String lower = card.lower().orElse("");
        return all.stream()
                .filter(other ->
                        card.members().contains(other.name()) || other.name().equals(lower))
                .toList();
    }

    /**
     * An address as cards list it.
     *
     * @param address IPv4 or IPv6
     * @return its usual text: without the card that Java adds to some, and the longest row of zeros as {@code ::}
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
