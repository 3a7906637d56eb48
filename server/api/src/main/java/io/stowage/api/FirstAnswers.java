package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.LinkedHashMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the responses to one role's successful commands by idempotency key, so that a retry gets the same response.
 * The oldest entries are evicted first. Thread-safe.
 */
final class FirstAnswers {
    private final HttpsLimits limits;
    private final LongSupplier clockNs;
    private final LinkedHashMap<UUID, First> answers = new LinkedHashMap<>();
    private long bytes;

    private record First(UUID line, Answer answer, long atNs) {}

    FirstAnswers(final HttpsLimits limits, final LongSupplier clockNs) {
        this.limits = limits;
        this.clockNs = clockNs;
    }

    /**
     * Returns the cached response, or null if the key is new or was evicted. Both arguments are digests. Throws
     * {@link Refused} if the key was used with a different request.
     */
    synchronized @Nullable Answer find(final UUID key, final UUID line) {
        trim();
        final First first = answers.get(key);
        if (first != null && !first.line().equals(line)) {
            throw Refused.malformed(
                    HttpResponseStatus.UNPROCESSABLE_ENTITY,
                    "this Idempotency-Key came with another request before; give each request a new one");
        }
        return first == null ? null : first.answer();
    }

    /** Caches a response. The key must not be in the cache yet. */
    synchronized void keep(final UUID key, final UUID line, final Answer answer) {
        answers.put(key, new First(line, answer, clockNs.getAsLong()));
        bytes += answer.body().length;
        trim();
    }

    private void trim() {
        final long nowNs = clockNs.getAsLong();
        while (!answers.isEmpty()
                && (answers.size() > limits.keys()
                        || bytes > limits.keptBytes()
                        || nowNs - answers.firstEntry().getValue().atNs()
                                > limits.keptFor().toNanos())) {
            bytes -= answers.pollFirstEntry().getValue().answer().body().length;
        }
    }
}
