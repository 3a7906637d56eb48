package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** {@code setns(2)}: moves the calling thread, and no other, to another network namespace. */
public final class NamespaceEntry {
    private static final int CLONE_NEWNET = 0x40000000;

    // int setns(int fd, int type)
    private static final MethodHandle SETNS =
            Libc.downcall("setns", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));

    private NamespaceEntry() {}

    /** Moves the calling thread into a network namespace that {@code ip netns} created. */
    public static void enter(final String namespace) throws IOException {
        try (OpenFile file = OpenFile.open(Path.of("/run/netns", namespace), OpenFlags.READ_ONLY);
                Arena arena = Arena.ofConfined()) {
            final MemorySegment callState = CallState.allocate(arena);
            final int result = (int) SETNS.invokeExact(callState, file.descriptor(), CLONE_NEWNET);
            if (result < 0) {
                throw new SystemCallException("setns " + namespace, CallState.errno(callState));
            }
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }
}
