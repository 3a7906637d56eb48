package io.stowage.tools.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** What the tarball holds beside the program. */
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no package was built")
class TarballIT {
    @Test
    void shouldHoldTheJavadocOfTheSdk() throws IOException, InterruptedException {
        try (DirectoryStream<Path> tarballs = Files.newDirectoryStream(Path.of("target"), "stowage-*.tar.gz")) {
            assertThat(Command.run("tar", "-tzf", tarballs.iterator().next().toString()))
                    .contains("/docs/javadoc/index.html", "/docs/javadoc/io/stowage/client/keeper/ExtentKeeper.html");
        }
    }
}
