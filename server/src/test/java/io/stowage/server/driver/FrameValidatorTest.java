package io.stowage.server.driver;

import static io.stowage.server.driver.FuzzedFrames.ERROR;
import static io.stowage.server.driver.FuzzedFrames.NAK;
import static io.stowage.server.driver.FuzzedFrames.PAD;
import static io.stowage.server.driver.FuzzedFrames.SETUP;
import static io.stowage.server.driver.FuzzedFrames.STATUS;
import static io.stowage.server.driver.FuzzedFrames.TERM;
import static io.stowage.server.driver.FuzzedFrames.data;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class FrameValidatorTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDropAndCountMalformedFrames(final boolean hasEncryption) throws IOException {
        final int[][] malformed = {
            with(data(0, 64), 0, Integer.MAX_VALUE),
            with(data(0, 64), 0, 8),
            with(data(0, 64), 0, 32),
            with(with(data(0, 32), 1, PAD), 0, TERM + 32),
            data(0, 40),
            data(8, 64),
            data(-32, 64),
            data(TERM - 32, 64),
            with(SETUP, 2, 8),
            with(SETUP, 6, -1),
            with(SETUP, 7, 2 * TERM),
            with(SETUP, 8, 1000),
            Arrays.copyOf(SETUP, 8),
            with(STATUS, 5, 8),
            with(STATUS, 6, -1),
            with(NAK, 5, 2),
            Arrays.copyOf(NAK, 6),
            with(ERROR, 9, Integer.MAX_VALUE)
        };
        try (FuzzedFrames ports = new FuzzedFrames(hasEncryption)) {
            for (final int[] frame : malformed) {
                ports.newStream();
                final long before = ports.invalidCount();
                ports.send(SETUP);
                ports.send(frame);
                ports.send(data(0, 64));

                assertThat(ports.invalidCount() - before)
                        .as(Arrays.toString(frame))
                        .isOne();
                assertThat(ports.deliveredCount()).as(Arrays.toString(frame)).isOne();
            }
        }
    }

    @Test
    void shouldFillAGapButNotWithAFrameThatOverlapsTheNext() throws IOException {
        try (FuzzedFrames ports = new FuzzedFrames(false)) {
            ports.send(SETUP);
            ports.send(data(64, 128));
            ports.send(data(0, 96));
            assertThat(ports.deliveredCount()).isZero();

            ports.send(data(0, 32));
            ports.send(data(32, 32));
            assertThat(ports.deliveredCount()).isEqualTo(3);
        }
    }

    @Test
    void shouldAcceptNewDataAfterAFrameFromTheFarFuture() throws IOException {
        try (FuzzedFrames ports = new FuzzedFrames(false)) {
            ports.send(SETUP);
            ports.send(with(data(0, 64), 5, 1_000_000));
            ports.send(data(0, 64));
            assertThat(ports.deliveredCount()).isOne();
        }
    }

    @Test
    void shouldSurviveRandomFrames() {
        final SplittableRandom random = new SplittableRandom(Long.getLong("tests.seed", 1));
        final byte[] input = new byte[64];
        try {
            for (int i = 0; i < 150; i++) {
                random.nextBytes(input);
                FuzzedFrames.fuzzerTestOneInput(input);
            }
        } finally {
            FuzzedFrames.fuzzerTearDown();
        }
    }

    private static int[] with(final int[] words, final int index, final int value) {
        final int[] changed = words.clone();
        changed[index] = value;
        return changed;
    }
}
