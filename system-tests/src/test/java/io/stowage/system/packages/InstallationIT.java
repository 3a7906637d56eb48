package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Installs, replaces and removes each kind of package under systemd, on one Debian 12 machine without Java. */
@Timeout(1_800)
@Tag("long")
class InstallationIT {
    private static final String MACHINE = "alpha";
    private static final String STOWAGE = "sudo -u stowage STOWAGE_CACHE=off STOWAGE_DIR=/var/lib/stowage stowage ";
    private static final String PROCESS = "/proc/$(systemctl show --value --property MainPID stowage)";

    @TempDir
    private Path scratch;

    private Machines machines;

    @BeforeEach
    @Timeout(1_800)
    void boot() throws IOException {
        machines = Machines.boot(scratch, MACHINE);
    }

    @AfterEach
    void shutDown() {
        if (machines != null) {
            machines.close();
        }
    }

    @Test
    void shouldInstallAndUpgradeTheTarball() throws IOException {
        machines.share(SelfContained.TARBALL.file());
        run("umask 077; tar -xf stowage-*.tar.gz");
        run("sudo stowage-*/install standalone --with-agent");
        storeState();

        // The first command records the class cache, and later ones load from it.
        run("sudo -u stowage stowage status");
        machines.await(MACHINE, "sudo find /var/lib/stowage -name 'startup-*.aot' | grep .");
        run("sudo -u stowage STOWAGE_OPTS=-Xlog:class+load stowage status >classes");
        run("grep 'io.stowage.tools.Stowage source: shared' classes");

        run("echo '# edited' | sudo tee -a /etc/systemd/system/stowage-agent.service /opt/stowage/lib/old.jar");
        run("sudo stowage-*/install");
        assertRunsWithItsStateOn("/opt/stowage/lib/runtime");
        run("test ! -e /opt/stowage/lib/old.jar; grep edited /etc/systemd/system/stowage-agent.service");
        run("systemctl is-active stowage-agent");

        assertFails("rm -r stowage-*/lib/runtime; sudo stowage-*/install", "does not run here");
        assertRunsWithItsStateOn("/opt/stowage/lib/runtime");
        run("sudo mkdir /usr/lib/jvm; sudo cp -a /opt/stowage/lib/runtime /usr/lib/jvm/25; sudo stowage-*/install");
        assertRunsWithItsStateOn("/usr/lib/jvm/25");
    }

    @Test
    void shouldSetUpAMemberOnlyFromAMembersFiles() throws IOException {
        machines.share(SelfContained.TARBALL.file());
        run("tar -xf stowage-*.tar.gz");
        run("stowage-*/bin/stowage init --dir 'my files' --tls --members 0=alpha:5710");

        assertFails("stowage-*/install", "as root");
        assertFails("sudo stowage-*/install member", "member DIR");
        assertFails("sudo stowage-setup member 'my files'", "has no stowage.conf");
        assertFails("sudo stowage-setup member 'my files/clients/agent'", "sets no cluster.member");
        assertFails("sudo stowage-setup agent 'my files/member-0'", "belongs to a cluster member");
        assertThat(run("sudo ls /etc/stowage")).isEmpty();
        assertFails("sudo systemctl start stowage", "failed");
        assertThat(run("sudo systemctl stop stowage; sudo ls /var/lib/stowage").lines())
                .containsExactly("secrets", "stowage.conf");

        run("echo 'trial.enabled = true' >>'my files/member-0/stowage.conf'");
        run("sudo mount -t tmpfs data /var/lib/stowage; sudo mkdir /var/lib/stowage/lost+found");
        run("sudo stowage-*/install member 'my files/member-0'");
        machines.awaitReady(MACHINE, "stowage");
        machines.await(MACHINE, "STOWAGE_CACHE=off stowage status --dir 'my files/clients/operator'");
        assertFails("sudo stowage-setup standalone", "already configured");
        run("sudo systemctl disable --now stowage; sudo rm -r /etc/stowage");
        assertFails("sudo stowage-setup standalone", "earlier installation");

        run("sudo umount /var/lib/stowage; sudo stowage-setup agent 'my files/clients/agent'");
        assertThat(machines.property(MACHINE, "stowage-agent", "ActiveState")).isEqualTo("active");
        assertThat(machines.property(MACHINE, "stowage", "UnitFileState")).isEqualTo("disabled");
    }

