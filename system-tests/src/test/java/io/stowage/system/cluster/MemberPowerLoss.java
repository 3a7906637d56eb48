package io.stowage.system.cluster;

import io.stowage.faults.LoopFileSystem;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.ServerProcess;

/**
 * The machine of one member loses its power, and what was not forced there is gone; the others go on. It must catch up by itself.
 */
public final class MemberPowerLoss implements MemberFault {

    private static final String STARTED = " on UDP ";

    private final int member;
    private final LoopFileSystem disk;

    public MemberPowerLoss(final int member, final LoopFileSystem disk) {
        this.member = member;
        this.disk = disk;
    }

    @Override
    public void strike(final MemberFleet members, final int leader) {
        try {
            disk.cutPower();
            members.process(member).kill();
            disk.unmount();
            disk.mount();
        } catch (final Throwable e) {
            throw new AssertionError("the power could not be cut", e);
        }
    }

    @Override
    public void repair(final MemberFleet members, final int leader) {
        members.start(member);
    }

    @Override
    public boolean isRepaired(final MemberFleet members) {
        final ServerProcess process = members.process(member);
        if (process.isAlive()) {
            // The others take it for one of theirs for a while yet, whether or not it has come back.
            return process.said().stream().anyMatch(line -> line.contains(STARTED)) && members.isCaughtUp(member);
        }
        throw new AssertionError("the member ended: " + process.output());
    }
}
