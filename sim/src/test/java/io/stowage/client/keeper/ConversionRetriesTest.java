package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.PINNED;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.PolicyObstacle;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConversionRetriesTest {
    @Test
    void shouldNotCountRefusalsOfAConversionInPlaceAsFailures() {
        final ConversionRetries retries = new ConversionRetries();
        final ConversionPlan pin = new ConversionPlan(
                ConversionPlan.Cause.POLICY, ConversionPlan.Step.RECLASSIFY, FAST, List.of(), PINNED, 1);
        for (int i = 0; i < 4; i++) {
            retries.onRefused(1, pin, PolicyObstacle.REFUSED, false, "refused", TimeUnit.SECONDS.toNanos(5L * i));
        }

        retries.onGranted(1, pin);
        retries.onFailed(1, List.of(1, 2, 3), true, "failed", TimeUnit.SECONDS.toNanos(20));

        assertThat(retries.failures(1)).isOne();
        assertThat(retries.failing()).isEmpty();
    }
}
