package io.stowage.client.keeper;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.SpreadRow;
import io.stowage.client.blocking.StopRequest;
import io.stowage.client.blocking.StopResult;
import io.stowage.client.blocking.Survival;
import io.stowage.client.keeper.MemoryDisks.Disk;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReportSpreadDecoder;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the server's statements to the keeper's table after each step, by brute force. A statement is judged by the server's present view of the chunks, and
 * by the table as it was when the report in force left; once no frame is in flight, by the table as it is.
 */
final class SafetyOracle implements Store.Tap {
    static final String CLAIM = "a survival claim exceeds the truth";
    static final String STOP = "a stop check says yes wrongly";

    /** What is planted between keeper and server. */
    enum Fault {
        NONE,
        /** A late report counts as if it rested on the newest chunk listing. */
        LATE_REPORT_COUNTS,
        /** The keeper does not notice that a daemon has restarted. */
        RESTART_UNNOTICED
    }

    /** The check of an operator. */
    record Check(long owner, StopMode mode, List<Integer> nodes) {}

    /** How often each statement was judged. */
    final Map<String, Integer> seen = new TreeMap<>();

    final List<Check> checks = new ArrayList<>();

    /** Extents of a client that reports no spread. */
    final List<Extent> ofOldClient = new ArrayList<>();

    private final Store store;
    private final Fault fault;
    private final IdentityHashMap<UnsafeBuffer, Collection<Extent>> inFlight = new IdentityHashMap<>();
    private Collection<Extent> reported = List.of();

    /** By chunk: extents whose segments it lost in a restart. */
    private final Map<Integer, Set<Long>> wiped = new HashMap<>();

    private Map<Integer, ChunkRow> chunks = Map.of();
    private Map<Integer, NodeRow> nodes = Map.of();

    /** What was broken when a hold got its yes; null once anything more is. */
    private @Nullable Set<String> brokenAtYes;

    SafetyOracle(final Store store, final Fault fault) {
        this.store = store;
        this.fault = fault;
    }

    void restartEmpty(final Disk disk) {
        disk.files
                .keySet()
                .forEach(name ->
                        wiped.computeIfAbsent(disk.chunk, _ -> new HashSet<>()).add(name.extent()));
        disk.files.clear();
        disk.incarnation++;
    }

    private static int templateId(final UnsafeBuffer frame) {
        return new MessageHeaderDecoder().wrap(frame, 0).templateId();
    }

    @Override
    public void onOffered(final UnsafeBuffer frame) {
        if (templateId(frame) == ReportSpreadDecoder.TEMPLATE_ID) {
            inFlight.put(frame, store.table.extents());
        }
    }

