package io.stowage.client.blocking;

import io.stowage.codecs.StopMode;
import io.stowage.codecs.wire.Protocol;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A request to check whether all data stays readable and writable if a set of nodes stops.
 *
 * @param owner a non-zero token that identifies the caller; choose a random one and use it in all requests.
 * @param mode whether to only check, to take the stop lock, to also put the nodes into maintenance, or to release all
 *     of these.
 * @param durationMs how long from now the check, lock and maintenance last: at most 7 days with the lock, and one
 *     minute without it.
 * @param holder the name under which other operators see the lock holder; at most 64 bytes.
 * @param domain the id of a zone, rack or brick whose nodes all belong to the set; 0 for none.
 * @param nodes the ids of further nodes in the set.
 * @param allowBlockedWrites whether the answer may be yes although extents would fall below their write quorum.
 */
public record StopRequest(
        long owner,
        StopMode mode,
        long durationMs,
        String holder,
        int domain,
        List<Integer> nodes,
        boolean allowBlockedWrites) {
    /**
     * Creates a request with an immutable copy of the node list.
     *
     * @throws IllegalArgumentException if {@code holder} is longer than 64 bytes.
     */
    public StopRequest {
        nodes = List.copyOf(nodes);
        if (holder.getBytes(StandardCharsets.UTF_8).length > Protocol.MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "the holder '" + holder + "' is longer than " + Protocol.MAX_NAME_LENGTH + " bytes; shorten it");
        }
    }

    /**
     * Creates a request that allows no blocked writes.
     *
     * @param owner the caller's token.
     * @param mode what to do.
     * @param durationMs how long the check, lock and maintenance last.
     * @param holder the name of the lock holder.
     * @param domain the id of a zone, rack or brick; 0 for none.
     * @param nodes the ids of further nodes.
     */
    public StopRequest(
            final long owner,
            final StopMode mode,
            final long durationMs,
            final String holder,
            final int domain,
            final List<Integer> nodes) {
        this(owner, mode, durationMs, holder, domain, nodes, false);
    }

    /**
     * Creates a request that ends an owner's check of whether nodes may stop, releases its stop lock and ends its
     * nodes' maintenance.
     *
     * @param owner the token used in the earlier requests.
     * @return the request.
     */
    public static StopRequest release(final long owner) {
        return new StopRequest(owner, StopMode.RELEASE, 0, "", 0, List.of());
    }
}
