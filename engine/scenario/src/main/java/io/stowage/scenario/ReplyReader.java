package io.stowage.scenario;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.internal.RebuildLimitText;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebuildLimit;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import org.agrona.DirectBuffer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts reply frames to JSON: {@code result} and {@code position}, then any error details, then the reply's fields
 * under their schema names.
 */
final class ReplyReader {
    static final String CLUSTER_HIGH = "clusterHigh";
    static final String CLUSTER_LOW = "clusterLow";
    static final String HASH = "hash";
    static final String STATE_HASH = "stateHash";
    static final String FUNNEL = "funnel";
    static final String SEGMENTS_PER_EXTENT = "segmentsPerExtent";
    static final String LOCATIONS = "locations";
    static final String REBUILD_LIMIT = "rebuildLimit";
    static final String REBUILD_REMEDY = "rebuildRemedy";

    private static final String RESULT = "result";

    private final FrameReader frame = new FrameReader();
    private final ReplyHeaderDecoder header = new ReplyHeaderDecoder();
    private long lastFound;

    ObjectNode read(final DirectBuffer buffer) {
        if (!frame.wrap(buffer, 0, buffer.capacity())) {
            throw new IllegalStateException("the reply is no frame of this schema");
        }
        final ObjectNode fields = JsonNodeFactory.instance.objectNode();
        FrameText.putAll(SchemaMessage.of(frame.templateId()), buffer, fields);
        header.wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH);
        lastFound = take(fields, "found");
        final ObjectNode reply = begin(take(fields, "expected"), lastFound);
        if (fields.has(CLUSTER_HIGH)) {
            reply.put(Exchange.CLUSTER, new UUID(take(fields, CLUSTER_HIGH), take(fields, CLUSTER_LOW)).toString());
        } else if (fields.has(HASH)) {
            reply.put(STATE_HASH, HexFormat.of().toHexDigits(take(fields, HASH)));
        } else if (fields.has("items")) {
            fields.get("items").forEach(item -> formatItem((ObjectNode) item));
        } else if (frame.templateId() == EmsReplyDecoder.TEMPLATE_ID) {
            fields.path("rows").forEach(row -> addRemedy((ObjectNode) row));
        }
        return reply.setAll(fields);
    }

    /**
     * Returns the last reply's {@code found} field, the value that caused a refusal; 0 if it has none. The JSON reply
     * includes it only if there is a reason code.
     */
    long lastFound() {
        return lastFound;
    }

    static boolean isOk(final ObjectNode reply) {
        return isOk(reply.get(RESULT));
    }

    private static boolean isOk(final JsonNode result) {
        return ResultCode.OK.name().equals(result.stringValue());
    }

    /** Creates the JSON reply with the fields common to all replies. */
    private ObjectNode begin(final long expected, final long found) {
        final ResultCode result = header.result();
        final Reason reason = header.reason();
        final ObjectNode reply = JsonNodeFactory.instance.objectNode();
        reply.put(RESULT, result.name()).put("position", header.position());
        if (reason != Reason.NONE) {
            reply.put("reason", reason.name()).put("expected", expected).put("found", found);
        }
        if (result != ResultCode.OK) {
            reply.put("message", ResultText.of(result, reason, expected, found));
        }
        return reply;
    }

    /**
     * Reformats one item of a reservation reply in place. Removes {@code funnel}, the counts of chunks that passed each
     * placement rule, if the item succeeded. For an allocation, replaces the flat chunk list by one list per extent.
     */
    private static void formatItem(final ObjectNode item) {
        if (isOk(item.get(RESULT))) {
            item.remove(FUNNEL);
        }
        if (item.has(SEGMENTS_PER_EXTENT)) {
            final long segmentsPerExtent = take(item, SEGMENTS_PER_EXTENT);
            final JsonNode chunks = item.remove("chunks");
            final ArrayNode locations = item.putArray(LOCATIONS);
            ArrayNode extent = locations;
            for (int segment = 0; segment < chunks.size(); segment++) {
                if (segment % segmentsPerExtent == 0) {
                    extent = locations.addArray();
                }
                extent.add(chunks.get(segment));
            }
        }
    }

    /** Adds the remedy for the limit of an extent manager's rebuild, if there is one. */
    private static void addRemedy(final ObjectNode row) {
        final String name = row.path(REBUILD_LIMIT).asString("");
        Arrays.stream(RebuildLimit.values())
                .filter(limit -> limit.name().equals(name))
                .map(RebuildLimitText::remedy)
                .filter(remedy -> !remedy.isEmpty())
                .forEach(remedy -> row.put(REBUILD_REMEDY, remedy));
    }

    private static long take(final ObjectNode fields, final String name) {
        return fields.has(name) ? fields.remove(name).longValue() : 0;
    }
}
