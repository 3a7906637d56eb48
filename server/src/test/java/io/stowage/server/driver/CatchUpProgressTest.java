package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatchUpProgressTest {
    @ParameterizedTest
    @ValueSource(ints = {0, -7, Integer.MIN_VALUE, Integer.MAX_VALUE})
    void shouldCountOnlyWhatWasSentAsLost(final int term) {
        final CatchUpProgress progress = new CatchUpProgress();
        assertThat(progress.lostBytes(term, 0, 64)).isZero();

        progress.onReceived(term - 1, 8192);
        progress.onReceived(term, 1024);
        // Retransmissions.
        progress.onReceived(term, 64);
        progress.onReceived(term - 1, 4096);

        assertThat(progress.lostBytes(term - 1, 2048, 4096)).isEqualTo(4096);
        assertThat(progress.lostBytes(term, 512, 64)).isEqualTo(64);
        assertThat(progress.lostBytes(term, 512, 4096)).isEqualTo(512);
        assertThat(progress.lostBytes(term, 2048, 64)).isZero();
        assertThat(progress.lostBytes(term + 1, 0, 64)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE})
    void shouldTakeLiveDataOnlyNearTheReplay(final int term) {
        final CatchUpProgress progress = new CatchUpProgress();
        assertThat(progress.isFarAhead(term, 1 << 20)).isFalse();

        progress.onReceived(term, 64);

        assertThat(progress.isFarAhead(term - 1, 1 << 20)).isFalse();
        assertThat(progress.isFarAhead(term, 64 + CatchUpProgress.MAX_GAP_BYTES))
                .isFalse();
        assertThat(progress.isFarAhead(term, 96 + CatchUpProgress.MAX_GAP_BYTES))
                .isTrue();
        assertThat(progress.isFarAhead(term + 1, 0)).isTrue();
        progress.onReceived(term + 1, 0);
        assertThat(progress.isFarAhead(term + 1, 64)).isFalse();
    }
}
