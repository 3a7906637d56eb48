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
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each package of the engine and the server uses only those listed before it on the architecture page. */
class PackageOrderTest {
    private static final Pattern QUOTED = Pattern.compile("`([a-z.]+)`");

    /** Released types cannot move, so any package may use them. No other type may be in a root package. */
    private static final Set<String> RELEASED = Set.of(
            "engine.Engine",
            "engine.HoldingVisitor",
            "engine.InvariantViolation",
            "engine.Limits",
            "engine.NodeFilter",
            "engine.QuotaVisitor",
            "engine.ReplySink",
            "engine.RepositionVisitor",
            "engine.SlicedStateHash",
            "engine.SnapshotSink",
            "engine.TableVisitor",
            "server.CrowdedDriver",
            "server.HostContext",
            "server.HostFailedException",
            "server.IdleStrategyKind",
            "server.MachineSettings",
            "server.MediaContext",
            "server.ServerException",
            "server.ServerSummary",
            "server.StandaloneServer",
            "server.UpgradePolicy",
            "server.cluster.ClusterMember",
            "server.cluster.ClusterMemberContext",
            "server.cluster.ElectionContext",
            "server.cluster.MemberEndpoints",
            "server.cluster.ReplicatedLogContext",
            "server.door.Caller",
            "server.door.DoorHost",
            "server.door.HttpsSide",
            "server.door.ListenerSettings",
            "server.door.TlsEndpoint",
            "server.journal.SyncLevel");

    @ParameterizedTest
    @ValueSource(strings = {"engine", "server"})
    void shouldUseOnlyEarlierPackages(final String module) throws IOException {
        final String root = "io.stowage." + module;
        final List<String> order = documentedOrder(module, root);
        final JavaClasses classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(root);

        assertThat(classes.stream().map(JavaClass::getPackageName).distinct())
                .containsExactlyInAnyOrderElementsOf(order);
        assertThat(classes.getPackage(root).getClasses())
                .filteredOn(type -> !type.getSimpleName().equals("package-info"))
                .allMatch(PackageOrderTest::isReleased);
        assertThat(classes.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> !isReleased(use.getTargetClass()))
                        .filter(use -> order.indexOf(use.getTargetClass().getPackageName())
                                > order.indexOf(use.getOriginClass().getPackageName()))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    private static List<String> documentedOrder(final String module, final String root) throws IOException {
        final Stream<String> subpackages = Files.readAllLines(Path.of("../docs/internals/architecture.md")).stream()
                .dropWhile(line -> !line.startsWith("| Package of the " + module))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row ->
                        QUOTED.matcher(row.substring(0, row.indexOf('|', 1))).results())
                .map(name -> root + '.' + name.group(1));
        return Stream.concat(subpackages, Stream.of(root)).toList();
    }

    private static boolean isReleased(final JavaClass type) {
        return RELEASED.contains(type.getBaseComponentType().getName().replaceAll("^io\\.stowage\\.|\\$.*", ""));
    }
}
