package io.stowage.probe.linux;

import java.io.IOException;

/** Thrown when a native call is unavailable on this platform or with this JVM's options. */
public final class UnsupportedSystemException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message one line with the cause and a remedy
     */
    UnsupportedSystemException(final String message) {
        super(message);
    }

    /** Returns the exception which reports that the current {@link Platform} is not supported. */
    public static UnsupportedSystemException ofThisSystem() {
        return new UnsupportedSystemException(Platform.unsupportedReason());
    }
}
