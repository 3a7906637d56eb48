package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IdempotencyKeys;
import io.stowage.codecs.wire.Templates;
import io.stowage.scenario.FrameTarget;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Sends the frames of one HTTP request over a cached session. HTTP clients are unaware of sessions, so this class
 * reconnects an extent manager when its session is new.
 */
final class SessionExchange implements FrameTarget {
    private static final int HEADER_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;

    private final PooledSession session;
    private final SessionKey sessionKey;
    private final int maxListingBytes;
    private long correlationId;
    private long listingBytes;
    private boolean wasReplayed;

    /** Creates an exchange whose frames get consecutive correlation IDs, starting at {@code correlationId}. */
    SessionExchange(
            final PooledSession session,
            final SessionKey sessionKey,
            final long correlationId,
            final int maxListingBytes) {
        this.session = session;
        this.sessionKey = sessionKey;
        this.correlationId = correlationId;
        this.maxListingBytes = maxListingBytes;
    }

    @Override
    public DirectBuffer exchange(final MutableDirectBuffer frame, final int length) {
        final int templateId = new MessageHeaderDecoder().wrap(frame, 0).templateId();
        if (listingBytes > maxListingBytes) {
            throw Refused.malformed(
                    HttpResponseStatus.UNPROCESSABLE_ENTITY,
                    "the listing is too long for one answer; ask for pages: with 'after' 0, then with the 'next' of"
                            + " each page until that is 0");
        }

        final long id = correlationId++;
        DirectBuffer reply = session.call(frame, length, id);
        if (headerOf(reply).result() == ResultCode.UNKNOWN_EM
                && Templates.isOfExtentManagers(templateId)
                && tryReconnect(new CommandHeaderDecoder().wrap(frame, HEADER_OFFSET))) {
            reply = session.call(frame, length, id);
        }
        if (headerOf(reply).reason() == Reason.SESSION_SUPERSEDED) {
            // A superseded session is unusable, even for reconnecting.
            session.close();
        }
        wasReplayed |= headerOf(reply).reserved(0) == IdempotencyKeys.REPLAYED;
        listingBytes += Templates.isQuery(templateId) ? reply.capacity() : 0;
        return reply;
    }

    @Override
    public void onRowsDropped(final int bytes) {
        listingBytes -= bytes;
    }

    /** Returns whether the engine has sent the stored reply to an earlier request with the same key. */
    boolean wasReplayed() {
        return wasReplayed;
    }

    /** Returns a query client on this session, for the listener's own lookups. */
    BlockingQueries queries() {
        return BlockingQueries.over((frame, length) -> {
            new CommandHeaderEncoder()
                    .wrap(frame, HEADER_OFFSET)
                    .role(sessionKey.role())
                    .sender(sessionKey.sender());
            return session.call(frame, length, correlationId++);
        });
    }

    /**
     * Sends the ConnectEm that the engine requires in each new session, on behalf of the sender of the {@code refused}
     * command, and returns whether it succeeded. Returns false without sending unless the engine already knows that
     * extent manager in the same incarnation.
     */
    private boolean tryReconnect(final CommandHeaderDecoder refused) {
        final int em = (int) refused.sender();
        final long incarnation = refused.incarnation();
        if (refused.role() != Role.EXTENT_MANAGER
                || queries().ems().stream().noneMatch(row -> row.em() == em && row.incarnation() == incarnation)) {
            return false;
        }
        final MutableDirectBuffer frame = new ExpandableArrayBuffer();
        final ConnectEmEncoder connect = new ConnectEmEncoder()
                .wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder())
                .reconnects(BooleanType.TRUE)
                .capabilities(new ManagerQueries(queries()).emCapabilities().getOrDefault(em, 0L));
        connect.header().role(Role.EXTENT_MANAGER).sender(em).incarnation(incarnation);
        return headerOf(session.call(frame, HEADER_OFFSET + connect.encodedLength(), correlationId++))
                        .result()
                == ResultCode.OK;
    }

    private static ReplyHeaderDecoder headerOf(final DirectBuffer reply) {
        return new ReplyHeaderDecoder().wrap(reply, HEADER_OFFSET);
    }
}
