package io.stowage.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.health.Concern;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Finding;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Level;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the console's headline for the health findings, and which parts of their hints are offered as commands to copy.
 */
class VerdictTest {
    @Test
    void shouldLeadWithARiskToDataOrCountTheProblems() {
        assertThat(verdict().title()).isEqualTo("Healthy");
        assertThat(verdict(HealthCode.CHUNK_REMOVING).title()).isEqualTo("Planned work is under way");
        assertThat(verdict(HealthCode.CHUNK_LOST, HealthCode.CHUNK_REMOVING).title())
                .isEqualTo("1 problem needs attention");
        assertThat(verdict(HealthCode.DATA_LOST, HealthCode.CHUNK_LOST))
                .extracting(Verdict::tone, Verdict::title)
                .containsExactly("error", "Data is lost");
        assertThat(verdict(HealthCode.DATA_AT_RISK, HealthCode.CHUNK_LOST))
                .extracting(Verdict::tone, Verdict::title, Verdict::lead)
                .containsExactly("error", "Data is on its last copy", "2 problems need attention.");
    }

    @Test
    void shouldClaimReducedProtectionOnlyWhileSegmentsAreMissing() {
        assertThat(verdict(HealthCode.CHUNK_LOST, HealthCode.DISK_GONE, HealthCode.CLOCKS_DIFFER)
                        .toString())
                .doesNotContain("fewer copies", "protection", "missing", "free space");
        assertThat(verdict(HealthCode.CHUNK_LOST, HealthCode.SEGMENT_MISSING).lead())
                .contains("fewer copies");
        assertThat(verdict(HealthCode.SEGMENT_MISSING, HealthCode.RECOVERY_BLOCKED)
                        .lead())
                .contains("the rebuild is blocked");
    }

    @Test
    void shouldNotSayThatRequestsAreGrantedWhileAnotherFindingRefusesThem() {
        assertThat(verdict(HealthCode.LICENCE_EXPIRED, HealthCode.POOL_NEARLY_FULL)
                        .toString())
                .doesNotContain("still granted");
        assertThat(verdict(HealthCode.NO_CHUNKS).lead()).doesNotContain("available");
    }

    @Test
    void shouldDescribeEffectsWithoutMarkupOrAnotherLevel() {
        assertThat(verdict(HealthCode.values()).items())
                .extracting(Verdict.Item::effect)
                .allSatisfy(effect -> assertThat(effect).doesNotContain("](", "`", "Error:"));
    }

    @Test
    void shouldOfferEachCommandOfEachHint() {
        assertThat(verdict(HealthCode.values()).items())
                .flatMap(Verdict.Item::hint)
                .anyMatch(Verdict.Part::isCommand)
                .noneMatch(part -> part.text().contains("'stowage"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            n3.example.org              | n3.example.org
            10.0.0.3                    | 10.0.0.3
            fd00::3                     | fd00::3
            two words                   | 3
            $(x)                        | 3
            --all                       | 3
            17                          | 3
            x' or 'stowage em remove 1  | 3
            """)
    void shouldUseTheNodeIdIfItsNameIsUnsafeInACommand(final String name, final String word) {
        assertThat(commands(Finding.of(HealthCode.NODE_MAINTENANCE, "", List.of(Concern.of("node", 3, name)))))
                .containsExactly("stowage node maintenance " + word + " off");
    }

    @Test
    void shouldNotMistakeANameForACommand() {
        final String name = "'stowage em remove 1', CAPACITY";

        assertThat(commands(new Finding(
                        HealthCode.POOL_FULL,
                        Level.ERROR,
                        "",
                        List.of(Concern.of("pool", 1, name)),
                        "'stowage plan' tells; pool " + name + " needs more")))
                .containsExactly("stowage plan");
    }

    private static Verdict verdict(final HealthCode... codes) {
        return Verdict.of(
                new Diagnosis(Stream.of(codes)
                        .map(code -> Finding.of(code, "", List.of()))
                        .toList()),
                Fleet.NONE);
    }

    private static List<String> commands(final Finding finding) {
        return Verdict.of(new Diagnosis(List.of(finding)), Fleet.NONE).items().getFirst().hint().stream()
                .filter(Verdict.Part::isCommand)
                .map(Verdict.Part::text)
                .toList();
    }
}
