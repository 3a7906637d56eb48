package io.stowage.client.keeper.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.JobStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JobLifecycleTest {
    @ParameterizedTest
    @EnumSource
    void shouldNotCopyWithoutAReservation(final JobStatus.Type type) {
        final JobLifecycle job = new JobLifecycle(type);
        job.transition(JobState.REQUESTED, "queued");

        assertThatThrownBy(() -> job.transition(JobState.COPYING, "early"))
                .hasMessage("a " + type + " cannot change from REQUESTED to COPYING (early)");
        assertThat(job.status()).isEqualTo(new JobStatus(type, JobState.REQUESTED, "queued"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldEndOnlyOnce(final JobStatus.Type type) {
        final JobLifecycle job = new JobLifecycle(type);
        job.transition(JobState.ENDED, "done");

        for (final JobState next : JobState.values()) {
            assertThatThrownBy(() -> job.transition(next, "again")).isInstanceOf(IllegalStateException.class);
        }
    }
}
