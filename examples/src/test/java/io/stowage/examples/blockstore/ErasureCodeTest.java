package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErasureCodeTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 255, 256, 257, 511, 512, 513, 70_000})
    void shouldRestoreTheDataAndEachShardFromTheOtherTwo(final int length) {
        final byte[] data = new byte[length];
        new Random(length).nextBytes(data);
        final byte[][] shards = ErasureCode.encode(data);

        for (int lost = 0; lost < shards.length; lost++) {
            final Map<Integer, byte[]> others = new HashMap<>(Map.of(0, shards[0], 1, shards[1], 2, shards[2]));
            others.remove(lost);

            assertThat(ErasureCode.shard(others, lost)).isEqualTo(shards[lost]);
            assertThat(ErasureCode.decode(others)).isEqualTo(Arrays.copyOf(data, Math.ceilDiv(length, 512) * 512));
        }
    }
}
