package io.stowage.server.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Runs the simulation of members. {@code -Dtests.seed} repeats one history, with the members' log lines. */
class MemberSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 10_000 : 300;
    private static final long ONLY_SEED = Long.getLong("tests.seed", 0);
    private static final Logger LIFECYCLE_LOG = (Logger) LoggerFactory.getLogger("io.stowage.server.cluster.lifecycle");

    @BeforeAll
    static void silence() {
        LIFECYCLE_LOG.setLevel(ONLY_SEED == 0 ? Level.OFF : Level.INFO);
    }

    @AfterAll
    static void restore() {
        LIFECYCLE_LOG.setLevel(null);
    }

    @Test
    @Tag("sized")
    void shouldKeepItsRulesUnderAllFaults() {
        if (ONLY_SEED != 0) {
            MemberSimulation.run(ONLY_SEED);
            return;
        }
        final Set<String> events = new TreeSet<>();
        final List<String> violations = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                events.addAll(MemberSimulation.run(seed));
            } catch (final World.Violation violation) {
                violations.add("seed " + seed + ": " + violation.getMessage());
            }
        }

        assertThat(violations).isEmpty();
        assertThat(events)
                .contains("wiped", "power cut", "installing", "fetch failed", "fetch abandoned")
                .contains("hand-over", "repair", "log deleted", "log abandoned");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a flapping leader is elected again          | M5 | cluster.lifecycle.Candidacy.isBackingOff      | 0
            the backoff costs the majority              | M5 | cluster.lifecycle.Candidacy.isNeeded          | 0
            a wiped member votes at once                | M1 | cluster.lifecycle.MemberLifecycle.isIntact    | 1
            a follower asks forever for deleted entries | M5 | cluster.lifecycle.ExitChecks.isLeaderAmong    | 0
            a leader hands over to a minority           | M2 | cluster.lifecycle.HandOver.canElect           | 1
            a hand-over coincides with a repair         | M2 | cluster.lifecycle.HandOver.leavingForRepair   | 0
            a repair does not wait for the others       | M2 | cluster.join.JoinRules.mayLeaveForRepair      | 1
            retention keeps no snapshot                 | M3 | cluster.log.RetentionRule.oldestSnapshot      | 1000000
            a request for a snapshot is lost            | M4 | snapshot.StorageStatus.isSnapshotRequested    | 0
            """)
    void shouldFindAPlantedFault(final String fault, final String rule, final String method, final int result)
            throws ReflectiveOperationException {
        final Method run = new PlantedFault(method, result)
                .loadClass(MemberSimulation.class.getName())
                .getMethod("run", long.class);
        final List<String> violations = new ArrayList<>();
        for (long seed = 1; seed <= 100 && violations.stream().noneMatch(each -> each.startsWith(rule)); seed++) {
            try {
                run.invoke(null, seed);
            } catch (final InvocationTargetException thrown) {
                violations.add(String.valueOf(thrown.getTargetException().getMessage()));
            }
        }

        assertThat(violations).as(fault).anyMatch(each -> each.startsWith(rule));
    }
}
