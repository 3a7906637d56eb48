package io.stowage.sim.protocol;

import io.stowage.client.internal.frame.FrameReader;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.CompleteRemovalDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.EndRepositionsDecoder;
import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.RemoveEmDecoder;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.ReportSpaceBeginDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.codecs.SetPoolConfigDecoder;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.UpdateProvisionDecoder;
import io.stowage.model.space.Amount;
import io.stowage.model.space.KeepAlive;
import io.stowage.model.space.RowKey;
import io.stowage.model.space.SpaceModel;
import io.stowage.model.space.Terms;
import io.stowage.sim.model.LicenceModel;
import io.stowage.sim.model.WidthModel;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.TouchedChunks;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the commands that the engine accepted to the reference model, and compares the space counters of the two.
 * Differences are reported under the check name "twin".
 */
final class ReferenceModelCheck {
    private static final Priority[] PRIORITIES = {Priority.NORMAL, Priority.PRIORITIZED};

    private final SpaceModel model = new SpaceModel();
    private final LicenceModel licence = new LicenceModel();
    private final TopologyTracker topology = new TopologyTracker();
    private final WidthModel widths = new WidthModel();
    private final StagedReports staged = new StagedReports();
    private final FrameReader reader = new FrameReader();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Long, Set<ByteBuffer>> changesByEm = new HashMap<>();
    private final TouchedChunks touched;
    private final GrantCheck grantCheck;

    ReferenceModelCheck(final TouchedChunks touched) {
        this.touched = touched;
        grantCheck = new GrantCheck(model, licence, topology.model(), widths, touched);
    }

    SpaceModel model() {
        return model;
    }

    WidthModel widths() {
        return widths;
    }

    GrantCheck grantCheck() {
        return grantCheck;
    }

    /** Checks a command that the engine has answered, and applies its effect to the model. */
    void onApplied(
            final long position,
            final long timestampMs,
            final byte[] frame,
            final byte[] reply,
            final Map<Integer, EngineView.ChunkRow> chunks,
            final Map<Integer, String> zones) {
        final DirectBuffer buffer = new UnsafeBuffer(frame);
        reader.wrap(buffer, 0, frame.length);
        switch (reader.templateId()) {
            case ReserveForAllocationDecoder.TEMPLATE_ID -> {
                topology.requireZones(zones.values());
                grantCheck.onReserve(timestampMs, frame, reply, chunks, zones);
            }
            case ReserveForRepositionDecoder.TEMPLATE_ID -> grantCheck.onReposition(frame, reply, chunks);
            case KeepAliveDecoder.TEMPLATE_ID -> {
                if (FrameFields.templateId(reply) == KeepAliveReplyDecoder.TEMPLATE_ID) {
                    final KeepAliveDecoder keepAlive = new KeepAliveDecoder();
                    onKeepAlive(position, keepAlive.wrapAndApplyHeader(buffer, 0, header), FrameFields.result(reply));
                }
            }
            default -> {
                if (FrameFields.isOk(reply) && !isDuplicate(reader.templateId(), frame)) {
                    onAccepted(reader.templateId(), buffer, reply, chunks);
                }
            }
        }
    }

    /**
     * Returns whether the frame repeats a usage update or space release that was already applied, and remembers it if
     * it is new. False for all other commands. Senders number their commands, so distinct commands never have equal
     * frames.
     */
    private boolean isDuplicate(final int templateId, final byte[] frame) {
        return switch (templateId) {
            case FreeForAllocationDecoder.TEMPLATE_ID,
                    FreeForRepositionDecoder.TEMPLATE_ID,
                    SpaceDeltaDecoder.TEMPLATE_ID,
                    UpdateProvisionDecoder.TEMPLATE_ID,
                    RemoveExtentsDecoder.TEMPLATE_ID -> {
                final long em = new CommandHeaderDecoder()
                        .wrap(new UnsafeBuffer(frame), MessageHeaderDecoder.ENCODED_LENGTH)
                        .sender();
                yield !changesByEm.computeIfAbsent(em, first -> new HashSet<>()).add(ByteBuffer.wrap(frame));
            }
            default -> false;
        };
    }

