package io.stowage.console;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_OK;

import io.stowage.client.StowageException;
import io.stowage.common.explain.LastRefusals;
import io.stowage.common.text.ToolException;
import io.stowage.planner.WhatIf;
import io.stowage.server.admin.HostView;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.host.HostContext;
import io.stowage.server.http.Answer;
import io.stowage.server.http.Request;
import io.stowage.server.http.Route;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console's expensive queries, which take seconds and need their own engine: what-if plans, the search for
 * refusals, and the explanation of a refusal. They share one route, and therefore one thread.
 */
final class AnalysisQueries {
    private static final int MAX_WORDS_LENGTH = 200;

    private final HostView view;
    private final HostContext<?> host;
    private @Nullable LastRefusals refusals;

    AnalysisQueries(final HostView view, final HostContext<?> host) {
        this.view = view;
        this.host = host;
    }

    Route route() {
        return SameOrigin.only(Route.costly(this::answer));
    }

    private Answer answer(final Request request) {
        try {
            return ConsoleResponses.json(
                    HTTP_OK,
                    switch (request.parameter("ask")) {
                        case "plan" -> plan(request);
                        case "refusals" -> search();
                        case "explain" -> explain(request.parameter("position"));
                        default -> throw new ToolException("ask for plan, refusals or explain");
                    });
        } catch (final ToolException | StowageException | IllegalArgumentException e) {
            return ConsoleResponses.error(HTTP_BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private Object plan(final Request request) {
        final String obstacle = view.obstacle();
        if (host instanceof ClusterMemberContext && !obstacle.isEmpty()) {
            throw new ToolException("this member's state may be old: it waits for " + obstacle);
        }
        final WhatIf whatIf = WhatIf.of(
                words(request, "add"), words(request, "drain"), words(request, "lose"), words(request, "grow"));
        final String redundancy = words(request, "redundancy");
        return view.another().read(state -> whatIf.evaluate(state, redundancy));
    }

    private static String words(final Request request, final String name) {
        final String words = request.parameter(name);
        if (words.length() > MAX_WORDS_LENGTH) {
            throw new ToolException("what to " + name + " has more than " + MAX_WORDS_LENGTH
                    + " characters; use 'stowage plan' instead");
        }
        return words;
    }

    private Object search() {
        refusals = LastRefusals.of(host.directory(), host.limits());
        return refusals.json();
    }

    /**
     * Explains the refused space reservation at a log position. Only positions from the last search are accepted, so
     * that a client cannot choose how much of the journal is replayed.
     */
    private Object explain(final String position) {
        final Object explained =
                refusals == null || !position.matches("\\d{1,18}") ? null : refusals.explain(Long.parseLong(position));
        if (explained == null) {
            throw new ToolException("that is no longer among the latest refusals; search again");
        }
        return explained;
    }
}
