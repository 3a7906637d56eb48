package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which differences between the query replies of two versions are reported. */
class QueryResultsTest {
    private static final String SPACE = "{\"command\":\"space\"}";
    private static final QueryResults RECORDED =
            space("{\"position\":8,\"rows\":[{\"chunk\":1,\"segments\":5,\"thick\":4096}]}");

    @Test
    void shouldAllowMoreFieldsAndALongerLog() {
        assertThat(RECORDED.differencesIn(
                        space(
                                "{\"position\":9,\"rows\":[{\"chunk\":1,\"new\":0,\"segments\":5,\"thick\":4096}],\"level\":2}"),
                        Set.of()))
                .isEmpty();
    }

    @Test
    void shouldReportMissingAndChangedFields() {
        assertThat(RECORDED.differencesIn(space("{\"position\":8,\"rows\":[{\"chunk\":1,\"segments\":4}]}"), Set.of()))
                .containsExactly(SPACE + " rows[0] segments: then 5, now 4", SPACE + " rows[0] thick: then 4096, now ");
        assertThat(RECORDED.differencesIn(space("{\"position\":8,\"rows\":[]}"), Set.of()))
                .singleElement()
                .asString()
                .startsWith(SPACE + " rows: then [{");
    }

    @Test
    void shouldAllowOnlyListedCorrections() {
        final QueryResults corrected = space("{\"position\":8,\"rows\":[{\"chunk\":1,\"segments\":4,\"thick\":4096}]}");

        assertThat(RECORDED.differencesIn(corrected, EnumSet.of(Correction.SEGMENTS_OF_THE_TIER)))
                .isEmpty();
        assertThat(RECORDED.differencesIn(corrected, Set.of())).hasSize(1);
    }

    private static QueryResults space(final String reply) {
        return QueryResults.of(SPACE, reply);
    }
}