    private void onAccepted(
            final int templateId,
            final DirectBuffer buffer,
            final byte[] reply,
            final Map<Integer, EngineView.ChunkRow> chunks) {
        switch (templateId) {
            case FreeForAllocationDecoder.TEMPLATE_ID ->
                onFree(new FreeForAllocationDecoder().wrapAndApplyHeader(buffer, 0, header));
            case FreeForRepositionDecoder.TEMPLATE_ID ->
                onFreeRx(new FreeForRepositionDecoder().wrapAndApplyHeader(buffer, 0, header));
            case SpaceDeltaDecoder.TEMPLATE_ID, UpdateProvisionDecoder.TEMPLATE_ID, RemoveExtentsDecoder.TEMPLATE_ID ->
                DeltaRows.of(templateId, buffer).forEach(row -> {
                    model.delta(row.em(), row.key(), row.change());
                    touched.add(row.key().chunk());
                });
            case EndRepositionsDecoder.TEMPLATE_ID -> {
                final EndRepositionsDecoder ends = new EndRepositionsDecoder().wrapAndApplyHeader(buffer, 0, header);
                final int em = (int) ends.header().sender();
                final long below = ends.version();
                ends.ended().forEach(each -> grantCheck.slots().ended(em, each.first(), each.last(), below));
            }
            case ReportSpaceBeginDecoder.TEMPLATE_ID ->
                staged.begin((int) new ReportSpaceBeginDecoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .header()
                        .sender());
            case ReportSpaceRowsDecoder.TEMPLATE_ID ->
                staged.rows(new ReportSpaceRowsDecoder().wrapAndApplyHeader(buffer, 0, header));
            case ReportSpaceEndDecoder.TEMPLATE_ID -> {
                final ReportSpaceEndDecoder end = new ReportSpaceEndDecoder().wrapAndApplyHeader(buffer, 0, header);
                final int em = (int) end.header().sender();
                final long version = end.version();
                final Map<RowKey, Amount> rows = staged.end(end);
                touched.addAll(model.report(em, version, rows));
                widths.reported(em, version, reportedWidths(end), tiersByPool(rows.keySet(), chunks));
            }
            case ConnectEmDecoder.TEMPLATE_ID -> {
                final CommandHeaderDecoder sender = new ConnectEmDecoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .header();
                final long incarnation = sender.incarnation();
                model.connected((int) sender.sender(), incarnation);
            }
            case RemoveEmDecoder.TEMPLATE_ID -> {
                final long em = new RemoveEmDecoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .em();
                changesByEm.remove(em);
                touched.addAll(model.removeExtentManager((int) em));
                widths.forget((int) em);
                grantCheck.slots().forget((int) em);
            }
            case SetConfigDecoder.TEMPLATE_ID -> {
                final SetConfigDecoder config = new SetConfigDecoder().wrapAndApplyHeader(buffer, 0, header);
                final long value = config.value();
                model.configure(config.key(), value);
                grantCheck.nodeLimits().onCap(model.settings().value(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE));
            }
            case SetPoolConfigDecoder.TEMPLATE_ID -> {
                final SetPoolConfigDecoder config = new SetPoolConfigDecoder().wrapAndApplyHeader(buffer, 0, header);
                model.override((int) config.pool(), config.key(), config.value());
            }
            case ResetPoolConfigDecoder.TEMPLATE_ID -> {
                final ResetPoolConfigDecoder reset = new ResetPoolConfigDecoder().wrapAndApplyHeader(buffer, 0, header);
                model.resetOverride((int) reset.pool(), reset.key());
            }
            default -> {
                topology.onAccepted(templateId, buffer, reply);
                onChunksOrLicence(templateId, buffer, reply);
            }
        }
    }

    /**
     * Returns the extent widths (segments per extent) that a space report lists; empty if the client does not report
     * widths.
     */
    private static Set<Integer> reportedWidths(final ReportSpaceEndDecoder end) {
        final Set<Integer> reported = new TreeSet<>();
        for (int width = 1; width < Long.SIZE && end.widths() != ReportSpaceEndDecoder.widthsNullValue(); width++) {
            if ((end.widths() >>> width & 1) == 1) {
                reported.add(width);
            }
        }
        return reported;
    }

    /** Returns, for each pool ID, the tiers in which a space report lists any usage. */
    private static Map<Integer, Set<Tier>> tiersByPool(
            final Set<RowKey> rows, final Map<Integer, EngineView.ChunkRow> chunks) {
        final Map<Integer, Set<Tier>> held = new TreeMap<>();
        rows.forEach(row -> held.computeIfAbsent(pool(chunks, row.chunk()), first -> EnumSet.noneOf(Tier.class))
                .add(row.tier()));
        return held;
    }

    private static int pool(final Map<Integer, EngineView.ChunkRow> chunks, final int chunk) {
        final EngineView.ChunkRow row = chunks.get(chunk);
        if (row == null) {
            throw new InvariantBroken("report", "a report took effect with a row of unknown chunk " + chunk);
        }
        return row.pool();
    }

