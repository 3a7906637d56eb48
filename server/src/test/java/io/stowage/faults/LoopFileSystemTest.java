package io.stowage.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a loop file system can be remounted after a simulated power loss while another mount namespace still holds
 * it. Any new mount namespace, such as that of {@code ip netns exec}, keeps all of the machine's mounts for its
 * lifetime.
 */
class LoopFileSystemTest {
    private static final long DISK_BYTES = 512L << 20;

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    @Timeout(300)
    void shouldRemountAfterPowerLossWhileMountedInAnotherNamespace(final String type) throws Throwable {
        try (LoopFileSystem disk = create(type)) {
            final Process other = Subprocess.of("unshare", "--mount", "--propagation", "private", "cat")
                    .separateErrors()
                    .start();
            try {
                other.getOutputStream().write('\n');
                other.getOutputStream().flush();
                assertThat(other.getInputStream().read()).as("it has begun").isEqualTo('\n');

                disk.cutPower();
                disk.unmount();
                disk.mount();

                assertThat(Files.readString(Files.writeString(disk.root().resolve("file"), "text")))
                        .isEqualTo("text");
            } finally {
                other.destroyForcibly().waitFor();
            }
        }
    }

    private LoopFileSystem create(final String type) throws Exception {
        try {
            return LoopFileSystem.create(scratch, type, DISK_BYTES);
        } catch (final IOException ex) {
            return abort(String.valueOf(ex.getMessage()));
        }
    }
}
