package io.stowage.server.driver;

import io.aeron.CommonContext;
import io.aeron.driver.ThreadingMode;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.lifecycle.Wakeups;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/** A host's settings for the media driver and its channels: the {@code media.*} keys, which {@link Key} documents. */
public final class MediaContext {
    private final HostConfig config;
    private final Wakeups wakeups = new Wakeups();
    private @Nullable String aeronDirectoryName;
    private @Nullable Path dataDirectory;
    private volatile boolean hasNoSessions;

    public MediaContext(final HostConfig config) {
        this.config = config;
    }

    /**
     * Returns the default Aeron directory of a server's embedded driver.
     *
     * @param directory the server's data directory, which need not exist.
     * @return a path next to Aeron's default, derived from the data directory with symbolic links resolved.
     */
    public static String defaultAeronDirectoryName(final Path directory) {
        return CommonContext.getAeronDirectoryName() + "-stowage-"
                + Integer.toHexString(followLinks(directory).toString().hashCode());
    }

    private static Path followLinks(final Path directory) {
        final Path path = directory.toAbsolutePath().normalize();
        if (!Files.exists(path)) {
            final Path parent = path.getParent();
            return parent == null ? path : followLinks(parent).resolve(path.getFileName());
        }
        try {
            return path.toRealPath();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public MediaContext aeronDirectoryName(final String value) {
        config.set(Key.MEDIA_AERON_DIRECTORY, value);
        return this;
    }

    /**
     * Returns the Aeron directory; available once the context is concluded. Unless one is configured, an embedded
     * driver uses a name derived from the data directory, so that each server has its own, and an external driver uses
     * Aeron's default.
     */
    public String aeronDirectoryName() {
        return Objects.requireNonNull(aeronDirectoryName, "the context is not concluded");
    }

    public MediaContext useEmbeddedDriver(final boolean value) {
        config.set(Key.MEDIA_EMBEDDED_DRIVER, value);
        return this;
    }

    public boolean useEmbeddedDriver() {
        return config.isTrue(Key.MEDIA_EMBEDDED_DRIVER);
    }

    public MediaContext threadingMode(final ThreadingMode value) {
        config.set(Key.MEDIA_THREADING, value);
        return this;
    }

    public ThreadingMode threadingMode() {
        return config.choice(Key.MEDIA_THREADING, ThreadingMode.class);
    }

    public Supplier<IdleStrategy> idleStrategySupplier() {
        final IdleStrategyKind kind = config.choice(Key.SERVER_IDLE, IdleStrategyKind.class);
        return () -> kind.create(() -> hasNoSessions);
    }

    /** Returns how the threads of this host wake each other. For internal use. */
    public Wakeups wakeups() {
        return wakeups;
    }

    /**
     * Sets whether the server is without client sessions, not counting datagram sessions. While true, threads that use
     * the BACKOFF idle strategy park for longer.
     */
    public void deserted(final boolean value) {
        if (hasNoSessions != value) {
            hasNoSessions = value;
        }
    }

    public MediaContext endpoint(final String value) {
        config.set(Key.SERVER_ENDPOINT, value);
        return this;
    }

    public String endpoint() {
        return config.text(Key.SERVER_ENDPOINT);
    }

    public MediaContext termBufferLength(final int value) {
        config.set(Key.MEDIA_TERM_BYTES, value);
        return this;
    }

    public int termBufferLength() {
        return config.smallNumber(Key.MEDIA_TERM_BYTES);
    }

    public MediaContext livenessTimeoutNs(final long value) {
        config.set(Key.MEDIA_LIVENESS_TIMEOUT, value);
        return this;
    }

    public long livenessTimeoutNs() {
        return config.number(Key.MEDIA_LIVENESS_TIMEOUT);
    }

    /** Returns the data directory of the host that uses the driver; available once the context is concluded. */
    public Path dataDirectory() {
        return Objects.requireNonNull(dataDirectory, "the context is not concluded");
    }

    /** Derives the Aeron directory from the data directory, and validates the endpoint. */
    public void conclude(final Path directory) {
        dataDirectory = directory;
        final String configured = config.text(Key.MEDIA_AERON_DIRECTORY);
        if (isDirectoryDerived()) {
            aeronDirectoryName = defaultAeronDirectoryName(directory);
        } else {
            aeronDirectoryName = configured.isEmpty() ? CommonContext.getAeronDirectoryName() : configured;
        }
        if (!endpoint().isEmpty()) {
            UdpEndpoint.parse(endpoint());
        }
    }

    /**
     * Returns whether the Aeron directory is derived from the data directory, and so belongs to the process that has
     * locked the latter.
     */
    public boolean isDirectoryDerived() {
        return useEmbeddedDriver() && config.text(Key.MEDIA_AERON_DIRECTORY).isEmpty();
    }
}
