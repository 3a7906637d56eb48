package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Owns a native file descriptor from {@code open(2)} or {@code socket(2)}. Not thread-safe. */
public final class OpenFile implements AutoCloseable {
    private static final int CLOSED = -1;

    // int open(const char *path, int flags, mode_t mode), variadic from the mode on
    private static final MethodHandle OPEN = Libc.downcall(
            "open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT), Linker.Option.firstVariadicArg(2));
    // int socket(int domain, int type, int protocol)
    private static final MethodHandle SOCKET =
            Libc.downcall("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    // int close(int fd)
    private static final MethodHandle CLOSE = Libc.downcall("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private final String name;
    private int descriptor;

    OpenFile(final String name, final int descriptor) {
        this.name = name;
        this.descriptor = descriptor;
    }

    /**
     * Opens an existing file.
     *
     * @param flags a combination of {@link OpenFlags}; {@link OpenFlags#CLOSE_ON_EXEC} is added
     * @throws IOException if the call fails or the platform is not supported
     */
    public static OpenFile open(final Path path, final int flags) throws IOException {
        return open(path, flags, 0);
    }

    /**
     * Creates a new file with mode 0600, and opens it for reading and writing.
     *
     * @param flags additional {@link OpenFlags}
     * @throws IOException if the file exists, the call fails or the platform is not supported
     */
    public static OpenFile create(final Path path, final int flags) throws IOException {
        return open(path, flags | OpenFlags.READ_WRITE | OpenFlags.CREATE | OpenFlags.EXCLUSIVE, 0x180);
    }

    /**
     * Creates an unnamed temporary file ({@code O_TMPFILE}) with mode 0600, open for reading and writing.
     *
     * @param flags additional {@link OpenFlags}
     * @throws IOException if the call fails, as on a file system without {@code O_TMPFILE}
     */
    public static OpenFile createNameless(final Path directory, final int flags) throws IOException {
        return open(directory, flags | OpenFlags.READ_WRITE | OpenFlags.TEMPORARY | OpenFlags.EXCLUSIVE, 0x180);
    }

    private static OpenFile open(final Path path, final int flags, final int mode) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment callState = CallState.allocate(arena);
            final MemorySegment cPath = arena.allocateFrom(path.toString(), StandardCharsets.UTF_8);
            int result;
            do {
                result = (int) OPEN.invokeExact(callState, cPath, flags | OpenFlags.CLOSE_ON_EXEC, mode);
            } while (result < 0 && CallState.errno(callState) == Errno.EINTR.code());
            if (result < 0) {
                throw new SystemCallException("open " + path, CallState.errno(callState));
            }
            return new OpenFile(path.toString(), result);
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }

    /**
     * Opens an rtnetlink socket in the calling thread's network namespace. The socket also accepts network interface
     * ioctls.
     *
     * @throws IOException if the call fails or the platform is not supported
     */
    static OpenFile routeSocket() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment callState = CallState.allocate(arena);
            final int result = (int) SOCKET.invokeExact(
                    callState,
                    NetlinkLayout.AF_NETLINK,
                    NetlinkLayout.SOCK_RAW | NetlinkLayout.SOCK_CLOEXEC,
                    NetlinkLayout.NETLINK_ROUTE);
            if (result < 0) {
                throw new SystemCallException("open a netlink socket", CallState.errno(callState));
            }
            return new OpenFile("netlink socket", result);
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }

    /** Returns the descriptor number. The file must still be open. */
    int descriptor() {
        if (descriptor == CLOSED) {
            throw new IllegalStateException(name + " is closed already; open it again");
        }
        return descriptor;
    }

    /** Returns the file's path, or a description if it has none. */
    @Override
    public String toString() {
        return name;
    }

    /**
     * Closes the file, unless it is already closed.
     *
     * @throws IOException if the kernel reports an error from an earlier write; the file is closed anyway
     */
    @Override
    public void close() throws IOException {
        if (descriptor == CLOSED) {
            return;
        }
        final int closing = descriptor;
        descriptor = CLOSED;
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment callState = CallState.allocate(arena);
            final int result = (int) CLOSE.invokeExact(callState, closing);
            // Linux releases the descriptor even on EINTR, so a retry could close an unrelated file.
            if (result < 0 && CallState.errno(callState) != Errno.EINTR.code()) {
                throw new SystemCallException("close " + name, CallState.errno(callState));
            }
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }
}
