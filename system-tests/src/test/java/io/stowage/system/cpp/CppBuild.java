package io.stowage.system.cpp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the C++ libraries with CMake, and the example extent manager against an installed copy of them. Skips the test
 * if a build tool is missing.
 */
record CppBuild(Path directory) {
    private static final Path SOURCES = Path.of("..", "cpp").toAbsolutePath();

    /**
     * Builds the targets, and fails on a compiler warning. Honours {@code CXXFLAGS}, for example to enable sanitizers.
     */
    CppBuild make(final String... targets) throws IOException {
        Subprocess.assumeInstalled("cmake", "make", "c++");
        // Each library is one translation unit, so that the large headers are read once.
        final String output = run(
                "cmake",
                "-S" + SOURCES,
                "-B" + directory.resolve("build"),
                "-DCMAKE_UNITY_BUILD=ON",
                "-DCMAKE_UNITY_BUILD_BATCH_SIZE=0",
                "-DCMAKE_DISABLE_FIND_PACKAGE_GTest=ON");
        assumeTrue(
                !output.contains("No OpenSSL") || !List.of(targets).contains("puppet"),
                "there are no headers of OpenSSL: the extent manager in C++ was not tested");
        assertThat(run(Stream.concat(Stream.of("cmake", "--build", "build", "--target"), Stream.of(targets))
                        .toArray(String[]::new)))
                .doesNotContain("warning:");
        return this;
    }

    Path program(final String name) {
        return directory.resolve("build").resolve(name);
    }

    Path volumeService() throws IOException {
        final Path program = directory.resolve("example").resolve("volumes");
        if (!Files.exists(program)) {
            final Path installed = directory.resolve("installed");
            run("cmake", "--install", "build", "--prefix", installed.toString());
            run("cmake", "-S" + SOURCES.resolve("examples/volumes"), "-Bexample", "-DCMAKE_PREFIX_PATH=" + installed);
            run("cmake", "--build", "example");
        }
        return program;
    }

    /** Runs a command in the build directory, asserts that it succeeds, and returns its output. */
    String run(final String... command) throws IOException {
        return Subprocess.of(command).in(directory).runChecked();
    }
}
