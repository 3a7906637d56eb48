package io.stowage.agent;

import io.stowage.codecs.DiskFault;
import io.stowage.probe.TimedRead;
import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.SystemCallException;
import java.nio.file.AccessDeniedException;
import java.util.Objects;

/** What is wrong with a chunk's directory. The text begins with the cause where it can, because a report truncates it. */
record Fault(DiskFault kind, String text) {
    static final Fault NONE = new Fault(DiskFault.NONE, "");

    /** Classifies the failure of an operation, such as "writing to /mnt/a". */
    static Fault of(final Throwable failure, final String operation) {
        if (failure instanceof SystemCallException call) {
            return new Fault(kindOf(call), call.error() + " when " + operation);
        }
        return failure instanceof AccessDeniedException
                ? new Fault(DiskFault.NO_PERMISSION, "permission denied when " + operation)
                : new Fault(
                        DiskFault.UNUSABLE,
                        Objects.requireNonNullElse(failure.getMessage(), failure) + ", when " + operation);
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
