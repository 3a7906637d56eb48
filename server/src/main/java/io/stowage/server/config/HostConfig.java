package io.stowage.server.config;

import io.stowage.engine.state.Limits;
import io.stowage.server.lifecycle.ServerException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The value of each configuration {@link Key} for one server, with defaults for unset keys. One thread may change it
 * until {@link #conclude} freezes it, and any thread may read it afterwards. Reading a single value does not allocate.
 */
public final class HostConfig {
    private final Map<Key, Object> values = new EnumMap<>(Key.class);
    private boolean isConcluded;

    /** Returns a modifiable copy, even if this configuration has been frozen. */
    public HostConfig copy() {
        final HostConfig copy = new HostConfig();
        copy.values.putAll(values);
        return copy;
    }

    /** Sets a count, a size in bytes, or a time in nanoseconds. */
    public HostConfig set(final Key key, final long value) {
        return put(key, value);
    }

    public HostConfig set(final Key key, final boolean value) {
        return put(key, value);
    }

    public HostConfig set(final Key key, final String value) {
        return put(key, value);
    }

    public HostConfig set(final Key key, final Enum<?> value) {
        return put(key, value);
    }

    /** Returns whether the key was set explicitly, even if to its default. */
    public boolean isSet(final Key key) {
        return values.containsKey(key);
    }

    /** Returns a count, a size in bytes, or a duration in nanoseconds. */
    public long number(final Key key) {
        return (Long) value(key);
    }

    /** Returns a count or size that is declared to fit into an {@code int}. */
    public int smallNumber(final Key key) {
        return Math.toIntExact(number(key));
    }

    public long millis(final Key key) {
        return TimeUnit.NANOSECONDS.toMillis(number(key));
    }

    public boolean isTrue(final Key key) {
        return (Boolean) value(key);
    }

    public String text(final Key key) {
        return (String) value(key);
    }

    public <E extends Enum<E>> E choice(final Key key, final Class<E> type) {
        return type.cast(value(key));
    }

    /**
     * Returns the engine limits from the {@code limits.*} keys.
     *
     * @throws IllegalArgumentException if they are invalid.
     */
    public Limits limits() {
        return new Limits(
                smallNumber(Key.LIMIT_NODES),
                smallNumber(Key.LIMIT_DOMAINS),
                smallNumber(Key.LIMIT_POOLS),
                smallNumber(Key.LIMIT_CHUNKS),
                smallNumber(Key.LIMIT_EXTENT_MANAGERS),
                smallNumber(Key.LIMIT_SPACE_ROWS),
                smallNumber(Key.LIMIT_STAGED_ROWS),
                smallNumber(Key.LIMIT_RESERVATION_ROWS));
    }

    public HostConfig limits(final Limits limits) {
        return set(Key.LIMIT_NODES, limits.nodes())
                .set(Key.LIMIT_DOMAINS, limits.domains())
                .set(Key.LIMIT_POOLS, limits.pools())
                .set(Key.LIMIT_CHUNKS, limits.chunks())
                .set(Key.LIMIT_EXTENT_MANAGERS, limits.extentManagers())
                .set(Key.LIMIT_SPACE_ROWS, limits.spaceRows())
                .set(Key.LIMIT_STAGED_ROWS, limits.stagedRows())
                .set(Key.LIMIT_RESERVATION_ROWS, limits.reservationRows());
    }

    /**
     * Validates the values and prevents further changes.
     *
     * @throws ServerException if a number is outside the range of its key.
     */
    public void conclude() {
        requireNotConcluded();
        isConcluded = true;
        values.forEach((key, value) -> {
            if (value instanceof Long number) {
                key.range().check(number);
            }
        });
    }

    /** Throws {@link IllegalStateException} if a launch has already frozen this configuration. */
    public void requireNotConcluded() {
        if (isConcluded) {
            throw new IllegalStateException("the context was already used: create one for each launch");
        }
    }

    private Object value(final Key key) {
        return Objects.requireNonNullElse(values.get(key), key.defaultValue());
    }

    private HostConfig put(final Key key, final Object value) {
        requireNotConcluded();
        if (value.getClass() != key.defaultValue().getClass()) {
            throw new IllegalArgumentException(
                    key.path() + " takes a value like " + key.defaultValue() + ", not " + value);
        }
        values.put(key, value);
        return this;
    }

    @Override
    public String toString() {
        return Key.ofHosts().stream().map(key -> key.path() + '=' + value(key)).collect(Collectors.joining(", "));
    }
}
