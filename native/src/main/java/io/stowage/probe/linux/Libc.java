package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.Optional;

/**
 * Creates downcall handles for libc functions. Every handle captures {@code errno}, and therefore takes a
 * {@link CallState#allocate call state} as its first argument.
 *
 * <p>Creating a handle succeeds on every platform, so that static initialisers never fail. If the function is
 * unavailable, invoking the handle throws {@link UnsupportedSystemException}.
 */
final class Libc {
    private static final MethodHandle REFUSAL = refusalConstructor();

    private Libc() {}

    /**
     * Creates a handle for a libc function.
     *
     * @param descriptor the C signature, without the call state
     * @param options further options, such as {@link Linker.Option#firstVariadicArg} for variadic functions
     * @return a handle that takes the call state, followed by the function's arguments
     */
    static MethodHandle downcall(
            final String function, final FunctionDescriptor descriptor, final Linker.Option... options) {
        if (!Platform.current().isSupported()) {
            return refusing(descriptor, Platform.unsupportedReason());
        }
        return portableDowncall(function, descriptor, options);
    }

    /** Like {@link #downcall}, for a call that does not depend on the {@link Platform}. */
    static MethodHandle portableDowncall(
            final String function, final FunctionDescriptor descriptor, final Linker.Option... options) {
        try {
            final Linker.Option[] all = Arrays.copyOf(options, options.length + 1);
            all[options.length] = Linker.Option.captureCallState(CallState.ERRNO);
            return link(function, descriptor, all);
        } catch (final UnsupportedOperationException e) {
            return refusing(descriptor, "this JVM cannot call native functions; use one with a native linker");
        } catch (final IllegalCallerException e) {
            return refusing(
                    descriptor, "native calls are forbidden; start java with --enable-native-access=ALL-UNNAMED");
        }
    }

    // Links a libc function, or returns a handle that throws if it is missing. This is a restricted call: a wrong
    // signature would corrupt the JVM. The signatures must match the C headers; KernelHeaderTest checks the structs
    // that they point to.
    @SuppressWarnings("restricted")
    private static MethodHandle link(
            final String function, final FunctionDescriptor descriptor, final Linker.Option... options) {
        final Linker linker = Linker.nativeLinker();
        final Optional<MemorySegment> symbol = linker.defaultLookup().find(function);
        if (symbol.isEmpty()) {
            return refusing(descriptor, "this C library has no " + function + "; use a newer one");
        }
        return linker.downcallHandle(symbol.get(), descriptor, options);
    }

    private static MethodHandle refusing(final FunctionDescriptor descriptor, final String reason) {
        final MethodType type = descriptor.insertArgumentLayouts(0, ADDRESS).toMethodType();
        final MethodHandle refusal = MethodHandles.foldArguments(
                MethodHandles.throwException(type.returnType(), UnsupportedSystemException.class),
                MethodHandles.insertArguments(REFUSAL, 0, reason));
        return MethodHandles.dropArguments(refusal, 0, type.parameterList());
    }

    private static MethodHandle refusalConstructor() {
        try {
            return MethodHandles.lookup()
                    .findConstructor(UnsupportedSystemException.class, MethodType.methodType(void.class, String.class));
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("UnsupportedSystemException has lost its constructor", e);
        }
    }

    /**
     * Returns {@code thrown}, caught around {@code invokeExact}, if it is an {@link IOException}, for the caller to
     * throw. Rethrows unchecked exceptions and errors, and throws {@link IllegalStateException} for anything else.
     */
    static IOException failure(final Throwable thrown) {
        return switch (thrown) {
            case IOException e -> e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            default -> throw new IllegalStateException(thrown);
        };
    }
}
