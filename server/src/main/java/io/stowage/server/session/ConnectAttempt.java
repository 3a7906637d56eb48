package io.stowage.server.session;

import io.stowage.server.config.HostLiterals;

/**
 * A client's connect request, and where it came from.
 *
 * @param aeronSessionId the Aeron session of the image that carried it.
 * @param channel the requested response channel.
 * @param responseStreamId the requested response stream.
 * @param source the source address, or an empty string for IPC.
 */
record ConnectAttempt(
        int aeronSessionId, ClientClaim claim, ResponseChannel channel, int responseStreamId, String source) {
    /** Returns whether both the source and the response channel are on this machine. */
    boolean isLocal() {
        return channel.loopback() && (source.isEmpty() || HostLiterals.isLoopback(source));
    }

    /** Returns whether replies would go to a remote address other than the request's source. */
    boolean repliesToThirdParty() {
        return !channel.loopback() && !channel.isAt(source);
    }
}
