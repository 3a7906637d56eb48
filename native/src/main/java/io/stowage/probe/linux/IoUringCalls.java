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

/** The system calls of io_uring. The C library has no functions for them, so they go through {@code syscall(2)}. */
final class IoUringCalls {
    // long syscall(long number, ...)
    private static final MethodHandle SYSCALL = Libc.downcall(
            "syscall",
            FunctionDescriptor.of(
                    JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    // void *mmap(void *address, size_t length, int protection, int flags, int fd, off_t offset)
    private static final MethodHandle MMAP = Libc.downcall(
            "mmap", FunctionDescriptor.of(ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG));
    // int munmap(void *address, size_t length)
    private static final MethodHandle MUNMAP =
            Libc.downcall("munmap", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG));

    private static final long MAP_FAILED = -1;

    private final Arena arena;
    private final MemorySegment callState;

    IoUringCalls(final Arena arena) {
        this.arena = arena;
        callState = CallState.allocate(arena);
    }

    /**
     * Creates an io_uring instance for at least {@code entryCount} requests, and returns its descriptor. The kernel
     * fills in {@code parameters}.
     */
    OpenFile setUp(final int entryCount, final MemorySegment parameters) throws IOException {
        final long ring =
                call("io_uring_setup", IoUringLayout.SYS_IO_URING_SETUP, entryCount, parameters.address(), 0, 0);
        return new OpenFile("io_uring", (int) ring);
    }

    /** Submits requests and waits for one completion. Returns the number of requests that the kernel accepted. */
    int enter(final OpenFile ring, final int submitCount) throws IOException {
        return (int) call(
                "io_uring_enter",
                IoUringLayout.SYS_IO_URING_ENTER,
                ring.descriptor(),
                submitCount,
                1,
                IoUringLayout.IORING_ENTER_GETEVENTS);
    }

    /** Memory-maps a region of an io_uring descriptor. It is unmapped when this object's arena is closed. */
    @SuppressWarnings("restricted") // The length is that of the mapping.
    MemorySegment map(final OpenFile ring, final long offsetBytes, final long lengthBytes) throws IOException {
        try {
            final MemorySegment start = (MemorySegment) MMAP.invokeExact(
                    callState,
                    MemorySegment.NULL,
                    lengthBytes,
                    IoUringLayout.PROT_READ_WRITE,
                    IoUringLayout.MAP_SHARED,
                    ring.descriptor(),
                    offsetBytes);
            if (start.address() == MAP_FAILED) {
                throw new SystemCallException("mmap io_uring", CallState.errno(callState));
            }
            return start.reinterpret(lengthBytes, arena, IoUringCalls::unmap);
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }

    private static void unmap(final MemorySegment mapping) {
        try (Arena own = Arena.ofConfined()) {
            final MemorySegment state = CallState.allocate(own);
            if ((int) MUNMAP.invokeExact(state, mapping, mapping.byteSize()) < 0) {
                throw new SystemCallException("munmap io_uring", CallState.errno(state));
            }
        } catch (final Throwable e) {
            throw new IllegalStateException(Libc.failure(e));
        }
    }

    private long call(final String name, final long number, final long a, final long b, final long c, final long d)
            throws IOException {
        try {
            long result;
            do {
                result = (long) SYSCALL.invokeExact(callState, number, a, b, c, d, 0L, 0L);
            } while (result < 0 && CallState.errno(callState) == Errno.EINTR.code());
            if (result < 0) {
                throw new SystemCallException(name, CallState.errno(callState));
            }
            return result;
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }
}
