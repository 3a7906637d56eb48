package io.stowage.server.cluster.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

class TermLoggerTest {
    private final ArrayDeque<SubstituteLoggingEvent> events = new ArrayDeque<>();
    private long currentTerm = -1;
    private final TermLogger logger = new TermLogger(new SubstituteLogger("test", events, false), 0, () -> currentTerm);

    @Test
    void shouldLogOnlyWhatStillHoldsAfterAReplay() {
        logger.onTerm(1, 0, 0);
        logger.onFeatureLevel(4);
        assertThat(lines()).isEmpty();
        currentTerm = 1;
        logger.onFeatureLevel(5);
        assertThat(lines()).isEmpty();

        logger.onTerm(2, 1, 640);

        assertThat(lines())
                .containsExactly(
                        "member 0: member 2 leads, in term 1 from position 640 of the replicated log",
                        "member 0: feature level 5 is in effect");
    }

    @Test
    void shouldLogOnceInTheTermOfASnapshot() {
        currentTerm = 3;
        logger.onSnapshot(3);
        logger.onFeatureLevel(5);
        for (int poll = 0; poll < 2; poll++) {
            assertThat(lines()).containsExactly("member 0: feature level 5 is in effect");
        }
    }

    private List<String> lines() {
        logger.poll();
        return events.stream()
                .filter(event -> event.getLevel() != Level.DEBUG)
                .map(event -> MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray()))
                .toList();
    }
}
