package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.NetworkCardReport.Address;
import io.stowage.probe.NetworkCardReport.State;
import io.stowage.probe.linux.EthtoolIoctl.LinkSettings;
import io.stowage.probe.linux.NetworkAddress;
import io.stowage.probe.linux.NetworkLink;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the network probe against recorded kernel responses, to cover network cards that the test machine may lack. */
@Timeout(300)
final class NetworkFixtureTest {
    private static final String MAC = "52:54:00:00:00:10";
    private static final long GIGABIT = 1_000_000_000L;

    private final NetworkCards cards = new NetworkProbe(
                    RecordedNetwork.of("bond-of-two.txt"), TimeUnit.MINUTES.toNanos(1))
            .cards()
            .toOptional()
            .orElseThrow();

    NetworkFixtureTest() throws IOException {}

    @Test
    void shouldReadACardOf25GigabitsInABond() {
        assertThat(card("eth0"))
                .isEqualTo(new NetworkCardReport(
                        "eth0",
                        2,
                        NetworkCardReport.HARDWARE,
                        State.UP,
                        9000,
                        Reading.measured(MAC),
                        List.of(),
                        Reading.measured("bond0"),
                        Reading.measured(true),
                        List.of(),
                        Reading.unavailable("eth0: sends through no other card"),
                        Reading.measured(25 * GIGABIT),
                        Reading.measured(true),
                        Reading.measured("virtio_net"),
                        new NetworkTraffic(0, 0, 0, 0),
                        new NetworkTraffic(1758, 23, 0, 0)));
        assertThat(card("eth1").active()).isEqualTo(Reading.measured(false));
        assertThat(card("eth1").received()).isEqualTo(new NetworkTraffic(264, 6, 0, 0));
    }

    @Test
    void shouldReadBondAndItsMembers() throws IOException {
        final NetworkCardReport bond = card("bond0");

        assertThat(bond.kind()).isEqualTo("bond");
        assertThat(bond.members()).containsExactly("eth0", "eth1");
        assertThat(bond.addresses()).contains(new Address("10.0.0.1", 24));
        assertThat(cards.carrying(InetAddress.ofLiteral("10.0.0.1"))).isEqualTo(Reading.measured(bond));
        assertThat(cards.under(bond)).containsExactly(card("eth0"), card("eth1"));
    }

    @Test
    void shouldFindTheCardsUnderAVlanOfABond() throws IOException {
        final NetworkCardReport vlan =
                cards.carrying(InetAddress.ofLiteral("10.1.0.1")).toOptional().orElseThrow();

        assertThat(vlan.name()).isEqualTo("bond0.100");
        assertThat(vlan.kind()).isEqualTo("vlan");
        assertThat(vlan.lower()).isEqualTo(Reading.measured("bond0"));
        assertThat(cards.under(vlan)).containsExactly(card("eth0"), card("eth1"));
    }

    @Test
    void shouldExplainUnavailableCardValues() {
        final NetworkCardReport plain = card("eth2");

        assertThat(plain.speedBitsPerSecond()).isEqualTo(Reading.unavailable("eth2: its driver knows no speed"));
        assertThat(plain.fullDuplex()).isEqualTo(Reading.unavailable("eth2: its driver knows no duplex"));
        assertThat(plain.master()).isEqualTo(Reading.unavailable("eth2: belongs to no bond or bridge"));
        assertThat(plain.active()).isEqualTo(Reading.unavailable("eth2: belongs to no bond"));
        assertThat(cards.under(plain)).containsExactly(plain);
        assertThat(card("lo").kind()).isEqualTo(NetworkCardReport.LOOPBACK);
    }

    @Test
    void shouldListCardsEvenIfADriverHangs() throws IOException {
        // given: one card's driver hangs, and the caller is then interrupted
        final RecordedNetwork recorded = RecordedNetwork.of("bond-of-two.txt");
        final Thread caller = Thread.currentThread();
        final CountDownLatch end = new CountDownLatch(1);
        final NetworkKernel hanging = new NetworkKernel() {
            @Override
            public List<NetworkLink> links() throws IOException {
                return recorded.links();
            }

            @Override
            public List<NetworkAddress> addresses() throws IOException {
                return recorded.addresses();
            }

            @Override
            public LinkSettings linkSettings(final String card) throws IOException {
                return recorded.linkSettings(card);
            }

            @Override
            public String driver(final String card) throws IOException {
                if (card.equals("eth1")) {
                    caller.interrupt();
                    await(end);
                }
                return recorded.driver(card);
            }
        };

        // when
        final List<NetworkCardReport> found = new NetworkProbe(hanging, TimeUnit.MINUTES.toNanos(1))
                .cards()
                .toOptional()
                .orElseThrow()
                .all();
        assertThat(Thread.interrupted()).isTrue();
        end.countDown();

        // then
        final Reading<String> cancelled = Reading.unavailable("ethtool: cancelled, the asking thread was interrupted");
        assertThat(found)
                .extracting(NetworkCardReport::driver)
                .containsExactly(
                        Reading.unavailable("driver lo was refused"),
                        Reading.measured("virtio_net"),
                        cancelled,
                        cancelled,
                        cancelled,
                        cancelled);
    }

    @Test
    void shouldReportAddressOnNoCard() {
        assertThat(cards.carrying(InetAddress.ofLiteral("10.0.0.2")))
                .isEqualTo(Reading.unavailable("no network card has the address 10.0.0.2"));
    }

    private static void await(final CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (final InterruptedException e) {
            throw new IOException("interrupted", e);
        }
    }

    private NetworkCardReport card(final String name) {
        return cards.all().stream()
                .filter(card -> card.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
