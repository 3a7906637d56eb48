package io.stowage.agent;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.codecs.DiskFault;
import io.stowage.probe.TimedRead;
import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** What is wrong with a chunk's directory. The text begins with the cause where it can, because a report truncates it. */
record Fault(DiskFault kind, String text) {
    static final Fault NONE = new Fault(DiskFault.NONE, "");

    // The JDK's exceptions have no error number, only the C library's text for it.
    private static final Set<String> IO_ERRORS =
            Set.of("Input/output error", "Bad message", "Structure needs cleaning");
    private static final Pattern EXHAUSTION = Pattern.compile("[Tt]oo many open files|Cannot allocate memory|ENOMEM");

    /** Classifies the failure of an operation, such as "writing to /mnt/a". */
    static Fault of(final Throwable failure, final String operation) {
        if (failure instanceof AccessDeniedException) {
            return new Fault(DiskFault.NO_PERMISSION, "permission denied when " + operation);
        }
        final String cause = causeOf(failure);
        final DiskFault kind;
        if (isExhaustion(failure)) {
            kind = DiskFault.NO_PERMISSION;
        } else if (failure instanceof SystemCallException call) {
            kind = kindOf(call);
        } else {
            kind = IO_ERRORS.contains(cause) ? DiskFault.IO_ERROR : DiskFault.UNUSABLE;
        }
        return new Fault(kind, cause + " when " + operation);
    }

    /** Returns whether this process lacks file descriptors or memory, which says nothing about the disk. */
    static boolean isExhaustion(final Throwable failure) {
        return EXHAUSTION.matcher(String.valueOf(failure.getMessage())).find();
    }

    private static String causeOf(final Throwable failure) {
        return switch (failure) {
            case SystemCallException call -> call.error();
            case FileSystemException file -> Objects.requireNonNullElse(file.getReason(), file.toString());
            case IOException malformed
            when malformed.getCause() instanceof IllegalArgumentException ->
                "the file " + ChunkIdentity.FILE + " is damaged and must be restored; found";
            default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        };
    }

    private static DiskFault kindOf(final SystemCallException call) {
        if (call.is(Errno.EROFS)) {
            return DiskFault.READ_ONLY;
        } else if (call.is(Errno.ENOSPC) || call.is(Errno.EDQUOT)) {
            return DiskFault.NO_SPACE;
        } else if (call.is(Errno.EACCES) || call.is(Errno.EPERM)) {
            return DiskFault.NO_PERMISSION;
        }
        return TimedRead.isIoError(call) ? DiskFault.IO_ERROR : DiskFault.UNUSABLE;
    }

    boolean exists() {
        return kind != DiskFault.NONE;
    }

    /** Returns whether the chunk must receive no new data. */
    boolean blocksWrites() {
        return exists() && kind != DiskFault.NO_PERMISSION;
    }

    /** Returns the more severe fault; this one if they are equally severe. */
    Fault or(final Fault other) {
        return blocksWrites() || (exists() && !other.blocksWrites()) ? this : other;
    }
}
