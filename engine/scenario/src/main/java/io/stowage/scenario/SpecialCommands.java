package io.stowage.scenario;

import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReportSpaceBeginDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.SpaceQueryDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.codecs.wire.SpaceClasses;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Scenario commands that depend on earlier lines, or that send several messages. */
final class SpecialCommands {
    static final String REPORT_SPACE = "reportSpace";

    private static final int ROWS_PER_FRAGMENT = 256;
    private static final String CHUNK = "chunk";
    private static final String FENCE = "fence";
    private static final String ROWS = "rows";

    private SpecialCommands() {}

    static void putAll(final Map<String, ScenarioCommand> commands) {
        commands.computeIfPresent("keepAlive", (name, command) -> command.with(SpecialCommands::keepAlive));
        commands.computeIfPresent("connectEm", (name, command) -> command.with(SpecialCommands::connectEm));
        commands.computeIfPresent(
                "space",
                (name, command) ->
                        command.with((fields, exchange) -> space(exchange, fields, fields.uint32(CHUNK, 0))));
        commands.computeIfPresent("reservations", (name, command) -> {
            final ScenarioCommand.Step query = command.step();
            return command.with((fields, exchange) ->
                    query.run(fields.with(Exchange.EM, Integer.toUnsignedLong(exchange.em(fields))), exchange));
        });
        commands.put(
                REPORT_SPACE,
                ScenarioCommand.of(
                                REPORT_SPACE,
                                SchemaMessage.of(ReportSpaceRowsDecoder.TEMPLATE_ID),
                                SpecialCommands::reportSpace)
                        .and(Shorthand.WIDTHS));
    }

    /** Queries the space of one chunk, or of all chunks if {@code chunk} is 0. */
    static ObjectNode space(final Exchange exchange, final Fields fields, final int chunk) {
        return Paging.all(
                SchemaMessage.of(SpaceQueryDecoder.TEMPLATE_ID),
                fields.with(CHUNK, Integer.toUnsignedLong(chunk)),
                exchange);
    }

    private static ObjectNode connectEm(final Fields fields, final Exchange exchange) {
        final int em = fields.uint32(Exchange.EM);
        final ObjectNode reply = exchange.send(SchemaMessage.of(ConnectEmDecoder.TEMPLATE_ID), fields);
        if (ReplyReader.isOk(reply)) {
            exchange.state()
                    .connected(
                            em,
                            fields.signed(Exchange.INCARNATION, exchange.state().emIncarnation(em)));
        }
        return reply;
    }

    private static ObjectNode keepAlive(final Fields fields, final Exchange exchange) {
        final ScenarioState state = exchange.state();
        final int chunk = fields.uint32(CHUNK);
        final ObjectNode reply = exchange.send(
                SchemaMessage.of(KeepAliveDecoder.TEMPLATE_ID), fields.with(FENCE, fence(fields, state, chunk)));
        if (reply.has(FENCE)) {
            state.acknowledged(
                    chunk,
                    fields.signed(Exchange.INCARNATION, state.chunkIncarnation(chunk)),
                    reply.get(FENCE).longValue());
        }
        return reply;
    }

    private static long fence(final Fields fields, final ScenarioState state, final int chunk) {
        final JsonNode value = fields.required(FENCE);
        if (value.isString()) {
            return switch (value.stringValue()) {
                case "last" -> state.fence(chunk);
                case "none" -> ScenarioState.NO_FENCE;
                default -> throw fields.wrong(FENCE, "a position, \"last\" or \"none\"", value);
            };
        }
        return fields.number(FENCE, ScenarioState.NO_FENCE, Long.MAX_VALUE);
    }

    /**
     * Sends a full space report as a begin message, fragments of rows and an end message. Stops at the first refusal.
     */
    private static ObjectNode reportSpace(final Fields fields, final Exchange exchange) {
        final SchemaMessage fragment = SchemaMessage.of(ReportSpaceRowsDecoder.TEMPLATE_ID);
        fields.required(ROWS);
        final List<Fields> rows =
                fields.objects(ROWS, Shorthand.names(fragment.body().groups().getFirst()));
        long checksum = 0;
        for (final Fields row : rows) {
            checksum += checksumOf(row);
        }
        ObjectNode reply = exchange.send(SchemaMessage.of(ReportSpaceBeginDecoder.TEMPLATE_ID), fields);
        for (int from = 0; from < rows.size() && ReplyReader.isOk(reply); from += ROWS_PER_FRAGMENT) {
            reply = exchange.send(
                    fragment, fields.with(ROWS, rows.subList(from, Math.min(from + ROWS_PER_FRAGMENT, rows.size()))));
        }
        return ReplyReader.isOk(reply)
                ? exchange.send(
                        SchemaMessage.of(ReportSpaceEndDecoder.TEMPLATE_ID),
                        fields.with("rowCount", rows.size()).with("checksum", checksum))
                : reply;
    }

    private static long checksumOf(final Fields row) {
        final int chunk = row.uint32(CHUNK);
        final int spaceClass = SpaceClasses.of(
                row.oneOf("tier", Tier.class),
                row.oneOf("provision", Provision.class),
                row.has("priority") ? row.oneOf("priority", Priority.class) : Priority.NORMAL);
        return ReportChecksum.ofRow(
                        chunk,
                        spaceClass,
                        Integer.toUnsignedLong(row.uint32("segments", 0)),
                        row.size("bytes", 0),
                        Integer.toUnsignedLong(row.uint32("rxSegments", 0)),
                        row.size("rxBytes", 0))
                + ReportChecksum.ofPrefetched(
                        chunk,
                        spaceClass,
                        Integer.toUnsignedLong(row.uint32("prefetchedSegments", 0)),
                        row.size("prefetchedBytes", 0));
    }
}
