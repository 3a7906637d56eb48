package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged agent under systemd in QEMU, whose NVMe and ATA disks answer SMART commands. */
@Tag("long")
@Timeout(3_600)
@EnabledOnOs(architectures = "amd64")
class SystemdSmartIT {
    private static final String SERVER = "alpha";
    private static final String NODE = "node";

    @Test
    void shouldReportSmartValuesAfterTheDocumentedStep(@TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("qemu-system-x86_64");
        try (Machines machines = Machines.boot(directory, SERVER, NODE)) {
            machines.share(SelfContained.DEB.file());
            machines.run(NODE, "sudo apt install ./*.deb; rm ./*.deb");
            machines.emulate(NODE);
            machines.run(SERVER, """
                    sudo apt install ./*.deb
                    echo STOWAGE_CACHE=off | sudo tee -a /etc/default/stowage
                    stowage init --dir files --tls --members 0=alpha:5710
                    sudo stowage-setup member files/member-0
                    echo 'agent.chunk-directories = ["/data/nvme", "/data/ata"]' >>files/clients/agent/stowage.conf""");
            machines.await(SERVER, onNode("test -b /dev/sda"));
            machines.run(SERVER, "scp -r files/clients/agent node:stowage-files");
            machines.run(SERVER, onNode("""
                    sudo mount --mkdir /dev/sda /data/ata
                    sudo install -d -o stowage /data/nvme /data/ata
                    sudo install -o stowage -g stowage -m 600 stowage-files/* /etc/stowage/"""));

            // The step also starts the agent. An earlier start would take another minute of emulation.
            machines.run(SERVER, onNode(Manual.codeBlock("reference/probes.md", "Read disk health without root")));

            // These are the temperatures that QEMU's disks have.
            assertThat(awaitSmart(machines, "nvme0n1")).contains("\"kelvin\":323,");
            assertThat(awaitSmart(machines, "sda")).contains("\"kelvin\":304,");
        }
    }

    private static String awaitSmart(final Machines machines, final String disk) throws IOException {
        return machines.await(
                SERVER,
                "STOWAGE_CACHE=off stowage node show node --json --dir files/clients/operator"
                        + " | grep -o '\"name\":\"" + disk + "\"[^}]*\"kelvin\":[1-9][^}]*'");
    }

    private static String onNode(final String script) {
        return "ssh node bash -e <<'SCRIPT'\n" + script + "\nSCRIPT";
    }
}
