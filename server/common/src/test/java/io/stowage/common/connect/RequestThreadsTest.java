package io.stowage.common.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.health.MemberCensus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RequestThreadsTest {
    @Test
    void shouldSendRequestsFromThreadsThatDoNotDelayTheExit() {
        final List<Thread> threads = new CopyOnWriteArrayList<>();

        StaggeredCensus.take(
                List.of(() -> {
                    threads.add(Thread.currentThread());
                    return MemberCensus.NONE;
                }),
                Duration.ZERO);
        StartupProbe.isAnyStarting(List.of("member"), _ -> {
            threads.add(Thread.currentThread());
            throw new IOException("refused");
        });

        assertThat(threads).hasSize(2).noneMatch(Thread::isVirtual).allMatch(Thread::isDaemon);
    }
}
