package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.Cli;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds a release of the last commit, and uses it from outside the checkout. */
@Timeout(1_800)
@Tag("long")
class ReleaseIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String VERSION = Version.text().replace("-SNAPSHOT", "");
    private static final String URL = "https://example.org/stowage";
    private static final String MAINTAINER = "Zoë O'Neil & Co \\1 <zoe@example.org>";

    @TempDir
    private static Path scratch;

    private static Path release;
    private static Path debianPackage;

    @BeforeAll
    static void build() throws Exception {
        release = scratch.resolve("the release");
        debianPackage = release.resolve("stowage_" + VERSION + "_all.deb");
        Command.run(ROOT + "/.ci/release", "--output", release.toString(), "--url", URL, "--maintainer", MAINTAINER);
    }

    @Test
    void shouldHaveAChecksumForEachPackage() throws Exception {
        final String machine = Command.run("uname", "-m").strip();
        assertThat(Command.run("env", "-C", release.toString(), "sha256sum", "--check", "SHA256SUMS")
                        .lines())
                .containsExactlyInAnyOrder(
                        debianPackage.getFileName() + ": OK",
                        "stowage_" + VERSION + '_'
                                + Command.run("dpkg", "--print-architecture").strip() + ".deb: OK",
                        "stowage-" + VERSION + "-1." + machine + ".rpm: OK",
                        "stowage-" + VERSION + "-linux-" + machine + ".tar.gz: OK",
                        "stowage-" + VERSION + "-compose.yaml: OK",
                        "stowage-" + VERSION + "-chart.tgz: OK",
                        "stowage-" + VERSION + ".tar.gz: OK",
                        "stowage-" + VERSION + "-image.tar: OK",
                        "stowage-" + VERSION + ".cdx.json: OK");
        assertThat(Command.run("dpkg-deb", "--field", debianPackage.toString(), "Maintainer"))
                .isEqualToIgnoringNewLines(MAINTAINER);
    }

    /** A jar with the classifier {@code native} is listed under the same name and version as its library. */
    @Test
    void shouldListEveryShippedLibraryInTheBillOfMaterials() throws Exception {
        final List<String> listed = Cli.parse(Files.readString(release.resolve("stowage-" + VERSION + ".cdx.json")))
                .get("components")
                .valueStream()
                .map(part -> part.get("name").stringValue() + '-'
                        + part.get("version").stringValue() + ".jar")
                .toList();

        assertThat(Command.run("dpkg-deb", "--contents", debianPackage.toString())
                        .lines()
                        .filter(file -> file.endsWith(".jar"))
                        .map(file -> file.substring(file.lastIndexOf('/') + 1).replace("-native.jar", ".jar")))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(listed.stream(), Stream.of("stowage-tools-" + VERSION + ".jar"))
                                .toList());
    }

    @Test
    void shouldPublishTheSdkWithSourcesJavadocAndModuleNames() throws IOException {
        for (final String module : List.of("client", "codecs", "postgres", "sqlite", "store", "testkit")) {
            assertThat(artifact(module, "-sources.jar")).isNotEmptyFile();
            assertThat(artifact(module, "-javadoc.jar")).isNotEmptyFile();
            final Path renamed = Files.copy(artifact(module, ".jar"), scratch.resolve(module + ".jar"));
            assertThat(ModuleFinder.of(renamed).find("stowage." + module)).isPresent();
        }
        assertThat(artifact("parent", ".pom"))
                .content()
                .contains("<url>" + URL + "</url>", "<scm ", "<licenses>", "<developers>")
                .doesNotContain("SNAPSHOT");
        try (ZipFile javadoc = new ZipFile(artifact("client", "-javadoc.jar").toFile())) {
            assertThat(javadoc.getInputStream(javadoc.getEntry("stowage.client/module-summary.html")))
                    .asString(StandardCharsets.UTF_8)
                    .containsSubsequence("ExtentKeeper", "ChunkClient", "BlockingOperator");
            assertThat(javadoc.getEntry("stowage.client/io/stowage/client/ChunkClient.html"))
                    .isNotNull();
            assertThat(javadoc.stream()).noneMatch(entry -> entry.getName().contains("/internal/"));
        }
    }

    @Test
    void shouldPublishEveryJarWithTheCompanionsThatMavenCentralDemands() throws IOException {
        try (Stream<Path> modules = Files.list(release.resolve("repository/io/stowage"))) {
            assertThat(modules.map(module -> module.getFileName().toString().substring("stowage-".length())))
                    .filteredOn(module -> Files.exists(artifact(module, ".jar")))
                    .contains("engine", "native")
                    .allSatisfy(module -> {
                        assertThat(artifact(module, "-sources.jar")).isNotEmptyFile();
                        assertThat(artifact(module, "-javadoc.jar")).isNotEmptyFile();
                    });
        }
    }

    @Test
    void shouldFollowTheTutorialAgainstThePackagedServer() throws Exception {
        Command.run(
                "tar",
                "-xf",
                release + "/stowage-" + VERSION + ".tar.gz",
                "-C",
                scratch.toString(),
                "--strip-components=3",
                "--wildcards",
                "*/docs/coding/tutorial.md");
        Command.run("dpkg-deb", "--extract", debianPackage.toString(), scratch + "/unpacked");
        final String launcher = scratch + "/unpacked/usr/share/stowage/bin/stowage";
        assertThat(Command.run(launcher, "--version"))
                .startsWith("stowage " + VERSION)
                .doesNotContain("SNAPSHOT");

        try (TutorialProject project =
                new TutorialProject(scratch.resolve("tutorial.md"), scratch.resolve("project"))) {
            project.buildAndTest(ROOT.resolve("mvnw"), release.resolve("repository"));
            project.run(launcher);
        }
    }

    private static Path artifact(final String module, final String suffix) {
        final String name = "stowage-" + module;
        return release.resolve("repository/io/stowage", name, VERSION, name + '-' + VERSION + suffix);
    }
}
