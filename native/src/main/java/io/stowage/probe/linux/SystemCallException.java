package io.stowage.probe.linux;

import java.io.IOException;

/** A failed system call, with its {@code errno}. */
public final class SystemCallException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int errno;

    /**
     * Creates an exception whose message names the call and describes the error.
     *
     * @param call the call and its target, as in {@code "open /dev/vda"}
     */
    public SystemCallException(final String call, final int errno) {
        super(call + ": " + Errno.describe(errno));
        this.errno = errno;
    }

    /** Returns the error's meaning and name, without the call or a remedy. */
    public String error() {
        return Errno.describe(errno).split(";", -1)[0];
    }

    /** Returns whether the call failed with the given error. */
    public boolean is(final Errno reason) {
        return reason.code() == errno;
    }
}
