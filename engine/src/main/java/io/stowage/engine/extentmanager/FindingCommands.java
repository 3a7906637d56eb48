package io.stowage.engine.extentmanager;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.ReportFindingsDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExampleExtents;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Metadata;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.state.UnexplainedTable;
import io.stowage.engine.table.RowTable;
import java.util.BitSet;
import java.util.List;

/** Records what extent managers find on the disks: the chunks with unexplained segments, and faults for operators. */
public final class FindingCommands {
    private static final List<TroubleKind> KINDS = List.of(
            TroubleKind.SHARDS_DIFFER,
            TroubleKind.REFRESH_UNPROTECTED,
            TroubleKind.DISKS_UNLISTED,
            TroubleKind.TABLE_SUSPECT,
            TroubleKind.BLOCKS_DAMAGED);

    private final ExtentManagerTable ems;
    private final ChunkTable chunks;
    private final UnexplainedTable marks;
    private final Troubles faults;
    private final ExampleExtents examples;
    private final ExtentManagers senders;
    private final Replies replies;
    private final BitSet named;
    private final ReportFindingsDecoder report = new ReportFindingsDecoder();

    public FindingCommands(final Tables tables, final ExtentManagers senders, final Replies replies) {
        ems = tables.ems;
        chunks = tables.chunks;
        marks = tables.unexplained;
        faults = tables.faults;
        examples = tables.examples;
        this.senders = senders;
        this.replies = replies;
        named = new BitSet(chunks.capacity());
    }

    /** Applies a {@code ReportFindings}. Unknown chunks and kinds are skipped. */
    public void report(final CommandContext command) {
        final int em = senders.identify(command);
        if (em == RowTable.NONE) {
            return;
        }
        senders.markSeen(command, em);
        report.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        if (report.listingDisks() == BooleanType.TRUE) {
            ems.metadata(em, Metadata.IS_LISTING, 1);
        } else if (report.unexplainedTo() == 0 || report.unexplainedTo() >= Integer.MAX_VALUE) {
            // A result in several ranges is complete only with the last.
            ems.metadata(em, Metadata.IS_LISTING, 0);
        }
        updateMarks(em, report.unexplainedFrom(), report.unexplainedTo());
        clearFaults(em);
        for (final ReportFindingsDecoder.FindingsDecoder each = report.findings(); each.hasNext(); ) {
            if (KINDS.contains(each.next().kind()) && each.affected() > 0) {
                final Troubles.Trouble fault = faults.note(each.kind(), ems.id(em), command.timestampMs());
                fault.found = each.affected();
                fault.expected = each.chunk();
            }
        }
        for (final ReportFindingsDecoder.ExamplesDecoder each = report.examples(); each.hasNext(); ) {
            examples.add(em, each.next().kind(), each.extent());
        }
        replies.send(command, ResultCode.OK);
    }

    private void updateMarks(final int em, final long fromId, final long toId) {
        named.clear();
        for (final ReportFindingsDecoder.UnexplainedDecoder each = report.unexplained(); each.hasNext(); ) {
            final int chunk = chunks.findById((int) each.next().chunk());
            if (chunk != RowTable.NONE && toId != 0) {
                named.set(chunk);
                if (each.segments() > 0) {
                    marks.mark(chunk, em);
                }
            }
        }
        if (toId == 0) {
            return;
        }
        ems.metadata(em, Metadata.REPORTS_CHUNKS, 1);
        ems.metadata(em, Metadata.HEARTBEAT_CHUNK, 0);
        for (int chunk = 0; chunk < marks.highWater(); chunk++) {
            if (marks.isMarked(chunk, em)
                    && !named.get(chunk)
                    && chunks.id(chunk) >= fromId
                    && chunks.id(chunk) <= toId) {
                marks.unmark(chunk, em);
            }
        }
    }

    /**
     * Marks the one chunk that the heartbeat of an older client names, instead of the one that it named before. It never
     * clears a mark of {@code ReportFindings}, because a restarted client's first heartbeats know of no segments.
     */
    void onHeartbeat(final int em, final EmHeartbeatDecoder heartbeat) {
        if (ems.metadata(em, Metadata.REPORTS_CHUNKS) != 0 || ems.metadata(em, Metadata.IS_LISTING) != 0) {
            return;
        }
        final long segments = heartbeat.unknownSegments();
        final int chunk = segments == 0 || segments == EmHeartbeatDecoder.unknownSegmentsNullValue()
                ? RowTable.NONE
                : chunks.findById((int) heartbeat.unknownChunk());
        final int previous = chunks.findById((int) ems.metadata(em, Metadata.HEARTBEAT_CHUNK));
        if (previous != RowTable.NONE && previous != chunk) {
            marks.unmark(previous, em);
            ems.metadata(em, Metadata.HEARTBEAT_CHUNK, 0);
        }
        if (chunk != RowTable.NONE && !marks.isMarked(chunk, em)) {
            marks.mark(chunk, em);
            ems.metadata(em, Metadata.HEARTBEAT_CHUNK, chunks.id(chunk));
        }
    }

    /** Forgets what the previous incarnation reported, except for its marks. */
    void onRestarted(final int em) {
        ems.metadata(em, Metadata.IS_LISTING, 0);
        ems.metadata(em, Metadata.REPORTS_CHUNKS, 0);
        clearFaults(em);
    }

    void onRemoved(final int em) {
        for (int chunk = 0; chunk < marks.highWater(); chunk++) {
            marks.unmark(chunk, em);
        }
        clearFaults(em);
    }

    private void clearFaults(final int em) {
        for (int i = 0; i < KINDS.size(); i++) {
            faults.settle(KINDS.get(i), ems.id(em));
        }
        examples.clear(em);
    }
}
