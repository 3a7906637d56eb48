package io.stowage.client.chunk;

import java.io.IOException;

/** Thrown if a chunk's directory is missing, has no identity file, or is on the disk of another chunk or cluster. */
public final class WrongDiskException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the directory, and what was found in it.
     */
    public WrongDiskException(final String message) {
        super(message);
    }
}
