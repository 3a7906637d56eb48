package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads commands from the manual, so that the tests run what a reader would. */
final class Manual {
    private Manual() {}

    /** Returns the first fenced code block below a heading of a page in {@code docs}. */
    static String codeBlock(final String page, final String heading) throws IOException {
        final String text = Files.readString(Path.of("..", "docs", page));
        final int section = text.indexOf("# " + heading + '\n');
        assertThat(section).as("the heading '%s' in %s", heading, page).isNotNegative();
        return text.substring(section).split("(?m)^```.*\n", 3)[1];
    }

    /** Returns the commands of a section of the installation page, with the file name of this build's package. */
    static List<String> installCommands(final String heading, final Path debianPackage) throws IOException {
        return codeBlock("operating/install.md", heading)
                .replaceAll(
                        "stowage_[0-9.]+_amd64\\.deb",
                        debianPackage.getFileName().toString())
                .lines()
                .toList();
    }
}