    private void onChunksOrLicence(final int templateId, final DirectBuffer buffer, final byte[] reply) {
        switch (templateId) {
            case RegisterChunkDecoder.TEMPLATE_ID -> {
                final long rawBytes = new RegisterChunkDecoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .rawCapacityBytes();
                final RegisterChunkReplyDecoder registered = new RegisterChunkReplyDecoder();
                registered.wrapAndApplyHeader(new UnsafeBuffer(reply), 0, header);
                licence.registered((int) registered.chunk(), rawBytes);
            }
            case CompleteRemovalDecoder.TEMPLATE_ID -> {
                final int chunk = (int) new CompleteRemovalDecoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .chunk();
                licence.removed(chunk);
                model.removeChunk(chunk);
            }
            case SetLicenceDecoder.TEMPLATE_ID -> {
                final SetLicenceDecoder reported = new SetLicenceDecoder().wrapAndApplyHeader(buffer, 0, header);
                final long maxRawBytes = reported.maxRawBytes();
                licence.licence(maxRawBytes, reported.expiry());
            }
            default -> {}
        }
    }

    /**
     * Checks that each of the engine's space counters for a chunk, by tier and priority, equals the reference model's.
     */
    void compare(final int chunk, final List<EngineView.SpaceRow> rows) {
        for (final Tier tier : EngineView.TIERS) {
            for (final Priority priority : PRIORITIES) {
                final Terms expected = model.terms(chunk, tier, priority);
                final Terms found = EngineView.of(rows, tier, priority);
                if (!expected.equals(found)) {
                    throw new InvariantBroken(
                            "twin",
                            "chunk " + chunk + " " + tier + " " + priority + ": expected by the model " + expected
                                    + ", found " + found);
                }
            }
            compareSums(chunk, tier, EngineView.of(rows, tier));
        }
    }

    private void compareSums(final int chunk, final Tier tier, final EngineView.@Nullable SpaceRow row) {
        final long capacity = row == null ? 0 : row.capacity();
        if (capacity != model.capacity(chunk, tier)) {
            throw new InvariantBroken(
                    "twin",
                    "chunk " + chunk + " " + tier + " capacity: expected by the model " + model.capacity(chunk, tier)
                            + ", found " + capacity);
        }
        if (row != null && row.normal().allocated() + row.prioritized().allocated() != row.allocated()) {
            throw new InvariantBroken("S9", "allocated is not the sum of its terms: " + row);
        }
    }

    private void onFree(final FreeForAllocationDecoder free) {
        final int em = (int) free.header().sender();
        final long version = free.version();
        final Amount amount = Amount.of(1, free.segmentBytes());
        for (final FreeForAllocationDecoder.ChunksDecoder chunk : free.chunks()) {
            final RowKey key = new RowKey((int) chunk.chunk(), free.tier(), free.provision(), free.priority());
            model.free(em, version, key, amount);
            touched.add(key.chunk());
        }
    }

    private void onFreeRx(final FreeForRepositionDecoder free) {
        final int em = (int) free.header().sender();
        final long version = free.version();
        final Amount amount = Amount.rx(1, free.segmentBytes());
        for (final FreeForRepositionDecoder.ChunksDecoder chunk : free.chunks()) {
            final RowKey key = new RowKey((int) chunk.chunk(), free.tier(), free.provision(), free.priority());
            model.free(em, version, key, amount);
            touched.add(key.chunk());
        }
    }

    /**
     * Applies the keepalive at log {@code position} to the model, ignoring growth that the licence does not cover.
     * Checks that the engine's {@code result} is OK exactly if the licence covers the reported capacity.
     */
    private void onKeepAlive(final long position, final KeepAliveDecoder keepAlive, final ResultCode result) {
        final int chunk = (int) keepAlive.chunk();
        final long fence = keepAlive.fence();
        grantCheck.nodeLimits().onLinkSpeed(chunk, keepAlive.linkMegabits());
        final Map<Tier, KeepAlive.TierReading> tiers = new EnumMap<>(Tier.class);
        long reported = 0;
        for (final KeepAliveDecoder.TiersDecoder tier : keepAlive.tiers()) {
            reported += tier.total();
            tiers.put(
                    tier.tier(),
                    new KeepAlive.TierReading(
                            tier.total(), tier.failed(), tier.thinUsedNormal(), tier.thinUsedPrioritized()));
        }
        final boolean covered = licence.covers(chunk, reported);
        if (covered != (result == ResultCode.OK)) {
            throw new InvariantBroken(
                    "licence",
                    "chunk " + chunk + ": expected " + (covered ? "OK" : "PARTIAL") + " for " + reported
                            + " bytes of raw capacity, found " + result);
        }
        if (!covered) {
            tiers.replaceAll((tier, reading) -> model.capAtLastTotal(chunk, tier, reading));
        }
        model.keepAlive(new KeepAlive(chunk, position, fence, tiers));
        touched.add(chunk);
    }
}
