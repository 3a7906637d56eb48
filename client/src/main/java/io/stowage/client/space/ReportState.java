package io.stowage.client.space;

/**
 * The progress of a space report: {@code IDLE -> WAITING -> BEGIN -> ROWS -> END -> AWAIT_REPLY -> IDLE}. Any state
 * returns to {@code IDLE} if the report fails or the session is lost.
 */
public enum ReportState {
    /** No report is in progress. */
    IDLE,

    /** The space version has been raised, and the report is waiting for all requests with lower versions to end. */
    WAITING,

    /** The client is about to send {@code ReportSpaceBegin}. */
    BEGIN,

    /** The client is sending the rows. */
    ROWS,

    /** The client is about to send {@code ReportSpaceEnd}, with the row count and checksum. */
    END,

    /** The whole report has been sent, and the client is waiting for the reply. */
    AWAIT_REPLY
}
