package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each package of the engine and the server uses only those listed before it on the architecture page. */
class PackageOrderTest {
    private static final Pattern QUOTED = Pattern.compile("`([a-z.]+)`");

    @ParameterizedTest
    @ValueSource(strings = {"engine", "server"})
    void shouldUseOnlyEarlierPackages(final String module) throws IOException {
        final String root = "io.stowage." + module;
        final List<String> order = documentedOrder(module, root);
        final JavaClasses classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(root);

        assertThat(classes.stream()
                        .filter(type -> !type.getSimpleName().equals("package-info"))
                        .map(JavaClass::getPackageName)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(order);
        assertThat(classes.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> order.indexOf(use.getTargetClass().getPackageName())
                                > order.indexOf(use.getOriginClass().getPackageName()))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    private static List<String> documentedOrder(final String module, final String root) throws IOException {
        return Files.readAllLines(Path.of("../docs/internals/architecture.md")).stream()
                .dropWhile(line -> !line.startsWith("| Package of the " + module))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row ->
                        QUOTED.matcher(row.substring(0, row.indexOf('|', 1))).results())
                .map(name -> name.group(1).equals(root) ? root : root + '.' + name.group(1))
                .toList();
    }
}
