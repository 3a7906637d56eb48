package io.stowage.tools.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.server.admin.AdminServer;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.admin.HostStatus;
import io.stowage.tools.Cli;
import io.stowage.tools.settings.StartupLock;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class StartupWaitTest {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"status", "health", "plan", "config show", "agent --trial"})
    void shouldWaitUntilTheTimeoutOnlyWhileTheServerIsStarting(final String command) {
        final String[] arguments = Stream.concat(
                        Stream.of(command.split(" ")),
                        Stream.of("--connect", "ipc", "--timeout", "0.2", "--dir", scratch.toString()))
                .toArray(String[]::new);
        try (StartupLock _ = StartupLock.acquire(scratch)) {
            final Cli.Result result = Cli.run(arguments);

            assertThat(result.status()).isEqualTo(1);
            assertThat(result.err()).containsOnlyOnce("is starting; waiting").contains("still starting");
        }
        assertThat(StartupLock.isHeld(scratch)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWaitForAnAddressOnlyIfItsAdminListenerReportsAStart(final boolean isStarting) {
        final HostStatus status = new HostStatus();
        status.startsWhile(() -> isStarting);
        final AdminSettings settings = new AdminSettings("localhost", FreePorts.inARow(2) + 1, "test");
        try (AdminServer admin =
                Objects.requireNonNull(AdminServer.open(settings, AdminServer.routes(status, settings)))) {
            final Cli.Result result = Cli.run(
                    "status",
                    "--connect",
                    URI.create(admin.url()).getAuthority(),
                    "--timeout",
                    "0.2",
                    "--dir",
                    scratch.toString());

            assertThat(result.err()).contains(isStarting ? "still starting" : "no server listens");
        }
    }
}
