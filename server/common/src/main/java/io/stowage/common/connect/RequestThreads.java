package io.stowage.common.connect;

/**
 * Runs each of a command's parallel HTTP requests on a platform thread. A virtual thread would start the JDK's socket
 * pollers, which stay in native code, and the JVM waits 300 ms for such threads when it exits.
 */
final class RequestThreads {
    private RequestThreads() {}

    static void start(final Runnable request) {
        Thread.ofPlatform().daemon().name("stowage-request").start(request);
    }
}
