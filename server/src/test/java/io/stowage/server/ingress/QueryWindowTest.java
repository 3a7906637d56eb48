package io.stowage.server.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QueryWindowTest {
    @Test
    void shouldHoldOnlySessionsWithAWaitingQueryOnceTheWindowIsFull() {
        final QueryWindow window = new QueryWindow();
        for (int position = 1; position <= QueryWindow.SIZE; position++) {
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
