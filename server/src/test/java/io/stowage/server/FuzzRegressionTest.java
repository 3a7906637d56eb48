package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FuzzCorpus;
import io.stowage.faults.FuzzMutations;
import io.stowage.server.cluster.join.CheckedConsensusFilter.Outcome;
import io.stowage.server.datagram.FuzzedDatagrams;
import io.stowage.server.driver.FuzzedFrames;
import io.stowage.server.encryption.FuzzedEnvelopes;
import io.stowage.server.relay.FuzzedBatches;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the fuzz targets on their corpus (golden files, valid frames and earlier findings), and on a fixed number of
 * seeded mutations of it. {@code .ci/faults fuzz} runs the fuzzer itself.
 */
@Timeout(300)
@Tag("slow")
class FuzzRegressionTest {
    private static final int MUTATIONS = FuzzMutations.COUNT;
    private static final int FILE_MUTATIONS = MUTATIONS / 10;

    @Test
    void shouldSurviveArbitraryCommands() throws IOException {
        FuzzMutations.run(FuzzCorpus.of(FuzzedCommands.class), MUTATIONS, FuzzedCommands::fuzzerTestOneInput);
    }

    @Test
    void shouldAcceptNoUnauthenticatedDatagram() throws IOException {
        FuzzMutations.run(FuzzCorpus.of(FuzzedDatagrams.class), MUTATIONS, FuzzedDatagrams::fuzzerTestOneInput);
    }

    @Test
    void shouldAcceptNoAlteredEnvelope() throws IOException {
        FuzzMutations.run(FuzzCorpus.of(FuzzedEnvelopes.class), FILE_MUTATIONS, FuzzedEnvelopes::fuzzerTestOneInput);
    }

    @Test
    void shouldReachEveryRuleOfTheConsensusPortWithFrames() throws IOException {
        final List<byte[]> corpus = FuzzCorpus.of(FuzzedFrames.class);
        try {
            corpus.forEach(FuzzedFrames::fuzzerTestOneInput);
            assertThat(FuzzedFrames.outcomes()).containsExactlyInAnyOrder(Outcome.values());

            FuzzMutations.run(corpus, FILE_MUTATIONS, FuzzedFrames::fuzzerTestOneInput);
        } finally {
            FuzzedFrames.fuzzerTearDown();
        }
    }

    @Test
    void shouldUnpackOrDropAnyBatch() throws IOException {
        FuzzMutations.run(FuzzCorpus.of(FuzzedBatches.class), MUTATIONS, FuzzedBatches::fuzzerTestOneInput);
    }

    @Test
    void shouldRecoverOrRefuseAnyJournal() throws IOException {
        FuzzMutations.run(FuzzCorpus.of(FuzzedJournal.class), FILE_MUTATIONS, FuzzedJournal::fuzzerTestOneInput);
    }

    @Test
    void shouldLoadOrRefuseAnySnapshot() throws IOException {
        FuzzMutations.run(FuzzCorpus.of(FuzzedSnapshot.class), FILE_MUTATIONS, FuzzedSnapshot::fuzzerTestOneInput);
    }
}
