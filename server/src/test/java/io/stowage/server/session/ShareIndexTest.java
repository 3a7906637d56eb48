package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareIndexTest {
    private int visits;

    @Test
    void shouldEvictFromTheLargestHolderWithOnePassOverTheTable() {
        // given: sender 900 holds the last 100 entries, and the others one each
        final List<Integer> table = IntStream.range(0, 1_000).boxed().toList();
        final ShareIndex<Integer> index = new ShareIndex<>(table, entry -> {
            visits++;
            return new Share(Role.CHUNK, "fleet", Math.min(entry, 900));
        });
        final Share newcomer = new Share(Role.CHUNK, "fleet", 5_000);

        for (int oldest = 900; oldest < 999; oldest++) {
            assertThat(index.victimFor(newcomer, false)).isEqualTo(oldest);
            index.update(oldest, false);
        }

        assertThat(index.victimFor(newcomer, false)).isNull();
        assertThat(visits).isLessThan(2 * table.size());
    }
}
