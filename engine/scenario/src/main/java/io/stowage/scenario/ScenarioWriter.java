package io.stowage.scenario;

import io.stowage.codecs.ChunksHeardDecoder;
import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.TickDecoder;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.command.CommandShape;
import io.stowage.scenario.log.LogEntry;
import io.stowage.scenario.log.Renumbering;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a log to a scenario; the inverse of {@link ScenarioRunner}. On a new engine, the lines produce the same
 * entries at the same positions and times, except for correlation IDs that have no effect.
 */
public final class ScenarioWriter {
    private final FrameCapture capture = new FrameCapture();
    private long timestampMs = EngineTarget.START_MS;

    private ScenarioWriter() {}

    /**
     * Converts a log to scenario lines.
     *
     * @param log the entries in ascending position, starting with ClusterStart; gaps in the positions are closed.
     * @throws IllegalArgumentException if a scenario cannot express an entry; {@link #expressibleEntries} filters those out.
     */
    public static List<String> write(final List<LogEntry> log) {
        final ScenarioWriter writer = new ScenarioWriter();
        final List<String> lines = new ArrayList<>();
        final CorrelationIdTracker correlationIds = new CorrelationIdTracker();
        try (FenceTracker fences = new FenceTracker()) {
            for (final LogEntry entry : Renumbering.of(log)) {
                final ObjectNode line = writer.line(entry)
                        .orElseThrow(() -> new IllegalArgumentException("no scenario can express the entry at position "
                                + entry.position() + ", template " + entry.templateId()));
                if (entry.templateId() == KeepAliveDecoder.TEMPLATE_ID) {
                    useSymbolicFence(line, fences);
                }
                fences.apply(entry);
                lines.add(
                        isHost(entry.templateId())
                                ? correlationIds.format(line)
                                : correlationIds.format(
                                        entry.templateId(),
                                        header(entry.frame()).correlationId(),
                                        line));
            }
        }
        return lines;
    }

    /** Returns the entries that a scenario can express, omitting truncated and malformed frames. */
    public static List<LogEntry> expressibleEntries(final List<LogEntry> log) {
        final ScenarioWriter writer = new ScenarioWriter();
        return log.stream().filter(entry -> writer.line(entry).isPresent()).toList();
    }

    private Optional<ObjectNode> line(final LogEntry entry) {
        final ObjectNode line = read(entry);
        if (line == null) {
            return Optional.empty();
        }
        final int templateId = entry.templateId();
        if (templateId == TickDecoder.TEMPLATE_ID) {
            return Optional.of(tick(entry.timestampMs()));
        }
        final boolean isHost = isHost(entry.templateId());
        if (!isHost) {
            putCluster(line, entry.frame());
        }
        if (!capture.encodesTo(line.toString(), entry.frame())) {
            // The sender may differ from the one that the command implies, so retry with an explicit sender.
            if (isHost || !capture.encodesTo(withSender(line, entry.frame()), entry.frame())) {
                return Optional.empty();
            }
        }
        if (!isHost) {
            putUnless(EngineTarget.SESSION_ID, line, Exchange.SESSION, entry.sessionId());
        }
        putUnless(0, line, Exchange.AFTER, entry.timestampMs() - timestampMs);
        timestampMs = entry.timestampMs();
        return Optional.of(line);
    }

    private static boolean isHost(final int templateId) {
        return Templates.isHostEntry(templateId);
    }

    private void putCluster(final ObjectNode line, final DirectBuffer frame) {
        final CommandHeaderDecoder header = header(frame);
        if (!capture.isCluster(header.clusterHigh(), header.clusterLow())) {
            line.put(Exchange.CLUSTER, new UUID(header.clusterHigh(), header.clusterLow()).toString());
        }
    }

    private static String withSender(final ObjectNode line, final DirectBuffer frame) {
        final CommandHeaderDecoder header = header(frame);
        return line.put(Exchange.ROLE, header.role().name())
                .put(Exchange.SENDER, header.sender())
                .put(Exchange.INCARNATION, header.incarnation())
                .toString();
    }

    private static CommandHeaderDecoder header(final DirectBuffer frame) {
        return new CommandHeaderDecoder().wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH);
    }

    private @Nullable ObjectNode read(final LogEntry entry) {
        final DirectBuffer frame = entry.frame();
        if (CommandShape.check(frame, 0, frame.capacity()) != Reason.NONE) {
            return null;
        }
        final SchemaMessage message = SchemaMessage.of(entry.templateId());
        final ObjectNode line = JsonNodeFactory.instance.objectNode().put("command", ScenarioCommand.nameOf(message));
        try {
            putSender(message.templateId(), line, frame);
            FrameText.putLine(message, frame, line);
        } catch (final IllegalArgumentException unknownValue) {
            return null;
        }
        switch (message.templateId()) {
            case ClusterStartDecoder.TEMPLATE_ID ->
                line.put(Exchange.CLUSTER, new UUID(take(line, "clusterHigh"), take(line, "clusterLow")).toString());
            case ChunksHeardDecoder.TEMPLATE_ID -> {
                final JsonNode words = line.remove("words");
                final long[] bits = new long[words == null ? 0 : words.size()];
                Arrays.setAll(bits, i -> words.get(i).longValue());
                final ArrayNode rows = line.putArray("rows");
                BitSet.valueOf(bits).stream().forEach(rows::add);
            }
            default -> {
                // Other messages need no conversion.
            }
        }
        return line;
    }

    /**
     * Adds sender fields from the frame's header to a scenario line: ID and restart counter for an extent manager's
     * command, only the restart counter for a chunk's, and nothing for others.
     */
    private static void putSender(final int templateId, final ObjectNode line, final DirectBuffer frame) {
        if (!isHost(templateId)) {
            final Sender sender = Sender.of(templateId);
            if (sender == Sender.EXTENT_MANAGER) {
                line.put(Exchange.EM, header(frame).sender());
            }
            if (sender == Sender.EXTENT_MANAGER || sender == Sender.CHUNK) {
                line.put(Exchange.INCARNATION, header(frame).incarnation());
            }
        }
    }

    private static void putUnless(final long defaultValue, final ObjectNode line, final String name, final long value) {
        if (value != defaultValue) {
            line.put(name, value);
        }
    }

    private static long take(final ObjectNode line, final String name) {
        return line.has(name) ? line.remove(name).longValue() : 0;
    }

    private ObjectNode tick(final long untilMs) {
        final long millis = untilMs - timestampMs;
        timestampMs = untilMs;
        final ObjectNode line = JsonNodeFactory.instance.objectNode().put("tick", millis);
        if (millis > ScenarioRunner.DEFAULT_STEP_MS) {
            line.put("step", millis);
        }
        return line;
    }

    /**
     * Replaces a keepalive's numeric fence (the log position that it echoes) with "none" or "last" where possible, so
     * that the scenario still works if lines are deleted by hand.
     */
    private static void useSymbolicFence(final ObjectNode line, final FenceTracker fences) {
        final long fence = line.get("fence").longValue();
        if (fence == ScenarioState.NO_FENCE) {
            line.put("fence", "none");
        } else if (fence == fences.fence(line.get("chunk").longValue())) {
            line.put("fence", "last");
        }
    }
}
