package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the generated completion script in a real bash. */
@Timeout(120)
class CompletionTest {
    @TempDir
    private static Path scratch;

    @BeforeAll
    static void writeScript() throws IOException {
        Files.writeString(scratch.resolve("completion"), Cli.run("completion").text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stowage healt                     | health
            stowage health d                  | detail
            stowage config describe HIGH      | HIGH_WATER_PPM
            stowage config describe server.en | server.endpoint
            stowage config set REBUILD        | REBUILD_HEADROOM REBUILD_HEADROOM_MAX_PPM
            stowage config set MIN_SPREAD NOD | NODE
            stowage config set SURVIVE_LOSS_OF ZO | ZONE
            stowage config reset --po         | --pool
            stowage serve -D server.en        | server.endpoint=
            stowage chunk list --sort cap     | capacity
            stowage node list --state LO      | LOST
            stowage topology show --depth R   | RACK
            stowage alloc --tier P            | PERFORMANCE
            stowage node maintenance n3 of    | off
            """)
    void shouldComplete(final String typed, final String completed) throws IOException {
        final String output = Subprocess.of("bash", "-c", """
                        source completion
                        COMP_WORDS=(%s); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                        _complete_stowage_values
                        echo "${COMPREPLY[*]}"
                        """.formatted(typed))
                .in(scratch)
                // Outside an interactive completion, bash prints an error about that.
                .separateErrors()
                .runChecked();

        assertThat(output).isEqualTo(completed + "\n");
    }
}
