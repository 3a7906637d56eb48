package io.stowage.server.session;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the secrets file when it changes, so that secrets can be rotated without a restart. If the file is invalid, a
 * warning is logged and the previous secrets stay in use.
 */
public final class SecretsWatch {
    private static final Logger LOGGER = LoggerFactory.getLogger(SecretsWatch.class);

    private SecretsWatch() {}

    /**
     * Starts to watch a secrets file.
     *
     * @param isRead whether it is already loaded; if not, it is loaded as soon as it exists.
     * @param consumer receives the new secrets after each change, on the watch's thread.
     * @return the watch, to be closed by the caller.
     */
    public static FileWatch start(final Path file, final boolean isRead, final Consumer<Secrets> consumer) {
        return new FileWatch("stowage-secrets", List.of(file), isRead, () -> read(file, consumer)).start();
    }

    private static void read(final Path file, final Consumer<Secrets> consumer) {
        final Secrets secrets = SecretsFile.read(file);
        consumer.accept(secrets);
        LOGGER.info("the secrets in {} have changed and were reloaded: {}", file, secrets);
    }
}
