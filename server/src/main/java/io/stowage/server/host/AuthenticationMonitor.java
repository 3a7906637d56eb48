package io.stowage.server.host;

import io.stowage.codecs.TroubleKind;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.Troubles.Trouble;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.Exposure;
import io.stowage.server.session.FileWatch;
import io.stowage.server.session.Refusals.Lockout;
import io.stowage.server.session.SessionContext;
import io.stowage.server.tls.TlsListener;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports authentication problems to the log and to {@code stowage health}: refused clients, expiring or unloadable
 * credentials, and {@link Exposure}s. A background task writes the log,
 * so that listeners never wait for the disk, however many connections they refuse.
 */
public final class AuthenticationMonitor implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(AuthenticationMonitor.class);
    private static final long CHECK_INTERVAL_MS = 1_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * How long before a certificate expires the warning starts. Shorter than the time left when certbot and
     * cert-manager renew a 45-day certificate.
     */
    public static final long CERTIFICATE_NOTICE_MS = TimeUnit.DAYS.toMillis(10);

    /** The most clients named in one warning, so that all faults fit into one reply. */
    private static final int MAX_CLIENTS_LISTED = 16;

    private final SessionContext sessions;
    private final PeriodicTask task;
    private long nextLogNs = System.nanoTime();
    private volatile BooleanSupplier areMembersEncrypted = () -> false;
    private volatile List<AuthenticatedClient> expiringClients = List.of();
    private volatile List<AuthenticatedClient> outdatedClients = List.of();
    private volatile @Nullable TlsListener tls;
    private volatile @Nullable FileWatch secrets;
    private volatile CredentialStatus credentials = CredentialStatus.OK;

    AuthenticationMonitor(final SessionContext sessions, final ErrorHandler errorHandler) {
        this.sessions = sessions;
        this.task = PeriodicTask.shared(CHECK_INTERVAL_MS, this::check, errorHandler);
    }

    AuthenticationMonitor start() {
        check();
        task.start();
        return this;
    }

    void watch(final TlsListener listener) {
        tls = listener;
        checkCredentials();
    }

    void watch(final FileWatch secretsFile) {
        secrets = secretsFile;
    }

    /** Sets how to tell that a member requires encryption, which it may begin to do while it runs. */
    public void membersEncryptedWhen(final BooleanSupplier condition) {
        areMembersEncrypted = condition;
    }

    /** Returns the status of the certificates and secrets, at most a second old. Thread-safe. */
    public CredentialStatus credentials() {
        return credentials;
    }

    private synchronized void checkCredentials() {
        final TlsListener listener = tls;
        final FileWatch secretsFile = secrets;
        credentials = new CredentialStatus(
                listener == null ? 0 : ifSoon(listener.expiry()),
                listener == null ? 0 : ifSoon(listener.caExpiry()),
                listener != null && listener.hasReloadFailed(),
                secretsFile != null && secretsFile.hasFailed());
    }

    private static long ifSoon(final @Nullable Instant expiry) {
        return expiry != null && expiry.toEpochMilli() - System.currentTimeMillis() < CERTIFICATE_NOTICE_MS
                ? expiry.toEpochMilli()
                : 0;
    }

    private void check() {
        checkCredentials();
        final long soonMs = System.currentTimeMillis() + CERTIFICATE_NOTICE_MS;
        final List<AuthenticatedClient> clients = sessions.access().clients().prune();
        outdatedClients = clients.stream()
                .filter(sessions.access().outdated()::holdsLevel)
                .toList();
        expiringClients = clients.stream()
                .filter(client ->
                        client.identity().expiryMs() != 0 && client.identity().expiryMs() < soonMs)
                .sorted(Comparator.comparingLong(client -> client.identity().expiryMs()))
                .toList();
        final long nowNs = System.nanoTime();
        if (nowNs - nextLogNs >= 0 && logRefusals()) {
            nextLogNs = nowNs + LOG_INTERVAL_NS;
        }
    }

    private boolean logRefusals() {
        final List<String> lines = sessions.refusals().drainLogLines();
        lines.forEach(line -> LOGGER.warn("{}", line));
        return !lines.isEmpty();
    }

    /**
     * Adds a standalone server's authentication problems to the health faults: missing secrets, expiring or unloadable
     * credentials, and refused clients. Called on the engine's thread for an operator's query.
     */
    public void addFaults(final Troubles faults) {
        addFaults(faults, 0);
    }

    /**
     * Adds a member's authentication problems to the health faults: missing secrets, expiring or unloadable
     * credentials, and refused clients. {@code subject} is the member ID plus one.
     */
    public void addFaults(final Troubles faults, final int subject) {
        addExposures(faults);
        credentials.addTo(faults, subject);
        final List<AuthenticatedClient> expiring = expiringClients;
        for (final AuthenticatedClient client : expiring.subList(0, Math.min(expiring.size(), MAX_CLIENTS_LISTED))) {
            final Trouble fault = faults.add(TroubleKind.CLIENT_CERTIFICATE_EXPIRES, 0);
            fault.expected = expiring.size();
            fault.found = client.identity().expiryMs() - System.currentTimeMillis();
            putText(fault, (client.identity().name() + " at " + client.address()).strip());
        }
        final List<AuthenticatedClient> outdated = outdatedClients;
        for (final AuthenticatedClient client : outdated.subList(0, Math.min(outdated.size(), MAX_CLIENTS_LISTED))) {
            final Trouble fault = faults.add(TroubleKind.CLIENT_OUTDATED, client.schemaVersion());
            fault.expected = client.role().value();
            fault.found = outdated.size();
            putText(
                    fault,
                    (client.identity().name() + (client.address().isEmpty() ? "" : " at " + client.address())).strip());
        }
        for (final Lockout lockout : sessions.refusals().lockouts()) {
            final Trouble fault = faults.add(TroubleKind.SECRET_REFUSED, lockout.sender());
            fault.reason = lockout.reason();
            fault.expected = lockout.role().value();
            fault.found = lockout.count();
            putText(fault, lockout.address());
        }
    }

    private void addExposures(final Troubles faults) {
        if (sessions.secrets().isEmpty()) {
            // The other protections need secrets.
            if (sessions.exposures().contains(Exposure.NO_SECRETS)) {
                faults.add(TroubleKind.NO_SECRETS, 0);
            }
            return;
        }
        for (final Exposure exposure : Exposure.values()) {
            final boolean hasEnded = exposure == Exposure.NO_SECRETS
                    || (exposure == Exposure.PLAIN_MEMBERS && areMembersEncrypted.getAsBoolean());
            if (sessions.exposures().contains(exposure) && !hasEnded) {
                faults.add(TroubleKind.ACCESS_UNPROTECTED, exposure.code()).found = exposure.code();
            }
        }
    }

    private static void putText(final Trouble fault, final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(bytes, 0, fault.text, 0, Math.min(bytes.length, fault.text.length));
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
        logRefusals();
    }
}
