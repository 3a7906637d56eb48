package io.stowage.system.cluster;

import io.stowage.faults.LoopFileSystem;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.ServerProcess;

/**
 * A power loss of one member, which discards its unflushed writes while the others keep running. After its restart the
 * member must catch up by itself.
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
    public void inject(final MemberFleet members, final int leader) {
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
            // Check its output too, because the other members report it as active for a while even if it has not
            // restarted.
            return process.outputSoFar().stream().anyMatch(line -> line.contains(STARTED))
                    && members.isCaughtUp(member);
        }
        throw new AssertionError("the member ended: " + process.output());
    }
}
