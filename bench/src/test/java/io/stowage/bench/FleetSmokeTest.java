package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks that a small fleet connects, and reconnects after the server is killed and restarted. */
@Tag("slow")
class FleetSmokeTest {
    @Test
    void shouldServeDaemonsBeforeAndAfterAKill() {
        final Program program = Program.run("bench", "fleet", "--quick", "--late-ms", "100", "--json");

        assertThat(program.status()).as(program.err()).isZero();
        final JsonNode report = program.json();
        assertThat(report.get("chunks").asInt()).isEqualTo(100);
        // Two handshakes and two registrations lie between the first poll and the first keepalive.
        assertThat(report.get("healthyMs").asLong()).isGreaterThanOrEqualTo(4 * 100);
        assertThat(report.get("acks").asLong()).isPositive();
        assertThat(report.get("againMs").asLong()).isPositive();
    }
}
