package io.stowage.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the structure that docs/internals/client.md describes. */
class ClientArchitectureTest {
    private static final String API = SessionContext.class.getPackageName();
    private static final String INTERNAL = API + ".internal.";
    private static final Pattern PACKAGE_ROW = Pattern.compile("^\\| `([a-z]+)` \\|");
    private static final JavaClasses CLIENT = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(API);

    /** The classes of the SDK that each one uses. A nested class counts as its outermost one. */
    private static final Map<JavaClass, Set<JavaClass>> USES = uses();

    /** Indirect uses count, so that no package reaches a later one through a type of the API. */
    @Test
    void shouldUseOnlyEarlierPackages() throws IOException {
        final List<String> order = documentedOrder();
        final List<String> violations = new ArrayList<>();
        for (final JavaClass type : internalClasses().toList()) {
            reachableFrom(type).stream()
                    .filter(used -> order.indexOf(used.getPackageName()) > order.indexOf(type.getPackageName()))
                    .forEach(used -> violations.add(type.getName() + " reaches " + used.getName()));
        }

        assertThat(internalClasses().map(JavaClass::getPackageName).distinct())
                .containsExactlyInAnyOrderElementsOf(order);
        assertThat(violations).isEmpty();
    }

    @Test
    void shouldHaveNoCycleOfClasses() {
        assertThat(Stream.concat(apiClasses(), internalClasses())
                        .filter(type -> reachableFrom(type).contains(type))
                        .map(JavaClass::getSimpleName))
                .isEmpty();
    }

    @Test
    void shouldHaveOnlyTheApiInTheApisPackage() {
        assertThat(apiClasses()
                        .filter(type -> !type.getModifiers().contains(JavaModifier.PUBLIC))
                        .map(JavaClass::getSimpleName))
                .containsOnly("ClientBridge", "OperatorCommands", "OperatorReplies", "package-info");
    }

    private static List<String> documentedOrder() throws IOException {
        return Files.readAllLines(Path.of("../docs/internals/client.md")).stream()
                .dropWhile(line -> !line.startsWith("| Package |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row -> PACKAGE_ROW.matcher(row).results())
                .map(name -> INTERNAL + name.group(1))
                .toList();
    }

    private static Stream<JavaClass> apiClasses() {
        return USES.keySet().stream().filter(type -> type.getPackageName().equals(API));
    }

    private static Stream<JavaClass> internalClasses() {
        return USES.keySet().stream().filter(type -> type.getPackageName().startsWith(INTERNAL));
    }

    private static Map<JavaClass, Set<JavaClass>> uses() {
        final Map<JavaClass, Set<JavaClass>> uses = new HashMap<>();
        for (final JavaClass type : CLIENT) {
            final JavaClass user = outermost(type);
            final Set<JavaClass> used = uses.computeIfAbsent(user, _ -> new HashSet<>());
            type.getDirectDependenciesFromSelf().stream()
                    .map(use -> outermost(use.getTargetClass().getBaseComponentType()))
                    .filter(target -> !target.equals(user) && CLIENT.contain(target.getName()))
                    .forEach(used::add);
        }
        return uses;
    }

    private static Set<JavaClass> reachableFrom(final JavaClass start) {
        final Set<JavaClass> reached = new HashSet<>();
        final Deque<JavaClass> pending = new ArrayDeque<>(List.of(start));
        while (!pending.isEmpty()) {
            for (final JavaClass used : USES.getOrDefault(pending.remove(), Set.of())) {
                if (reached.add(used)) {
                    pending.add(used);
                }
            }
        }
        return reached;
    }

    private static JavaClass outermost(final JavaClass type) {
        return type.getEnclosingClass().map(ClientArchitectureTest::outermost).orElse(type);
    }
}
