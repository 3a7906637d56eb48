package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The one command of the README starts a block store, ends all of it, and finds its volumes again. */
@Tag("long")
class BlockStoreScriptIT {
    private final int port = FreePorts.inARow(20) + 1;

    @TempDir
    private Path directory;

    @Test
    @Timeout(600)
    void shouldStartAllPartsAndEndThem() throws IOException, InterruptedException {
        for (int start = 1; start <= 2; start++) {
            final ProcessBuilder command = new ProcessBuilder("../examples/blockstore", directory.toString());
            command.environment().put("STOWAGE_BUILD", "off");
            command.environment().put("BLOCKSTORE_PORT", String.valueOf(port));
            final Process script = command.redirectErrorStream(true).start();
            final List<ProcessHandle> parts = new ArrayList<>();
            try {
                final BufferedReader said = script.inputReader(StandardCharsets.UTF_8);
                assertThat(said.readLine()).startsWith("nbd://127.0.0.1:" + port + "/disk is a thin volume");
                parts.addAll(script.children().toList());
                final String orders = "http://127.0.0.1:" + (port + 1);
                assertThat(curl(start == 1 ? "PUT" : "GET", orders + "/second/8m/Thick"))
                        .contains("disk 1024M THIN", "second 8M THICK");
                assertThat(curl("PUT", orders + "/third/lots")).contains("write a size as in 512M");
            } finally {
                script.toHandle().destroy();
                script.waitFor();
            }
            assertThat(parts).hasSizeGreaterThanOrEqualTo(8).noneMatch(ProcessHandle::isAlive);
        }
    }

    private static String curl(final String method, final String url) throws IOException {
        final Process curl = new ProcessBuilder("curl", "-sS", "-X", method, url)
                .redirectErrorStream(true)
                .start();
        return new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
