package io.stowage.common.text;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Explains why a file was not found. {@link Files#exists} and {@link Files#isDirectory} also return false if the user may
 * not enter a directory on the way to it.
 */
public final class MissingFile {
    private MissingFile() {}

    /** Returns an exception that names the denied access if that hides the file, and otherwise has the given message. */
    public static ToolException of(final Path file, final String message) {
        try {
            Files.readAttributes(file, BasicFileAttributes.class);
            return new ToolException(message);
        } catch (final AccessDeniedException denied) {
            return new ToolException(file + " cannot be read: permission denied", denied);
        } catch (final IOException missing) {
            return new ToolException(message, missing);
        }
    }
}
