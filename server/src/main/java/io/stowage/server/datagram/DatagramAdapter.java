package io.stowage.server.datagram;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.server.ingress.JournalState;
import io.stowage.server.ingress.RequestSink;
import io.stowage.server.ingress.RequestValidator;
import io.stowage.server.ingress.UnloggedKeepAlives;
import io.stowage.server.session.Authorisation;
import io.stowage.server.session.RefusalFrame;
import io.stowage.server.session.SessionIdentity;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;

/**
 * Validates the requests that chunks sent by datagrams, like those of any session, and passes them on to the log.
 * Confined to the server thread.
 */
public final class DatagramAdapter implements ControlledMessageHandler, SessionIdentity {
    private final DatagramLink link;
    private final RequestValidator validator;
    private final RequestSink requests;
    private final JournalState journal;
    private final UnloggedKeepAlives keepAlives;
    private final RegistrationPacer registrations;
    private final RefusalFrame refusal = new RefusalFrame();
    private int sender;
    private long refusedCount;
    private long droppedCount;

    /**
     * Creates the adapter that validates the chunk requests arriving on {@code link}, and passes them to
     * {@code requests}.
     *
     * @param keepAlives answers the keepalives that need not be logged.
     */
    public DatagramAdapter(
            final DatagramLink link,
            final Authorisation authorisation,
            final long clusterHigh,
            final long clusterLow,
            final int maxFrameLength,
            final RequestSink requests,
            final JournalState journal,
            final UnloggedKeepAlives keepAlives,
            final RegistrationPacer registrations) {
        this.link = link;
        this.validator = new RequestValidator(authorisation, clusterHigh, clusterLow, maxFrameLength);
        this.requests = requests;
        this.journal = journal;
        this.keepAlives = keepAlives;
        this.registrations = registrations;
    }

    /**
     * Processes received frames while the request sink has space, and returns their number.
     *
     * @param limit the maximum number of frames.
     */
    public int poll(final int limit) {
        return link.pollRequests(this, limit);
    }

    /** Returns the number of requests refused before they reached the log. */
    public long refusedCount() {
        return refusedCount;
    }

    /** Returns the number of datagrams dropped by the listener or by this adapter. */
    public long droppedCount() {
        return droppedCount + link.droppedCount();
    }

    @Override
    public Role role() {
        return Role.CHUNK;
    }

    @Override
    public int sender() {
        return sender;
    }

    @Override
    public Action onMessage(final int kind, final MutableDirectBuffer buffer, final int index, final int length) {
        final int offset = index + DatagramLink.REQUEST_OFFSET;
        final int frameLength = length - DatagramLink.REQUEST_OFFSET;
        if (!requests.canAccept(frameLength)) {
            return Action.ABORT;
        }
        final long sessionId = buffer.getLong(index);
        sender = (int) buffer.getLong(index + DatagramLink.SENDER_OFFSET);
        switch (validator.check(this, buffer, offset, frameLength)) {
            case COMMAND -> {
                if (keepAlives.tryAnswer(sessionId, buffer, offset, frameLength)) {
                    break;
                }
                if (!registrations.admits(sender, Engine.templateId(buffer, offset, frameLength))) {
                    refuse(sessionId, ResultCode.BUSY, Reason.NONE, 0, 0);
                } else if (journal.hasSpace()) {
                    requests.addCommand(sessionId, buffer, offset, frameLength);
                } else {
                    refuse(sessionId, ResultCode.BUSY, Reason.DISK_FULL, journal.neededBytes(), journal.freeBytes());
                }
            }
            case QUERY -> requests.addQuery(sessionId, buffer, offset, frameLength);
            case REFUSE ->
                refuse(sessionId, validator.result(), validator.reason(), validator.expected(), validator.found());
            case DROP -> droppedCount++;
        }
        return Action.CONTINUE;
    }

    private void refuse(
            final long sessionId, final ResultCode result, final Reason reason, final long expected, final long found) {
        refusedCount++;
        link.reply(
                sessionId,
                refusal.encode(validator.correlationId(), journal.position(), result, reason, expected, found),
                0,
                RefusalFrame.LENGTH);
    }
}
