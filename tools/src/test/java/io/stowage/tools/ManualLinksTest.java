package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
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
    private static final Pattern PAGE_NAME = Pattern.compile(
            "(?:'(?<heading>[A-Z][^'\n]*)' in )?\\b(?<page>docs/[\\w/-]+\\.md)(?:#(?<anchor>[\\w-]+))?");
    private static final Pattern SOURCE =
            Pattern.compile("(?!.*/released/).*(\\.(java|[ch]pp|sh|py|ts|js|ya?ml|tpl|conf|service)|/\\.ci/[\\w-]+)");

    @Test
    void shouldHaveNoBrokenLink() throws IOException {
        final List<Path> pages = new ArrayList<>(files(DOCS, ".md"));
        Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "cpp/README.md", "bench/peers/README.md")
                .forEach(name -> pages.add(ROOT.resolve(name)));

        assertThat(pages.stream().flatMap(page -> broken(page).stream().map(link -> page + ": " + link)))
                .isEmpty();
    }

    @Test
    void shouldShowOnlyLinesOfTheTutorialInTheReadme() {
        final String excerpt = read(ROOT.resolve("README.md")).replaceAll("(?s).*```java\n(.*?)```.*", "$1");

        assertThat(read(DOCS.resolve("coding/tutorial.md")).lines().map(String::strip))
                .containsAll(excerpt.lines()
                        .map(String::strip)
                        .filter(line -> !line.startsWith("//"))
                        .toList());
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
    void shouldNameOnlyExistingPagesAndHeadingsInMessagesAndComments() throws IOException {
        final List<MatchResult> references = new ArrayList<>();
        for (final String module : List.of(
                ".ci",
                "bench",
                "client",
                "codecs",
                "cpp",
                "engine",
                "examples",
                "native",
                "server",
                "sim",
                "testkit",
                "tools")) {
            for (final Path source : files(ROOT.resolve(module), "")) {
                if (SOURCE.matcher(source.toString()).matches()) {
                    PAGE_NAME.matcher(read(source)).results().forEach(references::add);
                }
            }
        }

        assertThat(references).isNotEmpty().allSatisfy(reference -> {
            final Path page = ROOT.resolve(reference.group("page"));
            assertThat(page).exists();
            if (reference.group("heading") != null) {
                assertThat(prose(page)).as(reference.group()).contains("# " + reference.group("heading") + '\n');
            }
            if (reference.group("anchor") != null) {
                assertThat(anchors(page)).as(reference.group()).contains(reference.group("anchor"));
            }
        });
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
                if (Files.isRegularFile(entry) && entry.toString().endsWith(suffix)) {
                    found.add(entry);
                } else if (Files.isDirectory(entry) && !entry.endsWith("target") && !entry.endsWith("node_modules")) {
                    found.addAll(files(entry, suffix));
                }
            }
        }
        return found;
    }
}
