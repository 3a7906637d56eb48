package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interrupts the chart's restore script, with a simulated kubectl. {@link KubernetesIT} restores real members. */
class ChartRestoreTest {
    private static final Path SCRIPT =
            Path.of("../tools/src/main/chart/restore.sh").toAbsolutePath();

    /** The directory "marker" is the ConfigMap that keeps the members stopped, with a file for each annotation. */
    private static final String KUBECTL = """
            #!/bin/bash
            case $* in
            'get secret'*) echo 'cluster-id = c'; echo 'members = "0=s-0.s.default:5710"' ;;
            'get configmap'*) key=${!#}; key=${key##*.}; cat "marker/${key%?}" 2>/dev/null || true ;;
            'get pod'*uid) cat pod 2>/dev/null || echo first ;;
            # The pod is replaced at once, so kubectl's own wait would time out.
            'delete pod'*) echo $$ >pod; [[ $* == *--wait=false ]] ;;
            apply*) mkdir -p marker ;;
            'delete configmap'*) rm -r marker ;;
            annotate*)
              for word; do
                case $word in *=*) echo "${word#*=}" >"marker/${word%%=*}" ;; *-) rm "marker/${word%-}" ;; esac
              done
              ;;
            *'-- tar -xzf'*) tar -xzOf - ./state >copied ;;
            *'cluster restore'*) echo 'state restored' ;;
            *'mv -T'*) ! rm interrupt 2>/dev/null && mv copied restored ;;
            esac
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void interruptARestore() throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(home.resolve("kubectl"), KUBECTL), PosixFilePermissions.fromString("rwx------"));
        writeBackup("backup", "old");
        Files.createFile(home.resolve("interrupt"));
        assertThat(restore("backup").out()).contains("Do not start the members");
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "backup"})
    void shouldNotStartTheMembersWithAnotherStateThanTheOneNamed(final String directory) throws IOException {
        writeBackup(directory, "new");

        final Subprocess.Result refused = restore(directory);

        assertThat(refused.status()).as(refused.out()).isEqualTo(1);
        assertThat(refused.out()).contains("another source");
        assertThat(home.resolve("marker")).exists();
        assertThat(restore(directory).status()).isZero();
        assertThat(home.resolve("restored")).hasContent("new");
    }

    @Test
    void shouldFinishWithTheSameBackup() throws IOException {
        assertThat(restore("./backup/").status()).isZero();

        assertThat(home.resolve("restored")).hasContent("old");
        assertThat(home.resolve("marker")).doesNotExist();
    }

    private void writeBackup(final String name, final String state) throws IOException {
        final Path backup = Files.createDirectories(home.resolve(name));
        Files.writeString(backup.resolve("backup.conf"), "cluster-id = c\n");
        Files.writeString(backup.resolve("state"), state);
    }

    private Subprocess.Result restore(final String source) throws IOException {
        return Subprocess.of("bash", SCRIPT.toString(), "s", source)
                .in(home)
                .environment("PATH", home + ":" + System.getenv("PATH"))
                .run();
    }
}
