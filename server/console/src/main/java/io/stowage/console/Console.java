package io.stowage.console;

import io.stowage.server.admin.AdminSettings;
import io.stowage.server.admin.HostView;
import io.stowage.server.host.HostContext;
import io.stowage.server.http.Route;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Defines the web console's HTTP routes, all of which are read-only. */
public final class Console {
    private Console() {}

    /** Returns the admin listener's settings with the console's routes added, or null if {@code admin} is null. */
    public static @Nullable AdminSettings on(final @Nullable AdminSettings admin, final HostContext<?> host) {
        return admin == null ? null : admin.withPages(view -> routes(view, host, admin.version()));
    }

    private static Map<String, Route> routes(final HostView view, final HostContext<?> host, final String version) {
        final Map<String, Route> routes = new HashMap<>();
        final OverviewCache overviews = new OverviewCache(new OverviewBuilder(view, host, version));
        routes.put("/", overviews.route(Overview.Scope.SUMMARY, Overview::html));
        routes.put("/console/overview.json", overviews.route(Overview.Scope.MAP, Overview::pageData));
        routes.put("/console/health.json", overviews.route(Overview.Scope.SUMMARY, Overview::health));
        routes.put("/console/status.json", overviews.route(Overview.Scope.SUMMARY, Overview::status));
        routes.put("/console/question", new AnalysisQueries(view, host).route());
        routes.putAll(new PageFiles().routes());
        return routes;
    }
}
