package io.stowage.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.stowage.faults.Subprocess;
import io.stowage.probe.NotifySocket;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadinessReporterTest {
    private final CachedNanoClock clock = new CachedNanoClock();
    private final List<String> sent = new ArrayList<>();
    private final ReadinessReporter reporter = new ReadinessReporter(this::send, clock);
    private boolean isQueueFull;

    private void send(final String state) throws IOException {
        if (isQueueFull) {
            throw new IOException("the queue is full");
        }
        sent.add(state);
    }

    @Test
    void shouldEndStartupOnceAndReportEachChange() {
        List.of("a leader", "a leader", "", "", "two\nlines", "").forEach(reporter::report);
        reporter.close();

        assertThat(sent)
                .containsExactly(
                        "STATUS=waiting for a leader",
                        "STATUS=ready\nREADY=1",
                        "STATUS=waiting for two lines",
                        "STATUS=ready",
                        "STATUS=");
    }

    @Test
    void shouldEndStartupDuringALongReplay() {
        clock.advance(ReadinessReporter.LOAD_LIMIT_NS - 1);
        reporter.publish();
        assertThat(sent).containsExactly("STATUS=waiting for the data directory to be loaded");

        clock.advance(1);
        reporter.publish();
        reporter.report("");
        assertThat(sent).endsWith("STATUS=waiting for the data directory to be loaded\nREADY=1", "STATUS=ready");
    }

    @Test
    void shouldEndStartupWithoutAMajority() {
        clock.advance(ReadinessReporter.WAIT_LIMIT_NS);
        reporter.report("a leader");
        clock.advance(ReadinessReporter.WAIT_LIMIT_NS - 1);
        reporter.report("a leader");
        assertThat(sent).containsExactly("STATUS=waiting for a leader");

        clock.advance(1);
        reporter.report("a leader");
        assertThat(sent).endsWith("STATUS=waiting for a leader\nREADY=1");
    }

    @Test
    void shouldEndStartupBeforeADeliberateExit() {
        reporter.report("a leader");
        reporter.endStartup();

        assertThat(sent).endsWith("STATUS=waiting for a leader\nREADY=1");
    }

    @Test
    void shouldRetryAReportThatWasNotDelivered() {
        isQueueFull = true;
        reporter.report("");
        isQueueFull = false;
        reporter.report("");

        assertThat(sent).containsExactly("STATUS=ready\nREADY=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "@"})
    @EnabledOnOs(OS.LINUX)
    void shouldSendToPathsAndAbstractNames(final String prefix, @TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("python3");
        final String name = prefix + directory.resolve("notify");
        assertThatIOException()
                .isThrownBy(() -> NotifySocket.at(name).send("READY=1"))
                .withMessageContaining(name);
        final Process receiver = Subprocess.of("python3", "-uc", """
                import re, socket, sys
                receiver = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
                receiver.settimeout(60)
                receiver.bind(re.sub('^@', chr(0), sys.argv[1]))
                print('bound')
                print(receiver.recv(99))
                """, name).start();
        try (BufferedReader output = receiver.inputReader(StandardCharsets.UTF_8)) {
            assertThat(output.readLine()).isEqualTo("bound");
            NotifySocket.at(name).send("READY=1");
            assertThat(output.readLine()).isEqualTo("b'READY=1'");
        } finally {
            receiver.destroy();
        }
    }
}
