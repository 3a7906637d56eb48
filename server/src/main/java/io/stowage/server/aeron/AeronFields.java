package io.stowage.server.aeron;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;

/** Accesses fields of Aeron that have no accessor. No member starts if another Aeron version renames one. */
final class AeronFields {
    private AeronFields() {}

    /** Follows a path of fields, and returns the value of the last. */
    static Object get(final Object owner, final String... path) {
        try {
            Object value = owner;
            for (final String name : path) {
                value = field(value.getClass(), name).get(value);
            }
            return value;
        } catch (final ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    static void set(final Object owner, final String name, final Object value) {
        try {
            field(owner.getClass(), name).set(owner, value);
        } catch (final ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    static VarHandle handle(final String className, final String name) {
        try {
            return handle(Class.forName(className), name);
        } catch (final ClassNotFoundException e) {
            throw unsupported(e);
        }
    }

    static VarHandle handle(final Class<?> owner, final String name) {
        try {
            final Field field = field(owner, name);
            return MethodHandles.privateLookupIn(field.getDeclaringClass(), MethodHandles.lookup())
                    .unreflectVarHandle(field);
        } catch (final ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    /** Returns a private method, bound to its owner. */
    static MethodHandle method(final Object owner, final String name, final MethodType type) {
        try {
            return MethodHandles.privateLookupIn(owner.getClass(), MethodHandles.lookup())
                    .bind(owner, name, type);
        } catch (final ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private static Field field(final Class<?> owner, final String name) throws NoSuchFieldException {
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (final Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(name);
    }

    private static LinkageError unsupported(final ReflectiveOperationException cause) {
        return new LinkageError("this version of Aeron is not supported", cause);
    }
}
