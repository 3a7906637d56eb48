package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.DrainRow;
import io.stowage.client.blocking.internal.HoldingRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.TroubleKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the findings for chunks that are lost or being removed: what is left on them, which extent manager must move
 * it, and the next step.
 */
final class LeavingFindings {
    private static final String UNEXPLAINED_HINT =
            "keep the disks, and start the extent manager with its newest table or a rebuilt one; to give the segments up, remove the chunks with --ignore-unexplained";

    /**
     * The time without progress after which a drain is stalled. Extent managers report once a minute, and a large
     * segment takes minutes to copy.
     */
    private static final long STALLED_MS = 300_000;

    private final Observation seen;
    private final Holdings holdings;
    private final Blockers blockers;

    /**
     * Whether the space accounting is complete. While reports are missing or refused, a chunk that appears empty may
     * hold data.
     */
    private final boolean isAllCounted;

    private LeavingFindings(final Observation seen) {
        this.seen = seen;
        holdings = seen.holdings();
        blockers = new Blockers(
                seen.moves().movers(),
                seen.recovery(),
                seen.obstacles(),
                seen.faults(),
                seen.settings(),
                seen
                        .fleet()
                        .chunks(chunk -> chunk.adminState() == AdminState.REMOVING
                                && !holdings.on(chunk).equals(Holdings.Contents.EMPTY))
                        .stream()
                        .map(ChunkRow::pool)
                        .distinct()
                        .toList(),
                chunk -> Blockers.ruleObstacle(seen.survivalSpace(), seen.fleet(), chunk));
        isAllCounted = seen.emsThatOweReports().isEmpty()
                && seen.faults().stream().noneMatch(fault -> fault.kind() == TroubleKind.REPORT_REFUSED);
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
        final String head = Figures.count(lost.size(), "chunk") + " lost"
                + new Outage(seen.fleet(), lost).clause().replaceFirst("; (.*)", " ($1)");
        final Finding finding;
        if (left.segments() > 0) {
            // Heartbeats and space reports arrive at different times, and two counts of one thing would contradict.
            final boolean isTotal = left.segments() == MissingSegments.of(seen).segments();
            finding = of(
                            HealthCode.CHUNK_LOST,
                            head + ": " + (isTotal ? Figures.count(left.segments(), "segment") : "some segments")
                                    + " not rebuilt yet",
                            lost)
                    .withHint(
                            "bring the chunks back if possible; 'stowage recover status' shows the rebuild's progress");
        } else if (!isAllCounted) {
            finding = of(
                            HealthCode.CHUNK_LOST,
                            head + ": the contents are not known until all extent managers have reported",
                            lost)
                    .withHint("bring the chunks back if possible, and fix the missing reports first");
        } else if (lost.stream().anyMatch(this::isUnexplained)) {
            finding = of(HealthCode.CHUNK_LOST, head + ": unexplained segments were there", lost)
                    .withHint(UNEXPLAINED_HINT);
        } else if (left.reservedBytes() > 0) {
            finding = of(
                            HealthCode.CHUNK_LOST,
                            head + ": " + Figures.bytes(left.reservedBytes()) + " still reserved there",
                            lost)
                    .withHint(reservationHint());
        } else {
            final boolean areOthersMissing = MissingSegments.of(seen).segments() > 0;
            finding = of(
                            HealthCode.CHUNK_LOST,
                            head + (areOthersMissing ? ": no segment is left there" : ": no segment is missing"),
                            lost)
                    .withHint(removalHint(lost));
        }
        findings.add(finding);
    }

    private String reservationHint() {
        final List<HoldingRow> holders =
                holdings.ems().stream().filter(em -> em.reservedOnLeaving() > 0).toList();
        if (holders.size() != 1) {
            return "'stowage em list' shows which extent manager has reserved; its next report releases the reservation";
        }
        final String em = Integer.toUnsignedString(holders.getFirst().em());
        return holders.getFirst().hasReported()
                ? "the next report of extent manager " + em + " releases the reservation; start it if it is not running"
                : "extent manager " + em
                        + " has reserved, and never reported; if an operator reserved that by hand, 'stowage em remove "
                        + em
                        + "' releases all its reservations";
    }

    /**
     * Returns the advice for lost chunks whose data has been rebuilt. If all are being removed, it is to complete that.
     * If they are all the chunks of one node and no disk is reported gone, it is to restart, replace or remove the
     * node; otherwise, to replace or remove the chunks.
     */
    private String removalHint(final List<ChunkRow> lost) {
        if (lost.stream().allMatch(chunk -> chunk.adminState() == AdminState.REMOVING)) {
            return HealthCode.CHUNK_EMPTIED.hint();
        }
        final @Nullable NodeRow node = seen.fleet().node(lost.getFirst().node());
        // A daemon that reports its disk as gone proves that the node is running.
        final boolean isDiskGone = seen.faults().stream()
                .anyMatch(fault -> fault.kind() == TroubleKind.DISK_GONE
                        && lost.stream().anyMatch(chunk -> chunk.chunk() == fault.subject()));
        if (node != null
                && !isDiskGone
                && node.chunks() == lost.size()
                && lost.stream().allMatch(chunk -> chunk.node() == node.node())) {
            final String name = Finding.inCommand(seen.fleet().nodeName(node.node()), node.node());
            return "start the node again; or 'stowage node replace " + name
                    + "' if another takes its place, 'stowage node remove " + name + "' if none does";
        }
        return "'stowage chunk replace CHUNK' if a new disk takes its place, 'stowage chunk remove CHUNK --wait' if none does";
    }

