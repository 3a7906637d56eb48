package io.stowage.server.cluster.session;

import io.stowage.codecs.Role;
import io.stowage.server.session.SessionQuotas;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** The cluster's client sessions, sorted by ID. Confined to the service thread; reads do not allocate. */
public final class ClusterSessions {
    private final Long2ObjectHashMap<ClusterSession> byId = new Long2ObjectHashMap<>();
    private final List<ClusterSession> ordered = new ArrayList<>();
    private final Int2ObjectHashMap<ClusterSession> byClientNumber = new Int2ObjectHashMap<>();
    private long newestId;
    private long lastAssignedId;

    /** Finds a session by its own ID, or by the one that was assigned to it. */
    @Nullable
    public ClusterSession byId(final long sessionId) {
        return byId.get(sessionId);
    }

    public @Nullable ClusterSession byClientNumber(final int number) {
        return byClientNumber.get(number);
    }

    /** Returns the next ID of the sequence that {@link EngineSessionIds} describes. */
    public long assignId() {
        lastAssignedId = Math.max(lastAssignedId + 1, EngineSessionIds.FIRST_ASSIGNED);
        return lastAssignedId;
    }

    /** Returns the last assigned ID, or 0 if the cluster has never had a batched session. */
    public long lastAssignedId() {
        return lastAssignedId;
    }

    public void lastAssignedId(final long saved) {
        lastAssignedId = saved;
    }

    public int size() {
        return ordered.size();
    }

    /** Returns the session at an index from 0 to {@link #size()} - 1, in ascending order of ID. */
    public ClusterSession at(final int index) {
        return ordered.get(index);
    }

    /** Returns the highest ID of any Aeron session ever added, even if it has since been removed, or 0 if there was none. */
    public long newestId() {
        return newestId;
    }

    /**
     * Returns the session to close so that a new one, not yet added, stays within the limits: another client's, the new
     * one itself, or null if there is capacity. Members are always allowed, since they are few.
     */
    public @Nullable ClusterSession displacedBy(final ClusterSession added, final int maxSessions) {
        final List<ClusterSession> open = ordered.stream()
                .filter(each -> each.role() != Role.MEMBER && !each.mustEnd())
                .toList();
        final ToIntFunction<Role> countOf =
                role -> (int) open.stream().filter(each -> each.role() == role).count();
        if (added.role() == Role.MEMBER || SessionQuotas.hasCapacity(added.role(), maxSessions, open.size(), countOf)) {
            return null;
        }
        final ClusterSession victim = SessionQuotas.victimFor(added.share(), maxSessions, open, ClusterSession::share);
        return victim == null ? added : victim;
    }

    public void add(final ClusterSession session) {
        if (byId.put(session.id(), session) != null) {
            throw new IllegalStateException("session " + session.id() + " was opened twice");
        }
        if (session.isBatched()) {
            byClientNumber.put(session.clientNumber(), session);
        } else {
            byId.put(session.engineId(), session);
            newestId = Math.max(newestId, session.id());
        }
        int index = ordered.size();
        while (index > 0 && ordered.get(index - 1).id() > session.id()) {
            index--;
        }
        ordered.add(index, session);
    }

    public void remove(final ClusterSession session) {
        if (byId.remove(session.id()) != null) {
            byId.remove(session.engineId());
            byClientNumber.remove(session.clientNumber());
            ordered.remove(session);
        }
    }
}
