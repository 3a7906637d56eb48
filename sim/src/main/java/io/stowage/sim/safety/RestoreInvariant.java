package io.stowage.sim.safety;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.World;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks S26: after a restore from a backup, no space is granted until all extent managers have sent a space report or
 * the configured wait has expired. The wait must appear as a health finding.
 */
final class RestoreInvariant {
    /**
     * The configured {@code RESTORE_WAIT_MS}: how long a restored server waits for space reports before it grants
     * space. It is deliberately shorter than some extent managers take to reconnect.
     */
    static final long WAIT_MS = 6_000;

    /**
     * The error allowed in the length of the server's wait after a restore, because the server measures it in ticks.
     */
    private static final long TOLERANCE_MS = 1_200;

    private static final long NEVER = -1;

    private final World world;
    private final BlockingQueries server;
    private final Set<Integer> outdated = new TreeSet<>();
    private long firstContactMs = NEVER;

    RestoreInvariant(final World world, final BlockingQueries server) {
        this.world = world;
        this.server = server;
    }

    void onRestored(final List<ExtentApplication> ems) {
        ems.forEach(em -> outdated.add(em.id));
        firstContactMs = NEVER;
    }

    /**
     * Returns whether some extent manager has not completed a space report since the last restore, so that the server
     * may be missing grants made after the backup. False if there was no restore.
     */
    boolean isOutdated() {
        return !outdated.isEmpty();
    }

    void onAccepted(final int em, final byte[] frame) {
        if (FrameFields.templateId(frame) == ConnectEmDecoder.TEMPLATE_ID && firstContactMs == NEVER) {
            firstContactMs = world.timestampMs();
        } else if (FrameFields.templateId(frame) == ReportSpaceEndDecoder.TEMPLATE_ID) {
            outdated.remove(em);
        }
    }

    /**
     * Checks the reply to a request for space. {@code NOT_READY} is allowed only while space reports are missing after
     * a restore, the wait for them has not expired, and a health finding shows it. No space may be granted during that
     * wait.
     */
    void onReply(final byte[] reply) {
        final long waitedMs = firstContactMs == NEVER ? 0 : world.timestampMs() - firstContactMs;
        if (FrameFields.result(reply) == ResultCode.NOT_READY) {
            world.seen.add("request refused after a restore");
            require(
                    isOutdated() && waitedMs <= WAIT_MS + TOLERANCE_MS,
                    "the server still waits after " + waitedMs + " ms");
            require(
                    new ClusterQueries(server)
                            .troubles().stream()
                                    .anyMatch(row -> row.kind() == TroubleKind.STATE_RESTORED
                                            && row.reason() == Reason.REPORTS_MISSING),
                    "the server has no finding for its wait");
        } else if (FrameFields.isOk(reply) && isOutdated()) {
            require(waitedMs >= WAIT_MS - TOLERANCE_MS, "space is granted after " + waitedMs + " ms");
        }
    }

    private void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new InvariantBroken("S26", otherwise + "; without a report since the restore: " + outdated);
        }
    }
}
