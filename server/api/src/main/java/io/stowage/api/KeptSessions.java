package io.stowage.api;

import io.stowage.server.door.DoorHost;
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
final class KeptSessions {
    private static final Logger LOG = LoggerFactory.getLogger(KeptSessions.class);
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final DoorHost host;
    private final HttpsLimits limits;
    private final Executor threads;

    /** The sessions, least recently used first. */
    private final LinkedHashMap<Speaker, Kept> kept = new LinkedHashMap<>();

    private boolean isTended;
    private volatile boolean isStopping;

    private static final class Kept {
        final KeptSession session;
        final ReentrantLock turn = new ReentrantLock(true);

        /** The number of requests that hold or await the lock. */
        int users;

        long usedNs;

        Kept(final KeptSession session) {
            this.session = session;
        }
    }

    KeptSessions(final DoorHost host, final HttpsLimits limits, final Executor threads) {
        this.host = host;
        this.limits = limits;
        this.threads = threads;
    }

    /**
     * Runs {@code work} with exclusive use of the session for a key, waiting for it if necessary. {@code sentAfterNs}
     * is passed to {@link KeptSession#beginRequest}.
     */
    Answer with(final Speaker speaker, final long sentAfterNs, final Function<KeptSession, Answer> work) {
        final List<Kept> displaced = new ArrayList<>();
        final Kept one = enter(speaker, displaced);
        try {
            displaced.forEach(KeptSessions::end);
            if (!one.turn.tryLock(limits.timeout().toNanos(), TimeUnit.NANOSECONDS)) {
                throw Refused.busy("earlier requests of this sender are not answered yet");
            }
            try {
                one.session.beginRequest(sentAfterNs);
                return work.apply(one.session);
            } finally {
                one.turn.unlock();
            }
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw Refused.busy("the server is stopping");
        } finally {
            leave(one);
        }
    }

    /** Begins shutdown: waiting requests give up, and all sessions are closed asynchronously. */
    void stop() {
        isStopping = true;
    }

    private synchronized Kept enter(final Speaker speaker, final List<Kept> displaced) {
        if (isStopping) {
            throw Refused.busy("the server is stopping");
        }
        if (!isTended) {
            threads.execute(this::tend);
            isTended = true;
        }
        Kept one = kept.get(speaker);
        if (one == null) {
            makeRoom(speaker, displaced);
            one = new Kept(new KeptSession(host, speaker, limits.timeout(), () -> isStopping));
        }
        kept.putLast(speaker, one);
        one.users++;
        return one;
    }

    private void makeRoom(final Speaker speaker, final List<Kept> displaced) {
        final List<Map.Entry<Speaker, Kept>> ofRole = kept.entrySet().stream()
                .filter(entry -> entry.getKey().role() == speaker.role())
                .toList();
        if (ofRole.size() >= limits.sessions()) {
            final Speaker oldest = ofRole.stream()
                    .filter(entry -> entry.getValue().users == 0)
                    .findFirst()
                    .orElseThrow(() -> Refused.busy(
                            ofRole.size() + " senders of this role have requests in progress, which is the limit"))
                    .getKey();
            displaced.add(kept.remove(oldest));
        }
    }

    private synchronized void leave(final Kept one) {
        one.users--;
        one.usedNs = System.nanoTime();
    }

    private void tend() {
        final List<Kept> idle = new ArrayList<>();
        for (List<Kept> open = sortOut(idle); open != null; open = sortOut(idle)) {
            idle.forEach(KeptSessions::end);
            idle.clear();
            open.forEach(KeptSessions::poll);
            LockSupport.parkNanos(ROUND_NS);
        }
    }

    /**
     * Moves idle sessions from the pool to {@code idle}, and returns the rest. Returns null if the pool was already
     * empty, which ends the maintenance thread.
     */
    private synchronized @Nullable List<Kept> sortOut(final List<Kept> idle) {
        if (kept.isEmpty()) {
            isTended = false;
            return null;
        }
        final long nowNs = System.nanoTime();
        kept.values()
                .removeIf(one -> one.users == 0
                        && (isStopping || nowNs - one.usedNs > limits.idle().toNanos())
                        && idle.add(one));
        return List.copyOf(kept.values());
    }

    private static void poll(final Kept one) {
        if (one.turn.tryLock()) {
            inTurn(one, one.session::poll);
        }
    }

    private static void end(final Kept one) {
        one.turn.lock();
        inTurn(one, one.session::close);
    }

    /**
     * Runs a step and releases the session's lock. Failures are only logged, so that the other sessions are still
     * maintained.
     */
    private static void inTurn(final Kept one, final Runnable step) {
        try {
            step.run();
        } catch (final RuntimeException failure) {
            LOG.warn("a session of the HTTPS listener failed: {}", failure.toString());
        } finally {
            one.turn.unlock();
        }
    }
}
