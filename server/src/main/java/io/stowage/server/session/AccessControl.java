package io.stowage.server.session;

import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.RevocationKind;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.query.AccessQueries;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether credentials are still valid: not revoked, expired or removed from the secrets file. Every listener asks when a client authenticates, and
 * then periodically for each open session. Thread-safe, except that {@link #work} runs on the engine's thread.
 */
public final class AccessControl {
    static final Refusal SHARED_REVOKED = new Refusal(
            ResultCode.NOT_AUTHORISED,
            Reason.CREDENTIALS_REVOKED,
            "role secrets and shared certificates are revoked; connect over TLS with a directory from 'stowage client issue'");

    // With these codes a running client keeps reconnecting, and so finds its renewed files.
    private static final Refusal EXPIRED = new Refusal(
            ResultCode.CONFLICT, Reason.CREDENTIALS_WRONG, "the client's certificate has expired; renew it");
    private static final Refusal SECRET_REMOVED = new Refusal(
            ResultCode.CONFLICT,
            Reason.CREDENTIALS_WRONG,
            "the server no longer has this secret; connect with the current one");

    private final Supplier<Secrets> secrets;
    private final EpochClock clock;
    private final byte[] relaySecret = new byte[Secrets.GENERATED_LENGTH];
    private final OutdatedClients outdated;
    private final ConnectedClients clients;
    private final ChunkLookups chunks = new ChunkLookups();
    private volatile Set<Revocation> revocations = Set.of();
    private volatile long revocationChanges;
    private volatile Reduced reduced = new Reduced(Secrets.NONE, Secrets.NONE);
    private volatile BooleanSupplier acceptsServerSecrets = () -> false;

    // Used only on the engine's thread, once that has started.
    private @Nullable Path file;
    private SavedRevocations saved = SavedRevocations.NONE;
    private long engineChanges = -1;
    private boolean isBehindSaved;

    private record Reduced(Secrets all, Secrets withoutOperator) {}

    AccessControl(
            final Supplier<Secrets> secrets,
            final SecureRandom random,
            final EpochClock clock,
            final NanoClock nanoClock,
            final LongSupplier sessionTimeoutNs) {
        this.secrets = secrets;
        this.clock = clock;
        this.outdated = new OutdatedClients(nanoClock, sessionTimeoutNs);
        this.clients = new ConnectedClients(nanoClock, outdated);
        random.nextBytes(relaySecret);
    }

    /** Sets when else a server's secret stands in for the operator's, as it does while role secrets are revoked. */
    void acceptServerSecretsWhen(final BooleanSupplier condition) {
        acceptsServerSecrets = condition;
    }

    /** Enforces the revocations in a file, and saves later ones there. For a member, whose ports open before its engine has caught up. */
    public void persistIn(final Path revocationsFile) {
        file = revocationsFile;
        saved = SavedRevocations.read(revocationsFile);
        publish(saved.revocations());
    }

    /** Enforces exactly the revocations of a new leader's engine, whose log is complete even if it ends before the saved position. */
    public void onLeader(final Engine engine) {
        if (isBehindSaved) {
            saved = SavedRevocations.NONE;
        }
        outdated.onServing();
        work(engine);
    }

    /** Reads the revocations of a loaded engine, and lets it list the connected clients. Call before serving clients. */
    public void attach(final Engine engine) {
        engine.access().clientsOfHost(clients::write);
        engineChanges = -1;
        outdated.onServing();
        work(engine);
    }

    /** Publishes changed revocations to the listeners, and answers their lookups. Returns the work count. Does not allocate when idle. */
    public int work(final Engine engine) {
        outdated.onLevel(engine.level());
        final AccessQueries state = engine.access();
        final boolean isBehind = engine.position() < saved.position();
        if (state.revocationChanges() != engineChanges || isBehind != isBehindSaved) {
            engineChanges = state.revocationChanges();
            isBehindSaved = isBehind;
            final Set<Revocation> read = new HashSet<>();
            state.visitRevocations((kind, subject) -> read.add(new Revocation(kind, subject)));
            if (isBehind) {
                read.addAll(saved.revocations());
            } else if (file != null) {
                saved = new SavedRevocations(engine.position(), read);
                saved.write(file);
            }
            publish(read);
        }
        return chunks.answer(state);
    }

    private void publish(final Set<Revocation> current) {
        final long changes = revocationChanges + 1;
        revocations = current;
        revocationChanges = changes;
    }

    /** Returns the secrets that members and backups may use for encryption. It is the same object until they change. */
    public Secrets peerSecrets() {
        final Secrets all = secrets.get();
        if (!areSharedRevoked()) {
            return all;
        }
        Reduced known = reduced;
        if (!known.all().equals(all)) {
            known = new Reduced(all, all.without(Role.OPERATOR));
            reduced = known;
        }
        return known.withoutOperator();
    }

    /** Returns a number that changes whenever the revocations may have changed. */
    public long revocationChanges() {
        return revocationChanges;
    }

    public ConnectedClients clients() {
        return clients;
    }

    public OutdatedClients outdated() {
        return outdated;
    }

    /** Creates the guard for one connection or HTTPS request. */
    public RequestGuard newGuard() {
        return new RequestGuard(chunks);
    }

    /** Sets how a guard wakes the engine's thread when it needs a lookup. */
    public void onLookup(final Runnable wakeUp) {
        chunks.onSubmit(wakeUp);
    }

    /** Returns the secret with which this process's TLS listener opens sessions for its clients. No other process knows it. */
    public byte[] relaySecret() {
        return relaySecret.clone();
    }

    /**
     * Finds the secret that a client has presented or proved for a role, and returns the resulting identity, which may be revoked; null if there is none.
     *
     * @param isProved tests each candidate, until one passes.
     */
    public @Nullable ClientIdentity identify(final Role role, final int sender, final Predicate<byte[]> isProved) {
        final Secrets known = secrets.get();
        final CredentialKind ownKind = role == Role.MEMBER ? CredentialKind.SERVER_SECRET : CredentialKind.ROLE_SECRET;
        ClientIdentity found = find(ownKind, role, known.accepted(role, sender), isProved);
        if (found == null && role == Role.OPERATOR && (areSharedRevoked() || acceptsServerSecrets.getAsBoolean())) {
            found = find(CredentialKind.SERVER_SECRET, role, known.ofServers(), isProved);
        }
        return found != null || role == Role.MEMBER
                ? found
                : find(CredentialKind.RELAY, role, List.of(relaySecret), isProved);
    }

    private static @Nullable ClientIdentity find(
            final CredentialKind kind,
            final Role role,
            final List<byte[]> candidates,
            final Predicate<byte[]> isProved) {
        for (final byte[] secret : candidates) {
            if (isProved.test(secret)) {
                return ClientIdentity.ofSecret(kind, role, ClientIdentity.idOf(secret));
            }
        }
        return null;
    }

    /** Returns why a connected client must be disconnected, or null. Allocates only after the secrets or revocations have changed. */
    public @Nullable Refusal check(final AuthenticatedClient client) {
        if (hasExpired(client.identity())) {
            return EXPIRED;
        }
        // The level can rise between a client's admission and its being seen.
        final Refusal tooOld = outdated.refusalOf(client.schemaVersion());
        if (tooOld != null) {
            return tooOld;
        }
        final Secrets known = secrets.get();
        final long changes = revocationChanges;
        AuthenticatedClient.Checked checked = client.checked;
        if (checked == null || !checked.secrets().equals(known) || checked.revocationChanges() != changes) {
            final Refusal refusal = refusalOf(client.identity());
            if (EXPIRED.equals(refusal)) {
                // Not kept, because the clock may be set back.
                return refusal;
            }
            checked = new AuthenticatedClient.Checked(known, changes, refusal);
            client.checked = checked;
        }
        if (checked.refusal() == null) {
            clients.markSeen(client);
        }
        return checked.refusal();
    }

    /** Returns why an identity is not accepted, or null. */
    public @Nullable Refusal refusalOf(final ClientIdentity identity) {
        final Secrets known = secrets.get();
        if (identity.kind() == CredentialKind.NONE
                && (known.isEmpty() || identity.roles().contains(Role.MEMBER))) {
            return null;
        }
        if (areSharedRevoked() && ClientIdentity.isShared(identity.kind())) {
            return SHARED_REVOKED;
        }
        return switch (identity.kind()) {
            case ROLE_SECRET ->
                unlessAmong(known.accepted(identity.roles().iterator().next(), 0), identity);
            case SERVER_SECRET -> unlessAmong(known.ofServers(), identity);
            default -> refusalOfCertificate(identity);
        };
    }

    /** Returns the refusal for a certificate that has expired, or whose name or key is revoked; otherwise null. Its holder is refused even with a valid secret. */
    public @Nullable Refusal refusalOfCertificate(final ClientIdentity identity) {
        final Set<Revocation> revoked = revocations;
        if (!revoked.isEmpty()
                && (revoked.contains(new Revocation(RevocationKind.NAME, identity.name()))
                        || revoked.contains(new Revocation(RevocationKind.KEY, identity.key())))) {
            return new Refusal(
                    ResultCode.NOT_AUTHORISED,
                    Reason.CREDENTIALS_REVOKED,
                    "the certificate of '" + identity.name()
                            + "' is revoked; 'stowage client revocations' lists the revoked names and keys");
        }
        return hasExpired(identity) ? EXPIRED : null;
    }

    boolean areSharedRevoked() {
        return revocations.contains(Revocation.SHARED);
    }

    private boolean hasExpired(final ClientIdentity identity) {
        return identity.expiryMs() != 0 && clock.time() > identity.expiryMs();
    }

    private static @Nullable Refusal unlessAmong(final List<byte[]> accepted, final ClientIdentity identity) {
        return accepted.stream().anyMatch(secret -> ClientIdentity.idOf(secret) == identity.secretId())
                ? null
                : SECRET_REMOVED;
    }
}
