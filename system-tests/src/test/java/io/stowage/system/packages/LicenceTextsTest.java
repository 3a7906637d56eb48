package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the build step that collects the libraries' licence texts. */
@Tag("slow")
class LicenceTextsTest {
    @TempDir
    private Path target;

    @Test
    void shouldFailForALibraryWithoutItsOwnLicenceText() throws IOException {
        final Subprocess.Result result = collect("META-INF/NOTICE", "META-INF/embedded-LICENSE", "a/LICENSE.class");

        assertThat(result.status()).isNotZero();
        assertThat(result.out()).contains("widget-1.0.jar has no licence text", "licences/org.example/LICENSE.txt");
        assertThat(target.resolve("THIRD-PARTY.txt")).doesNotExist();
    }

    @Test
    void shouldCopyTheTextsFromTheJar() throws IOException {
        assertThat(collect("META-INF/LICENSE.md", "META-INF/NOTICE", "a/LICENSE.class")
                        .status())
                .isZero();

        assertThat(target.resolve("THIRD-PARTY.txt"))
                .content()
                .contains("(MIT) Widget", "text of META-INF/LICENSE.md", "text of META-INF/NOTICE")
                .doesNotContain(".class");
    }

    private Subprocess.Result collect(final String... entries) throws IOException {
        Files.writeString(
                Files.createDirectories(target.resolve("generated-sources/license"))
                        .resolve("THIRD-PARTY.txt"),
                "  (MIT) Widget (org.example:widget:1.0 - https://example.org)\n");
        final Path jar = Files.createDirectory(target.resolve("lib")).resolve("widget-1.0.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (final String entry : entries) {
                out.putNextEntry(new ZipEntry(entry));
                out.write(("text of " + entry).getBytes(StandardCharsets.UTF_8));
            }
        }
        final String program = "../tools/src/main/packages/LicenceTexts.java";
        return Subprocess.of(Subprocess.JAVA, "-XX:TieredStopAtLevel=1", program, "..", target.toString())
                .run();
    }
}
