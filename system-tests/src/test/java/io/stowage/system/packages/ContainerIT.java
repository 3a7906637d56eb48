package io.stowage.system.packages;

import static io.stowage.system.packages.PodmanHost.IMAGE;
import static io.stowage.system.packages.PodmanHost.manual;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess.Result;
import io.stowage.server.journal.MarkFile;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs single containers of the image under Podman. */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no image was built")
@Tag("long")
class ContainerIT {
    private static final String RUN = "podman run --rm --network none --read-only --read-only-tmpfs=false ";

    @TempDir
    private static Path scratch;

    @AutoClose
    private static PodmanHost host;

    @BeforeAll
    static void startPodman() throws IOException {
        host = PodmanHost.start(scratch);
    }

    @Test
    void shouldServeAndStopCleanly() throws IOException {
        host.run(manual("One server"));
        host.awaitHealthy("stowage");
        host.assertConfined("stowage");
        assertThat(host.run("podman exec stowage jcmd 1 VM.command_line"))
                .contains("-XX:+UseSerialGC", "-Xms80m", "dontinline");
        host.run("podman exec stowage stowage pool create kept --timeout 60");

        host.run("podman stop stowage");

        assertThat(host.inspect("stowage", "State.ExitCode")).isEqualTo("143");
        assertThat(MarkFile.read(scratch.resolve("lib/containers/storage/volumes/stowage/_data")))
                .isNotNull()
                .extracting(MarkFile::closedPosition)
                .isNotEqualTo(MarkFile.NOT_CLOSED);
        host.run("podman start stowage");
        host.awaitHealthy("stowage");
        assertThat(host.run("podman exec stowage stowage pool list --timeout 60"))
                .contains("kept");
    }

    @Test
    void shouldRunAsAnyUser() throws IOException {
        final String run = RUN + "--user 1000680000 --shm-size 2g -v assigned:/var/lib/stowage " + IMAGE;

        assertThat(host.run(run + " init && " + run + " serve --seconds 0.1 2>&1"))
                .doesNotContain("other users");
    }

    @Test
    void shouldUseTheCollectorAndHeapThatTheUserChose() throws IOException {
        for (final String command : List.of("serve --seconds 0.1", "--version")) {
            assertThat(host.run(RUN + "--shm-size 2g -e 'JAVA_TOOL_OPTIONS=-XX:+UseG1GC -Xmx64m -Xlog:gc,gc+init' "
                            + IMAGE + ' ' + command))
                    .contains("Using G1", "Heap Max Capacity: 64M");
        }
    }

    @Test
    void shouldSayThatSharedMemoryIsTooSmall() throws IOException {
        final String member = " serve --insecure --seconds 20 --member 0 -D cluster.members=0=localhost:5710"
                + " -D server.cluster-id=2b0f7a52-63a1-4d4e-9a39-6f1f5c1f1d6e";
        // The last has enough for the media driver, but not for the replicated log.
        for (final String arguments : List.of(IMAGE, IMAGE + member, "--shm-size 128m " + IMAGE + member)) {
            final Result result = host.shell(RUN + arguments).run();

            assertThat(result.status()).as(result.out()).isEqualTo(ExitCode.FAILED);
            assertThat(result.out()).doesNotContain("\tat ");
            assertThat(result.out().lines()).last().asString().contains("/dev/shm", "--shm-size");
        }
    }

    @Test
    void shouldReadArgumentsAsUtf8() throws IOException {
        assertThat(host.run(RUN + IMAGE + " config show --effective -D \"agent.zone=$(printf 'Z\\303\\274rich')\""))
                .contains(" Z\u00FCrich ");
    }
}
