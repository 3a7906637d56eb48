package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the contents of the self-contained packages. */
@Timeout(900)
@Tag("long")
class SelfContainedIT {
    /** A line of {@code jdeps -v}: a class, a class that it uses, and the latter's JDK module. */
    private static final Pattern USE =
            Pattern.compile("(?m)^ +([^\\s$]+)\\S* +-> \\S+ .*[ (]((?:java|jdk)\\.[\\w.]+)\\)?$");

    @TempDir
    private static Path root;

    @BeforeAll
    @Timeout(900)
    static void unpack() throws IOException {
        Command.run(
                "tar", "-xf", SelfContained.TARBALL.file().toString(), "-C", root.toString(), "--strip-components=1");
    }

    @Test
    void shouldHaveEveryModuleThatTheProgramUses() throws IOException {
        final List<String> modules = Command.run(root + "/lib/runtime/bin/java", "--list-modules")
                .lines()
                .map(module -> module.replaceFirst("@.*", ""))
                .toList();
        final String uses = Command.run(
                "sh",
                "-c",
                "\"$0/bin/jdeps\" --multi-release 25 --ignore-missing-deps -v -cp \"$1/*\" \"$1\"/*.jar",
                System.getProperty("java.home"),
                root + "/lib");

        assertThat(USE.matcher(uses)
                        .results()
                        .filter(use -> !modules.contains(use.group(2)))
                        .map(use -> use.group(1)))
                .as("only optional support for java.beans may lack its module")
                .containsOnly(
                        "com.typesafe.config.impl.ConfigBeanImpl",
                        "net.openhft.chronicle.core.cooler.CpuCoolers",
                        "tools.jackson.databind.ext.beans.JavaBeansAnnotationsImpl");
    }

    @Test
    void shouldDependOnTheCLibraryButNotOnJava() throws IOException {
        assertThat(Command.run("dpkg-deb", "--field", SelfContained.DEB.file().toString(), "Depends"))
                .contains("libc6 (>= ")
                .doesNotContain("java", "jdk");
        assertThat(queryRpm("--requires")).contains("libc.so.6(GLIBC_").doesNotContain("java", "jvm", "jli");
        assertThat(queryRpm("--provides")).doesNotContain(".so");
    }

    @Test
    void shouldHaveTheLicencesOfTheLibrariesAndTheRuntime() throws IOException {
        assertThat(List.of(
                        Command.run("find", root.toString()),
                        Command.run(
                                "dpkg-deb",
                                "--contents",
                                SelfContained.DEB.file().toString()),
                        queryRpm("--list")))
                .allSatisfy(files -> assertThat(files)
                        .contains("/THIRD-PARTY.txt", "/runtime/legal/java.base/LICENSE", "/runtime/legal/ORIGIN"));
    }

    private static String queryRpm(final String option) throws IOException {
        return Command.run(
                "rpm",
                "--dbpath",
                root + "/rpm",
                "-qp",
                option,
                SelfContained.RPM.file().toString());
    }
}
