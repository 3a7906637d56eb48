package io.stowage.probe;

import java.util.Optional;
import java.util.function.Function;

/** The result of a probe: a value, or the reason why it is unavailable. Immutable. */
public sealed interface Reading<T> {
    /** A successful reading, with its value. */
    record Measured<T>(T value) implements Reading<T> {}

    /**
     * A failed reading.
     *
     * @param reason one human-readable line: the operation, the error and, if known, a remedy
     * @param <T> the type of the missing value
     */
    record Unavailable<T>(String reason) implements Reading<T> {}

    /** Returns a reading with a value. */
    static <T> Reading<T> measured(final T value) {
        return new Measured<>(value);
    }

    /** Returns a reading that is unavailable for the given reason. */
    static <T> Reading<T> unavailable(final String reason) {
        return new Unavailable<>(reason);
    }

    /** Returns the value, or empty if the reading is {@link Unavailable}. */
    default Optional<T> toOptional() {
        return switch (this) {
            case Measured<T>(T value) -> Optional.of(value);
            case Unavailable<T> unavailable -> Optional.empty();
        };
    }

    /** Returns the reason why there is no value, or empty if the reading is {@link Measured}. */
    default Optional<String> whyUnavailable() {
        return switch (this) {
            case Measured<T> measured -> Optional.empty();
            case Unavailable<T>(String reason) -> Optional.of(reason);
        };
    }

    /** Returns the value, or {@code other} if it is unavailable. */
    default T orElse(final T other) {
        return toOptional().orElse(other);
    }

    /** Returns this reading if it has a value, or else {@code other}. */
    default Reading<T> or(final Reading<T> other) {
        return this instanceof Measured ? this : other;
    }

    /** Transforms the value, if there is one. An unavailable reading keeps its reason. */
    default <R> Reading<R> map(final Function<? super T, ? extends R> mapping) {
        return flatMap(value -> measured(mapping.apply(value)));
    }

    /**
     * Transforms the value, if there is one, with a function that may itself fail. An unavailable reading keeps its
     * reason.
     */
    default <R> Reading<R> flatMap(final Function<? super T, Reading<R>> mapping) {
        return switch (this) {
            case Measured<T>(T value) -> mapping.apply(value);
            case Unavailable<T>(String reason) -> unavailable(reason);
        };
    }
}
