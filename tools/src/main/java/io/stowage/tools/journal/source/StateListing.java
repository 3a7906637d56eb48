package io.stowage.tools.journal.source;

import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigQueryEncoder;
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.LicenceQueryEncoder;
import io.stowage.codecs.MemberListQueryEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.NodesQueryEncoder;
import io.stowage.codecs.PoolConfigQueryEncoder;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.TopologyQueryEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.common.journal.CommandSchema;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lists an engine's state through its queries. The replies are decoded generically with the SBE schema, so that new
 * fields appear automatically.
 */
public final class StateListing {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int QUERY_LENGTH = 256;

    private final CommandSchema schema;
    private final UnsafeBuffer query = new UnsafeBuffer(new byte[QUERY_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    /** Creates a listing that decodes replies with the given schema. */
    public StateListing(final CommandSchema schema) {
        this.schema = schema;
    }

    /** The kinds of row that can be listed, in output order. */
    public enum Kind {
        /** Settings of the cluster. */
        SETTING("key", ""),
        /** Settings that pools override. */
        OVERRIDE("pool", "key"),
        /** The member list, with each member's host. */
        MEMBER("member", ""),
        /** The licence. */
        LICENCE("", ""),
        /** Zones, racks, bricks. */
        DOMAIN("domain", ""),
        /** Nodes. */
        NODE("node", ""),
        /** Storage pools. */
        POOL("pool", ""),
        /** Chunks. */
        CHUNK("chunk", ""),
        /** Extent managers. */
        EM("em", ""),
        /** Space by chunk and tier. */
        SPACE("chunk", "tier");

        private final String first;
        private final String second;

        Kind(final String first, final String second) {
            this.first = first;
            this.second = second;
        }

        private String key(final JsonNode row) {
            return row.get(first).asString()
                    + (second.isEmpty() ? "" : " " + row.get(second).asString());
        }
    }

    /**
     * Returns all rows of a kind in the engine's order, as a map from row key to field names and values. It is empty if
     * the engine has not started.
     */
    public Map<String, Map<String, String>> rows(final Engine engine, final Kind kind) {
        final Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        if (!engine.isStarted()) {
            return rows;
        }
        long after = 0;
        do {
            final JsonNode reply = runQuery(engine, encode(engine, kind, after));
            if (kind == Kind.LICENCE) {
                rows.put("licence", fields(reply));
            } else {
                for (final JsonNode row : reply.get("rows")) {
                    rows.put(kind.key(row), fields(row));
                }
            }
            after = reply.has("next") ? reply.get("next").longValue() : 0;
        } while (after != 0);
        return rows;
    }

    private static Map<String, String> fields(final JsonNode row) {
        final Map<String, String> fields = new LinkedHashMap<>();
        row.properties().forEach(field -> {
            final JsonNode value = field.getValue();
            if (value.isObject() && value.has("low")) {
                fields.put(
                        field.getKey(),
                        IpAddresses.format(
                                value.get("high").longValue(), value.get("low").longValue()));
            } else if (!value.isContainer()) {
                fields.put(field.getKey(), value.asString());
            }
        });
        return fields;
    }

    private JsonNode runQuery(final Engine engine, final int length) {
        final List<String> replies = new ArrayList<>();
        engine.onQuery(0, query, 0, length, new ReplySink() {
            @Override
            public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int bytes) {
                replies.add(schema.fields(buffer, offset));
            }

            @Override
            public void onEvent(
                    final Role role, final int id, final DirectBuffer buffer, final int offset, final int bytes) {
                // Queries raise no events.
            }
        });
        return JSON.readTree(replies.getFirst());
    }

    private int encode(final Engine engine, final Kind kind, final long after) {
        final MessageEncoderFlyweight message = switch (kind) {
            case SETTING -> begin(new ConfigQueryEncoder());
            case OVERRIDE -> begin(new PoolConfigQueryEncoder()).after(after);
            case MEMBER -> begin(new MemberListQueryEncoder());
            case LICENCE -> begin(new LicenceQueryEncoder());
            case DOMAIN -> begin(new TopologyQueryEncoder()).after(after);
            case NODE -> begin(new NodesQueryEncoder()).after(after);
            case POOL -> begin(new PoolsQueryEncoder()).after(after);
            case CHUNK -> begin(new ChunksQueryEncoder()).after(after);
            case EM -> begin(new EmsQueryEncoder()).after(after);
            case SPACE -> begin(new SpaceQueryEncoder()).after(after);
        };
        new CommandHeaderEncoder()
                .wrap(query, MessageHeaderEncoder.ENCODED_LENGTH)
                .clusterHigh(engine.clusterHigh())
                .clusterLow(engine.clusterLow())
                .role(Role.OPERATOR);
        return MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    }

    private <E extends MessageEncoderFlyweight> E begin(final E message) {
        return Blank.message(message, query, header);
    }
}
