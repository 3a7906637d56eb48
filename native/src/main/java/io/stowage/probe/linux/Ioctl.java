package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Calls {@code ioctl(2)} with a pointer argument. Stateless and thread-safe. */
final class Ioctl {
    // int ioctl(int fd, unsigned long request, ...)
    private static final MethodHandle IOCTL = Libc.downcall(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));

    private Ioctl() {}

    /**
     * Issues an ioctl.
     *
     * @param name describes the request and the device, for the error message
     * @return the driver's non-negative return value
     * @throws IOException if the call fails or the platform is not supported
     */
    static int call(final OpenFile file, final long request, final String name, final MemorySegment argument)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment callState = CallState.allocate(arena);
            final int result = (int) IOCTL.invokeExact(callState, file.descriptor(), request, argument);
            if (result < 0) {
                throw new SystemCallException("ioctl " + name, CallState.errno(callState));
            }
            return result;
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }
}
