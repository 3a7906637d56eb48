package io.stowage.client.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which leftover directories an embedded media driver removes at startup. */
@Timeout(120)
class EmbeddedDriverDirectoryTest {
    @TempDir
    private Path parent;

    /** A child process that holds the lock on a driver directory until it is killed. */
    static final class Holder {
        private Holder() {}

        public static void main(final String[] args) throws IOException {
            final Path held = EmbeddedDriverDirectory.claim(Path.of(args[0])).aeronDirectory();
            Files.writeString(Files.createDirectory(held).resolve("cnc.dat"), "in use");
            // Neither a second claim nor a garbage collection may release the lock.
            EmbeddedDriverDirectory.claim(Path.of(args[0])).close();
            System.gc();
            System.out.println(held);
            System.in.transferTo(System.out);
        }
    }

    @Test
    void shouldRemoveADirectoryOnlyAfterItsProcessExits() throws Exception {

        final Process holder = Subprocess.of(
                        Subprocess.JAVA,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Holder.class.getName(),
                        parent.toString())
                .separateErrors()
                .start();
        try {
            final Path held = Path.of(holder.inputReader().readLine());
            EmbeddedDriverDirectory.claim(parent).close();
            assertThat(held.resolve("cnc.dat")).as("while it runs").exists();

            Subprocess.signal(holder, "STOP");
            EmbeddedDriverDirectory.claim(parent).close();
            assertThat(held.resolve("cnc.dat")).as("while it is stalled").exists();
        } finally {
            holder.destroyForcibly().waitFor();
        }

        EmbeddedDriverDirectory.claim(parent).close();
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void shouldKeepNewAndUnrelatedDirectories() throws IOException {
        final Path justMade = Files.createDirectory(parent.resolve(EmbeddedDriverDirectory.PREFIX + "1"));
        final Path notYetLocked =
                createDirectory(EmbeddedDriverDirectory.PREFIX + "2", EmbeddedDriverDirectory.LOCK + ".new");
        final Path foreign = createDirectory("aeron-of-another-program", EmbeddedDriverDirectory.LOCK);
        final Path link = Files.createSymbolicLink(parent.resolve(EmbeddedDriverDirectory.PREFIX + "3"), foreign);
        final Path dead = createDirectory(EmbeddedDriverDirectory.PREFIX + "4", EmbeddedDriverDirectory.LOCK);
        Files.createSymbolicLink(dead.resolve("aeron"), foreign);

        EmbeddedDriverDirectory.claim(parent).close();

        assertThat(List.of(justMade, notYetLocked, link, foreign.resolve(EmbeddedDriverDirectory.LOCK)))
                .allMatch(Files::exists);
        assertThat(dead).doesNotExist();
    }

    @Test
    void shouldKeepDirectoriesOfOtherUsers() throws IOException {
        assumeTrue(Files.getOwner(parent).getName().equals("root"), "only root can give a folder away");
        final Path theirs = createDirectory(EmbeddedDriverDirectory.PREFIX + "1", EmbeddedDriverDirectory.LOCK);
        Files.setAttribute(theirs, "unix:uid", 65_534);

        EmbeddedDriverDirectory.claim(parent).close();

        assertThat(theirs.resolve(EmbeddedDriverDirectory.LOCK)).exists();
    }

    private Path createDirectory(final String name, final String file) throws IOException {
        final Path directory = Files.createDirectory(parent.resolve(name));
        Files.createFile(directory.resolve(file));
        return directory;
    }
}
