package io.stowage.server.host;

import io.stowage.codecs.TroubleKind;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.Troubles.Trouble;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.session.FileWatch;
import io.stowage.server.session.Refusals.Lockout;
import io.stowage.server.session.SessionContext;
import io.stowage.server.tls.TlsDoor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports authentication problems to the log and to {@code stowage health}: refused clients, expiring or unloadable
 * credentials, and listeners without secrets on a multi-user machine. A dedicated thread writes the log and reads the
 * accounts file, so that listeners never wait for the disk, however many connections they refuse.
 */
public final class DoorWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(DoorWatch.class);
    private static final long LOOK_INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long ACCOUNTS_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /**
     * How long before a certificate expires the warning starts. Shorter than the time left when certbot and
     * cert-manager renew a 45-day certificate.
     */
    public static final long CERTIFICATE_NOTICE_MS = TimeUnit.DAYS.toMillis(10);

    private final SessionContext sessions;
    private final PeriodicTask task;
    private long nextLogNs = System.nanoTime();
    private long nextAccountsNs = nextLogNs;
    private volatile int people;
    private volatile @Nullable TlsDoor tls;
    private volatile @Nullable FileWatch secrets;
    private volatile CredentialStatus credentials = CredentialStatus.OK;

    DoorWatch(final SessionContext sessions, final ErrorHandler errorHandler) {
        this.sessions = sessions;
        this.task = new PeriodicTask("stowage-doors", LOOK_INTERVAL_MS, this::look, errorHandler);
    }

    DoorWatch start() {
        look();
        task.start();
        return this;
    }

    void watch(final TlsDoor door) {
        tls = door;
        lookAtCredentials();
    }

    void watch(final FileWatch secretsFile) {
        secrets = secretsFile;
    }

    /** Returns the status of the certificates and secrets, at most a second old. Thread-safe. */
    public CredentialStatus credentials() {
        return credentials;
    }

    private synchronized void lookAtCredentials() {
        final TlsDoor door = tls;
        final FileWatch secretsFile = secrets;
        credentials = new CredentialStatus(
                door == null ? 0 : ifSoon(door.expiry()),
                door == null ? 0 : ifSoon(door.caExpiry()),
                door != null && door.hasReloadFailed(),
                secretsFile != null && secretsFile.hasFailed());
    }

    private static long ifSoon(final @Nullable Instant expiry) {
        return expiry != null && expiry.toEpochMilli() - System.currentTimeMillis() < CERTIFICATE_NOTICE_MS
                ? expiry.toEpochMilli()
                : 0;
    }

    private void look() {
        lookAtCredentials();
        final long nowNs = System.nanoTime();
        if (nowNs - nextLogNs >= 0 && logNews()) {
            nextLogNs = nowNs + LOG_INTERVAL_NS;
        }
        final Path accounts = sessions.accountsFile();
        if (accounts != null && sessions.secrets().isEmpty() && nowNs - nextAccountsNs >= 0) {
            nextAccountsNs = nowNs + ACCOUNTS_INTERVAL_NS;
            people = Accounts.countPeople(accounts);
        }
    }

    private boolean logNews() {
        final List<String> lines = sessions.refusals().takeNews();
        lines.forEach(line -> LOGGER.warn("{}", line));
        return !lines.isEmpty();
    }

    /** Adds the current problems of a standalone server's listeners. Called on the engine's thread for an operator's query. */
    public void tell(final Troubles troubles) {
        tell(troubles, 0);
    }

    /** Adds the current problems of a member's listeners. The subject is the member ID plus one. */
    public void tell(final Troubles troubles, final int subject) {
        // A single user is assumed to be the one who runs the server, directly or through a service account.
        if (people > 1 && sessions.secrets().isEmpty()) {
            troubles.add(TroubleKind.NO_SECRETS, 0).found = people;
        }
        credentials.addTo(troubles, subject);
        for (final Lockout lockout : sessions.refusals().lockouts()) {
            final Trouble trouble = troubles.add(TroubleKind.SECRET_REFUSED, lockout.sender());
            trouble.reason = lockout.reason();
            trouble.expected = lockout.role().value();
            trouble.found = lockout.count();
            final byte[] address = lockout.address().getBytes(StandardCharsets.US_ASCII);
            System.arraycopy(address, 0, trouble.text, 0, Math.min(address.length, trouble.text.length));
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
        logNews();
    }
}
