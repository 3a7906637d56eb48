package io.stowage.server.session;

/** The result of sending a frame to a client. */
public enum SendOutcome {
    /** The frame was written to the response publication. */
    SENT,

    /** The frame is queued, and will be sent in a later duty cycle. */
    QUEUED,

    /** The reply queue is full, because the client is too slow. */
    QUEUE_FULL,

    /** The frame exceeds the response channel's maximum length. */
    TOO_LONG,

    /** The response channel is permanently closed. */
    GONE
}
