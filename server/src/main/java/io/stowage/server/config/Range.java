package io.stowage.server.config;

import io.aeron.logbuffer.LogBufferDescriptor;
import io.stowage.server.lifecycle.ServerException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/** The valid values of a numeric setting, regardless of other settings. */
@FunctionalInterface
interface Range {
    Range ANY = value -> {};

    /** Throws a {@link ServerException} if the value is out of range. */
    void check(long value);

    /** Returns a range defined by a predicate. Its error message is the given text followed by the value. */
    static Range of(final LongPredicate isInside, final String message) {
        return value -> {
            if (!isInside.test(value)) {
                throw new ServerException(message + ": " + value);
            }
        };
    }

    static Range positive(final String name) {
        return of(value -> value > 0, name + " must be positive");
    }

    static Range termLength(final String name) {
        return of(
                value -> Long.bitCount(value) == 1
                        && value >= LogBufferDescriptor.TERM_MIN_LENGTH
                        && value <= LogBufferDescriptor.TERM_MAX_LENGTH,
                name + " must be a power of two from 64 KiB to 1 GiB");
    }

    /** Returns a range that converts nanoseconds to whole milliseconds before applying this one. */
    default Range inMillis() {
        return ns -> check(TimeUnit.NANOSECONDS.toMillis(ns));
    }
}
