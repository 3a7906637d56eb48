package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.session.SessionContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemLimitsTest {
    @TempDir
    private Path proc;

    @Test
    void shouldParseLimitsFromProcfs() throws IOException {
        write("sys/vm/max_map_count", "65530\n");
        write("sys/net/core/rmem_max", "212992\n");
        write("self/limits", """
                Limit                     Soft Limit           Hard Limit           Units
                Max processes             96000                96000                processes
                Max open files            1024                 524288               files
                """);

        assertThat(SystemLimits.read(proc)).isEqualTo(new SystemLimits(65_530, 1_024, 212_992));
    }

    @Test
    void shouldTreatUnreadableLimitsAsUnlimited() throws IOException {
        write("self/limits", "Max open files            unlimited            unlimited            files\n");

        assertThat(SystemLimits.read(proc)).isEqualTo(new SystemLimits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE));
    }

    /**
     * Uses the real procfs, because a sysctl file returns its value only to the first read call, which an ordinary file
     * cannot simulate.
     */
    @Test
    void shouldReadTheLimitsOfThisMachine() {
        assertThat(SystemLimits.read().memoryMaps()).isGreaterThan(1_000);
        assertThat(SystemLimits.read().receiveBufferBytes()).isGreaterThan(1_000);
    }

    @Test
    void shouldNotWarnWithDefaultSettings() {
        assertThat(new SystemLimits(65_530, 524_288, 212_992).warnings(new SessionContext()))
                .isEmpty();
    }

    @Test
    void shouldNameEachLimitThatIsTooLowAndHowToRaiseIt() {
        assertThat(new SystemLimits(65_530, 4_096, 212_992).warnings(new SessionContext().maxSessions(20_000)))
                .containsExactly(
                        "vm.max_map_count is 65530, and should be 84096 for 20000 sessions (session.max-sessions): sysctl -w"
                                + " vm.max_map_count=84096, and the same in /etc/sysctl.d",
                        "this process may open 4096 files, and should be allowed 64096 for 20000 sessions"
                                + " (session.max-sessions): LimitNOFILE=64096 in its systemd unit, or ulimit -n 64096",
                        "net.core.rmem_max is 212992, and should be 4194304 for 20000 sessions (session.max-sessions):"
                                + " sysctl -w net.core.rmem_max=4194304, and the same in /etc/sysctl.d");
    }

    private void write(final String file, final String text) throws IOException {
        final Path path = proc.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
