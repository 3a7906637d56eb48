package io.stowage.client.internal.bridge;

import java.lang.reflect.Constructor;

/**
 * Loads a bridge: a package-private class of an API package that implements an internal interface. Java has no access
 * level between a package and everyone, so internal packages reach the API's hidden members through bridges.
 */
@SuppressWarnings("doclint:missing")
public final class Bridges {
    private Bridges() {}

    public static <T> T load(final Class<T> type, final String className) {
        try {
            final Constructor<? extends T> constructor =
                    Class.forName(className).asSubclass(type).getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (final ReflectiveOperationException impossible) {
            throw new IllegalStateException("the SDK's jar is incomplete", impossible);
        }
    }
}
