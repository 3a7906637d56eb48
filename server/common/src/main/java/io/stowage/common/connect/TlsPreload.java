package io.stowage.common.connect;

import io.stowage.client.TlsFiles;
import java.net.IDN;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;

/**
 * Initialises what the first TLS connection of a process needs, while the caller checks its private key. The class cache
 * holds these classes, but not the tables that they compute.
 */
public final class TlsPreload {
    private static final AtomicBoolean IS_STARTED = new AtomicBoolean();

    private TlsPreload() {}

    /** Starts the work on a thread of its own, once in a process. Nothing waits for it. */
    public static void start() {
        if (IS_STARTED.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("stowage-tls-preload").start(TlsPreload::load);
        }
    }

    /**
     * Does the same for the JSON parser of {@link ClusterApi}. It is separate, because most commands need none, and the
     * servers' class cache would include it.
     */
    public static void startParser() {
        Thread.ofPlatform().daemon().name("stowage-json-preload").start(ClusterApi::initialise);
    }

    private static void load() {
        try {
            SSLContext.getInstance(TlsFiles.VERSION);
            // The check of a server's name reads the JDK's list of public CAs, whichever CA the client trusts.
            Class.forName("sun.security.util.AnchorCertificates");
            IDN.toASCII("localhost");
        } catch (final GeneralSecurityException | ClassNotFoundException otherJdk) {
            // The connection initialises the rest, and reports what it lacks.
        }
    }
}
