package io.stowage.client;

import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

/**
 * A small media driver in this process, with one thread: what {@link SessionContext#embeddedDriver} starts. Start one yourself for clients that share
 * an Aeron; it has counters for some hundred sessions.
 *
 * <p>Its folder in shared memory is private to the user, and goes with it. What a killed process has left is removed by the next start.
 */
public final class OwnDriver implements AutoCloseable {
    /** As on the way into a cluster: commands of up to 1 MiB. Aeron's 16 MiB, three times, would fill the shared memory of a container. */
    private static final int TERM_BYTES = 8 << 20;

    private final DriverFolder folder;
    private final MediaDriver driver;

    private OwnDriver(final DriverFolder folder, final MediaDriver driver) {
        this.folder = folder;
        this.driver = driver;
    }

    /**
     * Starts one. Aeron's system properties for the lengths of terms and counters go before the sizes that are chosen here.
     *
     * @param adjust changes the driver's settings; they name its directory already.
     * @return the driver, to be closed after its clients.
     * @throws StowageException where shared memory cannot be written, or is full.
     */
    public static OwnDriver launch(final Consumer<MediaDriver.Context> adjust) {
        final Path parent = Path.of(CommonContext.AERON_DIR_PROP_DEFAULT).resolveSibling("");
        final DriverFolder folder;
        try {
            folder = DriverFolder.claim(parent);
        } catch (final IOException e) {
            throw new StowageException("cannot create a media driver directory in " + parent + " (" + e + ")");
        }
        try {
            final MediaDriver.Context context = small(folder.aeronDirectory());
            adjust.accept(context);
            return new OwnDriver(folder, MediaDriver.launch(context));
        } catch (final InternalError full) {
            // What the virtual machine says where a mapped file has no room.
            folder.close();
            throw new StowageException(
                    parent
                            + " has too little free space for a media driver; free some, or enlarge it (in a container: --shm-size)");
        } catch (final RuntimeException | Error e) {
            folder.close();
            throw e;
        }
    }

    /** A program that names a directory by Aeron's property gets its driver there, and one with long commands Aeron's own terms. */
    static OwnDriver ofSession(final ErrorHandler errorHandler, final boolean hasLongCommands) {
        return launch(context -> {
            context.errorHandler(errorHandler);
            if (hasLongCommands) {
                context.publicationTermBufferLength(Configuration.termBufferLength());
            }
            if (!CommonContext.getAeronDirectoryName().equals(CommonContext.AERON_DIR_PROP_DEFAULT)) {
                context.aeronDirectoryName(CommonContext.getAeronDirectoryName());
            }
        });
    }

    private static MediaDriver.Context small(final Path directory) {
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.toString())
                .dirDeleteOnShutdown(true)
                .nameResolver(AddressCache.shared())
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(true);
        if (System.getProperty(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_PROP_NAME) == null) {
            // Counters and their names are 40 of the 47 MiB that a driver writes at its start.
            context.counterValuesBufferLength(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN);
        }
        if (System.getProperty(Configuration.TERM_BUFFER_LENGTH_PROP_NAME) == null) {
            context.publicationTermBufferLength(TERM_BYTES);
        }
        return context;
    }

    /** {@return where its clients find it} */
    public String aeronDirectoryName() {
        return driver.aeronDirectoryName();
    }

    /** Ends the driver, and removes its folder. Idempotent. */
    @Override
    public void close() {
        CloseHelper.closeAll(driver, folder);
    }
}
