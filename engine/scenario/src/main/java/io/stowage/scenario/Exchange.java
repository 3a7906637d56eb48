package io.stowage.scenario;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.Role;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Encodes the request of a scenario line, fills in its sender, sends it to the target and decodes the reply. */
final class Exchange {
    static final String CLUSTER = "cluster";

    static final String INCARNATION = "incarnation";
    static final String EM = "em";
    static final String CHUNK = "chunk";
    static final String SESSION = "session";
    static final String AFTER = "after";
    static final String ROLE = "role";
    static final String SENDER = "sender";
    static final String CORRELATION_ID = "correlationId";

    /** Fields that every command may have. */
    static final Set<String> FIELDS =
            Set.of("command", CLUSTER, SESSION, AFTER, ROLE, SENDER, CORRELATION_ID, INCARNATION);

    private final FrameTarget target;
    private final ScenarioState state = new ScenarioState();
    private final ReplyReader reader = new ReplyReader();
    private final CommandHeaderEncoder header = new CommandHeaderEncoder();
    private MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private OptionalLong session = OptionalLong.empty();
    private long correlationId;
    private boolean isResend;

    Exchange(final FrameTarget target) {
        this.target = target;
    }

    FrameTarget target() {
        return target;
    }

    long lastFound() {
        return reader.lastFound();
    }

    ScenarioState state() {
        return state;
    }

    /**
     * Returns the scenario's target as an in-process engine, or throws {@link BadLine} if it is a remote server.
     * {@code what} names the feature that needs the engine, for the error message.
     */
    ScenarioHost host(final String what) {
        if (target instanceof ScenarioHost host) {
            return host;
        }
        throw new BadLine(what + " needs an engine in this process; leave out --connect");
    }

    /**
     * Prepares for a scenario line's command: selects the session in its {@code session} field, and advances the clock
     * by the milliseconds in its {@code after} field. If {@code resend} is true, the command reuses the previous
     * correlation ID.
     */
    void begin(final Fields fields, final boolean resend) {
        isResend = resend;
        if (fields.has(CORRELATION_ID)) {
            host("field '" + CORRELATION_ID + "'");
        }
        session = fields.has(SESSION) ? OptionalLong.of(fields.size(SESSION)) : OptionalLong.empty();
        if (session.isPresent()) {
            host("field '" + SESSION + "'");
        }
        if (fields.has(AFTER)) {
            host("field '" + AFTER + "'")
                    .advanceClock(
                            fields.number(AFTER, -ScenarioRunner.LONGEST_TICK_MS, ScenarioRunner.LONGEST_TICK_MS));
        }
    }

    /** Replaces the buffer with a zeroed one, so that no bytes of an earlier frame remain. */
    MutableDirectBuffer newBuffer() {
        buffer = new ExpandableArrayBuffer(1024);
        return buffer;
    }

    /** Encodes a message of the schema, sends it and reads the reply. */
    ObjectNode send(final SchemaMessage message, final Fields fields) {
        final int length = write(message, fields);
        writeHeader(message.templateId(), fields);
        return reader.read(
                session.isPresent()
                        ? host(SESSION).exchange(session.getAsLong(), buffer, length)
                        : target.exchange(buffer, length));
    }

    /** Encodes a message, except for its command header, and returns the frame length. */
    int write(final SchemaMessage message, final Fields fields) {
        return FrameWriter.write(message, fields, newBuffer());
    }

    /**
     * Returns the ID of the extent manager that a line specifies, or else of the one that connected last. Throws
     * {@link BadLine} if there is neither.
     */
    int em(final Fields fields) {
        if (!fields.has(EM) && state.lastEm() == 0) {
            throw new BadLine("field 'em' is missing, and no extent manager has connected before");
        }
        return fields.uint32(EM, state.lastEm());
    }

    /**
     * Writes the command header. The role follows from the message type, the sender from the line's extent manager or
     * chunk, and the incarnation (restart counter) from that sender's earlier lines. {@code fields} may override each.
     */
    private void writeHeader(final int templateId, final Fields fields) {
        final Role role = Sender.of(templateId).role();
        switch (role) {
            case EXTENT_MANAGER -> {
                final int em = em(fields);
                writeHeader(fields, role, em, state.emIncarnation(em));
            }
            case CHUNK -> {
                // DiskGone identifies the disk by its address, not by a chunk ID.
                final int chunk = templateId == DiskGoneDecoder.TEMPLATE_ID ? 0 : fields.uint32(CHUNK);
                writeHeader(fields, role, chunk, state.chunkIncarnation(chunk));
            }
            // A registering chunk requests its previous ID through the sender field.
            default ->
                writeHeader(
                        fields, role, templateId == RegisterChunkDecoder.TEMPLATE_ID ? fields.uint32(CHUNK, 0) : 0, 0);
        }
    }

    private void writeHeader(final Fields fields, final Role role, final int sender, final long incarnation) {
        long clusterHigh = target.clusterHigh();
        long clusterLow = target.clusterLow();
        if (fields.has(CLUSTER)) {
            final UUID cluster = uuid(fields);
            clusterHigh = cluster.getMostSignificantBits();
            clusterLow = cluster.getLeastSignificantBits();
        }
        correlationId += isResend ? 0 : 1;
        header.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .correlationId(fields.signed(CORRELATION_ID, correlationId))
                .incarnation(fields.signed(INCARNATION, incarnation))
                .sender(fields.uint32(SENDER, sender))
                .role(fields.has(ROLE) ? fields.oneOf(ROLE, Role.class) : role)
                .putReserved((short) 0, (short) 0, (short) 0);
    }

    /**
     * Appends the encoded frame to the log as the server's own entry. The engine does not answer it, so a synthetic OK
     * reply is returned.
     */
    ObjectNode append(final ScenarioHost host, final int length) {
        host.append(buffer, length);
        return syntheticReply(host);
    }

    /** Appends the encoded frame to the log as the server's own entry, and returns the engine's reply. */
    ObjectNode send(final ScenarioHost host, final int length) {
        return reader.read(host.exchange(0, buffer, length));
    }

    /**
     * Returns an OK reply with the current log position, for a scenario line that the engine does not answer, such as a
     * tick or a restart.
     */
    static ObjectNode syntheticReply(final ScenarioTarget target) {
        return JsonNodeFactory.instance.objectNode().put("result", "OK").put("position", target.position());
    }

    UUID cluster(final Fields fields) {
        return fields.has(CLUSTER) ? uuid(fields) : EngineTarget.CLUSTER_ID;
    }

    private static UUID uuid(final Fields fields) {
        try {
            return UUID.fromString(fields.text(CLUSTER));
        } catch (final IllegalArgumentException notUuid) {
            throw fields.wrong(CLUSTER, "a UUID", fields.required(CLUSTER));
        }
    }
}
