package io.stowage.client.internal.aeron;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.ClientTimeoutException;
import io.aeron.exceptions.ConductorServiceTimeoutException;
import io.aeron.exceptions.DriverTimeoutException;
import io.stowage.client.StowageException;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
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
@SuppressWarnings("doclint:missing")
public final class OwnedAeronClient {
    private static final String STALLED = "this process stalled for longer than the media driver's timeout";

    private final Aeron aeron;
    private final File cncFile;
    private final @Nullable Object cncFileKey;
    private volatile String closedText = "the Aeron client was closed";

    private OwnedAeronClient(
            final String directory, final DriverTime driver, final File cncFile, final ErrorHandler errors) {
        this.cncFile = cncFile;
        cncFileKey = keyOf(cncFile);
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(directory)
                .epochClock(driver)
                .subscriberErrorHandler(errors)
                .errorHandler(error -> onError(error, errors)));
    }

    /**
     * Connects to the media driver in {@code directory}, or in Aeron's default directory if that is null. Throws if no
     * driver is running there by the deadline; Aeron by itself would wait for its whole driver timeout.
     */
    static OwnedAeronClient connect(
            final SessionSettings settings, final @Nullable String directory, final Deadline deadline) {
        final String name = directory == null ? CommonContext.getAeronDirectoryName() : directory;
        final File cncFile = new File(name, CncFileDescriptor.CNC_FILE);
        final DriverTime driver = new DriverTime(name);
        settings.idleStrategy().reset();
        while (!driver.isRunning()) {
            if (deadline.isExpired(settings.nanoClock())) {
                throw noDriver(name, missingDriverReason(new File(name), cncFile));
            }
            settings.idleStrategy().idle();
        }
        try {
            return new OwnedAeronClient(name, driver, cncFile, settings.errorHandler());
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
    void closeIfDriverReplaced() {
        final Object key = keyOf(cncFile);
        if (key != null && !key.equals(cncFileKey) && !aeron.isClosed() && isRunning(cncFile)) {
            closedText = "the media driver in " + cncFile.getParent() + " was restarted";
            aeron.close();
        }
    }

    /**
     * Handles an error of the Aeron client. A client or driver timeout is only saved as the reason why the client
     * closed, because the SDK recovers by reconnecting. Agent termination is ignored; every other error goes to
     * {@code errors}.
     */
    private void onError(final Throwable error, final ErrorHandler errors) {
        switch (error) {
            case ConductorServiceTimeoutException ignored -> closedText = STALLED;
            case ClientTimeoutException ignored -> closedText = STALLED;
            case DriverTimeoutException ignored ->
                closedText = "the media driver in " + cncFile.getParent() + " has stopped or is stalled";
            case AgentTerminationException ignored -> {}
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

    private static boolean isRunning(final File cncFile) {
        return new DriverTime(Objects.requireNonNull(cncFile.getParent())).isRunning();
    }

    private static String missingDriverReason(final File directory, final File cncFile) {
        if (directory.isDirectory() && !directory.canExecute()) {
            return "the directory is accessible only to another user";
        }
        return cncFile.exists()
                ? "the driver that created its " + CncFileDescriptor.CNC_FILE + " has stopped, or is still starting"
                : "it has no " + CncFileDescriptor.CNC_FILE;
    }

    private static StowageException noDriver(final String name, final String why) {
        return new StowageException("no media driver in " + name + " (" + why
                + "); start the server on this host, or specify its Aeron directory");
    }

    /** Returns the first line of an Aeron error message. */
    public static String text(final AeronException failure) {
        final String message = failure.getMessage();
        return message == null
                ? failure.toString()
                : message.lines().findFirst().orElse(failure.toString());
    }
}
