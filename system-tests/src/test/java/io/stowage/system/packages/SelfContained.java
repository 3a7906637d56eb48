package io.stowage.system.packages;

import io.stowage.faults.Subprocess;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The packages with a Java runtime, which Maven does not build. */
enum SelfContained {
    TARBALL(".tar.gz"),
    DEB(".deb"),
    RPM(".rpm");

    /** The Debian package without a runtime, which Maven builds. */
    static final Path PORTABLE_DEB =
            Path.of("../tools/target/stowage_" + Version.text().replace("-SNAPSHOT", "~snapshot") + "_all.deb");

    private final String suffix;

    SelfContained(final String suffix) {
        this.suffix = suffix;
    }

    /** Returns this package. If it is older than Maven's packages, builds all three first. */
    Path file() throws IOException {
        if (current().isEmpty()) {
            Subprocess.assumeInstalled("dpkg-shlibdeps", "rpmbuild");
            Command.run("../tools/src/main/packages/self-contained.sh");
        }
        return current().orElseThrow();
    }

    private Optional<Path> current() throws IOException {
        final long builtMs = Files.getLastModifiedTime(PORTABLE_DEB).toMillis();
        try (Stream<Path> files = Files.list(Files.createDirectories(PORTABLE_DEB.resolveSibling("self-contained")))) {
            return files.filter(file ->
                            file.toString().endsWith(suffix) && file.toFile().lastModified() > builtMs)
                    .findAny();
        }
    }
}
