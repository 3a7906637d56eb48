package io.stowage.server;

import io.aeron.CommonContext;
import io.aeron.driver.ThreadingMode;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.driver.UdpEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/** What the media driver and its channels need of a host's settings: the keys {@code media.*}, which {@link Key} explains. */
public final class MediaContext {
    private final HostConfig config;
    private @Nullable String aeronDirectoryName;
    private volatile boolean isDeserted;

    MediaContext(final HostConfig config) {
        this.config = config;
    }

    /**
     * The directory that the embedded driver of a server has unless it is told another one.
     *
     * @param directory of the server, whether it is there or not.
     * @return path, beside Aeron's default, different for each directory, and the same by whichever link it is reached.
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
     * Known once the context is concluded. Unless it is told, an embedded driver has one derived from the server's directory, so that each
     * server has its own, and a driver that runs already has Aeron's default.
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
        return () -> kind.create(() -> isDeserted);
    }

    /** Whether no client has a session, but for chunks in datagrams: the host's threads may rest longer then. */
    public void deserted(final boolean value) {
        if (isDeserted != value) {
            isDeserted = value;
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

    void conclude(final Path directory) {
        final String told = config.text(Key.MEDIA_AERON_DIRECTORY);
        if (isDirectoryDerived()) {
            aeronDirectoryName = defaultAeronDirectoryName(directory);
        } else {
            aeronDirectoryName = told.isEmpty() ? CommonContext.getAeronDirectoryName() : told;
        }
        if (!endpoint().isEmpty()) {
            UdpEndpoint.parse(endpoint());
        }
    }

    /** Whether the directory belongs to the server's directory, and so to whoever holds its lock. */
    public boolean isDirectoryDerived() {
        return useEmbeddedDriver() && config.text(Key.MEDIA_AERON_DIRECTORY).isEmpty();
    }
}
