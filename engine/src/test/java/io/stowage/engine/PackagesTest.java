package io.stowage.engine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the engine's package rules, in particular that only the listed packages modify each table. */
class PackagesTest {
    private static final String ENGINE = "io.stowage.engine";
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ENGINE);

    /** The packages that may modify each table, besides {@code state} and the root package, which loads snapshots. */
    private static final Map<String, List<String>> WRITERS = Map.ofEntries(
            Map.entry("Tables", List.of("snapshot", "cluster")),
            Map.entry("LimitsTable", List.of("cluster")),
            Map.entry("ClusterTable", List.of("cluster", "topology", "chunk", "space", "placement", "slots")),
            Map.entry("ConfigTable", List.of("cluster")),
            Map.entry("PoolConfigTable", List.of("cluster", "topology")),
            Map.entry("MemberListTable", List.of("cluster")),
            Map.entry("DomainTable", List.of("topology")),
            Map.entry("NodeTable", List.of("topology", "chunk")),
            Map.entry("ReportedLocationTable", List.of("topology")),
            Map.entry("PoolTable", List.of("topology", "chunk", "space", "legacy", "balance")),
            Map.entry("ChunkTable", List.of("chunk", "space", "cluster")),
            Map.entry(
                    "ExtentManagerTable",
                    List.of("extentmanager", "command", "chunk", "space", "cluster", "slots", "balance", "spread")),
            Map.entry("RevocationTable", List.of("cluster")),
            Map.entry("AcceptanceTable", List.of("extentmanager")),
            Map.entry("UnexplainedTable", List.of("extentmanager", "chunk")),
            Map.entry("ShortfallTable", List.of("space", "extentmanager", "chunk")),
            Map.entry("SpreadTable", List.of("spread")),
            Map.entry("AuditTable", List.of("audit")),
            Map.entry("AuditClientTable", List.of("audit")),
            Map.entry("StopCheckTable", List.of("stop")),
            Map.entry("StopNodeTable", List.of("stop", "topology")),
            Map.entry("ChunkSpaceTable", List.of("space")),
            Map.entry("ReservationTable", List.of("space")),
            Map.entry("ReservedSpaceTable", List.of("space")),
            Map.entry("SpaceRowTable", List.of("space")),
            Map.entry("StagedRowTable", List.of("space")),
            Map.entry("OpenReportTable", List.of("space")),
            Map.entry("AppliedChangeTable", List.of("space")),
            Map.entry("RepositionTable", List.of("slots")),
            Map.entry("SlotWaiterTable", List.of("slots")),
            Map.entry("NodeCopyTable", List.of("slots", "topology")),
            Map.entry("ExtentWidthTable", List.of("space")),
            Map.entry("LayoutTable", List.of("space", "topology")),
            Map.entry("SteeringTable", List.of("balance", "cluster", "chunk")),
            Map.entry("PlanTable", List.of("balance")),
            Map.entry("QuotaTable", List.of("slots")),
            Map.entry("DiskTable", List.of("chunk")),
            Map.entry("FileSystemTable", List.of("chunk")),
            Map.entry("KeyTable", List.of("dispatch")),
            Map.entry("StoredReplyTable", List.of("dispatch")),
            Map.entry("NodeHealthTable", List.of("chunk", "topology")),
            Map.entry("LinkedRowTable", List.of("space", "slots")));

    @Test
    void shouldHaveNoPackageCycles() {
        slices().matching(ENGINE + ".(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void shouldNameTheWritersOfEveryTable() {
        assertThat(CLASSES.stream().filter(PackagesTest::isTable).map(JavaClass::getSimpleName))
                .containsExactlyInAnyOrderElementsOf(WRITERS.keySet());
    }

    @Test
    void shouldLetOnlyListedPackagesChangeATable() {
        classes()
                .that()
                .resideInAPackage(ENGINE + ".state")
                .should(new ArchCondition<>("be changed by " + WRITERS) {
                    @Override
                    public void check(final JavaClass table, final ConditionEvents events) {
                        if (isTable(table)) {
                            table.getMethods().stream()
                                    .filter(PackagesTest::isMutator)
                                    .flatMap(method -> method.getCallsOfSelf().stream())
                                    .filter(call -> !mayChange(call.getOriginOwner(), table))
                                    .forEach(call ->
                                            events.add(SimpleConditionEvent.violated(table, call.getDescription())));
                        }
                    }
                })
                .check(CLASSES);
    }

    private static boolean isTable(final JavaClass each) {
        return each.getPackageName().equals(ENGINE + ".state")
                && each.getSimpleName().matches(".*Tables?");
    }

    /**
     * Returns whether a method counts as a mutator: it returns {@code void} and its name does not start with "copy".
     */
    private static boolean isMutator(final JavaMethod method) {
        return method.getRawReturnType().isEquivalentTo(void.class)
                && !method.getName().startsWith("copy");
    }

    private static boolean mayChange(final JavaClass caller, final JavaClass table) {
        final String[] names = caller.getPackageName().split("\\.", -1);
        return caller.getPackageName().equals(ENGINE)
                || caller.getPackageName().equals(ENGINE + ".state")
                || WRITERS.getOrDefault(table.getSimpleName(), List.of())
                        .contains(Arrays.asList(names).getLast());
    }
}
