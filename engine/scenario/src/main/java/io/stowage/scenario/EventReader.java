package io.stowage.scenario;

import io.stowage.codecs.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts event frames to JSON: the event's name in {@code event}, then its fields under their schema names. */
public final class EventReader {
    public static final String EVENT = "event";

    private EventReader() {}

    public static ObjectNode read(final DirectBuffer frame) {
        final SchemaMessage message =
                SchemaMessage.of(new MessageHeaderDecoder().wrap(frame, 0).templateId());
        final ObjectNode event = JsonNodeFactory.instance.objectNode().put(EVENT, ScenarioCommand.nameOf(message));
        FrameText.putAll(message, frame, event);
        return event;
    }
}
