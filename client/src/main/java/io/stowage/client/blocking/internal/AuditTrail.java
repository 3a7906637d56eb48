package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.decode;
import static io.stowage.client.blocking.internal.QuerySender.isNotOffered;

import io.stowage.codecs.AuditQueryEncoder;
import io.stowage.codecs.AuditReplyDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;

/**
 * The retained changes by operators and the service manager, and refused attempts.
 *
 * @param changesSinceMs the time after which no change has been overwritten, in milliseconds since 1970.
 * @param refusalsSinceMs the same for refused commands.
 * @param rows the entries, oldest first.
 */
public record AuditTrail(long changesSinceMs, long refusalsSinceMs, List<AuditRow> rows) {
    static Optional<AuditTrail> read(final QuerySender sender, final long afterPosition) {
        final List<AuditRow> rows = new ArrayList<>();
        long after = afterPosition;
        // Stop at the position of the first reply, so that a stream of new changes cannot prolong the listing.
        long end = Long.MAX_VALUE;
        while (true) {
            final DirectBuffer frame =
                    sender.send(sender.begin(new AuditQueryEncoder()).after(after));
            if (isNotOffered(frame)) {
                return Optional.empty();
            }
            final AuditReplyDecoder reply = decode(frame, new AuditReplyDecoder());
            end = Math.min(end, reply.header().position());
            reply.rows().forEach(row -> rows.add(AuditRow.of(row)));
            if (reply.next() == 0 || reply.next() >= end) {
                return Optional.of(new AuditTrail(reply.changesSinceMs(), reply.refusalsSinceMs(), List.copyOf(rows)));
            }
            after = reply.next();
        }
    }
}
