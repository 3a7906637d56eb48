package io.stowage.system.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the Python example extent manager, and the event feed that it relies on, against three members with secrets and
 * TLS.
 */
@Tag("slow")
@Timeout(900)
class PythonExtentManagerIT {
    @TempDir
    private Path scratch;

    @Test
    void shouldKeepItsExtentsThroughWrongTablesALossCorrectedRacksADrainAndAFailover() throws IOException {
        Subprocess.assumeInstalled("python3");
        final Path data = scratch.resolve("data");
        try (ExtentManagerTrial trial = new ExtentManagerTrial(scratch)) {
            enactTableMistakes(trial, data);
            final int incarnation = trial.get(Role.OPERATOR, "/v1/ems")
                    .at("/rows/0/incarnation")
                    .intValue();
            final Subprocess example = PythonTableMistakes.example(trial, 1, data, ExtentManagerTrial.EXTENTS);
            trial.start(example);
            final JsonNode start = trial.get(Role.OPERATOR, "/v1/events");
            final String since = "/v1/events?after=" + start.get("position") + "&time=" + start.get("time");
            assertThat(mayStop(trial, 1, "[1,2,3,4,5,6,7,8,9]")).isEqualTo("NO");

            final int first = trial.loseChunk();
            trial.correctRacks();
            assertThat(mayStop(trial, 2, "[3,6,9]")).as("one rack").isEqualTo("YES");
            assertThat(mayStop(trial, 3, "[2,5,8,3,6,9]"))
                    .as("two racks leave no write quorum")
                    .isEqualTo("NO");
            // Restart the example, which continues with its saved table.
            trial.start(example);
            trial.drain();
            final JsonNode oldLeaderEvents = trial.get(Role.OPERATOR, since).get("events");
            final int second = trial.killLeader();

            final JsonNode newLeaderEvents = trial.get(Role.OPERATOR, since).get("events");
            assertThat(newLeaderEvents).startsWith(oldLeaderEvents.valueStream().toArray(JsonNode[]::new));
            assertThat(newLeaderEvents
                            .valueStream()
                            .filter(event ->
                                    event.path("health").stringValue("").equals("LOST"))
                            .map(event -> event.get("chunk").intValue()))
                    .containsExactly(first, second);
            trial.await("nothing stays reserved", () -> {
                final JsonNode em = trial.get(Role.OPERATOR, "/v1/ems").at("/rows/0");
                return em.get("pendingBytes").longValue() == 0
                        && em.get("repositions").intValue() == 0
                        && em.get("incarnation").intValue() == incarnation + 2;
            });
            assertThat(trial.output()).contains("rebuild: ", "spread: ", "drain: ");
        }
        PythonTableMistakes.assertThatReplicasMatchTheTable(data);
    }

    private void enactTableMistakes(final ExtentManagerTrial trial, final Path data) throws IOException {
        try (PythonTableMistakes example = new PythonTableMistakes(trial, scratch, data)) {
            example.givesAReleasedTableAnIdentity();
            example.stopsWhenASecondCopyStarts();
            example.cleansUpAfterACrashDuringAnAllocation();
            example.refusesAnEmptyDirectory();
            example.refusesAnEmptyTable();
            example.refusesAnOldTable();
            example.refusesAnotherManagersTable();
            example.readsAllDataWithTheRightTable();
            example.blocksRemovalAndStopAfterAnOldTableIsAccepted();
            example.releasesTheChunksWhenTheNewestTableReturns();
        }
    }

    private static String mayStop(final ExtentManagerTrial trial, final int owner, final String nodes) {
        final String check = "{'command':'checkStop','owner':" + owner + ",'durationMs':60000,'nodes':" + nodes + "}";
        final List<String> answers = new ArrayList<>();
        trial.await("the extent manager answers the stop check", () -> {
            final JsonNode reply = trial.post(Role.OPERATOR, check);
            answers.add(reply.path("answer").stringValue(""));
            return reply.at("/ems/0/basis").stringValue("").equals("COUNTED");
        });
        return answers.getLast();
    }
}
