package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.LinkedHashMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The answers to one role's commands that took effect, by their idempotency keys. The oldest gives way. Any thread. */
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

    /** Key and line are digests. Null: the key is new, or forgotten. */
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

    /** Of a key that was not found. */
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
