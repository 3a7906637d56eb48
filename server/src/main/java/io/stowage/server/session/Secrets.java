package io.stowage.server.session;

import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SecretsReader;
import io.stowage.codecs.wire.SessionProof;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The shared secrets with which clients and members authenticate. Each owner, which is a role or one member, may have
 * several. All are accepted, so that secrets can be rotated without downtime. Immutable, and {@link #toString} reveals
 * only the owners.
 */
public final class Secrets {
    /** No secrets: only clients on this machine are accepted. */
    public static final Secrets NONE = new Secrets(Map.of());

    /** Length of a generated secret, bytes. */
    public static final int GENERATED_LENGTH = 32;

    /** Shortest secret that is accepted, bytes. */
    public static final int MIN_LENGTH = SecretsReader.MIN_LENGTH;

    /** The prefix of the key under which one member's own secret is stored. The member ID follows it. */
    static final String OF_MEMBER = SecretsReader.OF_MEMBER;

    private final Map<String, List<byte[]>> byOwner = new TreeMap<>();

    /**
     * Creates a set with one secret per role.
     *
     * @param byRole the secrets, which are copied. A role without one cannot connect, unless the map is empty.
     */
    public Secrets(final Map<Role, byte[]> byRole) {
        byRole.forEach((role, secret) -> byOwner.put(role.name(), List.of(secret.clone())));
    }

    private Secrets() {}

    static Secrets byOwner(final Map<String, List<byte[]>> secrets) {
        final Secrets copy = new Secrets();
        secrets.forEach((owner, each) -> copy.byOwner.put(owner, List.copyOf(each)));
        return copy;
    }

    /** Generates one random secret of {@link #GENERATED_LENGTH} bytes for each role, except the read-only one, whose secret is derived. */
    public static Secrets generate(final SecureRandom random) {
        final Secrets generated = new Secrets();
        for (final Role role : Role.values()) {
            if (role != Role.NULL_VAL && role != Role.SBE_UNKNOWN && role != Role.READ_ONLY) {
                generated.byOwner.put(role.name(), List.of(newSecret(random)));
            }
        }
        return generated;
    }

    private static byte[] newSecret(final SecureRandom random) {
        final byte[] secret = new byte[GENERATED_LENGTH];
        random.nextBytes(secret);
        return secret;
    }

    /** Returns whether there are no secrets, as in {@link #NONE}. */
    public boolean isEmpty() {
        return byOwner.isEmpty();
    }

    /** Returns a copy of a role's first secret, or null if it has none. */
    public byte @Nullable [] of(final Role role) {
        final List<byte[]> secrets = ofRole(role);
        return secrets.isEmpty() ? null : secrets.getFirst().clone();
    }

    /** Unless the read-only role has its own secrets, they are derived from the operator's, because versions before 0.5 refuse a file that names that role. */
    private List<byte[]> ofRole(final Role role) {
        if (role != Role.READ_ONLY || byOwner.containsKey(role.name())) {
            return byOwner.getOrDefault(role.name(), List.of());
        }
        return ofRole(Role.OPERATOR).stream().map(SessionProof::readOnlySecret).toList();
    }

    /** Returns copies of all members' secrets. Only servers hold them, so they replace a revoked operator secret. */
    public List<byte[]> ofServers() {
        return byOwner.entrySet().stream()
                .filter(owner -> owner.getKey().startsWith(Role.MEMBER.name()))
                .flatMap(owner -> owner.getValue().stream())
                .map(byte[]::clone)
                .toList();
    }

    /**
     * Returns a copy in which the secrets of all cluster members are removed, and each of the given members gets its
     * own new random one. Other roles' secrets are kept.
     */
    public Secrets withMembers(final SecureRandom random, final List<Integer> members) {
        final Secrets copy = new Secrets();
        byOwner.forEach((owner, secrets) -> {
            if (!owner.startsWith(Role.MEMBER.name())) {
                copy.byOwner.put(owner, secrets);
            }
        });
        members.forEach(member -> copy.byOwner.put(OF_MEMBER + member, List.of(newSecret(random))));
        return copy;
    }

    /** Returns the servers that have a secret here, but would have none in {@code next}. */
    List<String> serversMissingIn(final Secrets next) {
        final String shared = Role.MEMBER.name();
        return byOwner.keySet().stream()
                .filter(owner -> owner.startsWith(shared) && !next.isSharedByMembers())
                .filter(owner -> owner.equals(shared) ? next.ofServers().isEmpty() : !next.byOwner.containsKey(owner))
                .toList();
    }

    Secrets without(final Role role) {
        final Secrets copy = byOwner(byOwner);
        copy.byOwner.remove(role.name());
        return copy;
    }

    /** Returns only one role's secrets, for machines that run only clients of that role. */
    public Secrets only(final Role role) {
        final Secrets copy = new Secrets();
        copy.byOwner.put(role.name(), ofRole(role));
        return copy;
    }

    /**
     * Returns the secrets with which a sender may authenticate.
     *
     * @param sender the claimed sender ID; for a member, see {@link #senderOf}.
     * @return copies of the secrets, the preferred one first; empty if the sender has none.
     */
    public List<byte[]> accepted(final Role role, final int sender) {
        final List<byte[]> accepted = new ArrayList<>();
        if (role == Role.MEMBER && sender > 0) {
            accepted.addAll(byOwner.getOrDefault(OF_MEMBER + (sender - 1), List.of()));
        }
        accepted.addAll(ofRole(role));
        accepted.replaceAll(byte[]::clone);
        return accepted;
    }

    /**
     * Returns the sender ID that a member uses in messages: its member ID plus one, because 0 means an unspecified
     * member.
     */
    public static int senderOf(final int member) {
        return member + 1;
    }

    /** Returns whether the members share a secret, as in version 0.1, so that one could impersonate another. */
    public boolean isSharedByMembers() {
        return byOwner.containsKey(Role.MEMBER.name());
    }

    Map<String, List<byte[]>> byOwner() {
        return byOwner;
    }

    @Override
    public String toString() {
        return isEmpty() ? "none" : "of " + byOwner.keySet();
    }
}
