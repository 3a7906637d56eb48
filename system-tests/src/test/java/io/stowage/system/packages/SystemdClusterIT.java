package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.ReleasedProgram;
import java.io.IOException;
import java.nio.file.Files;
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

/** Runs three members with TLS and agents from the Debian packages, under systemd. The operator works on the first. */
@Tag("long")
@Timeout(3_600)
class SystemdClusterIT {
    private static final List<String> HOSTS = List.of("alpha", "beta", "gamma");
    private static final String FIRST = HOSTS.getFirst();

    /** Registers nodes through each member in turn, and records the names that were acknowledged. */
    private static final String LOAD = """
            hosts=(alpha beta gamma)
            for ((n = 256; n < 16000; n++)); do
              node='{"name":"load-'$n'","dataIp":"127.1.'$((n / 256)).$((n % 256))'","zone":"z","rack":"r"}'
              curl -fsS --config curl.conf "https://${hosts[n % 3]}:5709/v1/registerNode" -d "$node" |
                grep -q '"result":"OK"' && echo load-$n >>acknowledged
              sleep 0.1
            done
            """;

    private Path directory;
    private Machines machines;
    private List<String> commands;

    @BeforeEach
    void boot(@TempDir final Path temporary) throws IOException {
        directory = temporary;
        machines = Machines.boot(directory, HOSTS.toArray(String[]::new));
        machines.share(SelfContained.DEB.file());
        commands = Manual.installCommands("Three servers", SelfContained.DEB.file());
    }

    @AfterEach
    void stop() {
        CloseHelper.close(machines);
    }

    @Test
    void shouldFormASecureClusterInFiveCommandsAndSurviveReboots() throws IOException {
        assertThat(commands).hasSize(5);
        runOnEach(commands.get(0));
        distributeFiles();
        machines.run(FIRST, commands.get(3));
        for (final String unit : List.of("stowage", "stowage-agent")) {
            assertThat(machines.property(FIRST, unit, "ActiveState")).isEqualTo("active");
            assertThat(machines.property(FIRST, unit, "StatusText")).startsWith("waiting for ");
        }
        machines.run("beta", commands.get(3));
        machines.run("gamma", commands.get(3));
        System.out.println(machines.run(FIRST, commands.get(4).replace("--timeout 60", "--timeout 300")));
        awaitReady();
        awaitHealthyChunks();
        machines.await(
                FIRST, operator("cluster status --json") + " | grep -o '\"encrypted\":true' | wc -l | grep -x 3");
        assertThat(machines.attempt(FIRST, "curl -f --cacert files/member-0/ca.crt https://alpha:5709/v1/status")
                        .status())
                .as("a request without credentials")
                .isNotZero();

        startLoad();
        machines.reboot("beta");
        awaitReady();
        awaitWrites();
        machines.reboot(HOSTS.toArray(String[]::new));
        awaitReady();
        awaitHealthyChunks();
        assertNoWriteLost();

        machines.run("gamma", "sudo sed -i 's/.* gamma$/127.0.1.1 gamma/' /etc/hosts");
        assertThat(machines.attempt("gamma", "sudo systemctl restart stowage").status())
                .isNotZero();
        machines.await("gamma", "sudo journalctl -u stowage | grep '127.0.1.1.*/etc/hosts'");
    }

