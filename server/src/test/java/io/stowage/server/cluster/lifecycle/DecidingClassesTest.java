package io.stowage.server.cluster.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Keeps clocks, sleeps, files and sockets out of the classes that the simulation of members runs. */
class DecidingClassesTest {
    private static final String DECIDING =
            ".*\\.(cluster\\.lifecycle\\.\\w+|JoinRules|PeerState|PeerView|RetentionRule|LeadershipTransfer)(\\$.*)?";

    /** They only compute, except for the methods that {@link #IMPURE_METHODS} names. */
    private static final String PURE_CLASSES = DECIDING
            + "|.*\\.(ClusterIdentity|LogState|LogFillsDiskException|ServerException|StorageStatus|MemberStatus)(\\$.*)?"
            + "|io\\.aeron\\.cluster\\.ElectionState|org\\.agrona\\.LangUtil|org\\.(slf4j|jspecify)\\..*"
            + "|java\\.(lang|util|util\\.function|util\\.stream|util\\.concurrent\\.atomic)\\.(?!System|Thread|Timer|Date|.*Random)[\\w$]+"
            + "|java\\.util\\.concurrent\\.(TimeUnit|CompletableFuture|Future)(\\$.*)?";

    private static final String IMPURE_METHODS = ".*(\\.(sleep|wait|timedWait|\\w+Async|orTimeout)|Future\\.(get|join)"
            + "|ClusterIdentity\\.(read|write|restored)|StorageStatus\\.onBackup)\\(.*";

    @Test
    void shouldUseNothingThatBlocksOrDependsOnTheMachine() {
        final List<JavaClass> deciding = new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("io.stowage.server.cluster")
                        .stream()
                        .filter(type -> type.getName().matches(DECIDING))
                        .toList();

        assertThat(deciding).anyMatch(type -> type.isEquivalentTo(MemberLifecycle.class));
        assertThat(deciding.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(use -> !use.getTargetOwner()
                                        .getBaseComponentType()
                                        .getName()
                                        .matches(PURE_CLASSES)
                                || use.getTarget().getFullName().matches(IMPURE_METHODS))
                        .map(use -> use.getDescription()))
                .isEmpty();
    }
}
