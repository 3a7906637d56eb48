package io.stowage.server.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AeronPageTest {
    private static final Path PAGE = Path.of("../docs/internals/aeron.md");

    @ParameterizedTest
    @ValueSource(classes = {Aeron.class, MediaDriver.class, Archive.class, ConsensusModule.class})
    void shouldRunOnlyTheReviewedVersion(final Class<?> type) throws IOException {
        assertThat(Files.readString(PAGE))
                .withFailMessage("this version of Aeron has not been reviewed: follow %s", PAGE)
                .contains("**Reviewed version: " + type.getPackage().getImplementationVersion() + ".**");
    }

    @Test
    void shouldListEveryWorkaroundAndNameOnlyExistingTests() throws IOException {
        final String page = Files.readString(PAGE);
        assertThat(page).contains(quotedClasses("src/main/java/io/stowage/server/aeron"));

        final List<String> tests = new ArrayList<>();
        for (final String module : List.of("server", "client", "tools", "system-tests")) {
            tests.addAll(quotedClasses("../" + module + "/src/test"));
        }
        assertThat(Pattern.compile("`\\w+(Test|IT)`").matcher(page).results().map(MatchResult::group))
                .isNotEmpty()
                .allMatch(tests::contains);
    }

    private static List<String> quotedClasses(final String directory) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(directory))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("\\w+\\.java"))
                    .map(name -> '`' + name.replace(".java", "`"))
                    .toList();
        }
    }
}
