package io.stowage.client.space;

/**
 * The state of an extent manager's client.
 *
 * <pre>
 *  DISCONNECTED --session--&gt; CONNECT --&gt; AWAIT_CONNECT --ledger already started--&gt; READY
 *  AWAIT_CONNECT --first time--&gt; QUERY_VERSIONS --&gt; AWAIT_VERSIONS --&gt; READY
 *  READY --UNKNOWN_EM--&gt; CONNECT     any --session lost--&gt; DISCONNECTED     any --permanent refusal--&gt; STOPPED
 * </pre>
 */
public enum ExtentState {
    /** No session is open. */
    DISCONNECTED,

    /** The client is about to send {@code ConnectEm}. */
    CONNECT,

    /** Waiting for the reply to {@code ConnectEm}. */
    AWAIT_CONNECT,

    /** The client is about to query the reservations left by an earlier incarnation. */
    QUERY_VERSIONS,

    /** Waiting for the list of reservations left by an earlier incarnation. */
    AWAIT_VERSIONS,

    /** The extent manager is registered, and can send requests and reports. */
    READY,

    /** The server has refused the extent manager permanently, and the client has stopped sending. */
    STOPPED
}