    @Test
    void shouldSwitchBetweenTheDebianPackages() throws IOException {
        machines.share(SelfContained.DEB.file());
        machines.share(SelfContained.PORTABLE_DEB);
        final String install =
                "sudo apt install -y ./" + SelfContained.DEB.file().getFileName();
        run(install);
        run("sudo stowage-setup standalone");
        storeState();

        // Debian 12 has no Java 25, so the test packages one.
        run("""
                mkdir -p java/usr/lib/jvm
                mkdir -m 755 java/DEBIAN
                cp -a /usr/lib/stowage/runtime java/usr/lib/jvm/25
                printf 'Package: java25-runtime-headless\\nVersion: 25\\nArchitecture: all\\n' >java/DEBIAN/control
                dpkg-deb -Znone --root-owner-group --build java
                sudo apt install -y ./java.deb ./stowage_*_all.deb
                test ! -e /usr/lib/stowage
                """);
        assertRunsWithItsStateOn("/usr/lib/jvm/25");
        run(install + "; sudo apt purge -y java25-runtime-headless '?config-files'");
        assertRunsWithItsStateOn("/usr/lib/stowage/runtime");
        assertThat(run("sudo dpkg --verify stowage")).doesNotContain("/usr/");

        run("sudo systemctl stop stowage; sudo rm -r /var/lib/stowage");
        assertThat(run(install + " --reinstall 2>&1")).contains("is lost or not mounted");
        assertFails("sudo stowage-setup standalone", "already configured");
        assertThat(run("sudo ls /var/lib/stowage")).isEmpty();
    }

    /** On Debian, rpm's database lists no system packages, so this needs {@code --nodeps}. */
    @Test
    void shouldInstallUpgradeAndEraseTheRpm() throws IOException {
        machines.share(SelfContained.RPM.file());
        machines.share(Path.of("../tools/src/main/packages/stowage.spec"));
        // An older version, with other names for the jars.
        run("""
                mkdir -p old/root
                rpm2archive -n - <stowage-*.rpm | tar -x -C old/root
                for jar in old/root/usr/share/stowage/lib/*.jar; do mv $jar ${jar%.jar}-old.jar; done
                echo '# old' >>old/root/etc/default/stowage
                sed -i s/w6.gzdio/w0.gzdio/ stowage.spec
                rpmbuild -bb -D "_topdir $PWD/old" -D 'stowage_version 0.0.1' -D 'stowage_packager test' stowage.spec
                sudo rpm --install --nodeps old/RPMS/*/*.rpm
                sudo stowage-setup standalone
                """);
        storeState();

        run("sudo rpm --upgrade --nodeps stowage-*.rpm");
        assertRunsWithItsStateOn("/usr/lib/stowage/runtime");
        assertThat(run("sudo ls -l " + PROCESS + "/fd")).contains(".jar").doesNotContain("-old.jar");
        assertThat(machines.property(MACHINE, "stowage-agent", "ActiveState")).isEqualTo("inactive");
        run("sudo rpm --verify --nodeps --noconfig stowage");

        run("sudo rpm --erase stowage");
        assertThat(run("pgrep -a java || find /usr /etc/systemd -name 'stowage*'"))
                .isEmpty();
        run("sudo rpm --install --nodeps stowage-*.rpm; sudo mv /etc/default/stowage{.rpmsave,}");
        run("sudo systemctl enable --now stowage");
        assertRunsWithItsStateOn("/usr/lib/stowage/runtime");
    }

    private void storeState() throws IOException {
        run(STOWAGE + "pool create survivor");
        run("echo '# edited' | sudo tee -a /etc/default/stowage /var/lib/stowage/stowage.conf");
        run("sudo sha256sum /etc/default/stowage /var/lib/stowage/{stowage.conf,secrets} >checksums");
    }

    private void assertRunsWithItsStateOn(final String runtime) throws IOException {
        run("systemctl is-enabled stowage; systemctl is-active stowage; sudo sha256sum --check checksums");
        machines.awaitReady(MACHINE, "stowage");
        assertThat(run("sudo readlink " + PROCESS + "/exe")).isEqualTo(runtime + "/bin/java");
        assertThat(run(STOWAGE + "pool list")).contains("survivor");
    }

    private void assertFails(final String script, final String message) throws IOException {
        final Subprocess.Result result = machines.attempt(MACHINE, script);
        assertThat(result.err()).contains(message);
        assertThat(result.status()).isNotZero();
    }

    private String run(final String script) throws IOException {
        return machines.run(MACHINE, script);
    }
}
