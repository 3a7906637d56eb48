package io.stowage.server.datagram;

import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.session.ClientClaim;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Generates stateless challenge nonces for datagram handshakes. A nonce is derived from the client's address, its
 * request and the time. Nothing is therefore stored before the response, and a valid response also proves that the
 * address is the client's. Confined to the listener thread.
 */
final class DatagramNonces {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(30);

    private final byte[] ownKey = new byte[SessionProof.LENGTH];

    /**
     * A random offset for numbering the 30-second periods of challenges, so that a response to a challenge from before
     * a restart counts as expired rather than as a wrong secret.
     */
    private final long firstPeriod;

    /**
     * The first eight bytes of each nonce that opened a session in the last two 30-second periods, kept to reject
     * replays.
     */
    private final LongHashSet[] used = {new LongHashSet(), new LongHashSet()};

    private final long[] usedIn = {Long.MIN_VALUE, Long.MIN_VALUE};

    DatagramNonces(final RandomGenerator random) {
        random.nextBytes(ownKey);
        firstPeriod = random.nextLong() >>> 2;
    }

    long periodAt(final long nowNs) {
        return firstPeriod + nowNs / PERIOD_NS;
    }

    /**
     * Returns whether a handshake challenge is still valid: {@code period}, the number of the 30-second period in which
     * it was issued, is the current or the previous one.
     */
    boolean isRecent(final long period, final long nowNs) {
        return period == periodAt(nowNs) || period == periodAt(nowNs) - 1;
    }

    byte[] of(final InetSocketAddress from, final ClientClaim claim, final long period) {
        final byte[] input = new byte[SessionProof.NONCE_LENGTH];
        final byte[] address = from.getAddress().getAddress();
        System.arraycopy(address, 0, input, 0, address.length);
        final UnsafeBuffer words = new UnsafeBuffer(input);
        words.putLong(2 * Long.BYTES, claim.correlationId());
        words.putLong(3 * Long.BYTES, period);
        return SessionProof.compute(ownKey, input, from.getPort(), Role.CHUNK.value(), claim.sender());
    }

    /**
     * Marks a nonce, issued in the 30-second period numbered {@code period}, as used. Returns false if it already was,
     * so that a replayed response cannot end the original session. Call only after verifying the proof, so that
     * unauthenticated clients consume no memory.
     */
    boolean useOnce(final byte[] nonce, final long period) {
        final int half = (int) (period & 1);
        if (usedIn[half] != period) {
            usedIn[half] = period;
            used[half].clear();
        }
        return used[half].add(new UnsafeBuffer(nonce).getLong(0));
    }
}
