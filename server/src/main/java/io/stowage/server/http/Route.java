package io.stowage.server.http;

import java.util.function.Function;

/** What answers at one path. */
public record Route(Function<Request, Answer> page, boolean isSlow) {
    /** Answers at once, on the thread of the port: it must never wait. */
    public static Route quick(final Function<Request, Answer> page) {
        return new Route(page, false);
    }

    /** Answers on a thread of its own, one request after the other, so that only one such page is being made at a time. */
    public static Route slow(final Function<Request, Answer> page) {
        return new Route(page, true);
    }
}
