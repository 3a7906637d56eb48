package io.stowage.server.cluster.simulation;

import io.stowage.server.cluster.lifecycle.MemberState;
import org.jspecify.annotations.Nullable;

/** A member's disk and link, and the supervisor that restarts its process. Each fault lasts until a time. */
final class Machine {
    final int id;
    StoredLog log = new StoredLog();

    @Nullable
    MemberProcess process;

    /** How many committed entries this member has ever acknowledged. */
    int acknowledged;

    long failedAtMs = Long.MIN_VALUE / 2;
    long downUntilMs;
    long cutUntilMs;
    long slowUntilMs;
    long fullUntilMs;
    long stalledUntilMs;

    /** A member that this one cannot reach although both links are up, or -1. */
    int unreachable = -1;

    private final World world;

    Machine(final World world, final int id) {
        this.world = world;
        this.id = id;
    }

    void tick() {
        if (process == null && world.nowMs >= downUntilMs) {
            process = new MemberProcess(world, this);
        }
        if (process != null && !process.tick()) {
            process = null;
            downUntilMs = world.nowMs + 2_000;
        }
    }

    void crash(final long durationMs) {
        process = null;
        failedAtMs = world.nowMs;
        downUntilMs = world.nowMs + durationMs;
    }

    boolean reaches(final Machine other) {
        return other.id != id
                && world.nowMs >= Math.max(cutUntilMs, other.cutUntilMs)
                && unreachable != other.id
                && other.unreachable != id;
    }

    @Nullable
    ConsensusModel module() {
        return process == null ? null : process.module;
    }

    MemberState state() {
        return process == null ? MemberState.STOPPED : process.state();
    }

    /** Returns whether the member votes, and has not decided to leave. */
    boolean isStaying() {
        return module() != null && state() != MemberState.HANDING_OVER && state() != MemberState.STOPPING;
    }

    boolean isDiskSlow() {
        return world.nowMs < slowUntilMs;
    }

    boolean isDiskFull() {
        return world.nowMs < fullUntilMs;
    }

    @Override
    public String toString() {
        return id + " " + state() + " " + log.condition + " " + log.start + ".." + log.end() + " term "
                + log.lastTerm();
    }
}
