package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.listing;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.QuerySender.Page;
import io.stowage.codecs.ClientsQueryEncoder;
import io.stowage.codecs.ClientsReplyDecoder;
import io.stowage.codecs.RevocationsQueryEncoder;
import io.stowage.codecs.RevocationsReplyDecoder;
import java.util.List;

/** Queries about clients and their credentials. */
@SuppressWarnings("doclint:missing")
public final class AccessQueries {
    private final QuerySender sender;

    public AccessQueries(final BlockingQueries queries) {
        sender = new QuerySender(queries);
    }

    /** {@return the clients that were connected to the server, or to the current leader, in the last two minutes} */
    public List<ClientRow> clients() {
        return listing(AccessQueries::client, after -> {
            final var reply =
                    sender.request(sender.begin(new ClientsQueryEncoder()).after(after), new ClientsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return the revoked credentials} */
    public List<RevocationRow> revocations() {
        return listing(AccessQueries::revocation, after -> {
            final var reply = sender.request(
                    sender.begin(new RevocationsQueryEncoder()).after(after), new RevocationsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    private static ClientRow client(final ClientsReplyDecoder.RowsDecoder row) {
        return new ClientRow(
                row.name(), row.role(), row.credential(), row.address(), row.key(), row.expiryMs(), row.idleMs());
    }

    private static RevocationRow revocation(final RevocationsReplyDecoder.RowsDecoder row) {
        return new RevocationRow(row.kind(), row.subject(), row.revokedAtMs());
    }
}
