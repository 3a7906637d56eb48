package io.stowage.client.space.internal;

/**
 * The progress of a space report: {@code IDLE -> WAITING -> BEGIN -> ROWS -> END -> AWAIT_REPLY -> IDLE}. Any state
 * returns to {@code IDLE} if the report fails or the session is lost.
 */
public enum ReportState {
    /** No report is in progress. */
    IDLE,

    /**
     * The report is waiting for the requests that it covers (those with a lower space version) to end, and for queued
     * corrections to be sent.
     */
    WAITING,

    /** The client is about to send {@code ReportSpaceBegin}. */
    BEGIN,

    /** The client is sending the report's rows: the totals for each chunk and space class. */
    ROWS,

    /** The client is about to send {@code ReportSpaceEnd}, with the row count and checksum. */
    END,

    /** The whole report has been sent, and the client is waiting for the reply. */
    AWAIT_REPLY
}
