package io.stowage.server.session;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Records the handshakes that a host's listeners have refused, and which clients are locked out by a wrong or missing
 * secret. Listeners report here instead of logging. Unauthenticated clients control the input, so memory is bounded,
 * and a lockout holds only a role, an ID and a source address. Thread-safe.
 */
public final class Refusals {
    /**
     * The most clients remembered as refused for their secret, so that they fit into one reply with the engine's
     * faults. The least recently refused is evicted.
     */
    public static final int MAX_LOCKOUTS = 48;

    /**
     * How long a client that was refused for its secret stays in health reports. It is long because a refused daemon
     * stops retrying.
     */
    private static final long KEPT_NS = TimeUnit.HOURS.toNanos(1);

    /**
     * A client that is refused because of its secret.
     *
     * @param sender the ID of the extent manager or chunk refused last, or 0 if it has none.
     * @param address the source address; empty for IPC, and for Aeron Cluster, which does not expose it.
     * @param reason CREDENTIALS_WRONG, or CREDENTIALS_NEEDED if the host has no secret for the role.
     * @param count the number of refusals.
     */
    public record Lockout(Role role, int sender, String address, Reason reason, long count, long lastNs) {}

    /**
     * Identifies a client that was refused for its secret. A machine has one secret per role, so its clients of that
     * role share an entry, and one address cannot fill the table.
     */
    private record Key(Role role, String address, int sender) {
        static Key of(final ClientClaim claim, final String address) {
            return new Key(claim.role(), address, address.isEmpty() ? claim.sender() : 0);
        }
    }

    /** The latest refusal with one reason, and the number of such refusals not yet logged. */
    private record UnloggedRefusals(ClientClaim claim, String address, Refusal refusal, long count) {
        String line() {
            return "refused " + (claim.role() == Role.NULL_VAL ? "a client" : claim.role())
                    + (claim.sender() == 0 ? "" : " " + Integer.toUnsignedString(claim.sender()))
                    + (address.isEmpty() ? "" : " from " + address)
                    + (count == 1 ? "" : " and " + (count - 1) + " more")
                    + ": " + refusal.result() + " / " + refusal.reason()
                    + (refusal.detail().isEmpty() ? "" : ": " + refusal.detail());
        }
    }

    private final NanoClock clock;
    private final LinkedHashMap<Key, Lockout> lockouts = new LinkedHashMap<>();
    private final LinkedHashMap<Reason, UnloggedRefusals> unlogged = new LinkedHashMap<>();
    private volatile long count;
    private volatile long secretCount;

    Refusals(final NanoClock clock) {
        this.clock = clock;
    }

    /**
     * Records a refused handshake for counters and the log, and for health reports if a secret was wrong or missing. A
     * redirect to the leader is ignored.
     *
     * @param address the source address without the port, or an empty string if unknown.
     * @param refusal null if the client was accepted, which removes it from the list of refused clients.
     */
    public synchronized void note(final ClientClaim claim, final String address, final @Nullable Refusal refusal) {
        final Key key = Key.of(claim, address);
        final Lockout before = lockouts.get(key);
        if (refusal == null) {
            if (before != null && before.sender() == claim.sender()) {
                lockouts.remove(key);
            }
            return;
        }
        if (refusal.result() == ResultCode.NOT_LEADER) {
            // A redirect to the leader is not a refusal.
            return;
        }
        count = count + 1;
        final Reason reason = refusal.reason();
        final UnloggedRefusals earlier = unlogged.get(reason);
        unlogged.put(reason, new UnloggedRefusals(claim, address, refusal, earlier == null ? 1 : earlier.count() + 1));
        if (reason == Reason.CREDENTIALS_WRONG || reason == Reason.CREDENTIALS_NEEDED) {
            secretCount = secretCount + 1;
            final long times = before == null ? 1 : before.count() + 1;
            lockouts.putLast(key, new Lockout(claim.role(), claim.sender(), address, reason, times, clock.nanoTime()));
            if (lockouts.size() > MAX_LOCKOUTS) {
                lockouts.pollFirstEntry();
            }
        }
    }

    /** Returns the number of handshakes refused since the start. */
    public long count() {
        return count;
    }

    /** Returns the number of handshakes refused for a wrong or missing secret. */
    public long secretCount() {
        return secretCount;
    }

    /**
     * Returns the clients that were refused for a wrong or missing secret in the last hour and have not connected
     * since, at most the latest {@link #MAX_LOCKOUTS}.
     */
    public synchronized List<Lockout> lockouts() {
        final long nowNs = clock.nanoTime();
        lockouts.values().removeIf(lockout -> nowNs - lockout.lastNs() > KEPT_NS);
        return List.copyOf(lockouts.values());
    }

    /** Returns one log line for each refusal reason that has occurred since the last call. */
    public List<String> drainLogLines() {
        final List<UnloggedRefusals> taken;
        synchronized (this) {
            taken = new ArrayList<>(unlogged.values());
            unlogged.clear();
        }
        return taken.stream().map(UnloggedRefusals::line).toList();
    }
}
