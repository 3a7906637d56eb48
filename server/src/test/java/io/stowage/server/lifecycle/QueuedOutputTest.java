package io.stowage.server.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QueuedOutputTest {
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldAccountForEveryLineAndKeepTheLastWhileThePipeIsFull() throws IOException {
        final Pipe pipe = Pipe.open();
        try (PrintStream sink = new PrintStream(Channels.newOutputStream(pipe.sink()), false, UTF_8);
                BufferedReader reader = new BufferedReader(Channels.newReader(pipe.source(), UTF_8))) {
            final QueuedOutput output = new QueuedOutput(sink);
            output.start();
            final int lines = 3 * QueuedOutput.CAPACITY_BYTES / 1_000;
            final long before = QueuedOutput.droppedLines();
            for (int i = 0; i < lines; i++) {
                output.write(("x".repeat(999) + '\n').getBytes(UTF_8));
            }
            output.write("last\n".getBytes(UTF_8));

            long written = 0;
            long dropped = 0;
            for (String line = reader.readLine(); !line.equals("last"); line = reader.readLine()) {
                written += line.length() == 999 ? 1 : 0;
                dropped += line.contains("log lines were dropped") ? Long.parseLong(line.replaceAll("\\D", "")) : 0;
            }
            assertThat(dropped).isPositive().isEqualTo(lines - written).isEqualTo(QueuedOutput.droppedLines() - before);
        }
    }
}
