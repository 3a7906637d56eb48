package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.keeper.internal.guard.SegmentGuard;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the structure that docs/internals/keeper.md describes, and that no class goes round the guard. */
class KeeperArchitectureTest {
    private static final String API = ExtentKeeper.class.getPackageName();
    private static final String INTERNAL = Keeper.class.getPackageName();
    private static final Pattern PACKAGE_ROW = Pattern.compile("^\\| `([a-z]+)` \\|");
    private static final JavaClasses KEEPER = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(API);

    @Test
    void shouldUseOnlyEarlierPackages() throws IOException {
        final List<String> order = documentedOrder();

        assertThat(internalClasses().map(JavaClass::getPackageName).distinct())
                .containsExactlyInAnyOrderElementsOf(order);
        assertThat(internalClasses()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> order.indexOf(use.getTargetClass().getPackageName())
                                > order.indexOf(use.getOriginClass().getPackageName()))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    @Test
    void shouldHaveOnlyTheApiInTheApisPackage() {
        assertThat(KEEPER.getPackage(API).getClasses().stream()
                        .filter(type -> type.isTopLevelClass()
                                && !type.isArray()
                                && !type.getModifiers().contains(JavaModifier.PUBLIC))
                        .map(JavaClass::getSimpleName))
                .containsOnly("ApiConstructors", "package-info");
    }

    @Test
    void shouldHoldAndCallTheDisksInOneClass() {
        // The context only passes them on.
        assertThat(KEEPER.stream()
                        .flatMap(type -> type.getFields().stream())
                        .filter(field -> field.getRawType().isAssignableTo(Disks.class))
                        .map(field -> outermost(field.getOwner())))
                .containsOnly("GuardedDisks", "ExtentKeeper");
        assertThat(accesses()
                        // The SDK's own disks and copier use their members.
                        .filter(call -> !call.getTargetOwner().equals(call.getOriginOwner()))
                        .filter(call -> !call.getName().equals(JavaConstructor.CONSTRUCTOR_NAME))
                        .filter(call -> call.getTargetOwner().isAssignableTo(Disks.class)
                                || call.getTargetOwner().isAssignableTo(BlockCopier.class))
                        .map(call -> outermost(call.getOriginOwner())))
                .containsOnly("GuardedDisks");
    }

    /** Lists every way to an extent's entry in the table, with the only classes that may take it. */
    @ParameterizedTest
    @CsvSource({
        "ExtentTable,      save,            ExtentTable TableCalls",
        "ExtentTable,      saveTogether,    TableCalls RebuildPlan",
        "ExtentTable,      remove,          ExtentTable TableCalls",
        "ExtentTable,      saveAsync,       ExtentTable TableCalls",
        "ExtentTable,      recordWriteAsync, TableCalls",
        "ExtentTable,      removeAsync,     TableCalls",
        "TableCalls,       store,           TableAccess",
        "TableCalls,       saveTogether,    TableAccess",
        "TableAccess,      write,           ExtentAccounting",
        "TableAccess,      insert,          ExtentAccounting",
        "TableAccess,      insertAll,       ExtentAccounting",
        "TableAccess,      saveAgain,       CopyProgress ConversionCopier SiblingCheck",
        "TableAccess,      saveGenerations, ReplicaAccess SiblingCheck",
        "ExtentAccounting, saveUnsaved,     Allocations",
        "ExtentAccounting, change,          ExtentAccounting GuardedTable",
        "ExtentAccounting, replace,         RepairCopier",
        "ExtentAccounting, convert,         ConversionCopier",
        "ExtentAccounting, remove,          ApplicationChanges",
        "GuardedDisks,     copy,            DestinationCheck",
        "GuardedDisks,     convert,         DestinationCheck",
    })
    void shouldChangeALayoutOnlyFrom(final String owner, final String method, final String callers) {
        assertThat(accesses()
                        .filter(call -> call.getTargetOwner().getSimpleName().equals(owner)
                                && call.getName().equals(method))
                        .map(call -> outermost(call.getOriginOwner())))
                .containsOnly(callers.split(" ", -1));
    }

    @Test
    void shouldKeepTheGuardFreeOfStateAndOfOtherClasses() {
        final String guard = SegmentGuard.class.getPackageName();
        final Set<JavaClass> classes = KEEPER.getPackage(guard).getClasses();
        final Set<String> allowed = Set.of(
                guard, "java.lang", "java.util", "java.util.stream", "java.util.function", "org.jspecify.annotations");

        assertThat(classes.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> !allowed.contains(use.getTargetClass().getPackageName())
                                && !use.getTargetClass().isEquivalentTo(Tier.class))
                        .map(Dependency::getDescription))
                .isEmpty();
        assertThat(classes.stream().flatMap(type -> type.getFields().stream()))
                .allMatch(field -> field.getModifiers().contains(JavaModifier.FINAL));
    }

    @Test
    void shouldHandOutNoComponent() {
        final Set<JavaClass> components = KEEPER.get(INTERNAL + ".KeeperParts").getConstructors().stream()
                .flatMap(constructor -> constructor.getConstructorCallsFromSelf().stream())
                .map(JavaAccess::getTargetOwner)
                .filter(type -> type.getPackageName().startsWith(INTERNAL))
                .collect(Collectors.toSet());

        assertThat(components).isNotEmpty();
        assertThat(internalClasses()
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> components.contains(method.getRawReturnType())
                                && !method.getModifiers().contains(JavaModifier.SYNTHETIC))
                        .map(JavaMember::getFullName))
                .isEmpty();
    }

    private static List<String> documentedOrder() throws IOException {
        final Stream<String> packages = Files.readAllLines(Path.of("../docs/internals/keeper.md")).stream()
                .dropWhile(line -> !line.startsWith("| Package |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row -> PACKAGE_ROW.matcher(row).results())
                .map(name -> INTERNAL + '.' + name.group(1));
        return Stream.concat(packages, Stream.of(INTERNAL)).toList();
    }

    private static Stream<JavaClass> internalClasses() {
        return KEEPER.stream().filter(type -> type.getPackageName().startsWith(INTERNAL));
    }

    private static Stream<JavaAccess<?>> accesses() {
        return KEEPER.stream().flatMap(type -> type.getAccessesFromSelf().stream());
    }

    private static String outermost(final JavaClass type) {
        return type.getEnclosingClass().map(KeeperArchitectureTest::outermost).orElse(type.getSimpleName());
    }
}
