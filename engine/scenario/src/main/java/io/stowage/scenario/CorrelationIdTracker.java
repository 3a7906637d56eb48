package io.stowage.scenario;

import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.UpdateProvisionDecoder;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Predicts the correlation IDs that the runner will assign, so that a written line includes its ID only if it differs.
 * The ID matters only for deltas and releases of space, where the engine uses it to detect duplicates.
 */
final class CorrelationIdTracker {
    private static final Set<Integer> DELTAS =
            Set.of(SpaceDeltaDecoder.TEMPLATE_ID, UpdateProvisionDecoder.TEMPLATE_ID, RemoveExtentsDecoder.TEMPLATE_ID);
    private static final Set<Integer> RELEASES =
            Set.of(FreeForAllocationDecoder.TEMPLATE_ID, FreeForRepositionDecoder.TEMPLATE_ID);

    private long last;
    private String lastText = "";

    /**
     * Returns a client command's scenario line as JSON text. Adds {@code correlationId} to {@code line} only if the
     * engine detects duplicates of this command by that ID and a replay would assign a different one.
     */
    String format(final int templateId, final long correlationId, final ObjectNode line) {
        String text = line.toString();
        if ((DELTAS.contains(templateId) || RELEASES.contains(templateId)) && correlationId != next(templateId, text)) {
            text = line.put(Exchange.CORRELATION_ID, correlationId).toString();
        }
        last = next(templateId, text);
        lastText = text;
        return text;
    }

    /** Formats the scenario line of a log entry that the server wrote itself, which has no correlation ID. */
    String format(final ObjectNode line) {
        lastText = line.toString();
        return lastText;
    }

    private long next(final int templateId, final String text) {
        return DELTAS.contains(templateId) && text.equals(lastText) ? last : last + 1;
    }
}
