package io.stowage.client;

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
class DriverFolderTest {
    @TempDir
    private Path parent;

    /** A child process that holds the lock on a driver directory until it is killed. */
    static final class Holder {
        private Holder() {}

        public static void main(final String[] args) throws IOException {
            final Path held = DriverFolder.claim(Path.of(args[0])).aeronDirectory();
            Files.writeString(Files.createDirectory(held).resolve("cnc.dat"), "in use");
            // Neither a second claim nor a garbage collection may release the lock.
            DriverFolder.claim(Path.of(args[0])).close();
            System.gc();
            System.out.println(held);
            System.in.transferTo(System.out);
        }
    }

    @Test
    void shouldRemoveAFolderOnlyOnceItsProcessIsDead() throws Exception {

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
            DriverFolder.claim(parent).close();
            assertThat(held.resolve("cnc.dat")).as("while it runs").exists();

            Subprocess.signal(holder, "STOP");
            DriverFolder.claim(parent).close();
            assertThat(held.resolve("cnc.dat")).as("while it stands still").exists();
        } finally {
            holder.destroyForcibly().waitFor();
        }

        DriverFolder.claim(parent).close();
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void shouldLeaveWhatIsStartingOrNotItsOwn() throws IOException {
        final Path justMade = Files.createDirectory(parent.resolve(DriverFolder.PREFIX + "1"));
        final Path notYetLocked = folder(DriverFolder.PREFIX + "2", DriverFolder.LOCK + ".new");
        final Path foreign = folder("aeron-of-another-program", DriverFolder.LOCK);
        final Path link = Files.createSymbolicLink(parent.resolve(DriverFolder.PREFIX + "3"), foreign);
        final Path dead = folder(DriverFolder.PREFIX + "4", DriverFolder.LOCK);
        Files.createSymbolicLink(dead.resolve("aeron"), foreign);

        DriverFolder.claim(parent).close();

        assertThat(List.of(justMade, notYetLocked, link, foreign.resolve(DriverFolder.LOCK)))
                .allMatch(Files::exists);
        assertThat(dead).doesNotExist();
    }

    @Test
    void shouldLeaveTheFoldersOfOtherUsers() throws IOException {
        assumeTrue(Files.getOwner(parent).getName().equals("root"), "only root can give a folder away");
        final Path theirs = folder(DriverFolder.PREFIX + "1", DriverFolder.LOCK);
        Files.setAttribute(theirs, "unix:uid", 65_534);

        DriverFolder.claim(parent).close();

        assertThat(theirs.resolve(DriverFolder.LOCK)).exists();
    }

    private Path folder(final String name, final String file) throws IOException {
        final Path folder = Files.createDirectory(parent.resolve(name));
        Files.createFile(folder.resolve(file));
        return folder;
    }
}
