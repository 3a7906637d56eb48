package io.stowage.server.journal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.file.Path;
import java.util.Locale;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/** Makes system calls on a file that the JDK does not offer. The constants are from Linux's {@code fcntl.h} and {@code errno.h}. */
final class NativeFile {
    /** The error of a call that this system lacks. */
    static final int ENOSYS = 38;

    private static final int O_RDWR = 2;
    private static final int O_CLOEXEC = 0x80000;
    private static final int EINTR = 4;

    private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO = CALL_STATE.varHandle(PathElement.groupElement("errno"));
    private static final @Nullable MethodHandle OPEN =
            find("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2));
    private static final @Nullable MethodHandle CLOSE = find("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    /** Invokes a handle from {@link #find}, and returns 0 on success. */
    @FunctionalInterface
    interface Call {
        int invoke(MemorySegment callState, int descriptor) throws Throwable;
    }

    private NativeFile() {}

    /**
     * Opens a file for one call, which is repeated if a signal interrupts it.
     *
     * @return 0, or the error number of the call or of closing the file.
     * @throws IOException if the file cannot be opened.
     */
    static int call(final Path file, final Call call) throws IOException {
        if (OPEN == null || CLOSE == null) {
            return ENOSYS;
        }
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment state = arena.allocate(CALL_STATE);
            final int fd = (int) OPEN.invokeExact(state, arena.allocateFrom(file.toString()), O_RDWR | O_CLOEXEC);
            if (fd < 0) {
                throw new IOException("open of " + file + " failed with errno " + errno(state));
            }
            int errno;
            do {
                errno = call.invoke(state, fd) == 0 ? 0 : errno(state);
            } while (errno == EINTR);
            final boolean isClosed = (int) CLOSE.invokeExact(state, fd) == 0;
            return errno == 0 && !isClosed ? errno(state) : errno;
        } catch (final IOException ex) {
            throw ex;
        } catch (final Throwable ex) {
            LangUtil.rethrowUnchecked(ex);
            return ENOSYS;
        }
    }

    /** Returns a function of Linux's C library, or null if it is missing. Its first parameter receives {@code errno}. */
    // Native calls are the purpose of this class. The launcher allows them with --enable-native-access.
    @SuppressWarnings("restricted")
    static @Nullable MethodHandle find(
            final String name, final FunctionDescriptor descriptor, final Linker.Option... options) {
        if (!System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("linux")) {
            return null;
        }
        final Linker linker = Linker.nativeLinker();
        final Linker.Option[] all = new Linker.Option[options.length + 1];
        System.arraycopy(options, 0, all, 0, options.length);
        all[options.length] = Linker.Option.captureCallState("errno");
        return linker.defaultLookup()
                .find(name)
                .map(address -> linker.downcallHandle(address, descriptor, all))
                .orElse(null);
    }

    private static int errno(final MemorySegment state) {
        return (int) ERRNO.get(state, 0L);
    }
}
