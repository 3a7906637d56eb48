package io.stowage.client.keeper.internal.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConversionRetriesTest {
    @Test
    void shouldNotCountRefusalsOfAConversionInPlaceAsFailures() {
        final ConversionRetries retries = new ConversionRetries();
        final ConversionPlan pin = new ConversionPlan(
                ConversionPlan.Cause.POLICY,
                ConversionPlan.Step.RECLASSIFY,
                fast(Priority.NORMAL),
                List.of(),
                fast(Priority.PRIORITIZED),
                1,
                false);
        for (int i = 0; i < 4; i++) {
            retries.onRefused(1, pin, PolicyObstacle.REFUSED, false, "refused", TimeUnit.SECONDS.toNanos(5L * i));
        }

        retries.onGranted(1, pin);
        retries.onFailed(1, List.of(1, 2, 3), true, "failed", TimeUnit.SECONDS.toNanos(20));

        assertThat(retries.failures(1)).isOne();
        assertThat(retries.failing()).isEmpty();
    }

    private static ExtentKind fast(final Priority priority) {
        return ExtentKind.replicas(SpaceClass.of(Tier.PERFORMANCE, Provision.THICK, priority), 1, 3);
    }
}
