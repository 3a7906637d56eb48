package io.stowage.system;

import io.stowage.faults.LoopFileSystem;
import io.stowage.system.cluster.LeaderFaults;
import io.stowage.system.cluster.ManySessions;
import io.stowage.system.cluster.MemberFault;
import io.stowage.system.cluster.MemberFaults;
import io.stowage.system.cluster.MemberPowerLoss;
import io.stowage.system.cluster.MembersPowerLoss;
import io.stowage.system.cluster.MembersPowerLossIT;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.MemberNet;
import io.stowage.system.fixture.SettableClock;
import io.stowage.system.standalone.CrashCampaign;
import io.stowage.system.standalone.Fault;
import io.stowage.system.standalone.PowerLoss;
import io.stowage.system.standalone.ServerClockSteps;
import io.stowage.system.upgrade.MemberUpgrade;
import io.stowage.system.upgrade.ServerUpgrade;
import io.stowage.system.upgrade.Versions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.agrona.IoUtil;

/** The entry point for the long fault-injection runs of {@code .ci/faults}. {@link #USAGE} lists the arguments. */
final class FaultRuns {
    private static final String USAGE = "usage: kills N [SEED] | leader-kills N [SEED] | members"
            + " leaders|stopped-leaders|followers|all|partition|isolation|power|full-disk N [SEED] | power-losses ext4|xfs N [SEED] | member-power-losses ext4|xfs N [SEED] |"
            + " upgrade server|members N [SEED] | clocks server|members N [SEED] | sessions N";
    private static final int HEARTBEAT_SECONDS = 2;
    private static final String FILE_SYSTEM = "ext4";
    private static final int FULL_MEMBER = 2;
    private static final long DISK_BYTES = 256 << 20;
    private static final long FREE_BYTES = 256 << 10;

    private FaultRuns() {}

    /**
     * Runs the fault-injection test that the arguments select. Returns normally if all guarantees held, and throws on a
     * violation or a usage error.
     */
    public static void main(final String[] args) throws Exception {
        final Path scratch = Files.createTempDirectory("stowage-faults-");
        final String mode = args.length > 1 ? args[0] : "";
        switch (mode) {
            case "kills" -> run(Fault.kill(scratch.resolve("server")), "process", args, 1);
            case "leader-kills" -> killLeaders(scratch, args);
            case "members" -> runMemberFaults(scratch, args);
            case "sessions" ->
                System.out.println(new ManySessions(scratch, Integer.parseInt(args[1]), HEARTBEAT_SECONDS).run());
            case "member-power-losses" -> cutPowerOfMembers(scratch, args);
            case "upgrade" -> upgrade(scratch, args);
            case "clocks" -> setClocks(scratch, args);
            case "power-losses" -> run(PowerLoss.on(scratch, args[1]), "batch", args, 2);
            default -> throw new IllegalArgumentException(USAGE);
        }
        // Delete only after success, so that the files of a failed run can be inspected.
        IoUtil.delete(scratch.toFile(), true);
    }

    private static void killLeaders(final Path scratch, final String[] args) {
        final long seed = args.length > 2 ? Long.parseLong(args[2]) : System.nanoTime();
        System.out.println("seed " + seed + ", directory " + scratch);
        try (MemberFleet fleet = new MemberFleet(scratch)) {
            System.out.println(String.join(" ", args) + ": "
                    + new LeaderFaults(
                                    fleet,
                                    LeaderFaults.Fault.KILL,
                                    Integer.parseInt(args[1]),
                                    seed,
                                    System.out::println)
                            .run());
        }
    }