    @Test
    void shouldLoseNoAcknowledgedWriteInARollingUpgradeFromTheLastRelease() throws IOException {
        final Path released = ReleasedProgram.debianPackage();
        machines.share(released);
        installJava();
        runOnEach("sudo apt install ./" + released.getFileName());
        distributeFiles();
        runOnEach("sudo install -o stowage -g stowage -m 600 stowage-files/* /etc/stowage/;"
                + " sudo systemctl enable --now stowage stowage-agent");
        awaitHealthyChunks();
        assertThat(machines.await(FIRST, operator("status --json")))
                .contains("\"level\":" + ReleasedProgram.FEATURE_LEVEL + ',');
        startLoad();

        for (final String host : HOSTS) {
            machines.run(host, commands.getFirst());
            machines.run(host, "sudo apt purge -y test-java");
            machines.awaitReady(host, "stowage", "stowage-agent");
            assertThat(machines.run(
                                    host,
                                    "for id in $(pgrep -u stowage -f 'dir /var/lib/stowage$'); do"
                                            + " sudo readlink /proc/$id/exe || true; done | grep /java")
                            .lines())
                    .hasSize(2)
                    .containsOnly("/usr/lib/stowage/runtime/bin/java");
            awaitWrites();
        }

        machines.await(FIRST, operator("status --json") + " | grep -E '\"level\":([0-9]+),\"newestLevel\":\\1,'");
        awaitWrites();
        machines.run(FIRST, "sudo systemctl stop load");
        awaitHealthyChunks();
        assertNoWriteLost();
    }

    /** Installs this JVM as a package, because the release depends on a Java 25 that Debian 12 does not have. */
    private void installJava() throws IOException {
        final Path java = Path.of(System.getProperty("java.home"));
        machines.share(java);
        runOnEach("""
                mkdir -pm 755 test-java/DEBIAN test-java/usr/lib/jvm
                ln -s '/share/%s' test-java/usr/lib/jvm/java-25
                cat >test-java/DEBIAN/control <<END
                Package: test-java
                Version: 25
                Architecture: all
                Provides: java25-runtime-headless
                Maintainer: none
                Description: the Java of the tests
                END
                dpkg-deb --root-owner-group --build test-java
                sudo dpkg --install test-java.deb""".formatted(java.getFileName()));
    }

    private void distributeFiles() throws IOException {
        machines.run(FIRST, commands.get(1));
        // These machines have no disks to name.
        machines.run(FIRST, "echo 'agent.chunks = 3' | tee -a files/member-*/stowage.conf");
        for (final String host : HOSTS) {
            machines.run(
                    FIRST,
                    commands.get(2)
                            .replace("member-0", "member-" + HOSTS.indexOf(host))
                            .replace(FIRST, host));
        }
        machines.run(FIRST, """
                cat >curl.conf <<END
                cacert files/clients/operator/ca.crt
                cert files/clients/operator/client.crt
                key files/clients/operator/client.key
                header "Authorization: Bearer $(sed -n s/^OPERATOR=//p files/clients/operator/secrets)"
                location-trusted
                max-time 60
                END""");
    }

    private void startLoad() throws IOException {
        machines.share(Files.writeString(directory.resolve("load.sh"), LOAD));
        machines.run(FIRST, "touch acknowledged; sudo systemd-run --unit load --uid admin --same-dir bash load.sh");
        awaitWrites();
    }

    private void awaitWrites() throws IOException {
        final int count = Integer.parseInt(machines.run(FIRST, "wc -l <acknowledged"));
        machines.await(FIRST, "test $(wc -l <acknowledged) -ge " + (count + 20));
    }

    private void assertNoWriteLost() throws IOException {
        final List<String> acknowledged =
                machines.run(FIRST, "cat acknowledged").lines().toList();
        final JsonNode nodes = JsonMapper.shared().readTree(machines.await(FIRST, operator("node list --json")));
        assertThat(nodes.findValuesAsString("name")).containsAll(acknowledged);
        System.out.println("all " + acknowledged.size() + " acknowledged writes were kept");
    }

    private void awaitReady() throws IOException {
        for (final String host : HOSTS) {
            machines.awaitReady(host, "stowage", "stowage-agent");
        }
    }

    private void awaitHealthyChunks() throws IOException {
        machines.await(
                FIRST,
                "curl -sS --config curl.conf https://alpha:5709/v1/status >status.json; cat status.json; grep -q '\"chunks\":9,\"healthy\":9,' status.json");
    }

    private static String operator(final String command) {
        return "STOWAGE_CACHE=off stowage " + command + " --dir files/clients/operator --timeout 60";
    }

    private void runOnEach(final String script) throws IOException {
        for (final String host : HOSTS) {
            machines.run(host, script);
        }
    }
}
