package io.stowage.tools.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.NetworkCardReport;
import io.stowage.probe.NetworkCardReport.Address;
import io.stowage.probe.NetworkCardReport.State;
import io.stowage.probe.NetworkCards;
import io.stowage.probe.NetworkTraffic;
import io.stowage.probe.Reading;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NetworkTextTest {
    private static final long GIGABIT = 1_000_000_000L;

    private final List<NetworkCardReport> cards = new ArrayList<>();

    @Test
    void shouldFitIn80Columns() {
        // given
        add("lo", NetworkCardReport.LOOPBACK, State.UP, "", true, 0, "127.0.0.1", "::1");
        add("enp59s0f0np0", NetworkCardReport.HARDWARE, State.UP, "bond0", true, 100 * GIGABIT);
        add("enp59s0f1np1", NetworkCardReport.HARDWARE, State.UP, "bond0", false, 100 * GIGABIT);
        add("eno1", NetworkCardReport.HARDWARE, State.NO_LINK, "", true, 0);
        add(
                "bond0",
                "bond",
                State.UP,
                "",
                true,
                5 * GIGABIT / 2,
                "10.0.0.1",
                "fe80::1",
                "2001:db8:85a3:8d3:1319:8a2e:370:7348");
        add("veth1a2b3c4", "veth", State.UP, "", true, 10 * GIGABIT, "fe80::2");

        // when
        final String text = NetworkText.of(Reading.measured(new NetworkCards(cards)));

        // then
        assertThat(text + "\n").isEqualTo("""
                 CARD          STATE       SPEED   MTU  ERRORS      DROPS  PART OF  KIND
                 enp59s0f0np0  up       100 Gb/s  9000       3  1,234,567  bond0    mlx5_core
                 enp59s0f1np1  spare    100 Gb/s  9000       3  1,234,567  bond0    mlx5_core
                 eno1          no link         ?  9000       3  1,234,567  -        mlx5_core
                 bond0         up       2.5 Gb/s  9000       3  1,234,567  -        bond

                 ADDRESS                                  CARD
                 10.0.0.1/24                              bond0
                 2001:db8:85a3:8d3:1319:8a2e:370:7348/24  bond0
                """);
        assertThat(text.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void shouldExplainWhyNoCardsAreListed() {
        assertThat(NetworkText.of(Reading.unavailable("ask netlink: not supported")))
                .isEqualTo("network cards: ask netlink: not supported");
        assertThat(NetworkText.of(Reading.measured(new NetworkCards(cards)))).isEqualTo("no network card is visible");
    }

    private void add(
            final String name,
            final String kind,
            final State state,
            final String master,
            final boolean active,
            final long speedBitsPerSecond,
            final String... addresses) {
        final Reading<String> none = Reading.unavailable("none");
        cards.add(new NetworkCardReport(
                name,
                cards.size() + 1,
                kind,
                state,
                9000,
                none,
                List.of(addresses).stream().map(ip -> new Address(ip, 24)).toList(),
                master.isEmpty() ? none : Reading.measured(master),
                Reading.measured(active),
                List.of(),
                none,
                speedBitsPerSecond == 0 ? Reading.unavailable("none") : Reading.measured(speedBitsPerSecond),
                Reading.unavailable("none"),
                Reading.measured("mlx5_core"),
                new NetworkTraffic(0, 0, 1, 1_234_567),
                new NetworkTraffic(0, 0, 2, 0)));
    }
}
