package io.stowage.system.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BlockedOutputIT {
    @Test
    void shouldStartAndExitWhileStandardErrorIsAFullPipe(@TempDir final Path directory) {
        final String script =
                "mkfifo \"$0\" && exec 2<>\"$0\" && ! dd if=/dev/zero of=\"$0\" oflag=nonblock 2>/dev/null && exec \"$@\"";
        final List<String> wrapper =
                List.of("sh", "-c", script, directory.resolve("pipe").toString());
        final String[] serve = Program.current()
                .small()
                .arguments("serve", "--dir", directory.resolve("data").toString(), "--port", "0", "--seconds", "1");
        try (ServerProcess server = ServerProcess.startThrough(wrapper, serve)) {
            server.await("serving cluster");
            assertThat(server.awaitExit()).isZero();
        }
    }
}
