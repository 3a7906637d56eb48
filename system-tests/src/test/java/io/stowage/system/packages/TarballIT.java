package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the tarball contains the documentation and schemas. */
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no package was built")
@Tag("slow")
class TarballIT {
    private static final Pattern LINK_TO_A_FILE = Pattern.compile("]\\(([^)#:]+)(#[^)]*)?\\)");

    @TempDir
    private static Path root;

    @BeforeAll
    static void unpack() throws IOException {
        final String tarball = "../tools/target/stowage-" + Version.text() + ".tar.gz";
        Command.run("tar", "-xzf", tarball, "-C", root.toString(), "--strip-components=1", "--exclude=*.jar");
    }

    @Test
    void shouldContainTheLibrariesLicencesAndNotices() {
        assertThat(root.resolve("THIRD-PARTY.txt"))
                .content()
                .contains("Eclipse Public License - v 2.0", "The Netty Project", "picocli were modified")
                .contains("Legion of the Bouncy Castle", "embeds Protocol Buffers");
    }

    @Test
    void shouldContainTheSdkJavadoc() {
        final Path pages = root.resolve("docs/javadoc/io/stowage");

        assertThat(List.of(
                        "client/keeper/ExtentKeeper",
                        "sqlite/SqliteExtentTable",
                        "postgres/PostgresExtentTable",
                        "agent/ChunkDirectory",
                        "codecs/Tier"))
                .allSatisfy(type -> assertThat(pages.resolve(type + ".html")).exists());
        assertThat(root.resolve("docs/javadoc/element-list")).content().doesNotContain("internal");
    }

    @Test
    void shouldContainTheOpenApiAndSbeSchemas() {
        assertThat(root.resolve("schema/openapi.json")).content().contains("/v1/reserveForAllocation");
        assertThat(root.resolve("schema/openapi-extensible.json")).content().contains("/v1/reserveForAllocation");
        assertThat(root.resolve("schema/stowage-schema.xml")).content().contains("ReserveForAllocation");
    }

    @Test
    void shouldContainTheMessageReference() {
        assertThat(root.resolve("docs/reference").resolve("messages.md"))
                .content()
                .contains("### ReserveForAllocation (");
    }

    /** The tarball has no Java build, so CMake can only use the codecs that it includes. */
    @Test
    void shouldConfigureTheCppLibrariesWithoutGeneratingTheCodecs(@TempDir final Path build) throws IOException {
        assertThat(root.resolve("cpp/generated/stowage_codecs/ReserveForAllocation.h"))
                .exists();
        Subprocess.assumeInstalled("cmake", "make", "c++");

        assertThat(Subprocess.of("cmake", "-S" + root.resolve("cpp"), "-B" + build, "-DBUILD_TESTING=OFF")
                        .runChecked())
                .doesNotContain("Maven");
    }

    @Test
    void shouldContainEveryFileThatItsReadmeLinksTo() throws IOException {
        assertThat(LINK_TO_A_FILE
                        .matcher(Files.readString(root.resolve("README.md")))
                        .results()
                        .map(link -> link.group(1)))
                .contains("CHANGELOG.md")
                .allSatisfy(file -> assertThat(root.resolve(file)).exists());
    }
}
