package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.HoldingRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.ObstacleRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.TroubleKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chunks that are lost or being removed: what is left on them, who must move it, and the next step. */
final class LeavingFindings {
    private final Observation seen;
    private final Holdings holdings;

    /** While reports are outstanding, a chunk on which nothing is counted may hold anything. */
    private final boolean isAllCounted;

    private LeavingFindings(final Observation seen) {
        this.seen = seen;
        holdings = seen.holdings();
        isAllCounted = seen.emsThatOweReports().isEmpty()
                && seen.troubles().stream().noneMatch(trouble -> trouble.kind() == TroubleKind.REPORT_REFUSED);
    }

    static void add(final List<Finding> findings, final Observation seen) {
        final LeavingFindings leaving = new LeavingFindings(seen);
        leaving.addLost(findings);
        leaving.addRemoving(findings);
        leaving.addEmptied(findings);
    }

    private void addLost(final List<Finding> findings) {
        final List<ChunkRow> lost = seen.fleet().chunks(chunk -> chunk.health() == Health.LOST);
        if (lost.isEmpty()) {
            return;
        }
        final Holdings.Contents left = holdings.on(lost);
        final String head = Figures.count(lost.size(), "chunk") + " lost";
        final Finding finding;
        if (left.segments() > 0) {
            finding = of(
                            HealthCode.CHUNK_LOST,
                            head + ": " + Figures.count(left.segments(), "segment") + " not rebuilt yet",
                            lost)
                    .withHint("bring back what can come back; 'stowage recover status' shows how far the rebuild is");
        } else if (!isAllCounted) {
            finding = of(
                            HealthCode.CHUNK_LOST,
                            head + ": what was there is not known before all extent managers have reported",
                            lost)
                    .withHint("bring back what can come back, and see to the reports first");
        } else if (left.reservedBytes() > 0) {
            finding = of(
                            HealthCode.CHUNK_LOST,
                            head + ": " + Figures.bytes(left.reservedBytes()) + " still reserved there",
                            lost)
                    .withHint(reservationHint());
        } else {
            finding = of(HealthCode.CHUNK_LOST, head + ": no segment is missing", lost)
                    .withHint(farewell(lost));
        }
        findings.add(finding);
    }

    private String reservationHint() {
        final List<HoldingRow> holders =
                holdings.ems().stream().filter(em -> em.reservedOnLeaving() > 0).toList();
        if (holders.size() != 1) {
            return "'stowage em list' shows who has reserved: its next report settles that";
        }
        final String em = Integer.toUnsignedString(holders.getFirst().em());
        return holders.getFirst().hasReported()
                ? "the next report of extent manager " + em + " settles that; start it if it does not run"
                : "extent manager " + em
                        + " has reserved, and never reported; if that was 'stowage alloc', 'stowage em remove " + em
                        + "' forgets all that it reserved";
    }

    /** The step after the rebuild: for the whole node, where the lost chunks are all of one. */
    private String farewell(final List<ChunkRow> lost) {
        if (lost.stream().allMatch(chunk -> chunk.adminState() == AdminState.REMOVING)) {
            return HealthCode.CHUNK_EMPTIED.hint();
        }
        final @Nullable NodeRow node = seen.fleet().node(lost.getFirst().node());
        // A daemon that tells of its disk shows that its node runs.
        final boolean isDiskGone = seen.troubles().stream()
                .anyMatch(trouble -> trouble.kind() == TroubleKind.DISK_GONE
                        && lost.stream().anyMatch(chunk -> chunk.chunk() == trouble.subject()));
        if (node != null
                && !isDiskGone
                && node.chunks() == lost.size()
                && lost.stream().allMatch(chunk -> chunk.node() == node.node())) {
            final String name = seen.fleet().nodeName(node.node());
            return "start the node again; or 'stowage node replace " + name
                    + "' if another takes its place, 'stowage node remove " + name + "' if none does";
        }
        return "'stowage chunk replace CHUNK' if a new disk takes its place, 'stowage chunk remove CHUNK --wait' if none does";
    }

