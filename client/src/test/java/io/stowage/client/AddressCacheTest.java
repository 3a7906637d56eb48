package io.stowage.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.internal.address.NameCache;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AddressCacheTest {
    private static final String HOST = "alpha.test";
    private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.2");
    private static final InetAddress MOVED = InetAddress.ofLiteral("127.0.0.3");

    private final AtomicLong nowNs = new AtomicLong();
    private final AtomicInteger lookups = new AtomicInteger();
    private final NameCache names = new NameCache((name, parameter, isAgain) -> lookUp(), nowNs::get);
    private final AddressCache cache = new AddressCache(names);
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private volatile @Nullable InetAddress answer = FIRST;
    private volatile boolean hangs;

    @AfterEach
    void endLookups() {
        end.complete(true);
    }

    @Test
    void shouldKeepTheAddressWhileLookupsFailAndThenFollowAMove() {
        assertThat(resolve()).isEqualTo(FIRST);

        answer = null;
        refreshUntil(() -> lookups.get() > 2);
        assertThat(names.isFailing(HOST)).isTrue();
        assertThat(resolve()).isEqualTo(FIRST);

        answer = MOVED;
        refreshUntil(() -> MOVED.equals(resolve()));
    }

    @Test
    void shouldNeitherWaitForAHangingLookupNorStartAnother() {
        assertThat(resolve()).isEqualTo(FIRST);

        hangs = true;
        refreshUntil(() -> lookups.get() > 1 && names.isFailing(HOST));

        assertThat(resolve()).isEqualTo(FIRST);
        assertThat(names.lookUp(InetSocketAddress.createUnresolved(HOST, 1))
                        .resultNow()
                        .getAddress())
                .isEqualTo(FIRST);
        assertThat(lookups).hasValue(2);
    }

    @Test
    void shouldWaitOnlyOnceForANameThatNeverResolved() {
        answer = null;
        assertThat(resolve()).isNull();

        hangs = true;
        refreshUntil(() -> lookups.get() > 1);

        assertThat(resolve()).isNull();
    }

    @Test
    void shouldUseAStoredAddressOnlyUntilALookupSucceeds() {
        hangs = true;
        assertThat(names.address(HOST, 1)).isNull();
        names.seed(HOST, MOVED);
        assertThat(resolve()).isEqualTo(MOVED);

        end.complete(true);

        refreshUntil(() -> FIRST.equals(resolve()));
    }

    @Test
    void shouldNotLookUpLiteralAddresses() {
        assertThat(names.address("127.0.0.3", 0)).isEqualTo(MOVED);
        assertThat(names.address("[::1]", 0)).isEqualTo(InetAddress.ofLiteral("::1"));
        assertThat(lookups).hasValue(0);
    }

    private @Nullable InetAddress resolve() {
        return cache.resolve(HOST, "endpoint", true);
    }

    private @Nullable InetAddress lookUp() {
        lookups.incrementAndGet();
        if (hangs) {
            end.join();
        }
        return answer;
    }

    private void refreshUntil(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.interrupted()).isFalse();
            nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
            cache.doWork();
        }
    }
}