    /**
     * Adds the finding for drains in progress or stuck. Lost chunks are omitted, because they are rebuilt rather than
     * drained.
     */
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
        final boolean hasSegments = left.segments() > 0;
        final long stalledMs = seen.moves().drains().stream()
                .filter(row -> row.leftBytes() > 0 && row.idleMs() >= STALLED_MS)
                .mapToLong(DrainRow::idleMs)
                .max()
                .orElse(0);
        final List<Concern> idle = holders.stream()
                .map(em -> new Concern("extent manager", em.em(), "", whyIdle(em, hasSegments, stalledMs > 0)))
                .filter(em -> !em.detail().isEmpty())
                .toList();
        if (idle.isEmpty()) {
            findings.add(of(HealthCode.CHUNK_REMOVING, summary, chunks));
            return;
        }
        findings.add(Finding.of(
                        HealthCode.REMOVAL_STUCK,
                        summary + (stalledMs == 0 ? "" : ", none moved for " + Figures.duration(stalledMs)) + "; "
                                + (idle.size() == 1
                                        ? "extent manager "
                                                + Integer.toUnsignedString(
                                                        idle.getFirst().id()) + ' '
                                                + idle.getFirst().detail()
                                        : Figures.count(idle.size(), "extent manager") + " move nothing"),
                        Stream.concat(concerns(chunks).stream(), idle.stream()).toList())
                .withHint(hasSegments ? remedy(idle) : reservationHint()));
    }

    /**
     * Returns why an extent manager is not moving its data off draining chunks, or an empty string if it appears to be
     * working.
     *
     * @param hasSegments false if the chunks hold only reservations.
     * @param isStalled whether the drain has made no progress for five minutes, in which case a reason is always given.
     */
    private String whyIdle(final HoldingRow em, final boolean hasSegments, final boolean isStalled) {
        if (!em.hasReported()) {
            return "has never reported";
        }
        final Optional<Blocker> blocker = blockers.find(em.em(), hasSegments);
        final boolean copies = seen.recovery().stream().anyMatch(row -> row.em() == em.em() && row.repositions() > 0);
        final boolean isBusy = blockers.unresponsiveMs(em.em()) == 0
                && (copies || blocker.filter(Blocker::resolvesItself).isPresent());
        if (isBusy && !isStalled) {
            return "";
        }
        return blocker.map(Blocker::detail).orElse(copies ? "is copying, but reports no progress" : "is not copying");
    }

    /**
     * Returns the advice for the most serious reason why these extent managers are not moving their data, or generic
     * advice if none is known.
     */
    private String remedy(final List<Concern> idle) {
        return idle.stream()
                .flatMap(em -> blockers.find(em.id(), true).stream())
                .min(Comparator.comparing(Blocker::cause))
                .map(blocker -> blocker.text() + ": " + blocker.remedy()
                        + "; 'stowage chunk cancel-removal CHUNK' keeps the chunk")
                .orElse(HealthCode.REMOVAL_STUCK.hint());
    }

    private void addEmptied(final List<Finding> findings) {
        final Map<Boolean, List<ChunkRow>> drained =
                seen.fleet().chunks(chunk -> chunk.adminState() == AdminState.REMOVING && isEmpty(chunk)).stream()
                        .collect(Collectors.partitioningBy(this::isUnexplained));
        final List<ChunkRow> held = drained.getOrDefault(true, List.of());
        if (!held.isEmpty()) {
            findings.add(of(
                            HealthCode.REMOVAL_STUCK,
                            Figures.count(held.size(), "chunk") + " being removed: only unexplained segments are left",
                            held)
                    .withHint(UNEXPLAINED_HINT));
        }
        final List<ChunkRow> chunks = drained.getOrDefault(false, List.of());
        if (!chunks.isEmpty()) {
            findings.add(of(
                    HealthCode.CHUNK_EMPTIED,
                    Figures.count(chunks.size(), "chunk")
                            + " being removed: empty, waiting for you to complete the removal",
                    chunks));
        }
    }

    private boolean isUnexplained(final ChunkRow chunk) {
        return holdings.unexplained().contains(chunk.chunk());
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
        return isAllCounted ? "nothing left" : "some reports are missing";
    }
}
