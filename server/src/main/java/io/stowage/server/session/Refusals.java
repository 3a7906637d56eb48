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
 * The handshakes that a host has refused, at all its doors: how many, and who is locked out for want of the right secret. Doors note their
 * verdicts here and log nothing. Strangers decide what is noted, so memory is bounded, and nothing is kept of them but a role, a number and
 * the address of the packet. Any thread.
 */
public final class Refusals {
    /** So many fit into one reply beside the engine's troubles. Who was refused longest ago gives way. */
    public static final int MAX_LOCKOUTS = 48;

    /** Long, because a daemon that is refused stops asking. */
    private static final long KEPT_NS = TimeUnit.HOURS.toNanos(1);

    /**
     * Who is locked out.
     *
     * @param sender  id of the extent manager or chunk that was refused last; 0: it has none.
     * @param address empty for shared memory, and where Aeron Cluster does not tell it.
     * @param reason  CREDENTIALS_WRONG, or CREDENTIALS_NEEDED where the host has no secret for the role.
     * @param count   of its refusals.
     */
    public record Lockout(Role role, int sender, String address, Reason reason, long count, long lastNs) {}

    /** A machine has one secret for a role, so all its clients of that role share a row, and no address can take all rows. */
    private record Key(Role role, String address, int sender) {
        static Key of(final ClientClaim claim, final String address) {
            return new Key(claim.role(), address, address.isEmpty() ? claim.sender() : 0);
        }
    }

    /** The newest refusal of a kind, and how many there were since the log was told. */
    private record News(ClientClaim claim, String address, Refusal refusal, long count) {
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
    private final LinkedHashMap<Reason, News> news = new LinkedHashMap<>();
    private volatile long count;
    private volatile long secretCount;

    Refusals(final NanoClock clock) {
        this.clock = clock;
    }

    /**
     * Notes how a handshake has ended.
     *
     * @param address that it came from, without port; empty: none is known.
     * @param refusal null: the client got in, and is locked out no longer.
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
            // It is only sent on to another member.
            return;
        }
        count = count + 1;
        final Reason reason = refusal.reason();
        final News untold = news.get(reason);
        news.put(reason, new News(claim, address, refusal, untold == null ? 1 : untold.count() + 1));
        if (reason == Reason.CREDENTIALS_WRONG || reason == Reason.CREDENTIALS_NEEDED) {
            secretCount = secretCount + 1;
            final long times = before == null ? 1 : before.count() + 1;
            lockouts.putLast(key, new Lockout(claim.role(), claim.sender(), address, reason, times, clock.nanoTime()));
            if (lockouts.size() > MAX_LOCKOUTS) {
                lockouts.pollFirstEntry();
            }
        }
    }

    /** Handshakes that were refused since the start. */
    public long count() {
        return count;
    }

    /** Of these, for a secret. */
    public long secretCount() {
        return secretCount;
    }

    /** Who was refused for a secret in the last hour, and has not got in since. */
    public synchronized List<Lockout> lockouts() {
        final long nowNs = clock.nanoTime();
        lockouts.values().removeIf(lockout -> nowNs - lockout.lastNs() > KEPT_NS);
        return List.copyOf(lockouts.values());
    }

    /** For the log: a line for each reason that was given since the last call. */
    public List<String> takeNews() {
        final List<News> taken;
        synchronized (this) {
            taken = new ArrayList<>(news.values());
            news.clear();
        }
        return taken.stream().map(News::line).toList();
    }
}
