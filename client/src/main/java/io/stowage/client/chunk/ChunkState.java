package io.stowage.client.chunk;

/**
 * The state of a chunk's client.
 *
 * <pre>
 *  DISCONNECTED --session without id--&gt; REGISTER_NODE --&gt; AWAIT_NODE --&gt; REGISTER_CHUNK --&gt; AWAIT_CHUNK --&gt; REOPEN
 *  REOPEN --session lost or reopened--&gt; DISCONNECTED --session under its id--&gt; ALIVE
 *  ALIVE --UNKNOWN_CHUNK--&gt; REGISTER_NODE
 *  any --session lost--&gt; DISCONNECTED     any --permanent refusal--&gt; STOPPED
 * </pre>
 */
public enum ChunkState {
    /** No session is open. */
    DISCONNECTED,

    /** The client is about to send {@code RegisterNode}. */
    REGISTER_NODE,

    /** Waiting for the reply to {@code RegisterNode}. */
    AWAIT_NODE,

    /** The client is about to send {@code RegisterChunk}. */
    REGISTER_CHUNK,

    /** Waiting for the reply to {@code RegisterChunk}. */
    AWAIT_CHUNK,

    /** The chunk is registered, and the session must be reopened under its assigned id. */
    REOPEN,

    /** The chunk is registered and sends keepalives. */
    ALIVE,

    /** The server has refused the chunk permanently, and the client has stopped sending. */
    STOPPED
}
