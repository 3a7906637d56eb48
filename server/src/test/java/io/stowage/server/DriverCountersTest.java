package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.driver.Configuration;
import io.stowage.server.driver.EmbeddedDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the driver's counter buffer is sized for the configured sessions, and that too high a limit is refused.
 */
class DriverCountersTest {
    private static final int BYTES_PER_SESSION = 24 * 128;

    @ParameterizedTest
    @ValueSource(ints = {1, 4_096, 87_381, 87_382, 131_072})
    void shouldHaveCountersForAllSessionsInAFileThatTheDriverCanMap(final int sessions) {
        final int bytes = EmbeddedDriver.counterBytes(sessions);
        assertThat((long) bytes).isGreaterThanOrEqualTo((long) sessions * BYTES_PER_SESSION);
        assertThat(5L * bytes + Configuration.conductorBufferLength() + Configuration.toClientsBufferLength())
                .isLessThan(Integer.MAX_VALUE - (2L << 20));
    }

    @Test
    void shouldNameSettingWhenSessionLimitIsTooHigh() {
        assertThatThrownBy(() -> EmbeddedDriver.counterBytes(131_073))
                .isInstanceOf(ServerException.class)
                .hasMessage(
                        "session.max-sessions can be at most 131072 (the media driver's counter limit), not 131073");
    }
}
