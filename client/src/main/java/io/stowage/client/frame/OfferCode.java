package io.stowage.client.frame;

import io.aeron.Publication;

/**
 * The negative codes that a request method returns instead of a correlation id. Each means that nothing was sent and
 * nothing was changed.
 *
 * <p>The first five have Aeron's values and meanings; Stowage's own are below -100.
 */
public final class OfferCode {
    /** There is currently no connection to a server or leader. The client reconnects automatically; retry later. */
    public static final long NOT_CONNECTED = Publication.NOT_CONNECTED;

    /** The send buffer is full. Retry after a poll. */
    public static final long BACK_PRESSURED = Publication.BACK_PRESSURED;

    /** Aeron was rotating its log buffer. Retry immediately. */
    public static final long ADMIN_ACTION = Publication.ADMIN_ACTION;

    /** The client is closed. Do not retry. */
    public static final long CLOSED = Publication.CLOSED;

    /** The Aeron publication has reached its maximum position. The client reconnects automatically; retry later. */
    public static final long MAX_POSITION_EXCEEDED = Publication.MAX_POSITION_EXCEEDED;

    /** The session is open, but the client is still registering with the server. Retry after a poll. */
    public static final long NOT_READY = -101;

    /** The configured limit on unanswered requests has been reached. Retry after a poll. */
    public static final long TOO_MANY_IN_FLIGHT = -102;

    /** The frame exceeds the channel's maximum length. Send a smaller request, or increase the Aeron term length. */
    public static final long FRAME_TOO_LONG = -103;

    /** The server has refused this client permanently, for example because a newer incarnation exists. Do not retry. */
    public static final long STOPPED = -104;

    /**
     * The reservation cannot be released, because a report already covers its space version. Use {@code removeSegments}
     * instead.
     */
    public static final long VERSION_ENDED = -105;

    /** The request has no items. */
    public static final long EMPTY_REQUEST = -106;

    /** The request has more items than the configured limit. Split it. */
    public static final long TOO_MANY_ITEMS = -107;

    private OfferCode() {}

    /**
     * Returns the message for a code.
     *
     * @param code the return value of a request method.
     * @return one line with the cause and the remedy.
     */
    public static String text(final long code) {
        if (code > 0) {
            return "sent";
        }
        return switch ((int) code) {
            case (int) NOT_CONNECTED -> "not connected to a server; try again later";
            case (int) BACK_PRESSURED -> "the channel is full; try again after a poll";
            case (int) ADMIN_ACTION -> "the channel is rotating its log buffer; try again";
            case (int) CLOSED -> "the client is closed; create a new one";
            case (int) MAX_POSITION_EXCEEDED ->
                "the channel has reached its maximum position; the client reconnects, try again later";
            case (int) NOT_READY -> "the client is still registering with the server; try again after a poll";
            case (int) TOO_MANY_IN_FLIGHT -> "too many requests are awaiting replies; try again after a poll";
            case (int) FRAME_TOO_LONG -> "the message exceeds the channel's maximum length; send a smaller request";
            case (int) STOPPED -> "the server refused this client permanently; see the listener's onStopped";
            case (int) VERSION_ENDED -> "the space version is covered by a report; remove the segments instead";
            case (int) EMPTY_REQUEST -> "the request is empty; add an item";
            case (int) TOO_MANY_ITEMS -> "the request has too many items; split it";
            default -> "unknown code " + code;
        };
    }

    /**
     * Returns whether the same call may succeed later.
     *
     * @param code the return value of a request method.
     * @return true for back pressure of any kind, and while the client is connecting.
     */
    public static boolean isTransient(final long code) {
        return code == NOT_CONNECTED
                || code == BACK_PRESSURED
                || code == ADMIN_ACTION
                || code == MAX_POSITION_EXCEEDED
                || code == NOT_READY
                || code == TOO_MANY_IN_FLIGHT;
    }
}
