package io.stowage.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateNamesTest {
    @Test
    void shouldMatchHostsAsClientsDo() {
        final CertificateNames names = new CertificateNames(
                List.of("Alpha", "*.example.org", "10.0.0.2"), List.of("10.0.0.1", "0:0:0:0:0:0:0:1"));

        assertThat(List.of("alpha", "alpha.", "beta.example.org", "10.0.0.1", "[::1]"))
                .allMatch(names::include);
        assertThat(List.of("beta", "example.org", "a.beta.example.org", "10.0.0.2", "[::2]"))
                .noneMatch(names::include);
    }
}
