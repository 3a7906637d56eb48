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

/** The Aeron client that the SDK makes where none is shared. It belongs to one run of a media driver. */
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

    /** Waits for a media driver only until the deadline; Aeron itself would wait as long as it takes a driver for alive. */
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

    /** Why it is closed, once it is. */
    String closedText() {
        return closedText;
    }

    /** Closes it if another driver runs in its directory: Aeron would wait 10 s for the one that was killed. */
    void leaveReplacedDriver() {
        final Object key = keyOf(mark);
        if (key != null && !key.equals(markKey) && !aeron.isClosed() && isRunning(mark)) {
            closedText = "the media driver in " + mark.getParent() + " was restarted";
            aeron.close();
        }
    }

    /** Aeron calls its own end fatal. Here it costs a session, and is told as the cause of that. */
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

    /** The inode, which no other file gets while Aeron has this one mapped; null where there is no file. */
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

    /** The first line of what Aeron says. */
    static String text(final AeronException failure) {
        final String message = failure.getMessage();
        return message == null
                ? failure.toString()
                : message.lines().findFirst().orElse(failure.toString());
    }
}
