package io.stowage.scenario;

import io.stowage.codecs.ChunksHeardEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.SessionClosedDecoder;
import io.stowage.codecs.StartAfreshDecoder;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/** Scenario commands for the log entries that a server writes itself and no client sends. */
final class HostCommands {
    private static final int MAX_ROWS = 1 << 20;

    private HostCommands() {}

    static void putAll(final Map<String, ScenarioCommand> commands) {
        put(commands, "clusterStart", HostCommands::clusterStart, "seed");
        put(commands, "chunksHeard", HostCommands::chunksHeard, "rows");
        put(
                commands,
                "startAfresh",
                (fields, exchange) -> {
                    final ScenarioHost host = exchange.host("'startAfresh'");
                    return exchange.send(
                            host, exchange.write(SchemaMessage.of(StartAfreshDecoder.TEMPLATE_ID), fields));
                },
                "ems",
                "firstNewChunk");
        put(
                commands,
                "sessionClosed",
                (fields, exchange) -> {
                    final ScenarioHost host = exchange.host("'sessionClosed'");
                    return exchange.append(
                            host,
                            exchange.write(
                                    SchemaMessage.of(SessionClosedDecoder.TEMPLATE_ID),
                                    fields.with("sessionId", fields.size("sessionId"))));
                },
                "sessionId");
    }

    private static void put(
            final Map<String, ScenarioCommand> commands,
            final String name,
            final ScenarioCommand.Step step,
            final String... ownFields) {
        final Set<String> fields = new HashSet<>(Exchange.FIELDS);
        fields.addAll(Set.of(ownFields));
        commands.put(name, new ScenarioCommand(name, Set.copyOf(fields), step));
    }

    private static ObjectNode clusterStart(final Fields fields, final Exchange exchange) {
        final UUID cluster = exchange.cluster(fields);
        final ScenarioHost host = exchange.host("'clusterStart'");
        final boolean started = host.start(
                cluster.getMostSignificantBits(),
                cluster.getLeastSignificantBits(),
                fields.number("seed", Long.MIN_VALUE, Long.MAX_VALUE));
        if (!started) {
            throw new BadLine("'clusterStart' must be the first command");
        }
        return Exchange.syntheticReply(host);
    }

    /**
     * Appends a ChunksHeard entry, which lists the chunks that sent unlogged keepalives. Converts the line's chunk
     * table indexes to a bit set.
     */
    private static ObjectNode chunksHeard(final Fields fields, final Exchange exchange) {
        final ScenarioHost host = exchange.host("'chunksHeard'");
        fields.required("rows");
        final BitSet rows = new BitSet();
        for (final int row : fields.ids("rows")) {
            if (row < 0 || row >= MAX_ROWS) {
                throw new BadLine(
                        "field 'rows' has " + Integer.toUnsignedString(row) + ", but rows are below " + MAX_ROWS);
            }
            rows.set(row);
        }
        final long[] words = rows.toLongArray();
        final ChunksHeardEncoder encoder =
                new ChunksHeardEncoder().wrapAndApplyHeader(exchange.newBuffer(), 0, new MessageHeaderEncoder());
        final ChunksHeardEncoder.WordsEncoder group = encoder.wordsCount(words.length);
        for (final long word : words) {
            group.next().chunks(word);
        }
        return exchange.append(host, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }
}
