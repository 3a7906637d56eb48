package io.stowage.server.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestWindowTest {
    @Test
    void shouldHoldOnlySessionsWithAWaitingQueryOnceTheWindowIsFull() {
        final RequestWindow window = new RequestWindow(RequestWindow.QUERIES);
        for (int position = 1; position <= RequestWindow.QUERIES; position++) {
            assertThat(window.admits(1, 0)).isTrue();
            window.onLogged(1, position);
        }

        assertThat(window.admits(1, 0)).isFalse();
        assertThat(window.admits(2, 0)).isTrue();
        assertThat(window.admits(1, 1)).isTrue();
        window.clear();
        assertThat(window.admits(1, 0)).isTrue();
    }
}
