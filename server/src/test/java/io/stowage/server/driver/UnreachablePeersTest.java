package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.faults.Subprocess;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a media driver in its own network namespace, where an ARP request takes hours to fail. */
@Tag("slow")
class UnreachablePeersTest {
    private static final int LOG = 100;
    /** Makes the buffer smaller than two ARP queues, whatever this system's limit is. */
    private static final int SEND_BUFFER_BYTES = 200_000;

    @Test
    void shouldServeTheHealthyFollowerWhileTwoOthersAreUnreachable(@TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("unshare", "ip", "nft");
        assumeTrue(Subprocess.succeeds("unshare", "-n", "true"), "needs a network namespace");
        Subprocess.of(
                        "unshare",
                        "-n",
                        Subprocess.JAVA,
                        "@../tools/src/main/launcher/jvm.options",
                        "-XX:TieredStopAtLevel=1")
                .arguments(
                        "-cp", System.getProperty("java.class.path"), getClass().getName(), directory.toString())
                .timeoutSeconds(300)
                .runChecked();
    }

    public static void main(final String[] arguments) throws IOException {
        shell("ip link set lo up; ip link add near up type veth peer name far; ip link set far up;"
                + "ip addr add 192.0.2.1/24 dev near; ip ntable change name arp_cache dev near retrans 3600000");
        for (final EncryptionMode mode : List.of(EncryptionMode.OFF, EncryptionMode.REQUIRED)) {
            run(arguments[0], mode, "true", "ip -4 neigh flush dev near nud all");
            run(arguments[0], mode, "ip route add unreachable 192.0.2.2/31", "ip route del 192.0.2.2/31");
            run(
                    arguments[0],
                    mode,
                    "nft 'add table t; add chain t c { type filter hook output priority 0; }; add rule t c ip daddr 192.0.2.2/31 drop'",
                    "nft delete table t");
        }
    }

    private static void run(final String directory, final EncryptionMode mode, final String fault, final String repair)
            throws IOException {
        System.out.println(mode + ": " + fault);
        final Secrets secrets = Secrets.NONE.withMembers(new SecureRandom(), List.of(0));
        final MemberEncryption encryption =
                MemberEncryption.ofMember(mode, () -> secrets, MemberEndpoints.parse("0=192.0.2.1:5710"), 0);
        final List<Throwable> errors = new CopyOnWriteArrayList<>();
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory + "/driver")
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingIdleStrategy(100_000))
                .counterValuesBufferLength(1 << 20)
                .publicationTermBufferLength(1 << 20)
                .socketSndbufLength(SEND_BUFFER_BYTES)
                .errorHandler(errors::add);
        final DatagramFilter filter = new DatagramFilter() {
            @Override
            public @Nullable MemberEncryption encryption() {
                return encryption.isEnabled() ? encryption : null;
            }
        };
        addresses("add");
        try (CrowdedDriver driver = CrowdedDriver.launch(context, filter);
                Aeron aeron = Aeron.connect(
                        new Aeron.Context().aeronDirectoryName(driver.driver().aeronDirectoryName()))) {
            final Publication log =
                    aeron.addExclusivePublication("aeron:udp?control-mode=manual|control=192.0.2.1:0", LOG);
            final Subscription[] followers = new Subscription[3];
            for (int i = 0; i < followers.length; i++) {
                followers[i] = aeron.addSubscription("aeron:udp?endpoint=192.0.2." + (i + 1) + ":5712", LOG);
                log.addDestination(followers[i].channel());
                transfer(log, followers[i], 1);
            }
            final Subscription consensus = aeron.addSubscription("aeron:udp?endpoint=192.0.2.2:5711", LOG);
            addresses("del");
            shell(fault);

            transfer(log, followers[0], 1_000);
            final Publication openedDuringFault = aeron.addPublication(consensus.channel(), LOG);

            // First, or the driver would recreate the neighbour entries while they are flushed.
            addresses("add");
            shell(repair);
            transfer(openedDuringFault, consensus, 1);
            assertThat(errors).as("one per socket and minute").hasSizeLessThan(12);
        }
        addresses("del");
    }

    private static void transfer(final Publication from, final Subscription to, final int count) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[1_000]);
        final long startNs = System.nanoTime();
        for (int received = 0; received < count; received += to.poll((_, _, _, _) -> {}, count)) {
            assertThat(System.nanoTime() - startNs)
                    .as("stalled after %d messages", received)
                    .isLessThan(TimeUnit.SECONDS.toNanos(30));
            if (to.isConnected()) {
                from.offer(message);
            }
            LockSupport.parkNanos(100_000);
        }
    }

    private static void addresses(final String verb) throws IOException {
        shell("for i in 2 3; do ip addr " + verb + " 192.0.2.$i/32 dev lo; done");
    }

    private static void shell(final String script) throws IOException {
        Subprocess.of("sh", "-ec", script).runChecked();
    }
}
