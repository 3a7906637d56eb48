package io.stowage.store;

import static io.stowage.store.Requests.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.chunk.WrongDiskException;
import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryTest {
    @TempDir
    private Path directory;

    /** The second process. */
    static final class Opener {
        private Opener() {}

        public static void main(final String[] arguments) throws IOException {
            FileStorage.open(Path.of(arguments[0])).close();
        }
    }

    @Test
    void shouldRefuseASecondStorageInThisOrAnotherProcess() throws IOException {
        final FileStorage first = FileStorage.open(directory);

        assertThatThrownBy(() -> FileStorage.open(directory.resolve("thin/..")))
                .hasMessageContaining("already open in this process");
        assertThat(otherProcess().run().out()).contains("already open in another process");

        first.close();
        otherProcess().runChecked();
        assertThatThrownBy(() -> first.create(Requests.create(1, 0, 1))).hasMessageContaining("is closed");
        assertThatThrownBy(() -> first.delete(Requests.delete(1))).hasMessageContaining("is closed");
    }

    private Subprocess otherProcess() {
        return Subprocess.of(
                Subprocess.JAVA,
                "-cp",
                System.getProperty("java.class.path"),
                Opener.class.getName(),
                directory.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"12@3", "thick/12@3", "thin/12@3"})
    void shouldRefuseSegmentsInAnotherFormatAndChangeNothing(final String name) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.write(directory.resolve(name), ByteBuffer.allocate(100).putLong(5).array());
        final List<Path> before = files();

        assertThatThrownBy(() -> FileStorage.open(directory))
                .hasMessageContainingAll(name, "another format", "stowage chunk remove");

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void shouldRefuseANewerFormat() throws IOException {
        Files.writeString(directory.resolve("store-format"), "stowage-store 2\n");

        assertThatThrownBy(() -> FileStorage.open(directory)).hasMessageContaining("newer version of stowage-store");
    }

    @Test
    void shouldNotCreateAMissingDirectory() {
        assertThatThrownBy(() -> FileStorage.open(directory.resolve("disk")))
                .hasMessageContaining("is its disk mounted?");

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldNotTouchAnotherDiskThatTakesItsPath() throws IOException {
        final Path mount = Files.createDirectory(directory.resolve("mount"));
        final Path other = Files.createDirectory(directory.resolve("other"));
        try (FileStorage storage = FileStorage.open(other)) {
            storage.create(Requests.create(1, 0, 5));
        }
        try (FileStorage storage = FileStorage.open(mount)) {
            Files.move(mount, directory.resolve("unmounted"));
            Files.move(other, mount);

            assertThatThrownBy(() -> storage.delete(Requests.delete(1))).isInstanceOf(WrongDiskException.class);
            assertThatThrownBy(() -> storage.create(Requests.create(1, 0, 6))).isInstanceOf(WrongDiskException.class);
            assertThatThrownBy(() -> storage.write(Requests.write(1, 6, 0, bytes(1, 1))))
                    .isInstanceOf(WrongDiskException.class);
            assertThatThrownBy(storage::list).isInstanceOf(WrongDiskException.class);
        }
        try (FileStorage storage = FileStorage.open(mount)) {
            assertThat(Requests.generation(storage, 1)).isEqualTo(5);
        }
    }

    @Test
    void shouldWriteTheDocumentedFormat() throws IOException {
        try (FileStorage storage = FileStorage.open(directory)) {
            storage.create(Requests.create(0x12, 0x2000, 0x34, 0x1001, new byte[] {0x56}));
        }

        final byte[] file = Files.readAllBytes(directory.resolve("thick/18@7"));

        assertThat(HexFormat.of().formatHex(file, 0, 51))
                .isEqualTo("21353bc1" + "00000001" + "0000000000000012" + "00000007" + "0000000000000034"
                        + "0000000000002000" + "0000000000001002" + "00" + "069e9a41" + "0001");
        assertThat(HexFormat.of().formatHex(file, 32_768, 32_776)).isEqualTo("00000000" + "55892706");
        assertThat(file).hasSize(32_768 + 3 * 4_096);
        assertThat(file[32_768 + 2 * 4_096 + 1]).isEqualTo((byte) 0x56);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted().toList();
        }
    }
}