    private static void runMemberFaults(final Path scratch, final String[] args) throws Exception {
        if (args.length < 3) {
            throw new IllegalArgumentException(USAGE);
        }
        switch (args[1]) {
            case "leaders" -> runFault(new MemberFleet(scratch), MemberFault.killLeader(), args);
            case "stopped-leaders" -> runFault(new MemberFleet(scratch), MemberFault.suspendLeader(), args);
            case "followers" -> runFault(new MemberFleet(scratch), MemberFault.killFollower(), args);
            case "all" -> runFault(new MemberFleet(scratch), MemberFault.killAll(), args);
            case "partition", "isolation" -> {
                try (MemberNet net = MemberNet.create(MemberFleet.MEMBERS)) {
                    final boolean isPartition = args[1].equals("partition");
                    runFault(
                            MemberFleet.inNetwork(net, scratch),
                            isPartition ? MemberFault.partition(net) : MemberFault.isolation(net),
                            args);
                }
            }
            case "full-disk" ->
                runFault(
                        MemberFleet.withDisk(scratch, FULL_MEMBER, DISK_BYTES),
                        MemberFault.fillDisk(FULL_MEMBER, FREE_BYTES),
                        args);
            case "power" -> {
                try (LoopFileSystem disk = LoopFileSystem.create(scratch, FILE_SYSTEM, MembersPowerLossIT.DISK_BYTES)) {
                    final MemberPowerLoss loss = new MemberPowerLoss(FULL_MEMBER, disk);
                    runFault(MemberFleet.withLoopDisk(scratch, FULL_MEMBER, disk), loss, args);
                }
            }
            default -> throw new IllegalArgumentException(USAGE);
        }
    }

    private static void runFault(final MemberFleet members, final MemberFault fault, final String[] args) {
        final long seed = args.length > 3 ? Long.parseLong(args[3]) : System.nanoTime();
        System.out.println("seed " + seed);
        try (members) {
            System.out.println(String.join(" ", args) + ": "
                    + new MemberFaults(members, fault, Integer.parseInt(args[2]), seed, System.out::println).run());
        }
    }

    private static void upgrade(final Path scratch, final String[] args) {
        if (args.length < 3) {
            throw new IllegalArgumentException(USAGE);
        }
        final int times = Integer.parseInt(args[2]);
        final long seed = args.length > 3 ? Long.parseLong(args[3]) : System.nanoTime();
        System.out.println("seed " + seed + ", directory " + scratch);
        final Versions versions = Versions.build();
        final Path directory = scratch.resolve("upgrade");
        final Object counts;
        switch (args[1]) {
            case "server" -> {
                try (Fault kill = Fault.kill(directory)) {
                    counts = ServerUpgrade.run(kill, versions, times, seed, System.out::println);
                }
            }
            case "members" -> {
                try (MemberFleet members = new MemberFleet(versions.released(), directory)) {
                    counts = new MemberUpgrade(members, versions, seed, System.out::println).run(times);
                }
            }
            default -> throw new IllegalArgumentException(USAGE);
        }
        System.out.println(String.join(" ", args) + ": " + counts);
    }

    private static void setClocks(final Path scratch, final String[] args) throws Exception {
        if (args.length < 3) {
            throw new IllegalArgumentException(USAGE);
        }
        final int steps = Integer.parseInt(args[2]);
        final long seed = args.length > 3 ? Long.parseLong(args[3]) : System.nanoTime();
        System.out.println("seed " + seed + ", directory " + scratch);
        final SettableClock clock = SettableClock.create(scratch);
        switch (args[1]) {
            case "server" ->
                System.out.println(
                        new ServerClockSteps(scratch.resolve("server"), clock, seed, System.out::println).run(steps)
                                + " requests answered, none lost");
            case "members" ->
                runFault(
                        MemberFleet.withWrapper(clock.prefix(), scratch),
                        MemberFault.stepClocks(clock, new Random(seed)),
                        args);
            default -> throw new IllegalArgumentException(USAGE);
        }
    }

    private static void cutPowerOfMembers(final Path scratch, final String[] args) throws Exception {
        if (args.length < 3) {
            throw new IllegalArgumentException(USAGE);
        }
        final long seed = args.length > 3 ? Long.parseLong(args[3]) : System.nanoTime();
        System.out.println("seed " + seed);
        try (LoopFileSystem disk = LoopFileSystem.create(scratch, args[1], MembersPowerLossIT.DISK_BYTES)) {
            System.out.println(String.join(" ", args) + ": "
                    + new MembersPowerLoss(disk, Integer.parseInt(args[2]), seed, System.out::println).run());
        }
    }

    private static void run(final Fault fault, final String sync, final String[] args, final int at) {
        if (args.length <= at) {
            throw new IllegalArgumentException(USAGE);
        }
        final int faultCount = Integer.parseInt(args[at]);
        final long seed = args.length > at + 1 ? Long.parseLong(args[at + 1]) : System.nanoTime();
        System.out.println("seed " + seed + ", directory " + fault.directory());
        try (fault) {
            System.out.println(String.join(" ", args) + ": "
                    + new CrashCampaign(fault, sync, seed, System.out::println).run(faultCount));
        }
    }
}
