package io.stowage.system;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the architecture rules that span modules: the allowed dependencies, no package cycles, and no Aeron client
 * that can exit the process.
 */
class ModuleRulesTest {
    private static final JavaClasses STOWAGE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("io.stowage");

    /** The contexts of Aeron clients, whose default error handler exits the process when the media driver is gone. */
    private static final Set<String> EXITING_CONTEXTS = Set.of(
            Aeron.Context.class.getName(), AeronArchive.Context.class.getName(), AeronCluster.Context.class.getName());

    /**
     * Checks the module diagram of the architecture page, by package. The package of the native module is
     * {@code probe}.
     */
    @ParameterizedTest
    @CsvSource({
        "codecs,   ''",
        "probe,    ''",
        "model,    codecs",
        "engine,   codecs",
        "client,   codecs",
        "sqlite,   codecs client",
        "postgres, client",
        "store,    codecs client",
        "memory,   client",
        "testkit,  codecs engine client",
        "scenario, codecs engine client",
        "server,   codecs probe engine client",
        "common,   codecs probe engine client scenario server",
        "api,      codecs engine client scenario server common",
        "planner,  codecs engine client scenario server common",
        "console,  codecs engine client server common planner",
        "agent,    codecs probe client",
        "sim,      codecs model engine client store memory scenario",
        "system,   codecs client scenario faults",
        "tools,    codecs probe engine client scenario server common api planner console agent sim",
    })
    void shouldDependOnlyOnLowerModules(final String module, final String below) {
        final String[] allowed = Stream.of((module + ' ' + below).strip().split(" ", -1))
                .map(name -> "io.stowage." + name + "..")
                .toArray(String[]::new);

        classes()
                .that()
                .resideInAPackage("io.stowage." + module + "..")
                .should()
                .onlyDependOnClassesThat(resideOutsideOfPackage("io.stowage..").or(resideInAnyPackage(allowed)))
                .check(STOWAGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tools", "common", "planner", "scenario", "sim", "system"})
    void shouldHaveNoCycleBetweenThePackagesOfAModule(final String module) {
        slices().matching("io.stowage.(**)")
                .should()
                .beFreeOfCycles()
                .check(STOWAGE.that(resideInAPackage("io.stowage." + module + "..")));
    }

    @Test
    void shouldAccessPrivateFieldsOnlyThroughAeronFields() {
        final Set<String> reflective = Set.of(
                "setAccessible",
                "trySetAccessible",
                "privateLookupIn",
                "objectFieldOffset",
                "getDeclaredField",
                "getDeclaredFields");
        assertThat(STOWAGE.stream()
                        .filter(type -> !type.getPackageName().endsWith("jmh_generated"))
                        .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                        .filter(call -> reflective.contains(call.getName()))
                        .map(call -> call.getOriginOwner().getName()))
                .containsOnly("io.stowage.server.aeron.AeronFields");
    }

    @Test
    void shouldParseCommandLinesOnlyInTheCommandLineModule() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.stowage.tools..", "io.stowage.examples..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("picocli..")
                .check(STOWAGE);
    }

    /**
     * The server shares only the schema's code with clients, with these exceptions: monitoring uses the SDK to report
     * the state, the TLS listener is itself a client of its host, and a member is a client of the others when it
     * resolves their names or copies their log.
     */
    @Test
    void shouldUseTheSdkInAServerOnlyForMonitoringAndTls() {
        noClasses()
                .that()
                .resideInAPackage("io.stowage.server..")
                .and()
                .resideOutsideOfPackages("io.stowage.server.admin", "io.stowage.server.health", "io.stowage.server.tls")
                .and()
                .haveNameNotMatching(".*\\.(CopyCredentials|LogCopy|MemberNameResolver|MemberAddresses)")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.stowage.client..")
                .check(STOWAGE);
    }

    @Test
    void shouldSetAnErrorHandlerOnEveryAeronClientContext() {
        classes()
                .that()
                .resideInAPackage("io.stowage..")
                .should(haveAnErrorHandlerForEachContext())
                .check(STOWAGE);
    }

    private static ArchCondition<JavaClass> haveAnErrorHandlerForEachContext() {
        return new ArchCondition<>("set an error handler where they make a context of a client of Aeron") {
            @Override
            public void check(final JavaClass checked, final ConditionEvents events) {
                for (final JavaConstructorCall constructorCall : checked.getConstructorCallsFromSelf()) {
                    final String context = constructorCall.getTargetOwner().getName();
                    if (EXITING_CONTEXTS.contains(context)) {
                        final boolean isSet = constructorCall.getOrigin().getMethodCallsFromSelf().stream()
                                .anyMatch(
                                        call -> call.getTargetOwner().getName().equals(context)
                                                && call.getName().equals("errorHandler"));
                        events.add(new SimpleConditionEvent(constructorCall, isSet, constructorCall.getDescription()));
                    }
                }
            }
        };
    }
}