    @Override
    public void beforeServer(final UnsafeBuffer frame) {
        final Collection<Extent> table = inFlight.remove(frame);
        if (table == null) {
            return;
        }
        reported = table;
        if (fault == Fault.LATE_REPORT_COUNTS) {
            store.server.submit(
                    store.server.begin(new ChunksQueryEncoder(), store.operator).encodedLength());
            new ReportSpreadEncoder()
                    .wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH)
                    .safetyVersion(store.server.reply(new ChunksReplyDecoder()).safetyVersion());
        }
    }

    @Override
    public void beforeClient(final UnsafeBuffer frame) {
        if (fault == Fault.RESTART_UNNOTICED && templateId(frame) == ChunksReplyDecoder.TEMPLATE_ID) {
            final ChunksReplyDecoder page =
                    new ChunksReplyDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            for (final ChunksReplyDecoder.RowsDecoder _ : page.rows()) {
                frame.putLong(
                        page.limit()
                                - ChunksReplyDecoder.RowsDecoder.sbeBlockLength()
                                + ChunksReplyDecoder.RowsDecoder.incarnationEncodingOffset(),
                        1);
            }
        }
    }

    @Override
    public void afterProtocolPoll() {

        readChunks();
        final List<Extent> extents = new ArrayList<>(store.isQuiet() ? store.table.extents() : reported);
        // The server learns of a deletion from the space accounting too, which may be ahead of the report.
        extents.removeIf(extent -> store.table.extent(extent.id()) == null);
        extents.addAll(ofOldClient);
        judgeClaim(store.spread(), extents);
        checks.removeIf(check -> !judgeStop(check, extents));
        // A segment that was renewed is no longer missing for the restart, whatever becomes of it.
        wiped.forEach((chunk, ids) ->
                ids.removeIf(id -> store.disks.of(chunk).files.getOrDefault(new MemoryDisks.Name(id, chunk), 0L) > 0));
    }

    private void readChunks() {
        final BlockingQueries queries = store.queries();
        chunks = queries.chunks().stream().collect(Collectors.toMap(ChunkRow::chunk, row -> row));
        nodes = queries.nodes().stream().collect(Collectors.toMap(NodeRow::node, row -> row));
    }

    private void judgeClaim(final SpreadRow claim, final List<Extent> extents) {
        seen.merge(claim.known() ? "known" : "not known", 1, Integer::sum);
        if (claim.known()) {
            judgeClaim(claim.nodes(), extents, chunk -> "" + chunk);
            judgeClaim(
                    claim.racks(),
                    extents,
                    chunk -> node(chunk).zone() + '/' + node(chunk).rack());
            judgeClaim(claim.zones(), extents, chunk -> node(chunk).zone());
        }
    }

    private void judgeClaim(final Survival claim, final List<Extent> extents, final IntFunction<String> domain) {
        final int losses = claim.losses().orElse(0);
        for (final Extent extent : losses > 0 ? extents : List.<Extent>of()) {
            if (!survives(
                    copies(extent).stream().map(domain::apply).toList(),
                    extent.kind().needed(),
                    losses)) {
                throw new AssertionError(CLAIM + ": " + claim + ", " + extent + ", " + nodes.values());
            }
        }
    }

    private static boolean survives(final List<String> domains, final int needed, final int losses) {
        return domains.size() >= needed
                && (losses == 0
                        || domains.stream()
                                .allMatch(lost -> survives(
                                        domains.stream()
                                                .filter(each -> !each.equals(lost))
                                                .toList(),
                                        needed,
                                        losses - 1)));
    }

    /** False once the check has ended. */
    private boolean judgeStop(final Check check, final List<Extent> extents) {
        final StopResult result = store.checkStop(check.owner, check.mode, check.nodes);
        seen.merge(
                result.outcome().isOk()
                        ? result.answer().name()
                        : result.outcome().reason().name(),
                1,
                Integer::sum);
        if (checks.size() > 1 || result.held()) {
            // A hold may just have begun or ended.
            readChunks();
        }
        if (result.answer() == StopAnswer.YES) {
            extents.forEach(extent -> judgeStop(check, extent, true));
        }
        if (result.held()) {
            judgeHold(check, result.answer() == StopAnswer.YES && store.isQuiet());
        } else if (check.mode == StopMode.HOLD && result.outcome().isOk()) {
            brokenAtYes = null;
        }
        final boolean goesOn = result.outcome().isOk()
                && (check.mode == StopMode.CHECK || result.held() || result.answer() == StopAnswer.PENDING);
        if (!goesOn) {
            release(check);
        }
        return goesOn;
    }

    /** A held yes lasts until the next fault, whatever is moved or allocated meanwhile. */
    private void judgeHold(final Check check, final boolean isYes) {
        final Set<String> broken = new HashSet<>();
        chunks.values().stream()
                .filter(chunk -> !isAlive(chunk.chunk()))
                .forEach(chunk -> broken.add("down " + chunk.chunk()));
        nodes.values().stream().filter(NodeRow::maintenance).forEach(node -> broken.add("maintenance " + node.node()));
        for (final Extent extent : store.table.extents()) {
            extent.segments().stream()
                    .filter(Segment::isStale)
                    .forEach(segment -> broken.add(extent.id() + " on " + segment.chunk()));
        }
        if (brokenAtYes != null && brokenAtYes.equals(broken)) {
            seen.merge("held", 1, Integer::sum);
            store.table.extents().forEach(extent -> judgeStop(check, extent, false));
        } else {
            brokenAtYes = isYes ? broken : null;
        }
    }

    private void judgeStop(final Check check, final Extent extent, final boolean looksAtDisks) {
        final List<Integer> copies = copies(extent);
        final long left = copies.stream()
                .filter(chunk -> !check.nodes.contains(chunk) && !node(chunk).maintenance())
                .filter(chunk -> !looksAtDisks || !isKnownToHaveRestartedWithout(chunk, extent))
                .count();
        if (copies.size() >= extent.kind().needed()
                && copies.stream().anyMatch(check.nodes::contains)
                && left < extent.kind().needed()) {
            throw new AssertionError(STOP + ": " + check + ", " + extent + ", " + chunks.values());
        }
    }

    private boolean isKnownToHaveRestartedWithout(final int chunk, final Extent extent) {
        final Disk disk = store.disks.of(chunk);
        return wiped.getOrDefault(chunk, Set.of()).contains(extent.id())
                && disk.generation(extent) < extent.generation()
                && Objects.requireNonNull(chunks.get(chunk)).incarnation() == disk.incarnation;
    }

    void release(final Check check) {
        store.queries().safety().checkStop(StopRequest.release(check.owner));
    }

    private List<Integer> copies(final Extent extent) {
        return extent.currentChunks().stream().filter(this::isAlive).toList();
    }

    private boolean isAlive(final int chunk) {
        final ChunkRow row = chunks.get(chunk);
        return row != null && (row.health() == Health.HEALTHY || row.health() == Health.WARNING);
    }

    private NodeRow node(final int chunk) {
        return Objects.requireNonNull(nodes.get(chunk));
    }
}
