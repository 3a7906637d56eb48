package io.stowage.client.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.faults.Subprocess;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JvmOptionsTest {
    static final class Program {
        public static void main(final String... args) {
            switch (args[0]) {
                case "driver" -> OwnDriver.launch(_ -> {}).close();
                case "chunk" -> new ChunkClient.Context().session(new SessionContext());
                default -> new ExtentManagerClient.Context().session(new SessionContext());
            }
        }
    }

    private static Subprocess java(final String option, final String entry) {
        return Subprocess.of(
                Subprocess.JAVA, option, "-cp", System.getProperty("java.class.path"), Program.class.getName(), entry);
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "chunk", "manager"})
    void shouldNameTheMissingOption(final String entry) throws IOException {
        assertThat(java("-ea", entry).run().out())
                .contains("StowageException", "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
    }

    @Test
    void shouldAcceptAnExportInstead() throws IOException {
        assertThat(java("--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED", "manager")
                        .run()
                        .status())
                .isZero();
    }
}
