package io.stowage.system.cpp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Builds the C++ libraries with CMake, and the example extent manager against an installed copy of them. Skips the test
 * if a build tool is missing. All test classes share one incremental build of the libraries.
 *
 * @param directory the test's own directory, for the installed copy and the example.
 */
public record CppBuild(Path directory) {
    private static final Path SOURCES = Path.of("..", "cpp").toAbsolutePath();

    /** CMake reads the compiler and its flags only once, so each combination has its own build. */
    private static final Path SHARED = Path.of(
                    "target",
                    "cpp-"
                            + Integer.toHexString(
                                    Objects.hash(SOURCES.toString(), System.getenv("CXX"), System.getenv("CXXFLAGS"))))
            .toAbsolutePath();

    private static final List<String> WITHOUT_OPENSSL = List.of("stowage", "daemon", "chunk_puppet", "stowage_test");

    /**
     * Builds the targets, and fails on a compiler warning. Honours {@code CXXFLAGS}, for example to enable sanitizers.
     */
    public CppBuild make(final String... targets) throws IOException {
        Subprocess.assumeInstalled("cmake", "make", "c++");
        Files.createDirectories(SHARED);
        // Each library is one translation unit, so that the large headers are read once.
        final String output = runLocked(
                "cmake",
                "-S" + SOURCES,
                "-B" + SHARED,
                // An incremental build would not print a warning a second time.
                "-DCMAKE_COMPILE_WARNING_AS_ERROR=ON",
                "-DCMAKE_UNITY_BUILD=ON",
                "-DCMAKE_UNITY_BUILD_BATCH_SIZE=0",
                "-DCMAKE_DISABLE_FIND_PACKAGE_GTest=ON");
        assumeTrue(
                !output.contains("No OpenSSL") || WITHOUT_OPENSSL.containsAll(List.of(targets)),
                "there are no headers of OpenSSL: TLS and the extent manager in C++ were not tested");
        assertThat(runLocked(Stream.concat(
                                Stream.of("cmake", "--build", SHARED.toString(), "--parallel", "2", "--target"),
                                Stream.of(targets))
                        .toArray(String[]::new)))
                .doesNotContain("warning:");
        return this;
    }

    Path program(final String name) {
        return SHARED.resolve(name);
    }

    /** Installs the libraries, which must have been built, and returns the prefix. */
    public Path install() throws IOException {
        final Path prefix = directory.resolve("installed");
        runLocked("cmake", "--install", SHARED.toString(), "--prefix", prefix.toString());
        return prefix;
    }

    Path volumeService() throws IOException {
        final Path program = directory.resolve("example").resolve("volumes");
        if (!Files.exists(program)) {
            final Path installed = install();
            run("cmake", "-S" + SOURCES.resolve("examples/volumes"), "-Bexample", "-DCMAKE_PREFIX_PATH=" + installed);
            run("cmake", "--build", "example");
        }
        return program;
    }

    /** Runs a command in the test's directory, asserts that it succeeds, and returns its output. */
    public String run(final String... command) throws IOException {
        return Subprocess.of(command).in(directory).runChecked();
    }

    /** Test classes run in parallel processes, and only one at a time may change the shared build. */
    private String runLocked(final String... command) throws IOException {
        try (FileChannel file =
                        FileChannel.open(SHARED.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            return run(command);
        }
    }
}
