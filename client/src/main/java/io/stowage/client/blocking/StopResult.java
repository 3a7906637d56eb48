package io.stowage.client.blocking;

import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopBasis;
import java.util.List;

/**
 * The reply to a {@link StopRequest}.
 *
 * @param outcome whether the request was carried out. If not, and after a release, the answer is NOT_KNOWN.
 * @param answer  as of now. While it is PENDING, send the request again.
 * @param held    the owner has got YES for a HOLD of this set, and its nodes are in maintenance.
 * @param ems     the extent managers whose data may depend on the set.
 */
public record StopResult(Outcome outcome, StopAnswer answer, boolean held, List<Em> ems) {
    /**
     * What is known about the data of one extent manager. The counts are 0 unless the basis is COUNTED.
     *
     * @param em         extent manager id.
     * @param basis      whether it has counted, or what else is known.
     * @param unreadable readable extents that would become unreadable.
     * @param example    id of one of these.
     * @param unverified further extents that stay readable only if disks are intact that were not compared with the table since their restart.
     * @param lastCopy   extents that would stay readable without any redundancy.
     */
    public record Em(int em, StopBasis basis, long unreadable, long example, long unverified, long lastCopy) {}
}
