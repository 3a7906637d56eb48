package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a command which may not enter a directory says so, and does not claim that a file is missing. */
@Tag("slow")
class ForbiddenDirectoryTest {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "journal timeline DIR",
                "status --dir DIR/journal",
                "client issue ada --role operator --dir DIR",
                "probe --advise --dir DIR/journal"
            })
    void shouldNameTheDeniedAccess(final String commandLine) throws IOException {
        final Path data = scratch.resolve("data");
        Files.createDirectories(data.resolve("journal"));
        Files.setPosixFilePermissions(data, Set.of());
        try {
            final Subprocess.Result result = stowageWithoutCapabilities()
                    .arguments(commandLine.replace("DIR", data.toString()).split(" "))
                    .run();

            assertThat(result.out())
                    .contains("permission denied", "run this as the owner")
                    .doesNotContain("there is no");
            assertThat(result.status()).isEqualTo(ExitCode.FAILED);
        } finally {
            Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        }
    }

    private static Subprocess stowageWithoutCapabilities() {
        final List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all"));
        }
        command.addAll(List.of(Subprocess.JAVA, "@src/main/launcher/jvm.options", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Stowage.class.getName()));
        return Subprocess.of(command);
    }
}
