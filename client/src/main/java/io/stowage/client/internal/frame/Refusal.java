package io.stowage.client.internal.frame;

import io.stowage.client.ResultText;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * The server's refusal of a client after its session was opened, such as a refused registration.
 *
 * @param result the result code.
 * @param reason the detailed reason.
 * @param expected the limit or value that the server expected; its meaning depends on the reason.
 * @param found the value that the server found; its meaning depends on the reason.
 * @param isFinal true if the client has stopped; false if it retries automatically.
 */
public record Refusal(ResultCode result, Reason reason, long expected, long found, boolean isFinal) {
    /**
     * Describes this refusal. For an extent table, the text includes the command that accepts it.
     *
     * @param sender the id of the client that was refused.
     * @return one line, without a final full stop.
     */
    public String text(final int sender) {
        return reason.name().startsWith("TABLE_") && result == ResultCode.FENCED
                ? ResultText.ofRefusedTable(sender, reason, expected, found)
                : ResultText.of(result, reason, expected, found);
    }
}
