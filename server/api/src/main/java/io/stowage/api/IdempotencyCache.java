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
final class IdempotencyCache {
    private final HttpsLimits limits;
    private final LongSupplier clockNs;
    private final LinkedHashMap<UUID, CachedResponse> answers = new LinkedHashMap<>();
    private long bytes;

    private record CachedResponse(UUID line, ApiResponse answer, long atNs) {}

    IdempotencyCache(final HttpsLimits limits, final LongSupplier clockNs) {
        this.limits = limits;
        this.clockNs = clockNs;
    }

    /**
     * Returns the cached response, or null if there is none.
     *
     * @param key the digest of the idempotency key.
     * @param line the digest of the request.
     * @throws Refused if the key is cached with a different request.
     */
    synchronized @Nullable ApiResponse find(final UUID key, final UUID line) {
        trim();
        final CachedResponse cached = answers.get(key);
        if (cached != null && !cached.line().equals(line)) {
            throw Refused.malformed(
                    HttpResponseStatus.UNPROCESSABLE_ENTITY,
                    "this Idempotency-Key came with another request before; give each request a new one");
        }
        return cached == null ? null : cached.answer();
    }

    /**
     * Caches a response under the idempotency key's digest, which must not be cached yet. {@code line} is the request's
     * digest.
     */
    synchronized void put(final UUID key, final UUID line, final ApiResponse answer) {
        answers.put(key, new CachedResponse(line, answer, clockNs.getAsLong()));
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
