package io.stowage.scenario;

import io.stowage.codecs.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Event frames as JSON: the name in {@code event}, then the fields under their names in the schema. */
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
