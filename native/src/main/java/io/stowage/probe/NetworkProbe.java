package io.stowage.probe;

import io.stowage.probe.NetworkCardReport.Address;
import io.stowage.probe.NetworkCardReport.State;
import io.stowage.probe.linux.EthtoolIoctl.LinkSettings;
import io.stowage.probe.linux.NetworkAddress;
import io.stowage.probe.linux.NetworkLink;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists the network interfaces in the calling thread's network namespace, using rtnetlink, and ethtool for driver and
 * link speed. Calls have a timeout, because the driver of a hung card may never return. Reuse one instance, because it
 * tracks outstanding calls. Thread-safe.
 */
public final class NetworkProbe {
    private record Listing(List<NetworkLink> links, List<NetworkAddress> addresses) {}

    private record Driver(Reading<String> name, Reading<LinkSettings> settings) {}

    private static final long BITS_PER_MEGABIT = 1_000_000;

    private final NetworkKernel kernel;
    private final long answerLimitNs;
    private final BoundedCalls calls = BoundedCalls.onNewThreads();

    /**
     * Creates a probe of this machine.
     *
     * @param answerLimitNs the timeout for listing the interfaces, and again for querying their drivers
     */
    public NetworkProbe(final long answerLimitNs) {
        this(NetworkKernel.LIVE, answerLimitNs);
    }

    /** Creates a probe that queries the given kernel interface, for tests. */
    NetworkProbe(final NetworkKernel kernel, final long answerLimitNs) {
        this.kernel = kernel;
        this.answerLimitNs = answerLimitNs;
    }

    /** Lists this machine's network interfaces. */
    public Reading<NetworkCards> cards() {
        return cards(new Deadline(Long.MAX_VALUE));
    }

    /**
     * Like {@link #cards()}, but with an overall deadline. Values from drivers that have not responded by then are
     * unavailable.
     */
    Reading<NetworkCards> cards(final Deadline deadline) {
        return calls.call(
                        "network cards",
                        deadline.limitNs(answerLimitNs),
                        () -> new Listing(kernel.links(), kernel.addresses()))
                .map(listing -> {
                    final Map<Integer, NetworkLink> links = new TreeMap<>();
                    listing.links().forEach(link -> links.put(link.index(), link));
                    final Map<Integer, Driver> drivers = new ConcurrentHashMap<>();
                    final Driver unresponsive = queryDrivers(links.values(), drivers, deadline);
                    return new NetworkCards(links.values().stream()
                            .map(link -> report(
                                    link,
                                    links,
                                    addressesOf(link, listing),
                                    drivers.getOrDefault(link.index(), unresponsive)))
                            .toList());
                });
    }

    private static List<Address> addressesOf(final NetworkLink link, final Listing listing) {
        return listing.addresses().stream()
                .filter(address -> address.linkIndex() == link.index())
                .map(address -> new Address(NetworkCards.text(address.address()), address.prefixLength()))
                .toList();
    }

    // Queries the driver of each link, and stores the results in answers by interface index. Returns the placeholder
    // for drivers that did not respond. One thread suffices, because a hung driver holds a kernel lock that the others
    // need too.
    private Driver queryDrivers(
            final Collection<NetworkLink> links, final Map<Integer, Driver> answers, final Deadline deadline) {
        final String failureReason = calls.call("ethtool", deadline.limitNs(answerLimitNs), () -> {
                    for (final NetworkLink link : links) {
                        answers.put(
                                link.index(),
                                new Driver(
                                        ReadingSource.readingOf(() -> kernel.driver(link.name())),
                                        ReadingSource.readingOf(() -> kernel.linkSettings(link.name()))));
                    }
                    return true;
                })
                .whyUnavailable()
                .orElse("");
        return new Driver(Reading.unavailable(failureReason), Reading.unavailable(failureReason));
    }

    private static NetworkCardReport report(
            final NetworkLink link,
            final Map<Integer, NetworkLink> links,
            final List<Address> addresses,
            final Driver driver) {
        final String card = link.name();
        return new NetworkCardReport(
                card,
                link.index(),
                kind(link),
                state(link),
                link.mtuBytes(),
                link.hardwareAddress().isEmpty()
                        ? Reading.unavailable(card + ": has no hardware address")
                        : Reading.measured(link.hardwareAddress()),
                addresses,
                nameOf(links.get(link.masterIndex()), card + ": belongs to no bond or bridge"),
                link.inBond()
                        ? Reading.measured(link.activeInBond())
                        : Reading.unavailable(card + ": belongs to no bond"),
                links.values().stream()
                        .filter(other -> other.masterIndex() == link.index())
                        .map(NetworkLink::name)
                        .toList(),
                nameOf(lower(link, links), card + ": sends through no other card"),
                driver.settings().flatMap(settings -> speed(card, settings)),
                driver.settings().flatMap(settings -> fullDuplex(card, settings)),
                driver.name(),
                NetworkTraffic.of(link.received()),
                NetworkTraffic.of(link.sent()));
    }

    private static String kind(final NetworkLink link) {
        if (link.loopback()) {
            return NetworkCardReport.LOOPBACK;
        }
        return link.kind().isEmpty() ? NetworkCardReport.HARDWARE : link.kind();
    }

    private static State state(final NetworkLink link) {
        if (!link.enabled()) {
            return State.OFF;
        }
        if (!link.carrier()) {
            return State.NO_LINK;
        }
        return link.ready() ? State.UP : State.NOT_READY;
    }

    // Returns the interface beneath a link, or null. The two ends of a veth pair name each other, but neither is
    // beneath the other.
    private static @Nullable NetworkLink lower(final NetworkLink link, final Map<Integer, NetworkLink> links) {
        final NetworkLink lower = links.get(link.lowerIndex());
        return lower == null || lower.lowerIndex() == link.index() ? null : lower;
    }

    private static Reading<String> nameOf(final @Nullable NetworkLink link, final String whyNone) {
        return link == null ? Reading.unavailable(whyNone) : Reading.measured(link.name());
    }

    private static Reading<Long> speed(final String card, final LinkSettings settings) {
        // Without a link, some drivers report 0.
        return settings.speedMbps() == LinkSettings.SPEED_UNKNOWN || settings.speedMbps() == 0
                ? Reading.unavailable(card + ": its driver knows no speed")
                : Reading.measured(Integer.toUnsignedLong(settings.speedMbps()) * BITS_PER_MEGABIT);
    }

    private static Reading<Boolean> fullDuplex(final String card, final LinkSettings settings) {
        return switch (settings.duplex()) {
            case LinkSettings.DUPLEX_FULL -> Reading.measured(true);
            case LinkSettings.DUPLEX_HALF -> Reading.measured(false);
            default -> Reading.unavailable(card + ": its driver knows no duplex");
        };
    }
}
