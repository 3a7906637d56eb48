package io.stowage.server.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CommitBoundTest {
    private static final Supplier<@Nullable RecordedLog> SILENT = answering(null);
    private static final Supplier<@Nullable RecordedLog> WIPED =
            answering(new RecordedLog(RecordedLog.NO_RECORDING, 0, 0, 0, 0));

    @Test
    void shouldTakeTheLongestLogOfTheFirstMajority() {
        final List<Runnable> queries = new ArrayList<>();
        final CommitBound bound =
                CommitBound.ask(10, List.of(endingAt(30), SILENT, endingAt(20), endingAt(99)), queries::add);

        queries.get(0).run();
        queries.get(1).run();
        assertThat(bound.state()).isEqualTo(CommitBound.State.ASKING);

        queries.get(2).run();
        queries.get(3).run();
        assertThat(bound.state()).isEqualTo(CommitBound.State.CERTAIN);
        assertThat(bound.position()).isEqualTo(30);
    }

    @Test
    void shouldNotCountAMemberThatIsSilentOrHasLostItsLog() {
        final CommitBound bound = CommitBound.ask(10, List.of(SILENT, WIPED), Runnable::run);

        assertThat(bound.state()).isEqualTo(CommitBound.State.UNCERTAIN);
        assertThat(bound.position()).isEqualTo(10);
    }

    @Test
    void shouldAskAgainAfterAFailedQuery() {
        final Iterator<Supplier<@Nullable RecordedLog>> answers =
                List.of(SILENT, endingAt(30)).iterator();

        final CommitBound bound =
                CommitBound.ask(10, List.of(() -> answers.next().get(), SILENT), Runnable::run);

        assertThat(bound.state()).isEqualTo(CommitBound.State.CERTAIN);
        assertThat(bound.position()).isEqualTo(30);
    }

    private static Supplier<@Nullable RecordedLog> endingAt(final long end) {
        return answering(new RecordedLog(0, 0, end, 0, 0));
    }

    private static Supplier<@Nullable RecordedLog> answering(final @Nullable RecordedLog log) {
        return () -> log;
    }
}
