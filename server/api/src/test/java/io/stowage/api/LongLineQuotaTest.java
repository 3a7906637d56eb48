package io.stowage.api;

import static io.stowage.api.LongLineQuota.GRACE_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LongLineQuotaTest {
    @Test
    void shouldEvictTheOldestStalledConnectionAndReuseTheSlotOfAClosedOne() {
        final LongLineQuota quota = new LongLineQuota();
        final List<EmbeddedChannel> channels = Stream.generate(EmbeddedChannel::new)
                .limit(LongLineQuota.MAX_CONNECTIONS)
                .toList();
        for (final EmbeddedChannel channel : channels) {
            assertThat(quota.tryAcquire(channel, () -> !channel.equals(channels.getFirst()), 0))
                    .isTrue();
        }

        assertThat(quota.tryAcquire(channels.getLast(), () -> true, 0)).isTrue();
        assertThat(quota.tryAcquire(new EmbeddedChannel(), () -> true, GRACE_NS - 1))
                .isFalse();
        assertThat(quota.tryAcquire(new EmbeddedChannel(), () -> true, GRACE_NS))
                .isTrue();
        channels.getLast().finish();
        assertThat(quota.tryAcquire(new EmbeddedChannel(), () -> true, GRACE_NS))
                .isTrue();

        assertThat(channels)
                .filteredOn(channel -> !channel.isOpen())
                .containsExactly(channels.get(1), channels.getLast());
    }
}
