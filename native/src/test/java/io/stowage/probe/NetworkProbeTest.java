package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.NetworkCardReport.Address;
import io.stowage.probe.NetworkCardReport.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Creates virtual network interfaces and compares the probe's readings with {@code ip} and {@code ethtool}. */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
final class NetworkProbeTest {
    private static final JsonMapper JSON = new JsonMapper();

    private final NetworkProbe probe = new NetworkProbe(TimeUnit.MINUTES.toNanos(1));

    private @Nullable HostPair hosts;

    @BeforeEach
    void connect() throws Exception {
        hosts = HostPair.connect();
        Waiting.until(State.UP::equals, () -> card("near").state());
    }

    @AfterEach
    void remove() throws IOException {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void shouldAgreeWithIpForEachCard() throws Exception {
        // given
        local().ip("link add inner type veth peer name outer");
        local().ip("link add switch type bridge");
        local().ip("link set inner master switch");
        local().ip("link set outer up");
        local().ip("link add link near name above type macvlan");
        local().ip("link set near mtu 9000");
        for (final String address :
                List.of("fd00::1", "fd00:0:0:1::2", "fd00:0:1:2:3:4:0:5", "fd00:1:2:3::", "fd00::1:0:0:3")) {
            local().ip("addr add " + address + "/64 dev near nodad");
        }
        send(3, 100);

        // when
        final NetworkCards before = cards();
        final JsonNode links = JSON.readTree(local().ip("-j -d -s link"));
        final JsonNode addresses = JSON.readTree(local().ip("-j addr"));
        final NetworkCards after = cards();

        // then
        assertThat(after.all()).hasSize(links.size()).hasSize(6);
        for (int i = 0; i < links.size(); i++) {
            final NetworkCardReport card = after.all().get(i);
            final JsonNode link = links.get(i);
            assertThat(card.name()).isEqualTo(link.get("ifname").asString());
            assertThat(card.index()).isEqualTo(link.get("ifindex").asInt());
            assertThat(card.mtuBytes()).isEqualTo(link.get("mtu").asInt());
            assertThat(card.macAddress())
                    .isEqualTo(Reading.measured(link.get("address").asString()));
            assertThat(card.state()).isEqualTo(stateOf(link));
            assertThat(card.master().orElse("")).isEqualTo(link.path("master").asString(""));
            if (!card.kind().equals(NetworkCardReport.LOOPBACK)) {
                assertThat(card.kind())
                        .isEqualTo(link.get("linkinfo").get("info_kind").asString());
            }
            assertThat(card.addresses()).isEqualTo(addressesOf(addresses.get(i)));
            final NetworkCardReport earlier = before.all().get(i);
            assertBetween(earlier.received(), link.get("stats64").get("rx"), card.received());
            assertBetween(earlier.sent(), link.get("stats64").get("tx"), card.sent());
        }
    }

    @Test
    void shouldReportBridgeMembersAndLowerCards() throws Exception {
        // given
        local().ip("link add switch type bridge");
        local().ip("link set near master switch");
        local().ip("link add link switch name above type macvlan");
        local().ip("addr add 10.7.0.1/24 dev above");

        // when
        final NetworkCards cards = cards();

        // then
        final NetworkCardReport above =
                cards.carrying(InetAddress.ofLiteral("10.7.0.1")).toOptional().orElseThrow();
        assertThat(above.lower()).isEqualTo(Reading.measured("switch"));
        assertThat(card("switch").members()).containsExactly("near");
        assertThat(cards.under(above)).extracting(NetworkCardReport::name).containsExactly("near");
        assertThat(card("near").active()).isEqualTo(Reading.unavailable("near: belongs to no bond"));
    }

    @Test
    void shouldAgreeWithEthtool() throws Exception {
        // given
        Command.assumeInstalled("ethtool");

        // when
        final NetworkCardReport card = card("near");

        // then
        final long megabits = card.speedBitsPerSecond().toOptional().orElseThrow() / 1_000_000;
        assertThat(local().run("ethtool near"))
                .contains("Speed: " + megabits + "Mb/s")
                .contains("Duplex: " + (card.fullDuplex().orElse(false) ? "Full" : "Half"));
        assertThat(local().run("ethtool -i near"))
                .contains("driver: " + card.driver().orElse("?"));
        assertThat(card("lo").speedBitsPerSecond()).isEqualTo(Reading.unavailable("lo: its driver does not say"));
    }

    @Test
    void shouldDetectLostLinkAndDisabledCard() throws Exception {
        assertThat(card("near").state()).isEqualTo(State.UP);

        remote().ip("link set far down");
        assertThat(card("near").state()).isEqualTo(State.NO_LINK);

        local().ip("link set near down");
        assertThat(card("near").state()).isEqualTo(State.OFF);
    }

    @Test
    void shouldReportDropsPerSecond() throws Exception {
        // given: the packets exceed the peer's MTU, so they are dropped
        remote().ip("link set far mtu 1000");
        local().ip("neigh add 10.0.0.2 lladdr 02:00:00:00:00:02 dev near");
        final NetworkCardReport earlier = card("near");

        // when
        send(20, 1400);

        // then
        final NetworkRates rates = NetworkRates.between(earlier, card("near"), TimeUnit.SECONDS.toNanos(2))
                .toOptional()
                .orElseThrow();
        assertThat(rates.sent().drops()).isEqualTo(10);
        assertThat(rates.sent().errors()).isZero();
    }

    @Test
    void shouldDetectReplacedCardWithSameName() throws Exception {
        // given
        final NetworkCardReport earlier = card("near");
        local().ip("link del near");
        local().ip("link add near type veth peer name far");

        // when
        final Reading<NetworkRates> rates = NetworkRates.between(earlier, card("near"), 1);

        // then
        assertThat(rates).isEqualTo(Reading.unavailable("near: was replaced between the readings"));
    }

    private NetworkNamespace local() {
        return Objects.requireNonNull(hosts).local();
    }

    private NetworkNamespace remote() {
        return Objects.requireNonNull(hosts).remote();
    }

    private NetworkCards cards() throws Exception {
        return local().call(probe::cards).toOptional().orElseThrow();
    }

    private NetworkCardReport card(final String name) throws Exception {
        return cards().all().stream()
                .filter(card -> card.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void send(final int packetCount, final int length) throws Exception {
        local().call(() -> {
            try (DatagramChannel channel = DatagramChannel.open()) {
                for (int i = 0; i < packetCount; i++) {
                    channel.send(ByteBuffer.allocate(length), new InetSocketAddress("10.0.0.2", 9));
                }
            }
            return packetCount;
        });
    }

    private static State stateOf(final JsonNode link) {
        final String flags = link.get("flags").toString();
        if (!flags.contains("\"UP\"")) {
            return State.OFF;
        }
        return flags.contains("\"LOWER_UP\"") ? State.UP : State.NO_LINK;
    }

    private static List<Address> addressesOf(final JsonNode card) {
        final List<Address> addresses = new ArrayList<>();
        card.get("addr_info")
                .forEach(each -> addresses.add(new Address(
                        each.get("local").asString(), each.get("prefixlen").asInt())));
        return addresses;
    }

    private static void assertBetween(
            final NetworkTraffic earlier, final JsonNode direction, final NetworkTraffic later) {
        assertThat(direction.get("bytes").asLong()).isBetween(earlier.bytes(), later.bytes());
        assertThat(direction.get("packets").asLong()).isBetween(earlier.packets(), later.packets());
        assertThat(direction.get("errors").asLong()).isBetween(earlier.errors(), later.errors());
        assertThat(direction.get("dropped").asLong()).isBetween(earlier.drops(), later.drops());
    }
}
