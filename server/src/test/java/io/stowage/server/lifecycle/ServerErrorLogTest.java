package io.stowage.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.exceptions.AeronEvent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.SystemEpochClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerErrorLogTest {
    @TempDir
    private Path directory;

    @Test
    void shouldMergeErrorsThatDifferOnlyInPort() {
        try (ServerErrorLog log = ServerErrorLog.open(directory, SystemEpochClock.INSTANCE)) {
            for (int port = 40_000; port < 41_000; port++) {
                log.record(new AeronEvent("failed to send datagram to /127.0.0.1:" + port));
            }
            log.record(new AeronEvent("something else"));

            final List<Integer> counts = new ArrayList<>();
            ServerErrorLog.read(directory, (count, first, last, text) -> counts.add(count));
            assertThat(counts).containsExactly(1_000, 1);
            assertThat(log.count()).isEqualTo(1_001);
        }
    }

    /** A write to the unmapped file would crash the JVM. */
    @Test
    void shouldNotUnmapTheFileWhileAnErrorIsRecorded(@TempDir final Path directory) throws InterruptedException {
        final AtomicReference<Thread> closer = new AtomicReference<>();
        // The clock is read after the check that the log is open, and before the write.
        final ServerErrorLog log = ServerErrorLog.open(directory, () -> {
            final Thread thread = Objects.requireNonNull(closer.get());
            thread.start();
            while (thread.isAlive() && thread.getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
            }
            return 1;
        });
        final Thread closing = new Thread(log::close);
        closer.set(closing);

        log.record(new IllegalStateException("late"));
        closing.join();

        assertThat(ServerErrorLog.read(directory, (_, _, _, _) -> {})).isOne();
    }
}
