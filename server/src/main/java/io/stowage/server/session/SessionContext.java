package io.stowage.server.session;

import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.lifecycle.ServerException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A host's session settings: its secrets and the {@code session.*} keys, which {@link Key} documents. */
public final class SessionContext {
    private final HostConfig config;
    private final SecureRandom random = new SecureRandom();
    private final Refusals refusals = new Refusals(SystemNanoClock.INSTANCE);
    private volatile Secrets secrets = Secrets.NONE;
    private final RelayedOrigins relayedOrigins = new RelayedOrigins();
    private final AccessControl access = new AccessControl(
            this::secrets, random, SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE, this::sessionTimeoutNs);
    private @Nullable Path secretsFile;
    private List<?> secretsVersion = List.of(FileWatch.MISSING);
    private Set<Exposure> exposures = Set.of();

    /** Creates a context with default settings. */
    public SessionContext() {
        this(new HostConfig());
    }

    public SessionContext(final HostConfig config) {
        this.config = config;
        access.acceptServerSecretsWhen(() -> !acceptsRemoteWithoutTls());
    }

    public SessionContext sessionTimeoutNs(final long value) {
        config.set(Key.SESSION_TIMEOUT, value);
        return this;
    }

    public long sessionTimeoutNs() {
        return config.number(Key.SESSION_TIMEOUT);
    }

    public SessionContext handshakeTimeoutNs(final long value) {
        config.set(Key.SESSION_HANDSHAKE_TIMEOUT, value);
        return this;
    }

    public long handshakeTimeoutNs() {
        return config.number(Key.SESSION_HANDSHAKE_TIMEOUT);
    }

    public SessionContext maxSessions(final int value) {
        config.set(Key.SESSION_MAX_SESSIONS, value);
        return this;
    }

    public int maxSessions() {
        return config.smallNumber(Key.SESSION_MAX_SESSIONS);
    }

    public SessionContext replyQueueBytes(final int value) {
        config.set(Key.SESSION_REPLY_QUEUE_BYTES, value);
        return this;
    }

    public int replyQueueBytes() {
        return config.smallNumber(Key.SESSION_REPLY_QUEUE_BYTES);
    }

    public SessionContext responseTermBufferLength(final int value) {
        config.set(Key.SESSION_RESPONSE_TERM_BYTES, value);
        return this;
    }

    public int responseTermBufferLength() {
        return config.smallNumber(Key.SESSION_RESPONSE_TERM_BYTES);
    }

    public int chunkResponseTermBufferLength() {
        return config.smallNumber(Key.SESSION_CHUNK_RESPONSE_TERM_BYTES);
    }

    /**
     * Sets the secrets of the roles. Without secrets, only clients on this machine are accepted.
     *
     * @param value the secrets, or {@link Secrets#NONE}.
     */
    public SessionContext secrets(final Secrets value) {
        config.requireNotConcluded();
        secrets = value;
        return this;
    }

    /**
     * Loads the secrets from a file, which is reloaded whenever it changes.
     *
     * @param value the path of a {@link SecretsFile}.
     * @throws ServerException if it cannot be used.
     */
    public SessionContext secretsFile(final Path value) {
        secretsVersion = FileWatch.versions(List.of(value));
        secrets(SecretsFile.read(value));
        secretsFile = value;
        return this;
    }

    /** Starts without secrets, and loads them from the given file once it exists. */
    public SessionContext awaitSecretsFile(final Path value) {
        secrets(Secrets.NONE);
        secretsFile = value;
        return this;
    }

    /** Sets what {@code stowage health} reports for as long as it lasts. By default that is nothing. */
    public SessionContext exposures(final Set<Exposure> value) {
        config.requireNotConcluded();
        exposures = Set.copyOf(value);
        return this;
    }

    public Set<Exposure> exposures() {
        return exposures;
    }

    /** {@return whether clients on other machines may use the listeners that do not encrypt} */
    public boolean acceptsRemoteWithoutTls() {
        return config.isTrue(Key.SESSION_REMOTE_WITHOUT_TLS);
    }

    /** {@return the record of the handshakes that the host's listeners have refused} */
    public Refusals refusals() {
        return refusals;
    }

    /** {@return the check of credentials that all listeners share} */
    public AccessControl access() {
        return access;
    }

    /** {@return the names and addresses of the TLS clients whose sessions are being opened} */
    public RelayedOrigins relayedOrigins() {
        return relayedOrigins;
    }

    /** {@return the secrets file, or null if the secrets do not come from a file} */
    public @Nullable Path secretsFile() {
        return secretsFile;
    }

    /** Starts to reload the secrets file whenever it changes. Returns the watch to close, or null without a file. */
    public @Nullable FileWatch watchSecrets() {
        final Path file = secretsFile;
        return file == null ? null : new FileWatch(List.of(file), secretsVersion, () -> reload(file)).start();
    }

    private void reload(final Path file) {
        renewSecrets(SecretsFile.read(file));
        LoggerFactory.getLogger(FileWatch.class)
                .info("the secrets in {} have changed and were reloaded: {}", file, secrets);
    }

    /**
     * Replaces the secrets of a running host. Sessions whose secret is no longer among them are closed. Thread-safe.
     *
     * @param value the new secrets, which must not be {@link Secrets#NONE}, or lock out a member.
     */
    public void renewSecrets(final Secrets value) {
        if (value.isEmpty()) {
            throw new ServerException("authentication cannot be turned off while the server is running");
        }
        final List<String> missing = secrets.serversMissingIn(value);
        if (!missing.isEmpty()) {
            throw new ServerException("the new secrets lack " + String.join(", ", missing)
                    + ": a server needs the complete file 'secrets', not that of a client");
        }
        secrets = value;
    }

    /** {@return the current secrets} */
    public Secrets secrets() {
        return secrets;
    }

    public SessionContext operatorMayActForOthers(final boolean value) {
        config.set(Key.SESSION_OPERATOR_MAY_ACT_FOR_OTHERS, value);
        return this;
    }

    public boolean operatorMayActForOthers() {
        return config.isTrue(Key.SESSION_OPERATOR_MAY_ACT_FOR_OTHERS);
    }

    /** {@return the secure random source for challenges} */
    public SecureRandom random() {
        return random;
    }
}
