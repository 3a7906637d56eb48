package io.stowage.server.session;

/**
 * What a client asked for in its connect request.
 *
 * @param aeronSessionId   of the image that it came on.
 * @param channel          to be answered on.
 * @param responseStreamId to be answered on.
 * @param source           address that it came from; empty for shared memory.
 */
record ConnectAttempt(
        int aeronSessionId, ClientClaim claim, ResponseChannel channel, int responseStreamId, String source) {
    /** Whether it comes from this machine and is answered there. */
    boolean isLocal() {
        return channel.loopback() && (source.isEmpty() || ResponseChannel.isLoopback(source));
    }

    /** Whether an address that has asked for nothing would be answered. */
    boolean isAnsweredElsewhere() {
        return !channel.loopback() && !channel.isAt(source);
    }
}
