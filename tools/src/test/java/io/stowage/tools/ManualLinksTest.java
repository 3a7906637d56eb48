package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that every relative link in the manual leads to an existing file and heading, and that an index lists every
 * page.
 */
class ManualLinksTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
    private static final Pattern PAGE_NAME = Pattern.compile("\\bdocs/[\\w/-]+\\.md");

    @Test
    void shouldHaveNoBrokenLink() throws IOException {
        final List<Path> pages = new ArrayList<>(files(DOCS, ".md"));
        Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "cpp/README.md", "bench/peers/README.md")
                .forEach(name -> pages.add(ROOT.resolve(name)));

        assertThat(pages.stream().flatMap(page -> broken(page).stream().map(link -> page + ": " + link)))
                .isEmpty();
    }

    @Test
    void shouldShowOnlyLinesOfTheFirstProgramInTheReadme() {
        final String excerpt = read(ROOT.resolve("README.md")).replaceAll("(?s).*```java\n(.*?)```.*", "$1");
        final String program = read(ROOT.resolve("examples/src/main/java/io/stowage/examples/FirstProgram.java"));
        final List<String> lines = excerpt.lines().map(String::strip).toList();

        assertThat(program.lines().map(String::strip)).containsSubsequence(lines);
    }

    @Test
    void shouldNoticeAMissingFileAndAMissingHeading(@TempDir final Path directory) throws IOException {
        final Path page = Files.writeString(
                directory.resolve("a.md"), "# The `up` command\n[a](#the-up-command) [b](b.md) [c](a.md#down)");

        assertThat(broken(page)).containsExactly("b.md", "a.md#down");
    }

    @Test
    void shouldListEveryPageInAnIndex() throws IOException {
        final List<Path> listed = Stream.of(DOCS.resolve("README.md"), DOCS.resolve("internals/decisions/README.md"))
                .flatMap(index -> Stream.concat(Stream.of(index), links(index).map(link -> target(index, link))))
                .toList();

        assertThat(files(DOCS, ".md")).isSubsetOf(listed);
    }

    @Test
    void shouldHaveNoUnusedImage() throws IOException {
        final List<Path> shown = Stream.concat(files(DOCS, ".md").stream(), Stream.of(ROOT.resolve("README.md")))
                .flatMap(page -> links(page).map(link -> target(page, link)))
                .toList();

        assertThat(files(DOCS, ".png")).isSubsetOf(shown);
        assertThat(files(DOCS, ".svg")).isSubsetOf(shown);
    }

    @Test
    void shouldNameOnlyExistingPagesInMessagesAndComments() throws IOException {
        for (final String module : List.of("client", "engine", "server", "sim", "system-tests", "tools")) {
            assertThat(files(ROOT.resolve(module), ".java").stream()
                            .flatMap(source -> PAGE_NAME.matcher(read(source)).results())
                            .map(name -> ROOT.resolve(name.group())))
                    .allSatisfy(page -> assertThat(page).exists());
        }
    }

    private static List<String> broken(final Path page) {
        return links(page)
                .filter(link -> !Files.exists(target(page, link))
                        || (link.contains("#")
                                && anchors(target(page, link)).noneMatch(link.split("#", -1)[1]::equals)))
                .toList();
    }

    private static Stream<String> links(final Path page) {
        return LINK.matcher(prose(page)).results().map(link -> link.group(1));
    }

    private static Path target(final Path page, final String link) {
        return link.startsWith("#")
                ? page
                : page.resolveSibling(link.split("#", -1)[0]).normalize();
    }

    /** Returns the anchors that GitHub derives from the page's headings. */
    private static Stream<String> anchors(final Path page) {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .replaceAll("]\\([^)]*\\)", "")
                        .strip()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'));
    }

    private static String prose(final Path page) {
        return CODE_BLOCK.matcher(read(page)).replaceAll("");
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> files(final Path directory, final String suffix) throws IOException {
        final List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (final Path entry : entries.toList()) {
                if (entry.toString().endsWith(suffix)) {
                    found.add(entry);
                } else if (Files.isDirectory(entry) && !entry.endsWith("target")) {
                    found.addAll(files(entry, suffix));
                }
            }
        }
        return found;
    }
}
