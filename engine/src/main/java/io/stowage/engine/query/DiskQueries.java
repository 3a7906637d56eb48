package io.stowage.engine.query;

import io.stowage.codecs.Ailment;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DisksQueryDecoder;
import io.stowage.codecs.DisksReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.DiskTable.Field;
import io.stowage.engine.state.FileSystemTable;
import io.stowage.engine.state.Tables;
import java.util.function.IntPredicate;

/** Answers queries for disk measurements and health scores. The list is empty below feature level 3. */
final class DiskQueries {
    private final Replies replies;
    private final ChunkTable chunks;
    private final DiskTable disks;
    private final FileSystemTable fileSystems;
    private final ChunkSpaceTable space;
    private final IntPredicate hasFault;
    private final IntPredicate isKnown;
    private final Page page = new Page();
    private final DisksQueryDecoder query = new DisksQueryDecoder();
    private final DisksReplyEncoder reply = new DisksReplyEncoder();

    DiskQueries(final Tables tables, final Replies replies) {
        this.replies = replies;
        chunks = tables.chunks;
        disks = tables.disks;
        fileSystems = tables.fileSystems;
        space = tables.chunkSpace;
        hasFault = chunk -> disks.get(chunk, Field.COMPUTED_PENALTY) != 0;
        isKnown = hasFault.or(chunk -> disks.get(chunk, Field.IS_REPORTED) != 0).or(fileSystems::isShared);
    }

    void disks(final CommandContext command) {
        query.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final IntPredicate isWanted = query.onlyAiling() == BooleanType.TRUE ? hasFault : isKnown;
        page.select(
                query.after(),
                query.pageSize(),
                DisksReplyEncoder.RowsEncoder.sbeBlockLength(),
                Math.max(disks.highWater(), fileSystems.highWater()),
                isWanted);
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        final DisksReplyEncoder.RowsEncoder rows = reply.next(page.next()).rowsCount(page.count());
        for (int chunk = page.first(), left = page.count(); left > 0; chunk++) {
            if (isWanted.test(chunk)) {
                encode(rows.next(), chunk);
                left--;
            }
        }
        replies.send(command, reply.encodedLength());
    }

    private void encode(final DisksReplyEncoder.RowsEncoder row, final int chunk) {
        final int warnings = disks.get(chunk, Field.WARNINGS);
        final short extended = (short) (warnings >>> DiskTable.EXTENDED_WARNINGS_SHIFT);
        row.chunk(chunks.id(chunk))
                .peersLatencyMicros(disks.get(chunk, Field.PEERS_LATENCY_MICROS))
                .diskLatencyMicros(disks.get(chunk, Field.LATENCY_MICROS))
                .diskModel(disks.get(chunk, Field.MODEL))
                .diskMediaErrors(disks.get(chunk, Field.MEDIA_ERRORS))
                .linkMegabits(disks.get(chunk, Field.LINK_MEGABITS))
                .linkBestMegabits(disks.get(chunk, Field.LINK_BEST_MEGABITS))
                .diskKelvin(disks.get(chunk, Field.KELVIN))
                .diskWarnings((short) (warnings & 0xFF))
                .diskExtendedWarnings(
                        extended == 0 ? DisksReplyEncoder.RowsEncoder.diskExtendedWarningsNullValue() : extended)
                .diskSpareUsedPercent((short) disks.get(chunk, Field.SPARE_USED_PERCENT))
                .diskWearPercent((short) disks.get(chunk, Field.WEAR_PERCENT))
                .score((short) disks.score(chunk))
                .deservedScore((short) (DiskTable.FULL_SCORE - disks.get(chunk, Field.COMPUTED_PENALTY)))
                .ailment(Ailment.get((short) disks.get(chunk, Field.FAULT)));
        final long withheldBytes = fileSystems.withheldBytes(chunk, space);
        row.withheldBytes(withheldBytes == 0 ? DisksReplyEncoder.RowsEncoder.withheldBytesNullValue() : withheldBytes)
                .fileSystem(
                        fileSystems.isShared(chunk)
                                ? fileSystems.id(chunk)
                                : DisksReplyEncoder.RowsEncoder.fileSystemNullValue());
        for (int i = 0; i < DiskTable.NAME_LENGTH; i++) {
            row.diskName(i, disks.name(chunk, i));
        }
    }
}
