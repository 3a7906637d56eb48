package io.stowage.server.session;

import io.stowage.codecs.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** A standalone server's sessions that are not closed. Confined to the server thread; lookups do not allocate. */
public final class SessionTable implements Admission.OpenSessions {
    private final Long2ObjectHashMap<Session> byId = new Long2ObjectHashMap<>();
    private final List<Session> all = new ArrayList<>();
    private final AtomicLong lastId = new AtomicLong();

    /** Returns the session with the given ID, or null if it is closed or unknown. */
    public @Nullable Session byId(final long sessionId) {
        return byId.get(sessionId);
    }

    /** Returns the number of sessions, including those that are connecting or ending. */
    public int size() {
        return all.size();
    }

    /**
     * Returns the session at an index, for iteration.
     *
     * @param index 0 to {@link #size()} - 1; the order is arbitrary, and changes on removal.
     */
    public Session at(final int index) {
        return all.get(index);
    }

    @Override
    public int openCount() {
        return (int) all.stream().filter(Session::isOpen).count();
    }

    @Override
    public int openCount(final Role role) {
        return (int) all.stream()
                .filter(each -> each.isOpen() && each.role() == role)
                .count();
    }

    /**
     * Returns whether a session is open and is a recipient of an event.
     *
     * @param id the ID of the extent manager or chunk addressed, or 0 for all clients of the role.
     */
    public static boolean isRecipient(final Session session, final Role role, final int id) {
        return session.isOpen() && session.role() == role && (id == 0 || id == session.sender());
    }

    /**
     * Allocates a positive session ID above all earlier ones, so that a client's newer session supersedes its older
     * one. Thread-safe.
     */
    public long nextId() {
        return lastId.incrementAndGet();
    }

    /** Returns a new list of the open sessions, oldest first. */
    List<Session> open() {
        return all.stream()
                .filter(Session::isOpen)
                .sorted(Comparator.comparingLong(Session::id))
                .toList();
    }

    void add(final Session session) {
        byId.put(session.id(), session);
        all.add(session);
    }

    void remove(final Session session) {
        if (byId.remove(session.id()) == session) {
            final int index = all.indexOf(session);
            final Session last = all.removeLast();
            if (index < all.size()) {
                all.set(index, last);
            }
        }
    }
}
