package io.stowage.client.internal.connection;

import io.stowage.client.StowageException;
import io.stowage.client.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The last usable contents of a client's TLS files. They are read on a short-lived thread, so that a hung disk delays
 * the caller only once, and briefly. Thread-safe.
 */
@SuppressWarnings("doclint:missing")
public final class TlsCredentials {
    private static final long READ_LIMIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_DIGESTED_BYTES = 4 << 20;

    private final TlsFiles files;
    private final AtomicInteger version = new AtomicInteger();
    private volatile SSLContext context;
    private volatile byte @Nullable [] digest;
    private @Nullable Thread reader;
    private long readerDeadlineNs;
    private long readForConnectionNs;

    TlsCredentials(final TlsFiles files) {
        this.files = files;
        digest = digest(files);
        context = files.read();
        readForConnectionNs = System.nanoTime();
    }

    /** Returns a number that changes whenever changed files have been loaded. */
    public int version() {
        return version.get();
    }

    /** Returns the context for a new connection. It reads the files at most once a second. */
    synchronized SSLContext forConnection() {
        if (System.nanoTime() - readForConnectionNs > FRESH_NS) {
            readForConnectionNs = System.nanoTime();
            runAndAwait(this::loadUnlessKnownUnchanged);
        }
        return context;
    }

    /** Loads the files if they have changed, and waits for that. */
    public synchronized void check() {
        runAndAwait(this::loadIfChanged);
    }

    /** Loads the files if they have changed, without waiting. */
    public synchronized void checkInBackground() {
        startUnlessReading(this::loadIfChanged);
    }

    private void runAndAwait(final Runnable read) {
        // A reader that is still running may have missed the latest change.
        awaitReader();
        startUnlessReading(read);
        awaitReader();
    }

    private void startUnlessReading(final Runnable read) {
        if (reader != null && reader.isAlive()) {
            return;
        }
        readerDeadlineNs = System.nanoTime() + READ_LIMIT_NS;
        reader = Thread.ofPlatform().daemon().name("stowage-tls-files").start(() -> {
            try {
                read.run();
            } catch (final StowageException halfReplaced) {
                // Keep the previous certificates. If they are no longer valid, the handshake reports that.
            }
        });
    }

    private void awaitReader() {
        try {
            if (reader != null) {
                TimeUnit.NANOSECONDS.timedJoin(reader, readerDeadlineNs - System.nanoTime());
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The context holds the session tickets, so it is replaced only after a change. Returns whether it was. */
    private boolean loadIfChanged() {
        final byte[] current = digest(files);
        if (current == null || Arrays.equals(current, digest)) {
            return false;
        }
        context = files.read();
        digest = current;
        version.incrementAndGet();
        return true;
    }

    /** No digest reveals a change of the JVM's trust store, or of a file that is not a regular one. */
    private void loadUnlessKnownUnchanged() {
        if (!loadIfChanged() && (files.ca() == null || digest == null)) {
            context = files.read();
        }
    }

    /** Returns a hash of the files' contents, or null if one cannot be read or is not a regular file. */
    private static byte @Nullable [] digest(final TlsFiles files) {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (final Path file : Stream.of(files.ca(), files.certificate(), files.key())
                    .filter(Objects::nonNull)
                    .toList()) {
                if (!Files.isRegularFile(file) || Files.size(file) > MAX_DIGESTED_BYTES) {
                    return null;
                }
                digest.update(Files.readAllBytes(file));
            }
            return digest.digest();
        } catch (final GeneralSecurityException | IOException unreadable) {
            return null;
        }
    }
}
