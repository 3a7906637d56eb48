package io.stowage.client.blocking.internal;

import io.stowage.codecs.AuditReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Role;
import java.util.List;

/**
 * One entry of the audit trail. Its texts come from clients, so escape them for display.
 *
 * @param position the log position after the command.
 * @param timeMs the time of the command, in milliseconds since 1970.
 * @param role the client's role.
 * @param name the name in the client's certificate; empty if it used none.
 * @param address the client's IP address, {@code ipc} for shared memory, or empty if it is unknown.
 * @param command the name of the message.
 * @param details the command's fields, for people.
 * @param result the name of a result code, or {@code REQUESTED} for a leadership transfer.
 * @param reason the reason for a refusal.
 */
public record AuditRow(
        long position,
        long timeMs,
        Role role,
        String name,
        String address,
        String command,
        String details,
        String result,
        Reason reason) {
    static AuditRow of(final AuditReplyDecoder.RowsDecoder row) {
        return new AuditRow(
                row.position(),
                row.timeMs(),
                row.role(),
                row.name(),
                row.address(),
                row.command(),
                row.details(),
                row.result(),
                row.reason());
    }

    /** {@return whether the command was refused} */
    public boolean isRefused() {
        return !List.of("OK", "PARTIAL", "REQUESTED").contains(result);
    }
}
