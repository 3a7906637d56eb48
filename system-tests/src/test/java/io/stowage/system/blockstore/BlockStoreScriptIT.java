package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the {@code examples/blockstore} script starts a block store, stops all its processes, and keeps its
 * volumes across a restart. The second start adds a fast tier.
 */
@Tag("long")
class BlockStoreScriptIT {
    private final int port = FreePorts.inARow(20) + 1;

    @TempDir
    private Path directory;

    @Test
    @Timeout(600)
    void shouldStartAndStopAllProcesses() throws IOException, InterruptedException {
        for (int start = 1; start <= 2; start++) {
            final Subprocess command = Subprocess.of("../examples/blockstore", directory.toString());
            command.environment("STOWAGE_BUILD", "off");
            command.environment("BLOCKSTORE_PORT", String.valueOf(port));
            if (start == 2) {
                command.environment("BLOCKSTORE_FAST", "64M");
                command.environment("BLOCKSTORE_NODE", "3");
            }
            final Process script = command.start();
            final List<ProcessHandle> children = new ArrayList<>();
            try {
                final BufferedReader output = script.inputReader(StandardCharsets.UTF_8);
                assertThat(output.readLine()).startsWith("nbd://127.0.0.1:" + port + "/disk is a thin volume");
                children.addAll(script.children().toList());
                final String controlUrl = "http://127.0.0.1:" + (port + 1);
                assertThat(curl(start == 1 ? "PUT" : "GET", controlUrl + "/second/8m/Thick"))
                        .contains("disk 1024M THIN", "second 8M THICK");
                assertThat(curl("PUT", controlUrl + "/third/lots")).contains("write a size as in 512M");
                assertThat(curl("PUT", controlUrl + "/fourth/1T/thick")).contains("add space");
                assertThat(curl("PUT", controlUrl + "/fourth/1G?pool=2")).contains("no disk is in pool 2");
                assertThat(curl("PUT", controlUrl + "/fourth/1G?pool=hdd")).contains("name a pool by its id");
                assertThat(curl("GET", controlUrl)).doesNotContain("fourth");
                if (start == 2) {
                    assertThat(curl("GET", controlUrl))
                            .contains("tiered 1024M TIERED on node 3", "pinned 16M PINNED on node 3");
                    // The pinned volume was allocated before it was attached.
                    while (!curl("GET", controlUrl).contains("attached=4, local=4")) {
                        TimeUnit.MILLISECONDS.sleep(500);
                    }
                    assertThat(directory
                                    .resolve("disk3/manager-1/fast/thick")
                                    .toFile()
                                    .list())
                            .hasSize(4);
                }
                restartVolumeService(command);
            } finally {
                script.toHandle().destroy();
                script.waitFor();
            }
            assertThat(children).hasSizeGreaterThanOrEqualTo(8).noneMatch(ProcessHandle::isAlive);
        }
    }

    private void restartVolumeService(final Subprocess all) throws IOException, InterruptedException {
        final Path pid = directory.resolve("volumes.pid");
        final Subprocess command = all.arguments("volumes");
        assertThat(command.start().inputReader(StandardCharsets.UTF_8).readLine())
                .contains("volumes still runs");
        final ProcessHandle old =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
        old.destroy();
        old.onExit().join();
        command.environment("_JAVA_OPTIONS", "-Xmx30m");
        final Process again = command.start();
        try {
            assertThat(again.inputReader(StandardCharsets.UTF_8).lines().anyMatch(line -> line.startsWith("serves")))
                    .isTrue();
            assertThat(pid).hasContent(String.valueOf(again.pid()));

            read32MiB(again);
            assertThat(again.exitValue()).as("it is out of memory").isEqualTo(3);
        } finally {
            again.destroy();
            again.waitFor();
        }
    }

    /**
     * Requests a 32 MiB read from the NBD export "disk", which exceeds the service's heap, and waits for the service to
     * exit.
     */
    private void read32MiB(final Process service) throws IOException, InterruptedException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            final String handshake = "00000001" + "49484156454f5054" + "00000007" + "0000000a" + "000000046469736b0000";
            final String read = "25609513" + "00".repeat(20) + "02000000";
            socket.getOutputStream().write(HexFormat.of().parseHex(handshake + read));
            assertThat(service.waitFor(60, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static String curl(final String method, final String url) throws IOException {
        return Subprocess.of("curl", "-sS", "-X", method, url).run().out();
    }
}
