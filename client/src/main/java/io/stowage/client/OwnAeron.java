package io.stowage.client;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.ClientTimeoutException;
import io.aeron.exceptions.ConductorServiceTimeoutException;
import io.aeron.exceptions.DriverTimeoutException;
import io.stowage.codecs.wire.DriverTime;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;

/**
 * The Aeron client that the SDK creates and owns when the application supplies none. It is tied to one run of a media
 * driver, and must be replaced if that driver restarts.
 */
final class OwnAeron {
    private final Aeron aeron;
    private final File mark;
    private final @Nullable Object markKey;
    private volatile String closedText = "the Aeron client was closed";

    private OwnAeron(final String directory, final DriverTime driver, final File mark, final ErrorHandler errors) {
        this.mark = mark;
        markKey = keyOf(mark);
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(directory)
                .epochClock(driver)
                .subscriberErrorHandler(errors)
                .errorHandler(error -> onError(error, errors)));
    }

    /**
     * Connects to the media driver, waiting for it only until the deadline. Aeron by itself would wait for its whole
     * driver timeout.
     */
    static OwnAeron connect(final SessionContext context, final @Nullable String directory, final Deadline deadline) {
        final String name = directory == null ? CommonContext.getAeronDirectoryName() : directory;
        final File mark = new File(name, CncFileDescriptor.CNC_FILE);
        final DriverTime driver = new DriverTime(name);
        context.idleStrategy().reset();
        while (!driver.isRunning()) {
            if (deadline.isOver(context.nanoClock())) {
                throw noDriver(name, missing(new File(name), mark));
            }
            context.idleStrategy().idle();
        }
        try {
            return new OwnAeron(name, driver, mark, context.errorHandler());
        } catch (final AeronException failure) {
            throw noDriver(name, text(failure));
        }
    }

    Aeron aeron() {
        return aeron;
    }

    /** Returns why the Aeron client was closed. Meaningful only after it has closed. */
    String closedText() {
        return closedText;
    }

    /**
     * Closes the Aeron client if a new driver is running in its directory. Aeron by itself would wait 10 s for the
     * killed driver.
     */
    void leaveReplacedDriver() {
        final Object key = keyOf(mark);
        if (key != null && !key.equals(markKey) && !aeron.isClosed() && isRunning(mark)) {
            closedText = "the media driver in " + mark.getParent() + " was restarted";
            aeron.close();
        }
    }

    /**
     * Records errors that close the Aeron client as the cause of the lost session, and forwards all others. Aeron calls
     * the former fatal, but the SDK recovers by reconnecting.
     */
    private void onError(final Throwable error, final ErrorHandler errors) {
        switch (error) {
            case ConductorServiceTimeoutException _, ClientTimeoutException _ ->
                closedText = "this process stalled for longer than the media driver's timeout";
            case DriverTimeoutException _ ->
                closedText = "the media driver in " + mark.getParent() + " has stopped or is stalled";
            case AgentTerminationException _ -> {}
            default -> errors.onError(error);
        }
    }

    /**
     * Returns the file's inode, or null if there is no file. The inode cannot be reused while Aeron has the file
     * mapped.
     */
    private static @Nullable Object keyOf(final File file) {
        try {
            return Files.readAttributes(file.toPath(), BasicFileAttributes.class)
                    .fileKey();
        } catch (final IOException missing) {
            return null;
        }
    }

    private static boolean isRunning(final File mark) {
        return new DriverTime(Objects.requireNonNull(mark.getParent())).isRunning();
    }

    private static String missing(final File directory, final File mark) {
        if (directory.isDirectory() && !directory.canExecute()) {
            return "the directory is accessible only to another user";
        }
        return mark.exists()
                ? "the driver that created its " + CncFileDescriptor.CNC_FILE + " has stopped, or is still starting"
                : "it has no " + CncFileDescriptor.CNC_FILE;
    }

    private static StowageException noDriver(final String name, final String why) {
        return new StowageException("no media driver in " + name + " (" + why
                + "); start the server on this host, or specify its Aeron directory");
    }

    /** Returns the first line of an Aeron error message. */
    static String text(final AeronException failure) {
        final String message = failure.getMessage();
        return message == null
                ? failure.toString()
                : message.lines().findFirst().orElse(failure.toString());
    }
}
