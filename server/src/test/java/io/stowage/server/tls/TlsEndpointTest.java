package io.stowage.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.server.lifecycle.ServerException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsEndpointTest {
    @ParameterizedTest
    @CsvSource({
        "' host ', host:5709",
        "HTTPS://host:1/, host:1",
        "tls:host.example.org, host.example.org:5709",
        "tls:host:0, host:0",
        "tls:1, tls:1",
        "tls:[::1], [::1]:5709",
        "::, [::]:5709",
        "fd00::1, [fd00::1]:5709",
        ":1, 0.0.0.0:1",
        "'', 0.0.0.0:5709",
    })
    void shouldParseCommonEndpointForms(final String text, final String endpoint) {
        assertThat(TlsEndpoint.parse(text)).hasToString(endpoint);
    }

    @ParameterizedTest
    @CsvSource({
        "5709, has a host that is neither",
        "http://host:1, has a host that is neither",
        "host/v1, has a host that is neither",
        "a b:1, has a host that is neither",
        "host:, has no port",
        "host:65536, has a port that is not a number",
    })
    void shouldExplainInvalidEndpoints(final String text, final String cause) {
        assertThatThrownBy(() -> TlsEndpoint.parse(text))
                .isInstanceOf(ServerException.class)
                .hasMessageStartingWith("'" + text + "' is not an endpoint for TLS: it " + cause);
    }
}
