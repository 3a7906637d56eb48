package io.stowage.console;

import io.stowage.common.text.Json;
import io.stowage.server.http.Answer;

/** Creates all HTTP responses of the console, so that each has the security headers. */
final class ConsoleResponses {
    /**
     * The Content-Security-Policy. It forbids cross-origin resources, inline scripts and styles, framing, and creating
     * HTML from strings except through lit-html.
     */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; connect-src 'self'; "
                    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types lit-html";

    private ConsoleResponses() {}

    static Answer of(final int code, final String type, final String text) {
        return Answer.compressed(code, type + "; charset=utf-8", text)
                .with("Content-Security-Policy", POLICY)
                .with("X-Content-Type-Options", "nosniff")
                .with("Cross-Origin-Resource-Policy", "same-origin")
                .with("Referrer-Policy", "no-referrer")
                .with("Cache-Control", "no-store");
    }

    static Answer json(final int code, final Object value) {
        return of(code, "application/json", Json.page(value) + '\n');
    }

    static Answer error(final int code, final String message) {
        return json(code, Json.object("error", message));
    }
}
