package io.stowage.client.blocking;

import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopBasis;
import java.util.List;

/**
 * The reply to a {@link StopRequest}.
 *
 * @param outcome whether the server accepted the request. If it did not, and after a release, the answer is
 *     {@code NOT_KNOWN}.
 * @param answer whether the nodes may stop. While it is {@code PENDING}, send the request again.
 * @param held whether the owner's {@code HOLD} of this set was answered with {@code YES}, and the nodes are in
 *     maintenance.
 * @param ems the extent managers whose data may depend on these nodes.
 */
public record StopResult(Outcome outcome, StopAnswer answer, boolean held, List<Em> ems) {
    /**
     * The effect that stopping the nodes would have on one extent manager's data. The counts are 0 unless the basis is
     * {@code COUNTED} or {@code WRITES_NOT_COUNTED}.
     *
     * @param em the extent manager's id.
     * @param basis whether it has counted its extents for this check, or what else the answer is based on.
     * @param unreadable the number of extents with a segment on the nodes that are or would become unreadable.
     * @param example the id of one such extent.
     * @param unverified the number of further extents that would depend on disks that have not been checked against the
     *     extent table since their restart.
     * @param lastCopy the number of extents that would stay readable but have no redundancy.
     * @param unwritable the number of extents that would stay readable but fall below their write quorum; 0 if the
     *     extent manager does not count them.
     */
    public record Em(
            int em, StopBasis basis, long unreadable, long example, long unverified, long lastCopy, long unwritable) {}
}
