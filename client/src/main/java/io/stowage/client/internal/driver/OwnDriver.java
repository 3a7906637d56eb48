package io.stowage.client.internal.driver;

import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.client.AddressCache;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.codecs.wire.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * A small, single-threaded Aeron media driver embedded in this process. {@link SessionContext#embeddedDriver} starts
 * one automatically; launch one yourself for clients that share an Aeron client. It has enough counters for a few
 * hundred sessions.
 *
 * <p>Its directory in shared memory is private to the user and is deleted on close. Directories left by killed
 * processes are removed at the next launch.
 */
public final class OwnDriver implements AutoCloseable {

    /**
     * The length of the driver's Aeron term buffers. It equals that of a cluster's ingress, and allows commands of up
     * to 1 MiB. Three terms of Aeron's default 16 MiB would fill a container's shared memory.
     */
    private static final int TERM_BYTES = 8 << 20;

    private final EmbeddedDriverDirectory driverDirectory;
    private final MediaDriver driver;

    private OwnDriver(final EmbeddedDriverDirectory driverDirectory, final MediaDriver driver) {
        this.driverDirectory = driverDirectory;
        this.driver = driver;
    }

    /**
     * Starts an embedded media driver. Aeron's system properties for the term length and the counters buffer override
     * this class's smaller defaults.
     *
     * @param adjust customises the driver's settings, in which the directory is already set.
     * @return the driver; close it after its clients.
     * @throws StowageException if shared memory is not writable or is full.
     */
    public static OwnDriver launch(final Consumer<MediaDriver.Context> adjust) {
        JvmOptions.check();
        final Path parent = Path.of(CommonContext.AERON_DIR_PROP_DEFAULT).resolveSibling("");
        final EmbeddedDriverDirectory driverDirectory;
        try {
            driverDirectory = EmbeddedDriverDirectory.claim(parent);
        } catch (final IOException e) {
            throw new StowageException("cannot create a media driver directory in " + parent + " (" + e + ")");
        }
        try {
            final MediaDriver.Context context = small(driverDirectory.aeronDirectory());
            adjust.accept(context);
            return new OwnDriver(driverDirectory, MediaDriver.launch(context));
        } catch (final InternalError full) {
            // The JVM throws this when the file system behind a mapped file is full.
            driverDirectory.close();
            throw new StowageException(
                    parent
                            + " has too little free space for a media driver; free some, or enlarge it (in a container: --shm-size)");
        } catch (final RuntimeException | Error e) {
            driverDirectory.close();
            throw e;
        }
    }

    private static MediaDriver.Context small(final Path directory) {
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.toString())
                .dirDeleteOnShutdown(true)
                .mtuLength(Protocol.MTU_LENGTH)
                .nameResolver(AddressCache.shared())
                .sendChannelEndpointSupplier(IngressEndpoint::new)
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(true);
        if (System.getProperty(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_PROP_NAME) == null) {
            // Counters and their labels make up 40 of the 47 MiB that a driver writes at startup.
            context.counterValuesBufferLength(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN);
        }
        if (System.getProperty(Configuration.TERM_BUFFER_LENGTH_PROP_NAME) == null) {
            context.publicationTermBufferLength(TERM_BYTES);
        }
        return context;
    }

    /** {@return the driver's Aeron directory, to which its clients connect} */
    public String aeronDirectoryName() {
        return driver.aeronDirectoryName();
    }

    /** Stops the driver and deletes its directory. Idempotent. */
    @Override
    public void close() {
        CloseHelper.closeAll(driver, driverDirectory);
    }
}
