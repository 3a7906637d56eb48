package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs a standalone server and its agent from the self-contained Debian package, under systemd. */
@Tag("long")
@Timeout(3_600)
class SystemdServerIT {
    private static final String HOST = "alpha";
    private static final String STOWAGE = "sudo -u stowage STOWAGE_CACHE=off stowage ";

    private Machines machines;
    private List<String> commands;

    @BeforeEach
    void boot(@TempDir final Path directory) throws IOException {
        machines = Machines.boot(directory, HOST);
        machines.share(SelfContained.DEB.file());
        commands = Manual.installCommands("One server", SelfContained.DEB.file());
    }

    @AfterEach
    void stop() {
        CloseHelper.close(machines);
    }

    @Test
    void shouldServeAfterTwoCommandsAndKeepItsDataThroughRebootRemovalAndPurge() throws IOException {
        assertThat(run("sudo find / -xdev -type f -name java")).isEmpty();
        assertThat(commands).hasSize(2);
        run(String.join("\n", commands));
        assertThat(property("StatusText")).isEqualTo("ready");
        run(STOWAGE + "pool create kept --connect ipc --timeout 300");
        machines.await(HOST, "sudo find /var/cache/stowage -name 'server-*.aot' | grep .");
        assertThat(run("sudo journalctl -u stowage")).doesNotContain("WARN", "ERROR");
        assertSecondUserIsRefused();
        assertThat(machines.property(HOST, "time-sync.target", "ActiveState"))
                .as("only a time service may declare the clock synchronised")
                .isEqualTo("inactive");

        machines.reboot(HOST);
        assertServesItsData();
        assertThat(run("sudo cat /proc/" + property("MainPID") + "/maps"))
                .as("the class cache is in use")
                .containsPattern("/var/cache/stowage/.*\\.aot");

        run("sudo kill -KILL " + property("MainPID"));
        machines.await(HOST, "systemctl show stowage | grep -x NRestarts=1");
        assertServesItsData();

        // The server accepts remote clients, so the agent needs an address at which they can reach it.
        run("sudo ip route add default dev host0");
        run("echo 'agent.chunks = 3' | sudo tee -a /etc/stowage/stowage.conf");
        run("sudo systemctl enable --now stowage-agent; sudo apt remove -y stowage");
        assertThat(run("pgrep -au stowage || true; find /dev/shm -user stowage -prune"))
                .isEmpty();
        run(commands.getFirst());
        assertServesItsData();
        machines.awaitReady(HOST, "stowage-agent");

        run("sudo apt purge -y stowage");
        assertThat(run("sudo find /etc /usr /var -name '*stowage*' -prune; pgrep -au stowage || true"))
                .isEqualTo("/var/lib/stowage");
        run(commands.getFirst());
        run("sudo -u stowage touch /etc/stowage/stowage.conf; sudo systemctl start stowage");
        assertServesItsData();
        run("sudo systemctl stop stowage; sudo journalctl -u stowage | grep 'WARN.*no secrets'");

        run(String.join("\n", Manual.installCommands("Uninstall", SelfContained.DEB.file())));
        assertServesItsData();
        assertThat(machines.attempt(HOST, "stowage status --timeout 300").status())
                .as("a user without a secret")
                .isNotZero();
    }

    @Test
    void shouldFailTheStartOnAWrongSettingAndRecoverOnceItIsCorrected() throws IOException {
        run(commands.getFirst());
        run("echo 'journal.sync = sometimes' | sudo -u stowage tee /etc/stowage/stowage.conf");

        assertThat(machines.attempt(HOST, "sudo systemctl start stowage").status())
                .isNotZero();
        machines.await(HOST, "sudo journalctl -u stowage | grep journal.sync");

        run("sudo truncate --size 0 /etc/stowage/stowage.conf");
        machines.awaitReady(HOST, "stowage");
    }

