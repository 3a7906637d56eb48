package io.stowage.server.aeron;

import io.aeron.Image;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import org.agrona.LangUtil;

/** Starts an election in a consensus module, and reads what it knows of the members. Confined to the module's thread. */
public final class ElectionControl {
    private static final VarHandle LOG_IMAGE = AeronFields.handle("io.aeron.cluster.LogAdapter", "image");

    private final Object logAdapter;
    private final ClusterMember[] members;
    private final ClusterMember own;
    private final MethodHandle enterElection;

    public ElectionControl(final ConsensusModule module) {
        final Object agent = AeronFields.get(module, "conductor");
        logAdapter = AeronFields.get(agent, "logAdapter");
        members = (ClusterMember[]) AeronFields.get(agent, "activeMembers");
        own = ClusterMember.findMember(members, module.context().clusterMemberId());
        enterElection = AeronFields.method(
                agent, "enterElection", MethodType.methodType(void.class, boolean.class, String.class));
    }

    /** Returns the leader's member ID. Call only outside an election. */
    public int leader() {
        for (final ClusterMember member : members) {
            if (member.isLeader()) {
                return member.id();
            }
        }
        throw new IllegalStateException("an election has ended without a leader");
    }

    /**
     * Returns whether a follower has read a closed log to its end. Aeron relies on the archive to report that, and at times
     * notices only when the stream is removed, seconds later.
     */
    public boolean hasLogEnded() {
        final Image log = (Image) LOG_IMAGE.get(logAdapter);
        return log != null && log.isEndOfStream();
    }

    /** Returns whether a member has reported, in the current canvass, a log that is at least as complete as this one's. */
    public boolean couldWin(final int member) {
        return ClusterMember.compareLog(ClusterMember.findMember(members, member), own) >= 0;
    }

    /**
     * Makes a follower act as if the leader had closed its log. A ballot begins as soon as all other followers have left
     * the leader too, and does not wait for its vote. If the leader answers the canvass first, this member rejoins it.
     */
    public void leaveLeader(final String reason) {
        try {
            enterElection.invokeExact(true, reason);
        } catch (final Throwable e) {
            LangUtil.rethrowUnchecked(e);
        }
    }
}
