package io.stowage.system.cluster;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.MemberNet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.SettableClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** A fault that is injected into the members of a cluster under load, and later repaired. */
public interface MemberFault {
    /** Injects the fault. {@code leader} is the ID of the current leader. */
    void inject(MemberFleet members, int leader);

    /** Returns whether the fault must cause another member to become leader. */
    default boolean causesFailover() {
        return false;
    }

    /**
     * Returns whether the fault has taken effect; by default, always true. The caller keeps sending requests until it
     * has.
     */
    default boolean hasTakenEffect(final MemberFleet members) {
        return true;
    }

    /**
     * Undoes the fault, so that all members run and can reach each other. {@code leader} is the member that led when
     * the fault was injected.
     */
    void repair(MemberFleet members, int leader);

    /**
     * Returns whether all members have recovered from the fault; by default, always true. The caller keeps sending
     * requests until they have.
     */
    default boolean isRepaired(final MemberFleet members) {
        return true;
    }

    /** Returns a fault that kills a follower with SIGKILL. */
    static MemberFault killFollower() {
        return new MemberFault() {
            private int victim;

            @Override
            public void inject(final MemberFleet members, final int leader) {
                victim = (leader + 1) % MemberFleet.MEMBERS;
                members.process(victim).kill();
            }

            @Override
            public void repair(final MemberFleet members, final int leader) {
                members.start(victim);
            }
        };
    }

    /** Returns a fault that kills the leader with SIGKILL. */
    static MemberFault killLeader() {
        return new MemberFault() {
            @Override
            public void inject(final MemberFleet members, final int leader) {
                members.process(leader).kill();
            }

            @Override
            public boolean causesFailover() {
                return true;
            }

            @Override
            public void repair(final MemberFleet members, final int leader) {
                members.start(leader);
            }
        };
    }

    /**
     * Returns a fault that suspends the leader with SIGSTOP. The repair sends SIGCONT after the failover, so that the
     * member resumes as a stale leader.
     */
    static MemberFault suspendLeader() {
        return new MemberFault() {
            @Override
            public void inject(final MemberFleet members, final int leader) {
                members.process(leader).suspend();
            }

            @Override
            public boolean causesFailover() {
                return true;
            }

            @Override
            public void repair(final MemberFleet members, final int leader) {
                members.process(leader).resume();
                members.awaitFollowerOrStart(leader);
            }
        };
    }

    /**
     * Returns a fault that steps the wall clocks of all members at once, forwards or backwards. No member or chunk may
     * time out as a result.
     */
    static MemberFault stepClocks(final SettableClock clock, final Random random) {
        return new MemberFault() {
            @Override
            public void inject(final MemberFleet members, final int leader) {
                clock.step(random);
            }

            @Override
            public void repair(final MemberFleet members, final int leader) {
                members.requireHealthy();
            }
        };
    }

    /** Returns a fault that kills all members with SIGKILL and restarts them, which ends all client sessions. */
    static MemberFault killAll() {
        return new MemberFault() {
            @Override
            public void inject(final MemberFleet members, final int leader) {
                for (int member = 0; member < MemberFleet.MEMBERS; member++) {
                    members.process(member).kill();
                }
                for (int member = 0; member < MemberFleet.MEMBERS; member++) {
                    members.start(member);
                }
            }

            @Override
            public void repair(final MemberFleet members, final int leader) {}
        };
    }

    /**
     * Returns a fault that performs a rolling upgrade: each injection restarts one more member with the Stowage build
     * {@code program}, followers first.
     */
    static MemberFault upgrade(final Program program) {
        return new MemberFault() {
            private final Set<Integer> done = new HashSet<>();

            @Override
            public void inject(final MemberFleet members, final int leader) {
                final int next = IntStream.range(0, MemberFleet.MEMBERS)
                        .filter(member -> member != leader && !done.contains(member))
                        .findFirst()
                        .orElse(leader);
                done.add(next);
                members.process(next).stop();
                members.startWith(program, next);
            }

            @Override
            public void repair(final MemberFleet members, final int leader) {}
        };
    }

    /** Returns a fault that partitions the leader from the other members, while clients can still reach it. */
    static MemberFault partition(final MemberNet net) {
        return cut(net, net::partition);
    }

    /** Returns a fault that cuts the leader off from both members and clients. */
    static MemberFault isolation(final MemberNet net) {
        return cut(net, net::isolate);
    }

    /**
     * Returns a fault that fills a member's disk until {@code freeBytes} remain. The repair frees the space and
     * restarts the member.
     */
    static MemberFault fillDisk(final int member, final long freeBytes) {
        return new MemberFault() {
            @Override
            public void inject(final MemberFleet members, final int leader) {
                try {
                    members.disk().fillUpTo(freeBytes);
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public boolean hasTakenEffect(final MemberFleet members) {
                return !members.process(member).isAlive()
                        || members.process(member).outputSoFar().stream()
                                .anyMatch(line -> line.contains("this member stops writing its journal"));
            }

            @Override
            public void repair(final MemberFleet members, final int leader) {
                try {
                    members.disk().free();
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
                members.process(member).stop();
                members.start(member);
            }
        };
    }

    private static MemberFault cut(final MemberNet net, final IntConsumer cutting) {
        return new MemberFault() {
            @Override
            public void inject(final MemberFleet members, final int leader) {
                cutting.accept(leader);
            }

            @Override
            public boolean causesFailover() {
                return true;
            }

            @Override
            public void repair(final MemberFleet members, final int leader) {
                net.heal(leader);
            }
        };
    }
}