    @Test
    void shouldMeasureDisksFromInsideTheAgentsSandbox() throws IOException {
        run(commands.getFirst());
        // A partition for /var/tmp, which the agent could write to, but which systemd empties when the agent stops.
        run("sudo mount --bind /share /var/tmp; sudo mount -o remount,bind,rw /var/tmp; sudo umount /share");
        run("sudo stowage-setup standalone --with-agent");
        machines.await(HOST, "systemctl show stowage-agent | grep '^StatusText=waiting for agent.chunk-directories'");
        run("echo 'trial.enabled = true' | sudo tee -a /etc/stowage/stowage.conf; sudo systemctl reload stowage-agent");
        machines.awaitReady(HOST, "stowage-agent");
        assertThat(run("sudo cat /var/lib/stowage/agent.json")).doesNotContain("/var/tmp");
        machines.await(HOST, STOWAGE + "chunk show 1 --json --timeout 300 | grep '\"latencyMicros\":[1-9]'");

        final String probe = "probe --json --timeout 60 --latency /var/lib/stowage";
        run("""
                sed -e 's|^ExecStart=.*|ExecStart=stowage %s\\nStandardOutput=file:/run/probe.json|' \\
                  -e 's/^Type=.*/Type=oneshot/' -e /^Restart=/d /lib/systemd/system/stowage-agent.service |
                  sudo tee /run/systemd/system/probe.service
                sudo systemctl start probe""".formatted(probe));
        assertThat(unavailable(run("sudo cat /run/probe.json"))).isSubsetOf(unavailable(run(STOWAGE + probe)));

        run("""
                sudo mount --mkdir -t tmpfs -o size=8g,uid=stowage new-disk /data
                sudo mkdir -m 700 /data/lost+found
                echo 'agent.chunk-directories = ["/data"]' | sudo tee -a /etc/stowage/stowage.conf
                sudo systemctl reload stowage-agent""");
        machines.await(
                HOST,
                STOWAGE
                        + "chunk show 4 --json --timeout 300 | grep '\"health\":\"HEALTHY\"'; ls -A -I lost+found /data | grep .");

        run("sudo systemctl stop stowage");
        machines.await(HOST, "systemctl show stowage-agent | grep '^StatusText=waiting for'");
        run("sudo systemctl start stowage");
        machines.awaitReady(HOST, "stowage-agent");
        run("sudo kill -KILL " + property("MainPID"));
        machines.await(HOST, "test $(sudo journalctl -u stowage-agent | grep -c 'chunk 4 is HEALTHY') -ge 3");
        assertThat(machines.property(HOST, "stowage-agent", "NRestarts")).isEqualTo("0");
    }

    private void assertSecondUserIsRefused() throws IOException {
        for (final String command : List.of(
                "stowage pool list --timeout 60",
                "stowage pool list --timeout 60 --connect localhost:5707",
                "ls /var/lib/stowage",
                "find /etc/stowage /dev/shm -type f -user stowage ! -name stowage.conf -readable | grep .",
                "find /etc/stowage /dev/shm -user stowage ! -type l -writable | grep .")) {
            assertThat(machines.attempt(HOST, command).status()).as(command).isNotZero();
        }
        assertThat(run("exec 3<>/dev/tcp/localhost/5707; printf 'GET / HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n' >&3;"
                        + " head -n 1 <&3"))
                .contains(" 401 ");
    }

    /** Returns the reasons for the values that a probe could not read. */
    private static List<String> unavailable(final String json) {
        final JsonNode report = JsonMapper.shared().readTree(json);
        assertThat(report.path("networkCards")).isNotEmpty();
        return report.findValuesAsString("unavailable");
    }

    private void assertServesItsData() throws IOException {
        machines.awaitReady(HOST, "stowage");
        assertThat(run(STOWAGE + "pool list --timeout 300")).contains("kept");
    }

    private String property(final String name) throws IOException {
        return machines.property(HOST, "stowage", name);
    }

    private String run(final String script) throws IOException {
        return machines.run(HOST, script);
    }
}
