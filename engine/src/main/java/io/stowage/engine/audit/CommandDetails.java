package io.stowage.engine.audit;

import io.stowage.codecs.AcceptLossDecoder;
import io.stowage.codecs.AcceptTableDecoder;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CancelRemovalDecoder;
import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.CompleteRemovalDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.CreatePoolDecoder;
import io.stowage.codecs.DeclareLostDecoder;
import io.stowage.codecs.HoldCapabilityDecoder;
import io.stowage.codecs.IsolateDecoder;
import io.stowage.codecs.LeaveOutOfBalanceDecoder;
import io.stowage.codecs.MaintenanceDecoder;
import io.stowage.codecs.MemberControlDecoder;
import io.stowage.codecs.MoveChunkDecoder;
import io.stowage.codecs.MoveNodeDecoder;
import io.stowage.codecs.PauseRebalanceDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceWindowDecoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.RemoveChunkDecoder;
import io.stowage.codecs.RemoveChunksDecoder;
import io.stowage.codecs.RemoveEmDecoder;
import io.stowage.codecs.RemoveNodeDecoder;
import io.stowage.codecs.RemovePoolDecoder;
import io.stowage.codecs.RenameNodeDecoder;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.RevokeDecoder;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetLicenceDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.codecs.SetPoolConfigDecoder;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.engine.command.CommandShape;
import io.stowage.engine.command.Frame;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.HostText;
import io.stowage.engine.state.Names;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.BitSet;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

