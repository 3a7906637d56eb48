package io.stowage.server.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BatchTest {
    @Test
    void shouldUnpackFramesOfEveryLength() {
        final SplittableRandom random = new SplittableRandom(1);
        final List<Records.Entry> entries = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            final byte[] frame = new byte[i % 500 == 0 ? 20_000 : random.nextInt(270)];
            if (random.nextBoolean()) {
                random.nextBytes(frame);
            }
            entries.add(new Records.Entry(1 + random.nextInt(9), HexFormat.of().formatHex(frame)));
        }

        assertThat(FuzzedBatches.packAndUnpack(entries)).isEqualTo(entries);
    }

    /** Logs store this layout, so it must not change. */
    @Test
    void shouldKeepItsLayout() {
        final String open = "ffffffff" + "85" + "04" + "0004" + "0107" + "0561" + "066c";
        final String request = "01000000" + "28" + "05" + "0007" + "0100" + "0461" + "056c" + "0600";
        final String close = "ffffffff" + "00" + "00";
        final String literal = "02000000" + "ff" + "2c010000" + "0407000000616c" + "00".repeat(293);

        assertThat(HexFormat.of().formatHex(FuzzedBatches.example()))
                .isEqualTo("01" + open + request + close + literal);
    }

    @Test
    void shouldApplyNothingOfAMalformedBatch() {
        final byte[] batch = FuzzedBatches.example();
        assertThat(Records.of(new BatchReader(), batch)).hasSize(4);
        assertThat(Records.of(new BatchReader(), Arrays.copyOf(batch, batch.length - 1)))
                .isEmpty();
        assertThat(Records.of(new BatchReader(), Arrays.copyOf(batch, batch.length + 1)))
                .isEmpty();
        batch[0]++;
        assertThat(Records.of(new BatchReader(), batch)).isEmpty();
    }
}