    /** Those that are lost too are rebuilt, not emptied. */
    private void addRemoving(final List<Finding> findings) {
        final List<ChunkRow> chunks = seen.fleet()
                .chunks(chunk ->
                        chunk.adminState() == AdminState.REMOVING && chunk.health() != Health.LOST && !isEmpty(chunk));
        if (chunks.isEmpty()) {
            return;
        }
        final Holdings.Contents left = holdings.on(chunks);
        final String summary = Figures.count(chunks.size(), "chunk") + " being removed: " + text(left);
        final List<HoldingRow> holders = holdings.ems().stream()
                .filter(em -> left.segments() > 0 ? em.segmentsOnRemoving() > 0 : em.reservedOnLeaving() > 0)
                .toList();
        final List<Concern> idle = holders.stream()
                .map(em -> new Concern("extent manager", em.em(), "", whyIdle(em, left.segments() > 0)))
                .filter(em -> !em.detail().isEmpty())
                .toList();
        if (idle.isEmpty()) {
            findings.add(of(HealthCode.CHUNK_REMOVING, summary, chunks));
            return;
        }
        final Finding stuck = Finding.of(
                HealthCode.REMOVAL_STUCK,
                summary + "; "
                        + (idle.size() == 1
                                ? "extent manager "
                                        + Integer.toUnsignedString(
                                                idle.getFirst().id()) + ' '
                                        + idle.getFirst().detail()
                                : Figures.count(idle.size(), "extent manager") + " move nothing"),
                Stream.concat(concerns(chunks).stream(), idle.stream()).toList());
        findings.add(left.segments() > 0 ? stuck : stuck.withHint(reservationHint()));
    }

    /** Empty: it is at work, as far as the server can tell. */
    private String whyIdle(final HoldingRow em, final boolean hasSegments) {
        if (!em.hasReported()) {
            return "has never reported";
        }
        for (final ObstacleRow obstacle : seen.obstacles()) {
            if (obstacle.em() == em.em() && obstacle.silentMs() > 0) {
                return "has been silent for " + Figures.duration(obstacle.silentMs());
            }
        }
        final boolean copies = seen.recovery().stream()
                .anyMatch(row -> row.em() == em.em() && row.repositions() + row.waitingForSlot() > 0);
        return copies || !hasSegments ? "" : "runs no copy";
    }

    private void addEmptied(final List<Finding> findings) {
        final List<ChunkRow> chunks =
                seen.fleet().chunks(chunk -> chunk.adminState() == AdminState.REMOVING && isEmpty(chunk));
        if (!chunks.isEmpty()) {
            findings.add(of(
                    HealthCode.CHUNK_EMPTIED,
                    Figures.count(chunks.size(), "chunk") + " being removed: empty, one command is left",
                    chunks));
        }
    }

    private boolean isEmpty(final ChunkRow chunk) {
        return isAllCounted && holdings.on(chunk).equals(Holdings.Contents.EMPTY);
    }

    private Finding of(final HealthCode code, final String summary, final List<ChunkRow> chunks) {
        return Finding.of(code, summary, concerns(chunks));
    }

    private List<Concern> concerns(final List<ChunkRow> chunks) {
        return chunks.stream()
                .map(chunk -> new Concern(
                        "chunk",
                        chunk.chunk(),
                        seen.fleet().name(chunk),
                        chunks.size() == 1 ? "" : text(holdings.on(chunk))))
                .toList();
    }

    private String text(final Holdings.Contents contents) {
        if (contents.segments() > 0) {
            return Figures.count(contents.segments(), "segment") + " left";
        }
        if (contents.reservedBytes() > 0) {
            return Figures.bytes(contents.reservedBytes()) + " still reserved";
        }
        return isAllCounted ? "nothing left" : "not all reports are in";
    }
}
