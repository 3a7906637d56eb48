package io.stowage.tools;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Deletes the media driver directories that this JVM's killed servers leave in shared memory. Not at once, because a restart has to
 * find its predecessor's directory: when a later server starts, or when the JVM exits.
 */
final class DriverLeftovers {
    private static final Duration KEPT = Duration.ofSeconds(30);

    /** By process id. */
    private static final Map<Long, Instant> ENDED = new ConcurrentHashMap<>();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteOfThoseEndedBefore(Instant.MAX)));
    }

    private DriverLeftovers() {}

    /** Before a server starts, so that its directory is not deleted while it takes that over. */
    static void deleteOld() {
        deleteOfThoseEndedBefore(Instant.now().minus(KEPT));
    }

    /** A process that this JVM has started is gone. */
    static void onEnd(final long pid) {
        ENDED.putIfAbsent(pid, Instant.now());
    }

    static synchronized void deleteOfThoseEndedBefore(final Instant time) {
        final File usual = new File(CommonContext.getAeronDirectoryName());
        final File[] directories =
                usual.getParentFile().listFiles((_, name) -> name.startsWith(usual.getName() + "-stowage-"));
        for (final File directory : directories == null ? new File[0] : directories) {
            final long pid = driverOf(directory);
            if (ENDED.getOrDefault(pid, Instant.MAX).isBefore(time)
                    && ProcessHandle.of(pid).isEmpty()) {
                IoUtil.delete(directory, true);
            }
        }
    }

    /** It is read and not mapped, because the driver of another test may delete it meanwhile. */
    private static long driverOf(final File directory) {
        final byte[] header = new byte[CncFileDescriptor.META_DATA_LENGTH];
        try (InputStream file = Files.newInputStream(
                CommonContext.newCncFile(directory.getPath()).toPath())) {
            return file.readNBytes(header, 0, header.length) == header.length
                    ? CncFileDescriptor.pid(new UnsafeBuffer(header))
                    : 0;
        } catch (final IOException gone) {
            return 0;
        }
    }
}
