package io.stowage.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.Reader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RedirectedInputTest {
    @Test
    void shouldReadPowerShellsOutput() throws IOException {
        try (Reader input = new RedirectedInput(new ByteArrayInputStream("\uFEFFZ\u00FCrich".getBytes(UTF_16LE)))) {
            assertThat(input.readAllAsString()).isEqualTo("Z\u00FCrich");
        }
    }

    @Test
    @Timeout(60)
    void shouldWaitNeitherForTheFirstLineNorForTheNext() throws IOException {
        try (PipedOutputStream pipe = new PipedOutputStream();
                BufferedReader input = new BufferedReader(new RedirectedInput(new PipedInputStream(pipe)))) {
            pipe.write("first\n".getBytes(UTF_8));
            assertThat(input.readLine()).isEqualTo("first");

            pipe.write("2\n".getBytes(UTF_8));
            assertThat(input.readLine()).isEqualTo("2");
        }
    }
}
