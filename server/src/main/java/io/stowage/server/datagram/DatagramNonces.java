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
 * The nonces by which chunks in datagrams are challenged. Nothing is kept of who has not answered: a nonce follows from the address, the
 * request and the time, so that the answer also proves that the address is the client's. Belongs to the socket's thread.
 */
final class DatagramNonces {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(30);

    private final byte[] ownKey = new byte[SessionProof.LENGTH];

    /** Another one after each start: the answer to a former server's challenge is out of date, and no sign of a wrong secret. */
    private final long firstPeriod;

    /** Beginnings of the nonces that opened a session, in the last two periods. */
    private final LongHashSet[] used = {new LongHashSet(), new LongHashSet()};

    private final long[] usedIn = {Long.MIN_VALUE, Long.MIN_VALUE};

    DatagramNonces(final RandomGenerator random) {
        random.nextBytes(ownKey);
        firstPeriod = random.nextLong() >>> 2;
    }

    long periodAt(final long nowNs) {
        return firstPeriod + nowNs / PERIOD_NS;
    }

    /** An answer counts in the period of its challenge, and in the next one. */
    boolean isRecent(final long period, final long nowNs) {
        return period == periodAt(nowNs) || period == periodAt(nowNs) - 1;
    }

    byte[] of(final InetSocketAddress from, final ClientClaim claim, final long period) {
        final byte[] place = new byte[SessionProof.NONCE_LENGTH];
        final byte[] address = from.getAddress().getAddress();
        System.arraycopy(address, 0, place, 0, address.length);
        final UnsafeBuffer words = new UnsafeBuffer(place);
        words.putLong(2 * Long.BYTES, claim.correlationId());
        words.putLong(3 * Long.BYTES, period);
        return SessionProof.compute(ownKey, place, from.getPort(), Role.CHUNK.value(), claim.sender());
    }

    /** False where it was used before: who repeats another one's answer must not end his session. Only for proved ones, so that strangers fill no memory. */
    boolean useOnce(final byte[] nonce, final long period) {
        final int half = (int) (period & 1);
        if (usedIn[half] != period) {
            usedIn[half] = period;
            used[half].clear();
        }
        return used[half].add(new UnsafeBuffer(nonce).getLong(0));
    }
}
