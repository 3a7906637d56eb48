package io.stowage.probe.linux;

import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;
import java.lang.foreign.StructLayout;
import java.lang.invoke.VarHandle;

/**
 * Captures {@code errno} during a native downcall. It cannot be read afterwards, because the JVM may make system calls
 * of its own before Java code resumes.
 */
final class CallState {
    /** The name of the captured variable. */
    static final String ERRNO = "errno";

    private static final StructLayout LAYOUT = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO_HANDLE = LAYOUT.varHandle(MemoryLayout.PathElement.groupElement(ERRNO));

    private CallState() {}

    /** Allocates the capture segment to pass as the first argument of a downcall. */
    static MemorySegment allocate(final SegmentAllocator allocator) {
        return allocator.allocate(LAYOUT);
    }

    /** Returns the {@code errno} of the last call with this segment; meaningful only if that call failed. */
    static int errno(final MemorySegment callState) {
        return (int) ERRNO_HANDLE.get(callState, 0L);
    }
}
