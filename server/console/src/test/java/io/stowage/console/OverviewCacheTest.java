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
    private final Route html = overviews.route(Overview.Scope.SUMMARY, Overview::html);
    private final Route json = overviews.route(Overview.Scope.MAP, Overview::pageData);
    private Runnable duringRefresh = () -> {};
    private long nowNs;
    private long costNs;
    private int refreshes;

    @Test
    void shouldShareOneRefreshAndCacheLongerIfItIsSlow() {
        assertThat(html.atOnce().apply(REQUEST)).isNull();
        for (int i = 0; i < 100; i++, nowNs += SECOND_NS / 10) {
            request(json);
            request(html);
        }
        assertThat(refreshes).isEqualTo(5);

        costNs = SECOND_NS / 2;
        request(json);
        nowNs += 5 * SECOND_NS;
        assertThat(json.atOnce().apply(REQUEST)).isNotNull();
        nowNs += SECOND_NS;
        assertThat(json.atOnce().apply(REQUEST)).isNull();
    }

    @Test
    void shouldServeTheCachedOverviewDuringARefreshUnlessTooOld() {
        request(json);

        nowNs += 3 * SECOND_NS;
        duringRefresh = () -> assertThat(json.atOnce().apply(REQUEST)).isNotNull();
        request(json);
        nowNs += 60 * SECOND_NS;
        duringRefresh = () -> assertThat(json.atOnce().apply(REQUEST)).isNull();
        request(json);

        assertThat(refreshes).isEqualTo(3);
    }

    @Test
    void shouldBuildTheMapOnlyOnRequest() {
        request(html);
        assertThat(html.atOnce().apply(REQUEST)).isNotNull();
        assertThat(json.atOnce().apply(REQUEST)).isNull();

        request(json);
        request(html);
        assertThat(refreshes).isEqualTo(2);
    }

    private static void request(final Route route) {
        assertThat(route.page().apply(REQUEST)).isNotNull();
    }

    private Overview refresh(final Overview.Scope scope) {
        refreshes++;
        duringRefresh.run();
        final Answer any = Answer.text(200, "");
        return new Overview(any, scope == Overview.Scope.MAP ? any : null, any, any, nowNs, costNs);
    }
}
