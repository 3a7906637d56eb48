package io.stowage.client.keeper.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.ApplicationCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CallDispatcherTest {
    @Test
    @SuppressWarnings("NullAway") // The application breaks its contract.
    void shouldEndEveryCallBeforeAnErrorHandlerCanThrow() {
        final CallDispatcher calls = new CallDispatcher(error -> {
            throw new IllegalStateException(error);
        });
        final List<Supplier<CompletableFuture<Long>>> broken =
                List.of(() -> null, () -> CompletableFuture.completedFuture(null), () -> {
                    throw new UnsupportedOperationException();
                });
        final List<String> ends = new ArrayList<>();
        broken.forEach(call ->
                calls.start(ApplicationCall.COPY, 1, "copy", call, _ -> ends.add("done"), () -> ends.add("failed")));

        calls.poll(0);

        assertThat(ends).containsExactly("failed", "failed", "failed");
        broken.forEach(_ -> assertThatThrownBy(calls::reportErrors).hasMessageContaining("cannot copy"));
        calls.reportErrors();
    }
}
