package io.stowage.client;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Questions to the name service, which may take longer to answer than anybody waits. Other threads ask them, so that whoever polls is never
 * held up. All clients of a process share a question and its answer: ten thousand of them ask no more than one does.
 */
final class Lookup {
    /** An answer is shared for so long. Asking again is cheap: the JVM has a cache of its own. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long IDLE_THREAD_SECONDS = 3;

    /** A thread for each open question, so that a name which hangs holds up no other. */
    static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("stowage-lookup").factory());

    private static final Map<String, Question<String>> RESPONSE_CHANNELS = new ConcurrentHashMap<>();

    private record Question<T>(Future<T> answer, long askedNs) {
        boolean isCurrent() {
            return !answer.isDone() || System.nanoTime() - askedNs < FRESH_NS;
        }
    }

    private Lookup() {}

    /** The channel on which the server of a channel can answer. */
    static Future<String> responseChannel(final String channel) {
        return ask(RESPONSE_CHANNELS, channel, () -> ResponseChannel.forIngress(channel));
    }

    /**
     * Where a name leads; unresolved if nowhere. A name that led somewhere before is known at once, and looked up again meanwhile: ask for
     * each use, and a host that has moved is found.
     */
    static Future<InetSocketAddress> address(final InetSocketAddress name) {
        return AddressCache.shared().socketAddressAsync(name.getHostString(), name.getPort());
    }

    /** Starts to look up a name that will be needed. */
    static void prefetch(final InetSocketAddress name) {
        final var _ = address(name);
    }

    /** Whether a name server may have to be asked for a host. */
    static boolean needsNameService(final String host) {
        return !host.equalsIgnoreCase("localhost") && !isAddress(host);
    }

    /**
     * The answer, or null while there is none.
     *
     * @throws StowageException that the question ended with.
     */
    static <T> @Nullable T poll(final Future<T> answer) {
        return switch (answer.state()) {
            case RUNNING -> null;
            case SUCCESS -> answer.resultNow();
            case FAILED, CANCELLED ->
                throw answer.exceptionNow() instanceof final StowageException told
                        ? told
                        : new StowageException("DNS lookup failed: " + answer.exceptionNow());
        };
    }

    private static <K, T> Future<T> ask(final Map<K, Question<T>> questions, final K key, final Supplier<T> question) {
        return questions
                .compute(
                        key,
                        (same, last) -> last != null && last.isCurrent()
                                ? last
                                : new Question<>(CompletableFuture.supplyAsync(question, THREADS), System.nanoTime()))
                .answer();
    }

    static boolean isAddress(final String host) {
        // Spares most names the exception.
        if (host.isEmpty() || (host.indexOf(':') < 0 && !Character.isDigit(host.charAt(0)))) {
            return false;
        }
        try {
            InetAddress.ofLiteral(host);
            return true;
        } catch (final IllegalArgumentException name) {
            return false;
        }
    }
}
