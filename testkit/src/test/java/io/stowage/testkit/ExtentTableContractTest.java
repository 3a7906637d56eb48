package io.stowage.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.ExtentPolicy;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtentTableContractTest extends ExtentTableContract<SampleTable> {
    private Mistake mistake = Mistake.NONE;

    @Override
    protected SampleTable open(final Path directory) throws IOException {
        return new SampleTable(directory, mistake, ExtentPolicy.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "SAVE_NOT_FLUSHED, DURABLE_SAVE",
        "BATCH_ONLY_IN_MEMORY, TABLE_CONTENT",
        "PARTIAL_BATCH_REPORTED_AS_FAILED, ATOMIC_SAVE",
        "RENAME_NOT_FLUSHED, DURABLE_SAVE",
        "STALE_MARK_NOT_STORED, TABLE_CONTENT",
        "UNCERTAIN_SAVE_REPORTED_AS_FAILED, ATOMIC_SAVE",
        "IDENTITY_NOT_FLUSHED, TABLE_IDENTITY",
        "ABSENT_MEANS_DELETED, DELETION_RECORD",
        "DELETION_FORGOTTEN, DELETION_RECORD"
    })
    @SuppressWarnings("JUnitMethodInvoked") // The contract's tests are the code under test.
    void shouldNameTheRuleAndTheSeed(final Mistake planted, final Rule rule) {
        mistake = planted;

        assertThatThrownBy(() -> {
                    returnsWhatWasSaved();
                    survivesPowerCuts();
                    survivesIoErrors();
                    keepsItsIdentityIfItHasOne();
                })
                .hasMessageStartingWith("Rule " + rule)
                .hasMessageEndingWith("-Dtests.stowage.seed=" + Seeds.first());
    }
}
