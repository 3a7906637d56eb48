package io.stowage.common.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.MemberCensus;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StaggeredCensusTest {
    private static final Duration FOREVER = Duration.ofDays(1);
    private static final MemberCensus LED = new MemberCensus(List.of(new MemberAnswer(0, "a:1", 0, 1)), Set.of(0));
    private static final MemberCensus ONE_RUNS = new MemberCensus(List.of(), Set.of(0));
    private static final MemberCensus TWO_RUN = new MemberCensus(List.of(), Set.of(1, 2));

    @Test
    void shouldAskOnlyTheFirstMemberIfItFindsALeader() {
        // A member is asked on another thread, but taken from the list on this one.
        final List<Supplier<MemberCensus>> members = new AbstractList<>() {
            @Override
            public Supplier<MemberCensus> get(final int member) {
                assertThat(member).as("the member that is asked").isZero();
                return () -> LED;
            }

            @Override
            public int size() {
                return 3;
            }
        };

        assertThat(StaggeredCensus.take(members, FOREVER)).isSameAs(LED);
    }

    @Test
    void shouldAskTheOthersAtOnceIfTheFirstFailsOrFindsNoLeader() {
        assertThat(StaggeredCensus.take(List.of(failing("a"), failing("b"), () -> LED), FOREVER))
                .isSameAs(LED);
        assertThat(StaggeredCensus.take(List.of(() -> TWO_RUN, () -> LED), FOREVER))
                .isSameAs(LED);
    }

    @Test
    void shouldNotWaitForMembersThatHang() {
        final CompletableFuture<MemberCensus> hung = new CompletableFuture<>();
        try {
            assertThat(StaggeredCensus.take(List.of(hung::join, hung::join, () -> LED), Duration.ofMillis(1)))
                    .isSameAs(LED);
        } finally {
            hung.complete(MemberCensus.NONE);
        }
    }

    @Test
    void shouldTakeTheMostRunningMembersWithoutALeader() {
        assertThat(StaggeredCensus.take(List.of(() -> ONE_RUNS, failing("b"), () -> TWO_RUN), FOREVER))
                .isSameAs(TWO_RUN);
    }

    @Test
    void shouldNameEachFailureIfNoMemberAnswers() {
        assertThatThrownBy(() -> StaggeredCensus.take(List.of(failing("a"), failing("b")), FOREVER))
                .isInstanceOf(NoAnswerException.class)
                .hasMessage("no member answers over TLS. a: refused. b: refused");
    }

    private static Supplier<MemberCensus> failing(final String member) {
        return () -> {
            throw new ToolException(member + ": refused");
        };
    }
}
