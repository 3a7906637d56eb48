package io.stowage.client.keeper;

import static io.stowage.client.keeper.JobStatus.Type.CONVERSION;
import static io.stowage.client.keeper.JobStatus.Type.REPAIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what an application learns when it asks why an extent is waiting. */
class JobStatusTest extends StoreFixture {
    @Test
    void shouldShowEachStateOfAMove() {
        final Disk drained = writeOne(TWO).getFirst();
        assertThat(store.keeper.jobs(1)).isEmpty();
        assertThat(store.keeper.jobs(99)).isEmpty();

        beginDrain(drained.chunk);

        assertThat(statesUntilDone(store))
                .containsSubsequence(JobState.REQUESTED, JobState.COPYING, JobState.VERIFYING);
    }

    @Test
    void shouldNameTheServersRefusalOfARepair() {
        lose(writeOne(THREE).getFirst());
        store.runFor(5_000);

        assertThat(store.keeper.jobs(1)).singleElement().satisfies(job -> {
            assertThat(job.type()).isEqualTo(REPAIR);
            assertThat(job.state()).isEqualTo(JobState.REQUESTED);
            assertThat(job.reason()).startsWith("the server answers NO_DOMAIN");
        });
    }

    @Test
    void shouldNameTheChunkThatAStaleSegmentWaitsFor() throws IOException {
        final Disk down = writeOne(THREE).getFirst();
        down.isUp = false;
        store.runFor(20_000);

        markStale(down);
        store.runFor(1_000);

        assertThat(store.keeper.jobs(1))
                .containsExactly(new JobStatus(
                        REPAIR,
                        JobState.WAITING,
                        "the stale segment waits for chunk " + down.chunk + ", which is down or in maintenance"));
    }

    @Test
    void shouldNameTheGuardsRule() throws IOException {
        final List<Disk> replicas = writeOne(THREE);
        replicas.forEach(disk -> disks.unlisted.add(disk.chunk));

        markStale(replicas.getFirst());

        await(store, new JobStatus(REPAIR, JobState.RESERVED, "a disk must be listed first"));
    }

    @Test
    void shouldNameTheFailureDuringABackoff() throws IOException {
        final Disk broken = writeOne(THREE).getFirst();
        broken.refusesWrites = true;

        markStale(broken);

        await(store, new JobStatus(REPAIR, JobState.BACKING_OFF, "the copy to chunk " + broken.chunk + " has failed"));
    }

    @Test
    void shouldShowACopyThatHangsAsAbandoned() throws IOException {
        final Disk hung = writeOne(THREE).getFirst();
        disks.hung.add(hung.chunk);

        markStale(hung);

        await(
                store,
                new JobStatus(
                        REPAIR,
                        JobState.ABANDONED,
                        "the copy to chunk " + hung.chunk + " cannot succeed, but has not returned"));
    }

    @Test
    void shouldShowEachStateOfAConversion() {
        try (PolicyCluster cluster = new PolicyCluster(1)) {
            cluster.addNodes(4, 200, 50);
            final List<Long> ids = cluster.fill(1, ExtentPolicy.of(PolicyCluster.FAST));

            cluster.setPolicy(ids, ExtentPolicy.of(PolicyCluster.CODED));

            assertThat(statesUntilDone(cluster.store))
                    .containsSubsequence(JobState.WAITING, JobState.REQUESTED, JobState.COPYING, JobState.VERIFYING);
        }
    }

    @Test
    void shouldNameTheServersRefusalOfAConversionBetweenItsAttempts() {
        try (PolicyCluster cluster = new PolicyCluster(1)) {
            cluster.addNodes(3, 200, 50);
            final List<Long> ids = cluster.fill(1, ExtentPolicy.of(PolicyCluster.FAST));

            cluster.setPolicy(ids, ExtentPolicy.of(ExtentKind.erasureCode(Store.THICK, Store.MIB, 4, 2)));

            cluster.store.await(
                    "it is refused",
                    () -> cluster.store.keeper.jobs(1).stream()
                            .anyMatch(job -> job.type() == CONVERSION
                                    && job.state() == JobState.BACKING_OFF
                                    && job.reason().startsWith("the server answers NO_DOMAIN")));
        }
    }

    private static void await(final Store store, final JobStatus status) {
        store.await(status.toString(), () -> store.keeper.jobs(1).equals(List.of(status)));
    }

    private static List<JobState> statesUntilDone(final Store store) {
        final List<JobState> seen = new ArrayList<>();
        store.await("it is done", () -> {
            final List<JobStatus> jobs = store.keeper.jobs(1);
            jobs.forEach(job -> seen.add(job.state()));
            return jobs.isEmpty() && !seen.isEmpty();
        });
        return seen;
    }
}