/** Writes a command's fields as text, with the current names of the nodes, racks and pools that it refers to. Does not allocate. */
final class CommandDetails {
    private final Tables tables;
    private final AuditRecord out;
    private final Int2ObjectHashMap<MessageDecoderFlyweight> decoders = new Int2ObjectHashMap<>();
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[Names.LENGTH]);
    private final BitSet listed;

    CommandDetails(final Tables tables, final AuditRecord out) {
        this.tables = tables;
        this.out = out;
        listed = new BitSet(Math.max(tables.nodes.capacity(), tables.domains.capacity()));
        for (final MessageDecoderFlyweight decoder : List.of(
                new SetConfigDecoder(),
                new SetPoolConfigDecoder(),
                new ResetPoolConfigDecoder(),
                new RegisterNodeDecoder(),
                new MoveNodeDecoder(),
                new RenameNodeDecoder(),
                new RemoveNodeDecoder(),
                new MaintenanceDecoder(),
                new RegisterChunkDecoder(),
                new RemoveChunkDecoder(),
                new CancelRemovalDecoder(),
                new CompleteRemovalDecoder(),
                new IsolateDecoder(),
                new DeclareLostDecoder(),
                new MoveChunkDecoder(),
                new CreatePoolDecoder(),
                new RemovePoolDecoder(),
                new RemoveEmDecoder(),
                new PauseRebalanceDecoder(),
                new RebalanceWindowDecoder(),
                new LeaveOutOfBalanceDecoder(),
                new HoldCapabilityDecoder(),
                new SetLicenceDecoder(),
                new MemberControlDecoder(),
                new RemoveChunksDecoder(),
                new SetMemberListDecoder(),
                new CheckStopDecoder(),
                new AcceptTableDecoder(),
                new AcceptLossDecoder(),
                new RevokeDecoder())) {
            decoders.put(decoder.sbeTemplateId(), decoder);
        }
    }

    /** Describes the frame at offset 0, unless it is incomplete. */
    void write(final DirectBuffer frame, final int length) {
        final MessageDecoderFlyweight decoder = decoders.get(Frame.templateId(frame, 0));
        final boolean isComplete = decoder instanceof MemberControlDecoder
                ? length >= Frame.COMMAND_HEADER_OFFSET + MemberControlDecoder.BLOCK_LENGTH
                : CommandShape.check(frame, 0, length) == Reason.NONE;
        if (decoder != null && isComplete) {
            decoder.wrap(frame, Frame.COMMAND_HEADER_OFFSET, Frame.blockLength(frame, 0), Frame.version(frame, 0));
            write(decoder);
        }
    }

    private void write(final MessageDecoderFlyweight decoder) {
        switch (decoder.sbeTemplateId()) {
            case SetConfigDecoder.TEMPLATE_ID -> {
                final var command = (SetConfigDecoder) decoder;
                constant("key", asKnownToAllMembers(command.key()));
                out.field("value").number(command.value());
                flagOfLevel9("reset", command.reset());
                flagOfLevel9("untilEnoughNodes", command.untilEnoughNodes());
            }
            case RegisterNodeDecoder.TEMPLATE_ID -> {
                final var command = (RegisterNodeDecoder) decoder;
                out.field("dataIp").address(command.dataIp());
                name("name", command, RegisterNodeDecoder.nameEncodingOffset());
                name("zone", command, RegisterNodeDecoder.zoneEncodingOffset());
                name("rack", command, RegisterNodeDecoder.rackEncodingOffset());
                name("brick", command, RegisterNodeDecoder.brickEncodingOffset());
            }
            case MoveNodeDecoder.TEMPLATE_ID -> {
                final var command = (MoveNodeDecoder) decoder;
                node(command.node());
                name("zone", command, MoveNodeDecoder.zoneEncodingOffset());
                name("rack", command, MoveNodeDecoder.rackEncodingOffset());
                name("brick", command, MoveNodeDecoder.brickEncodingOffset());
            }
            case RenameNodeDecoder.TEMPLATE_ID -> {
                final var command = (RenameNodeDecoder) decoder;
                node(command.node());
                name("name", command, RenameNodeDecoder.nameEncodingOffset());
            }
            case RemoveNodeDecoder.TEMPLATE_ID -> node(((RemoveNodeDecoder) decoder).node());
            case MaintenanceDecoder.TEMPLATE_ID -> {
                final var command = (MaintenanceDecoder) decoder;
                node(command.node());
                constant("on", command.on());
                out.field("until").number(command.until());
                flagOfLevel9("force", command.force());
            }
            case RegisterChunkDecoder.TEMPLATE_ID -> {
                final var command = (RegisterChunkDecoder) decoder;
                out.field("ip").address(command.ip());
                out.field("port").number(command.port());
                name("pool", command, RegisterChunkDecoder.poolEncodingOffset());
                out.field("rawCapacityBytes").number(command.rawCapacityBytes());
                out.field("capabilities").number(command.capabilities());
                constant("keepsId", command.keepsId());
                // All members must record the same text, and those of version 0.7 lack the field.
                if (tables.cluster.level() >= FeatureLevel.V0_8) {
                    constant("emptyDisk", command.emptyDisk());
                }
                if (tables.cluster.level() >= FeatureLevel.V0_9 && command.storedId() != Safeguard.NOT_STATED) {
                    constant("storedId", command.storedId());
                    constant("maybeEmpty", command.maybeEmpty());
                }
            }
            case RemoveChunkDecoder.TEMPLATE_ID -> chunk(((RemoveChunkDecoder) decoder).chunk());
            case CancelRemovalDecoder.TEMPLATE_ID -> chunk(((CancelRemovalDecoder) decoder).chunk());
            case CompleteRemovalDecoder.TEMPLATE_ID -> {
                final var command = (CompleteRemovalDecoder) decoder;
                chunk(command.chunk());
                constant("removeNode", command.removeNode());
                override(command.ignoreUnexplained());
            }
            case IsolateDecoder.TEMPLATE_ID -> {
                final var command = (IsolateDecoder) decoder;
                chunk(command.chunk());
                constant("on", command.on());
            }
            case DeclareLostDecoder.TEMPLATE_ID -> chunk(((DeclareLostDecoder) decoder).chunk());
            case MoveChunkDecoder.TEMPLATE_ID -> {
                final var command = (MoveChunkDecoder) decoder;
                chunk(command.chunk());
                pool(command.pool());
            }
            case CreatePoolDecoder.TEMPLATE_ID -> name("name", decoder, CreatePoolDecoder.nameEncodingOffset());
            case RemovePoolDecoder.TEMPLATE_ID -> pool(((RemovePoolDecoder) decoder).pool());
            case RemoveEmDecoder.TEMPLATE_ID -> out.field("em").number(((RemoveEmDecoder) decoder).em());
            case PauseRebalanceDecoder.TEMPLATE_ID -> constant("on", ((PauseRebalanceDecoder) decoder).on());
            case RebalanceWindowDecoder.TEMPLATE_ID -> {
                final var command = (RebalanceWindowDecoder) decoder;
                out.field("startMinute").number(command.startMinute());
                out.field("endMinute").number(command.endMinute());
                out.field("days").number(command.days());
                out.field("offsetMinutes").number(command.offsetMinutes());
            }
            case LeaveOutOfBalanceDecoder.TEMPLATE_ID -> {
                final var command = (LeaveOutOfBalanceDecoder) decoder;
                chunk(command.chunk());
                constant("on", command.on());
            }
            case HoldCapabilityDecoder.TEMPLATE_ID -> {
                final var command = (HoldCapabilityDecoder) decoder;
                out.field("capabilities").number(command.capabilities());
                constant("on", command.on());
                constant("ofExtentManagers", command.ofExtentManagers());
            }
            case SetLicenceDecoder.TEMPLATE_ID -> {
                final var command = (SetLicenceDecoder) decoder;
                out.field("maxNodes").number(command.maxNodes());
                out.field("maxChunks").number(command.maxChunks());
                out.field("maxRawBytes").number(command.maxRawBytes());
                out.field("expiry").number(command.expiry());
            }
            case MemberControlDecoder.TEMPLATE_ID -> {
                final var command = (MemberControlDecoder) decoder;
                constant("action", command.action());
                out.field("member").number(command.member());
            }
            case RemoveChunksDecoder.TEMPLATE_ID -> removeChunks((RemoveChunksDecoder) decoder);
            case SetMemberListDecoder.TEMPLATE_ID -> memberList((SetMemberListDecoder) decoder);
            case CheckStopDecoder.TEMPLATE_ID -> checkStop((CheckStopDecoder) decoder);
            case RevokeDecoder.TEMPLATE_ID -> {
                final var command = (RevokeDecoder) decoder;
                constant("kind", command.kind());
                name("subject", command, RevokeDecoder.subjectEncodingOffset());
                constant("reinstate", command.reinstate());
            }
            case SetPoolConfigDecoder.TEMPLATE_ID -> setPoolConfig((SetPoolConfigDecoder) decoder);
            case ResetPoolConfigDecoder.TEMPLATE_ID -> resetPoolConfig((ResetPoolConfigDecoder) decoder);
            case AcceptLossDecoder.TEMPLATE_ID -> acceptLoss((AcceptLossDecoder) decoder);
            case AcceptTableDecoder.TEMPLATE_ID -> acceptTable((AcceptTableDecoder) decoder);
            default -> {}
        }
    }

    /** Lists the racks first, and the chunks last, because the end of a long text is cut. */
    private void removeChunks(final RemoveChunksDecoder command) {
        out.field("count").number(command.chunks().count());
        locations(command.sbeRewind().chunks(), true);
        locations(command.sbeRewind().chunks(), false);
        final RemoveChunksDecoder.ChunksDecoder chunks = command.sbeRewind().chunks();
        out.field("chunks");
        while (chunks.hasNext() && !out.isFull()) {
            out.number(chunks.next().chunk()).word(chunks.hasNext() ? "," : "");
        }
    }

    private void locations(final RemoveChunksDecoder.ChunksDecoder chunks, final boolean ofRacks) {
        listed.clear();
        while (chunks.hasNext() && !out.isFull()) {
            final int node = nodeOf(chunks.next().chunk());
            final int row = ofRacks && node != RowTable.NONE ? tables.nodes.statedRack(node) : node;
            if (row != RowTable.NONE && !listed.get(row)) {
                listed.set(row);
                if (ofRacks) {
                    domainName("rack", row);
                } else {
                    nodeName(row);
                }
            }
        }
    }

    private void memberList(final SetMemberListDecoder command) {
        out.field("generation").number(command.generation());
        final SetMemberListDecoder.MembersDecoder members = command.members();
        while (members.hasNext() && !out.isFull()) {
            final int host = command.limit() + SetMemberListDecoder.MembersDecoder.hostEncodingOffset();
            out.field("member")
                    .number(members.next().member())
                    .field("host")
                    .quoted(command.buffer(), host, HostText.LENGTH);
        }
    }

    private void checkStop(final CheckStopDecoder command) {
        constant("mode", command.mode());
        override(command.ignoreUnexplained());
        flagOfLevel9("allowBlockedWrites", command.allowBlockedWrites());
        name("holder", command, CheckStopDecoder.holderEncodingOffset());
        out.field("owner")
                .number(command.owner())
                .field("durationMs")
                .number(command.durationMs())
                .field("domain")
                .number(command.domain());
        for (int level = DomainTable.ZONE; level <= DomainTable.BRICK && command.domain() != 0; level++) {
            domainName("domainName", tables.domains.findById(level, (int) command.domain()));
        }
        final CheckStopDecoder.NodesDecoder nodes = command.nodes();
        while (nodes.hasNext() && !out.isFull()) {
            node(nodes.next().node());
        }
    }

    /** Members of version 0.6 cannot name a newer setting, and all members must record the same text. */
    private ConfigKey asKnownToAllMembers(final ConfigKey key) {
        final Setting setting = Setting.ofCode(key.value());
        return setting == null || setting.isKnownAt(tables.cluster.level()) ? key : ConfigKey.SBE_UNKNOWN;
    }

    private void setPoolConfig(final SetPoolConfigDecoder command) {
        // Members of older versions record the refused command without its fields.
        if (tables.cluster.level() >= FeatureLevel.V0_8) {
            pool(command.pool());
            constant("key", asKnownToAllMembers(command.key()));
            out.field("value").number(command.value());
        }
    }

    private void resetPoolConfig(final ResetPoolConfigDecoder command) {
        if (tables.cluster.level() >= FeatureLevel.V0_8) {
            pool(command.pool());
            constant("key", asKnownToAllMembers(command.key()));
        }
    }

    private void acceptLoss(final AcceptLossDecoder command) {
        // Members of older versions record the refused command without its fields.
        if (tables.cluster.level() >= FeatureLevel.V0_7) {
            out.field("em").number(command.em());
            out.field("segments").number(command.segments());
        }
    }

    private void acceptTable(final AcceptTableDecoder command) {
        // Members of older versions record the refused command without its fields.
        if (tables.cluster.level() >= FeatureLevel.V0_6) {
            out.field("em").number(command.em());
            out.field("tableVersion")
                    .number(TableVersions.changes(command.tableVersion()))
                    .word("-")
                    .hex(command.tableVersion(), 6);
        }
    }

    private void override(final BooleanType ignoreUnexplained) {
        if (ignoreUnexplained == BooleanType.TRUE && tables.cluster.level() >= FeatureLevel.V0_6) {
            constant("ignoreUnexplained", ignoreUnexplained);
        }
    }

    /** Members of version 0.8 do not know these fields, and all members must record the same text. */
    private void flagOfLevel9(final String name, final BooleanType value) {
        if (value == BooleanType.TRUE && tables.cluster.level() >= FeatureLevel.V0_9) {
            constant(name, value);
        }
    }

    private void node(final long id) {
        out.field("node").number(id);
        nodeName((int) id > 0 ? tables.nodes.findById((int) id) : RowTable.NONE);
    }

    private void chunk(final long id) {
        out.field("chunk").number(id);
        final int node = nodeOf(id);
        if (node != RowTable.NONE) {
            nodeName(node);
            domainName("rack", tables.nodes.statedRack(node));
        }
    }

    private void pool(final long id) {
        out.field("pool").number(id);
        final int row = (int) id > 0 ? tables.pools.findById((int) id) : RowTable.NONE;
        if (row != RowTable.NONE) {
            tables.pools.copyName(row, name, 0);
            out.field("poolName").quoted(name, 0, Names.LENGTH);
        }
    }

    private int nodeOf(final long chunkId) {
        final int row = (int) chunkId > 0 ? tables.chunks.findById((int) chunkId) : RowTable.NONE;
        return row == RowTable.NONE ? row : tables.chunks.node(row);
    }

    private void nodeName(final int row) {
        if (row != RowTable.NONE) {
            tables.nodes.copyName(row, name, 0);
            out.field("nodeName").quoted(name, 0, Names.LENGTH);
        }
    }

    private void domainName(final String field, final int row) {
        if (row != RowTable.NONE) {
            tables.domains.copyName(row, name, 0);
            out.field(field).quoted(name, 0, Names.LENGTH);
        }
    }

    private void name(final String field, final MessageDecoderFlyweight command, final int offset) {
        out.field(field).quoted(command.buffer(), command.offset() + offset, Names.LENGTH);
    }

    private void constant(final String field, final Enum<?> value) {
        out.field(field).word(value.name());
    }
}
