package io.stowage.tools.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.http.Answer;
import io.stowage.server.http.Request;
import io.stowage.server.http.Route;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Many open pages cost no more than one. */
class OverviewsTest {
    private static final Request REQUEST = new Request("GET", "/", "", Map.of());
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Overviews overviews = new Overviews(this::look, () -> this.nowNs);
    private final Route html = overviews.route(Overview::html);
    private final Route json = overviews.route(Overview::json);
    private Runnable meanwhile = () -> {};
    private long nowNs;
    private long costNs;
    private int looks;

    @Test
    void shouldLookOnceForAllWhoAskAndRestLongerWhereThatIsCostly() {
        assertThat(html.atOnce().apply(REQUEST)).isNull();
        for (int i = 0; i < 100; i++, nowNs += SECOND_NS / 10) {
            html.page().apply(REQUEST);
            json.page().apply(REQUEST);
        }
        assertThat(looks).isEqualTo(5);

        costNs = SECOND_NS / 2;
        html.page().apply(REQUEST);
        nowNs += 5 * SECOND_NS;
        assertThat(json.atOnce().apply(REQUEST)).isNotNull();
        nowNs += SECOND_NS;
        assertThat(json.atOnce().apply(REQUEST)).isNull();
    }

    @Test
    void shouldGiveOthersTheLastLookWhileTheNextIsTakenUnlessItIsLongAgo() {
        html.page().apply(REQUEST);

        nowNs += 3 * SECOND_NS;
        meanwhile = () -> assertThat(json.atOnce().apply(REQUEST)).isNotNull();
        html.page().apply(REQUEST);
        nowNs += 60 * SECOND_NS;
        meanwhile = () -> assertThat(json.atOnce().apply(REQUEST)).isNull();
        html.page().apply(REQUEST);

        assertThat(looks).isEqualTo(3);
    }

    private Overview look() {
        looks++;
        meanwhile.run();
        final Answer any = Answer.text(200, "");
        return new Overview(any, any, any, any, nowNs, costNs);
    }
}
