package io.stowage.client.blocking;

import io.stowage.codecs.StopMode;
import io.stowage.codecs.wire.Protocol;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A question whether a set of nodes may stop.
 *
 * @param owner      any number but 0, the same in all requests of one caller; take a random one.
 * @param mode       whether it only asks, takes the stop lock, holds the nodes in maintenance, or ends all that.
 * @param durationMs how long from now these last, milliseconds: at most 7 days, and without the lock one minute.
 * @param holder     who takes the lock, for other operators to read; at most 64 bytes.
 * @param domain     id of a zone, rack or brick, all of whose nodes belong to the set; 0: none.
 * @param nodes      ids of further nodes of the set.
 */
public record StopRequest(long owner, StopMode mode, long durationMs, String holder, int domain, List<Integer> nodes) {
    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if the holder is too long.
     */
    public StopRequest {
        nodes = List.copyOf(nodes);
        if (holder.getBytes(StandardCharsets.UTF_8).length > Protocol.MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "the holder '" + holder + "' is longer than " + Protocol.MAX_NAME_LENGTH + " bytes; shorten it");
        }
    }

    /**
     * Ends the check, the lock and the maintenance of an owner.
     *
     * @param owner as in its requests.
     * @return the request.
     */
    public static StopRequest release(final long owner) {
        return new StopRequest(owner, StopMode.RELEASE, 0, "", 0, List.of());
    }
}
