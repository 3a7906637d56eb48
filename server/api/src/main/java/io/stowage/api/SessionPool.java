package io.stowage.api;

import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.Share;
import io.stowage.server.tls.ListenerHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pool of sessions that are reused across HTTPS requests, one for each session key, whose requests use it in turn.
 * While the pool is not empty, one thread keeps the sessions alive and closes idle ones. Thread-safe.
 */
final class SessionPool {
    private static final Logger LOG = LoggerFactory.getLogger(SessionPool.class);
    private static final long MAINTENANCE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ListenerHost host;
    private final HttpsLimits limits;
    private final Executor threads;

    /** The sessions, least recently used first. */
    private final LinkedHashMap<SessionKey, PoolEntry> entries = new LinkedHashMap<>();

    private boolean isMaintained;
    private volatile boolean isStopping;

    private static final class PoolEntry {
        final AuthenticatedClient owner;
        final PooledSession session;
        /** Orders the requests of a role and sender. */
        final ReentrantLock lock;

        /** Guards the session. Maintenance takes only this lock, so it never waits for requests of other sessions. */
        final ReentrantLock use = new ReentrantLock();

        /** The number of requests that hold or await the lock. */
        int users;

        long usedNs;

        PoolEntry(final AuthenticatedClient owner, final PooledSession session, final ReentrantLock lock) {
            this.owner = owner;
            this.lock = lock;
            this.session = session;
        }
    }

    SessionPool(final ListenerHost host, final HttpsLimits limits, final Executor threads) {
        this.host = host;
        this.limits = limits;
        this.threads = threads;
    }

    /**
     * Runs {@code work} with exclusive use of the session for a key. Throws {@link Refused} if the session is not
     * available in time.
     *
     * @param sentAfterNs the earliest time at which the client can have sent the request.
     */
    ApiResponse with(
            final AuthenticatedClient client,
            final SessionKey sessionKey,
            final long sentAfterNs,
            final Function<PooledSession, ApiResponse> work) {
        final List<PoolEntry> evicted = new ArrayList<>();
        final PoolEntry pooled = acquire(client, sessionKey, evicted);
        try {
            evicted.forEach(SessionPool::end);
            if (!pooled.lock.tryLock(limits.timeout().toNanos(), TimeUnit.NANOSECONDS)) {
                throw Refused.busy("earlier requests of this sender are not answered yet");
            }
            pooled.use.lock();
            try {
                pooled.session.beginRequest(sentAfterNs);
                return work.apply(pooled.session);
            } finally {
                pooled.use.unlock();
                pooled.lock.unlock();
            }
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw Refused.busy("the server is stopping");
        } finally {
            release(pooled);
        }
    }

    /** Begins shutdown: waiting requests give up, and all sessions are closed asynchronously. */
    void stop() {
        isStopping = true;
    }

    private synchronized PoolEntry acquire(
            final AuthenticatedClient client, final SessionKey sessionKey, final List<PoolEntry> evicted) {
        if (isStopping) {
            throw Refused.busy("the server is stopping");
        }
        if (!isMaintained) {
            threads.execute(this::maintain);
            isMaintained = true;
        }
        PoolEntry pooled = entries.get(sessionKey);
        if (pooled == null) {
            evictIfFull(sessionKey, evicted);
            pooled = new PoolEntry(
                    client,
                    new PooledSession(host, sessionKey, limits.timeout(), () -> isStopping),
                    lockFor(sessionKey));
        }
        entries.putLast(sessionKey, pooled);
        pooled.users++;
        return pooled;
    }

    /** The sessions of one role and sender share a lock, so that a retry from another address waits for the original request. */
    private ReentrantLock lockFor(final SessionKey key) {
        return entries.entrySet().stream()
                .filter(entry ->
                        entry.getKey().role() == key.role() && entry.getKey().sender() == key.sender())
                .map(entry -> entry.getValue().lock)
                .findAny()
                .orElseGet(() -> new ReentrantLock(true));
    }

    /** Evicts an idle session of the client that has the most. If all those are in use, the pool grows for a while. */
    private void evictIfFull(final SessionKey sessionKey, final List<PoolEntry> evicted) {
        final List<Map.Entry<SessionKey, PoolEntry>> ofRole = entries.entrySet().stream()
                .filter(entry -> entry.getKey().role() == sessionKey.role())
                .toList();
        if (ofRole.size() >= limits.sessions()) {
            final var largest = Share.largestGroup(ofRole, entry -> entry.getValue().owner);
            (largest.size() > 1 && ofRole.size() < 2 * limits.requests() ? largest : ofRole)
                    .stream()
                            .filter(entry -> entry.getValue().users == 0)
                            .findFirst()
                            .ifPresent(oldest -> evicted.add(entries.remove(oldest.getKey())));
        }
    }

    private synchronized void release(final PoolEntry pooled) {
        pooled.users--;
        pooled.usedNs = System.nanoTime();
    }

    private void maintain() {
        final List<PoolEntry> idle = new ArrayList<>();
        for (List<PoolEntry> open = removeIdle(idle); open != null; open = removeIdle(idle)) {
            idle.forEach(SessionPool::end);
            idle.clear();
            open.forEach(SessionPool::poll);
            LockSupport.parkNanos(MAINTENANCE_INTERVAL_NS);
        }
    }

    /**
     * Moves idle sessions from the pool to {@code idle}, and returns the rest. Returns null if the pool was already
     * empty, which ends the maintenance thread.
     */
    private synchronized @Nullable List<PoolEntry> removeIdle(final List<PoolEntry> idle) {
        if (entries.isEmpty()) {
            isMaintained = false;
            return null;
        }
        final long nowNs = System.nanoTime();
        entries.values()
                .removeIf(pooled -> pooled.users == 0
                        && (isStopping || nowNs - pooled.usedNs > limits.idle().toNanos())
                        && idle.add(pooled));
        return List.copyOf(entries.values());
    }

    private static void poll(final PoolEntry pooled) {
        if (pooled.use.tryLock()) {
            runAndUnlock(pooled, pooled.session::poll);
        }
    }

    private static void end(final PoolEntry pooled) {
        pooled.use.lock();
        runAndUnlock(pooled, pooled.session::close);
    }

    /**
     * Runs a step and releases the session's lock. Failures are only logged, so that the other sessions are still
     * maintained.
     */
    private static void runAndUnlock(final PoolEntry pooled, final Runnable step) {
        try {
            step.run();
        } catch (final RuntimeException failure) {
            LOG.warn("a session of the HTTPS listener failed: {}", failure.toString());
        } finally {
            pooled.use.unlock();
        }
    }
}
