package io.stowage.client.internal.bridge;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads a bridge: a package-private class of an API package that implements an internal interface. Java has no access
 * level between a package and everyone, so internal packages reach the API's hidden members through bridges.
 */
@SuppressWarnings("doclint:missing")
public final class Bridges {
    private static final Map<Class<?>, Object> REGISTERED = new ConcurrentHashMap<>();

    private Bridges() {}

    /** Receives a bridge, which calls this when its class is initialised. */
    public static void register(final Object bridge) {
        REGISTERED.put(bridge.getClass(), bridge);
    }

    public static <T> T load(final Class<T> type, final String className) {
        try {
            return type.cast(Objects.requireNonNull(REGISTERED.get(Class.forName(className))));
        } catch (final ClassNotFoundException impossible) {
            throw new IllegalStateException("the SDK's jar is incomplete", impossible);
        }
    }
}
