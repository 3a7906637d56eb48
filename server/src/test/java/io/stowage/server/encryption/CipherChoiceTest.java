package io.stowage.server.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CipherChoiceTest {
    private final List<Runnable> loads = new ArrayList<>();
    private long nowNs;

    @Test
    void shouldLoadOnceAndOnlyAfterRealTraffic() {
        final CipherChoice choice = new CipherChoice(loads::add, () -> nowNs);

        send(choice, CipherChoice.MESSAGES_BEFORE_LOADING - 1);
        assertThat(loads).isEmpty();

        send(choice, 2 * CipherChoice.MESSAGES_BEFORE_LOADING);
        assertThat(loads).hasSize(1);

        loads.getFirst().run();
        assertThat(choice.get()).isEqualTo(CipherLibrary.best());
    }

    @Test
    void shouldNotLoadForTheHeartbeatsOfAnIdleMember() {
        final CipherChoice choice = new CipherChoice(loads::add, () -> nowNs);

        for (int round = 0; round < 3; round++) {
            nowNs += CipherChoice.WINDOW_NS + 1;
            send(choice, CipherChoice.MESSAGES_BEFORE_LOADING);
        }
        assertThat(loads).isEmpty();

        send(choice, CipherChoice.MESSAGES_BEFORE_LOADING);
        assertThat(loads).hasSize(1);
    }

    @Test
    void shouldTryAgainIfNoThreadCanBeStarted() {
        final CipherChoice choice = new CipherChoice(
                load -> {
                    loads.add(load);
                    throw new OutOfMemoryError("unable to create native thread");
                },
                () -> nowNs);

        send(choice, 2 * CipherChoice.MESSAGES_BEFORE_LOADING);

        assertThat(loads).hasSize(2);
    }

    private static void send(final CipherChoice choice, final int messages) {
        for (int i = 0; i < messages; i++) {
            assertThat(choice.get()).isEqualTo(CipherLibrary.JDK);
        }
    }
}
