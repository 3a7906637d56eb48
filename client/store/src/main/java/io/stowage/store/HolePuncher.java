package io.stowage.store;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Frees ranges in the middle of a file with Linux's {@code fallocate}, for which Java has no call. Elsewhere, it frees nothing. */
final class HolePuncher implements AutoCloseable {
    private static final int O_WRONLY = 0x1;
    private static final int O_CLOEXEC = 0x80000;
    private static final int FALLOC_FL_KEEP_SIZE = 0x1;
    private static final int FALLOC_FL_PUNCH_HOLE = 0x2;

    private record Libc(MethodHandle open, MethodHandle fallocate, MethodHandle close) {}

    private static final @Nullable Libc LIBC = link();

    /** Negative if the file is not open. */
    private final int descriptor;

    HolePuncher(final Path file) {
        if (LIBC == null || !file.getFileSystem().equals(FileSystems.getDefault())) {
            descriptor = -1;
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            descriptor =
                    call(LIBC.open, arena.allocateFrom(file.toAbsolutePath().toString()), O_WRONLY | O_CLOEXEC);
        }
    }

    /** Returns whether the range has been freed. */
    boolean punch(final long from, final long to) {
        return LIBC != null
                && descriptor >= 0
                && call(LIBC.fallocate, descriptor, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, from, to - from) == 0;
    }

    @Override
    public void close() {
        if (LIBC != null && descriptor >= 0) {
            final var _ = call(LIBC.close, descriptor);
        }
    }

    private static @Nullable Libc link() {
        if (!"Linux".equals(System.getProperty("os.name")) || ADDRESS.byteSize() != Long.BYTES) {
            return null;
        }
        try {
            return new Libc(
                    link("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2)),
                    link("fallocate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG)),
                    link("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT)));
        } catch (final IllegalCallerException | UnsupportedOperationException _) {
            // The JVM forbids native calls, or has none.
            return null;
        }
    }

    @SuppressWarnings("restricted") // Native calls are the purpose of this class.
    private static MethodHandle link(final String name, final FunctionDescriptor type, final Linker.Option... options) {
        final Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }

    private static int call(final MethodHandle function, final Object... arguments) {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (final RuntimeException | Error failure) {
            throw failure;
        } catch (final Throwable impossible) {
            throw new AssertionError(impossible);
        }
    }
}
