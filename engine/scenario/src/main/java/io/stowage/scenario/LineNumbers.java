package io.stowage.scenario;

import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.UpdateProvisionDecoder;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Counts correlation ids as the runner gives them to lines, to say those that are others. They matter in deltas and give-backs alone: by
 * them the engine knows one that comes again.
 */
final class LineNumbers {
    private static final Set<Integer> DELTAS =
            Set.of(SpaceDeltaDecoder.TEMPLATE_ID, UpdateProvisionDecoder.TEMPLATE_ID, RemoveExtentsDecoder.TEMPLATE_ID);
    private static final Set<Integer> GIVE_BACKS =
            Set.of(FreeForAllocationDecoder.TEMPLATE_ID, FreeForRepositionDecoder.TEMPLATE_ID);

    private long last;
    private String lastText = "";

    /** The line of a client's command. */
    String say(final int templateId, final long correlationId, final ObjectNode line) {
        String text = line.toString();
        if ((DELTAS.contains(templateId) || GIVE_BACKS.contains(templateId))
                && correlationId != next(templateId, text)) {
            text = line.put(Exchange.CORRELATION_ID, correlationId).toString();
        }
        last = next(templateId, text);
        lastText = text;
        return text;
    }

    /** The line of a host's entry, which has no number. */
    String say(final ObjectNode line) {
        lastText = line.toString();
        return lastText;
    }

    private long next(final int templateId, final String text) {
        return DELTAS.contains(templateId) && text.equals(lastText) ? last : last + 1;
    }
}
