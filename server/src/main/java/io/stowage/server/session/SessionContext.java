package io.stowage.server.session;

import io.stowage.server.ServerException;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** What sessions need of a host's settings: the keys {@code session.*}, which {@link Key} explains, and the secrets. */
public final class SessionContext {
    private final HostConfig config;
    private final SecureRandom random = new SecureRandom();
    private final Refusals refusals = new Refusals(SystemNanoClock.INSTANCE);
    private volatile Secrets secrets = Secrets.NONE;
    private @Nullable Path secretsFile;
    private @Nullable Path accountsFile;

    /** With the defaults. */
    public SessionContext() {
        this(new HostConfig());
    }

    public SessionContext(final HostConfig config) {
        this.config = config;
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
     * Secrets of the roles. Without them only clients on this machine are accepted.
     *
     * @param value secrets, or {@link Secrets#NONE}.
     */
    public SessionContext secrets(final Secrets value) {
        config.requireNotConcluded();
        secrets = value;
        return this;
    }

    /**
     * Reads the secrets from a file, which is read again whenever it changes.
     *
     * @param value path, as {@link SecretsFile}.
     * @throws ServerException if it cannot be used.
     */
    public SessionContext secretsFile(final Path value) {
        secrets(SecretsFile.read(value));
        secretsFile = value;
        return this;
    }

    /** Begins without secrets, and takes those of this file once it is there. */
    public SessionContext awaitSecretsFile(final Path value) {
        secrets(Secrets.NONE);
        secretsFile = value;
        return this;
    }

    /** Names the list of this machine's accounts, like {@code /etc/passwd}: a host without secrets warns where several people have one. */
    public SessionContext accountsFile(final Path value) {
        config.requireNotConcluded();
        accountsFile = value;
        return this;
    }

    /** {@return the list of this machine's accounts; null: none is read} */
    public @Nullable Path accountsFile() {
        return accountsFile;
    }

    /** {@return where all doors of the host note whom they refuse} */
    public Refusals refusals() {
        return refusals;
    }

    /** {@return where the secrets come from; null where they were told} */
    public @Nullable Path secretsFile() {
        return secretsFile;
    }

    /**
     * Takes other secrets while the server runs: they decide on the next handshakes. Sessions that are open stay open. Any thread.
     *
     * @param value secrets; not {@link Secrets#NONE}.
     */
    public void renewSecrets(final Secrets value) {
        if (value.isEmpty()) {
            throw new ServerException("authentication cannot be turned off while the server is running");
        }
        secrets = value;
    }

    /** {@return secrets of the roles, as they are now} */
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

    /** {@return source of the challenges} */
    public SecureRandom random() {
        return random;
    }
}
