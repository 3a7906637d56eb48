package io.stowage.server.session;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the secrets file again when it has changed, so that secrets can be changed without a restart. What cannot be used is told, and the
 * secrets of before stay in force.
 */
public final class SecretsWatch {
    private static final Logger LOGGER = LoggerFactory.getLogger(SecretsWatch.class);

    private SecretsWatch() {}

    /**
     * Begins to watch a file.
     *
     * @param isRead whether it was just read; else it is read as soon as it is there.
     * @param taker gets them, on the thread of the watch, each time that they have changed.
     * @return to be closed.
     */
    public static FileWatch start(final Path file, final boolean isRead, final Consumer<Secrets> taker) {
        return new FileWatch("stowage-secrets", List.of(file), isRead, () -> read(file, taker)).start();
    }

    private static void read(final Path file, final Consumer<Secrets> taker) {
        final Secrets secrets = SecretsFile.read(file);
        taker.accept(secrets);
        LOGGER.info("the secrets in {} have changed and were reloaded: {}", file, secrets);
    }
}
