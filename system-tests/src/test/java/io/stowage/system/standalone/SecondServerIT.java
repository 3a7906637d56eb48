package io.stowage.system.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import io.stowage.tools.cli.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a second server refuses a data directory that a running or suspended server has locked. */
@Timeout(300)
@Tag("slow")
class SecondServerIT {
    @TempDir
    private Path scratch;

    @Test
    void shouldRefuseASecondServerOnTheDirectory() {
        try (FaultClients clients = new FaultClients();
                ServerProcess first = start("media.liveness-timeout=300s")) {
            final String channel = first.awaitChannel();
            try (ServerProcess second = start()) {
                assertThat(second.awaitExit()).isEqualTo(ExitCode.FAILED);
                assertThat(second.output().stream().filter(line -> line.startsWith("stowage: ")))
                        .singleElement()
                        .asString()
                        .matches("stowage: \\Q" + directory() + "\\E is in use by process " + first.pid()
                                + " since \\S+; stop it, or choose another --dir");
            }
            // A suspended server still holds its lock.
            first.suspend();
            try (ServerProcess third = start()) {
                assertThat(third.awaitExit()).isEqualTo(ExitCode.FAILED);
            }
            first.resume();
            try (BlockingOperator operator =
                    BlockingOperator.connect(clients.session(channel, Role.OPERATOR), FaultClients.TIMEOUT_NS)) {
                assertThat(operator.status().position()).isPositive();
            }
        }
    }

    private Path directory() {
        return scratch.resolve("server");
    }

    private ServerProcess start(final String... settings) {
        return ServerProcess.serveSmall(directory(), settings);
    }
}
