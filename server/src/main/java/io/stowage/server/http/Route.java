package io.stowage.server.http;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What answers at one path.
 *
 * @param atOnce     runs on the thread of the port, and must never wait. Null: the page has to be made.
 * @param page       runs on a thread of its own, for one request after the other.
 * @param maxWaiting requests for the page, with the one that it is being made for.
 */
public record Route(
        Function<Request, ? extends @Nullable Answer> atOnce, Function<Request, Answer> page, int maxWaiting) {
    /** Answers at once, on the thread of the port: it must never wait. */
    public static Route quick(final Function<Request, Answer> page) {
        return new Route(page, page, 0);
    }

    /** Answers on a thread of its own, one request after the other, so that only one such page is being made at a time. */
    public static Route slow(final Function<Request, Answer> page) {
        return new Route(request -> null, page, HttpPort.MAX_WAITING);
    }

    /** A slow one for which nobody queues: while it is being made, others get 503. */
    public static Route costly(final Function<Request, Answer> page) {
        return new Route(request -> null, page, 1);
    }

    /** The same, unless there is an answer at once: a refusal, or a page that was kept. What was added last is asked first. */
    public Route unless(final Function<Request, @Nullable Answer> first) {
        return new Route(
                request -> {
                    final Answer answer = first.apply(request);
                    return answer == null ? atOnce.apply(request) : answer;
                },
                page,
                maxWaiting);
    }

    /** The same with a further header on all its answers. */
    public Route with(final String name, final String value) {
        return new Route(
                request -> {
                    final Answer answer = atOnce.apply(request);
                    return answer == null ? null : answer.with(name, value);
                },
                request -> page.apply(request).with(name, value),
                maxWaiting);
    }
}
