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
 * The secrets by which clients and members prove who they are, or none at all. An owner, a role or one member of a cluster, may have several:
 * each is accepted, so that secrets can be changed while everybody goes on. Immutable. Never printed.
 */
public final class Secrets {
    /** No secrets: only clients on this machine are accepted. */
    public static final Secrets NONE = new Secrets(Map.of());

    /** Length of a generated secret, bytes. */
    public static final int GENERATED_LENGTH = 32;

    /** Shortest secret that is accepted, bytes. */
    public static final int MIN_LENGTH = SecretsReader.MIN_LENGTH;

    /** Owner of the secret of a single member: its number follows. */
    static final String OF_MEMBER = SecretsReader.OF_MEMBER;

    private final Map<String, List<byte[]>> byOwner = new TreeMap<>();

    /**
     * Secrets by role.
     *
     * @param byRole copied; a role that is missing here cannot connect, unless all are missing.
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

    /**
     * New secrets for all roles.
     *
     * @param random source of their bytes.
     * @return one secret a role, {@link #GENERATED_LENGTH} bytes each.
     */
    public static Secrets generate(final SecureRandom random) {
        final Secrets generated = new Secrets();
        for (final Role role : Role.values()) {
            if (role != Role.NULL_VAL && role != Role.SBE_UNKNOWN) {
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

    /** Whether nobody has a secret: true for {@link #NONE}. */
    public boolean isEmpty() {
        return byOwner.isEmpty();
    }

    /** The secret by which a role proves itself: a copy of its bytes, the first if there are several; null if it has none. */
    public byte @Nullable [] of(final Role role) {
        final List<byte[]> secrets = byOwner.get(role.name());
        return secrets == null ? null : secrets.getFirst().clone();
    }

    /**
     * The same with new secrets for the members of a cluster, one for each, in place of those that they had.
     *
     * @param random source of their bytes.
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

    /** The secrets of a role alone: what belongs on a machine where nobody else speaks. */
    public Secrets only(final Role role) {
        final Secrets copy = new Secrets();
        copy.byOwner.put(role.name(), byOwner.getOrDefault(role.name(), List.of()));
        return copy;
    }

    /**
     * The secrets that a sender may prove itself by.
     *
     * @param sender id that it claims; of a member, {@link #senderOf}.
     * @return the one to use first, first; empty if it cannot connect.
     */
    public List<byte[]> accepted(final Role role, final int sender) {
        final List<byte[]> accepted = new ArrayList<>();
        if (role == Role.MEMBER && sender > 0) {
            accepted.addAll(byOwner.getOrDefault(OF_MEMBER + (sender - 1), List.of()));
        }
        accepted.addAll(byOwner.getOrDefault(role.name(), List.of()));
        accepted.replaceAll(byte[]::clone);
        return accepted;
    }

    /** Finds the secret that a proof was made with: the secret; null if the proof is wrong. */
    public byte @Nullable [] provedBy(
            final Role role, final int sender, final long sessionId, final byte[] nonce, final byte[] proof) {
        for (final byte[] secret : accepted(role, sender)) {
            if (SessionProof.matches(SessionProof.compute(secret, nonce, sessionId, role.value(), sender), proof)) {
                return secret;
            }
        }
        return null;
    }

    /** As whom a member speaks: id of the sender; never 0, which is any member. */
    public static int senderOf(final int member) {
        return member + 1;
    }

    /**
     * Whether members may prove themselves by a secret that they share, so that one could speak for another.
     *
     * @return true for secrets of version 0.1.
     */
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
