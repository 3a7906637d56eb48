package io.stowage.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.server.http.Answer;
import io.stowage.server.http.Request;
import io.stowage.server.http.Route;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks that the console's overview is cached, so that many open pages cost the server no more than one. */
class OverviewCacheTest {
    private static final Request REQUEST = new Request("GET", "/", "", Map.of());
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final OverviewCache overviews = new OverviewCache(this::refresh, () -> this.nowNs);
    private final Route html = overviews.route(Overview::html);
    private final Route json = overviews.route(Overview::json);
    private Runnable duringRefresh = () -> {};
    private long nowNs;
    private long costNs;
    private int refreshes;

    @Test
    void shouldShareOneRefreshAndCacheLongerIfItIsSlow() {
        assertThat(html.atOnce().apply(REQUEST)).isNull();
        for (int i = 0; i < 100; i++, nowNs += SECOND_NS / 10) {
            request(html);
            request(json);
        }
        assertThat(refreshes).isEqualTo(5);

        costNs = SECOND_NS / 2;
        request(html);
        nowNs += 5 * SECOND_NS;
        assertThat(json.atOnce().apply(REQUEST)).isNotNull();
        nowNs += SECOND_NS;
        assertThat(json.atOnce().apply(REQUEST)).isNull();
    }

    @Test
    void shouldServeTheCachedOverviewDuringARefreshUnlessTooOld() {
        request(html);

        nowNs += 3 * SECOND_NS;
        duringRefresh = () -> assertThat(json.atOnce().apply(REQUEST)).isNotNull();
        request(html);
        nowNs += 60 * SECOND_NS;
        duringRefresh = () -> assertThat(json.atOnce().apply(REQUEST)).isNull();
        request(html);

        assertThat(refreshes).isEqualTo(3);
    }

    private static void request(final Route route) {
        assertThat(route.page().apply(REQUEST)).isNotNull();
    }

    private Overview refresh() {
        refreshes++;
        duringRefresh.run();
        final Answer any = Answer.text(200, "");
        return new Overview(any, any, any, any, nowNs, costNs);
    }
}
