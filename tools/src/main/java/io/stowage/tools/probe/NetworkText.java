package io.stowage.tools.probe;

import io.stowage.common.text.Text;
import io.stowage.probe.NetworkCardReport;
import io.stowage.probe.NetworkCardReport.Address;
import io.stowage.probe.NetworkCardReport.State;
import io.stowage.probe.NetworkCards;
import io.stowage.probe.Reading;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Table;
import java.util.List;
import java.util.Locale;

/** Formats the network cards and their addresses as two tables that fit in 80 columns. */
final class NetworkText {
    private static final double BITS_PER_GIGABIT = 1e9;
    private static final double BITS_PER_MEGABIT = 1e6;

    private record CardAddress(Address address, String card) {}

    private NetworkText() {}

    static String of(final Reading<NetworkCards> reading) {
        return reading.map(NetworkText::tables)
                .orElse("network cards: " + reading.whyUnavailable().orElse(""));
    }

    private static String tables(final NetworkCards cards) {
        final List<NetworkCardReport> rows =
                cards.all().stream().filter(NetworkText::isShown).toList();
        if (rows.isEmpty()) {
            return "no network card is visible";
        }
        final String table = Table.of(
                rows,
                List.of(
                        Column.word("CARD", NetworkCardReport::name),
                        Column.word("STATE", NetworkText::state),
                        Column.figure(
                                "SPEED",
                                row -> row.speedBitsPerSecond()
                                        .map(NetworkText::speed)
                                        .orElse("?")),
                        Column.figure("MTU", NetworkCardReport::mtuBytes),
                        Column.figure(
                                "ERRORS",
                                row -> Text.count(
                                        row.received().errors() + row.sent().errors())),
                        Column.figure(
                                "DROPS",
                                row -> Text.count(
                                        row.received().drops() + row.sent().drops())),
                        Column.word(
                                "PART OF", row -> row.master().or(row.lower()).orElse("-")),
                        Column.word("KIND", NetworkText::kind)),
                false);
        final List<CardAddress> addresses = rows.stream()
                .flatMap(row -> row.addresses().stream()
                        .filter(NetworkText::isRoutable)
                        .map(address -> new CardAddress(address, row.name())))
                .toList();
        if (addresses.isEmpty()) {
            return table;
        }
        return table + "\n\n"
                + Table.of(
                        addresses,
                        List.of(
                                Column.word(
                                        "ADDRESS",
                                        row -> row.address().ip()
                                                + '/'
                                                + row.address().prefixLength()),
                                Column.word("CARD", CardAddress::card)),
                        false);
    }

    // Shows only physical cards, devices with members (such as bonds) and devices with a routable address. A container
    // or VM host has hundreds of others.
    private static boolean isShown(final NetworkCardReport card) {
        return card.kind().equals(NetworkCardReport.HARDWARE)
                || !card.members().isEmpty()
                || card.addresses().stream().anyMatch(NetworkText::isRoutable);
    }

    /** Returns whether other machines can use an address: it is neither loopback nor IPv6 link-local. */
    private static boolean isRoutable(final Address address) {
        return !address.ip().startsWith("127.")
                && !address.ip().equals("::1")
                && !address.ip().startsWith("fe80:");
    }

    private static String state(final NetworkCardReport card) {
        return card.state() == State.UP && !card.active().orElse(true)
                ? "spare"
                : card.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String kind(final NetworkCardReport card) {
        return card.kind().equals(NetworkCardReport.HARDWARE) ? card.driver().orElse("?") : card.kind();
    }

    private static String speed(final long bitsPerSecond) {
        final boolean giga = bitsPerSecond >= BITS_PER_GIGABIT;
        final double figure = bitsPerSecond / (giga ? BITS_PER_GIGABIT : BITS_PER_MEGABIT);
        return String.format(Locale.ROOT, figure == Math.rint(figure) ? "%.0f" : "%.1f", figure)
                + (giga ? " Gb/s" : " Mb/s");
    }
}
