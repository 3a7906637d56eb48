package io.stowage.server.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.faults.FreePorts;
import io.stowage.server.aeron.TermGuard;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.DrainingSendEndpoint;
import io.stowage.server.driver.DriverActivityIdleStrategy;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.StorageStatus;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Member 1 moves from 127.0.0.2 to 127.0.0.3, and its old address keeps responding. */
@Timeout(120)
class ReusedAddressTest {
    private static final ClusterIdentity IDENTITY = new ClusterIdentity(new UUID(1, 2), 7, 11);

    private final int port = FreePorts.inARow(MemberEndpoints.PORTS);
    private final MemberEndpoints members = MemberEndpoints.parse("0=127.0.0.1:" + port + ",1=beta:" + port);
    private final MemberNameResolver names =
            new MemberNameResolver(members, new ListedHosts(1, Map.of(1, "127.0.0.2")));
    private final String channel = "aeron:udp?endpoint=beta:" + port;
    private final ConsensusFilter filter = new ConsensusFilter(
            members,
            state(0),
            names,
            new TermGuard(0, 0),
            MemberEncryption.ofMember(EncryptionMode.OFF, () -> Secrets.generate(new SecureRandom()), members, 0));

    @Test
    void shouldMoveTheStreamsOfAMember() throws InterruptedException {
        try (OwnDriver driver = launch(context -> context.sendChannelEndpointSupplier(DrainingSendEndpoint.supplier(
                        new DriverActivityIdleStrategy(NoOpIdleStrategy.INSTANCE), filter)));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            aeron.addPublication(channel, MemberStreams.INGRESS);
            aeron.addPublication("aeron:udp?control-mode=manual", MemberStreams.INGRESS)
                    .addDestination(channel);
            awaitStreams(aeron, "127.0.0.2", 2);

            changeName();
            queryFrom("127.0.0.3");
            awaitStreams(aeron, "127.0.0.3", 2);
        }
    }

    @Test
    void shouldMoveTheStreamsOfAClientThatConnectsAgain() throws InterruptedException {
        try (OwnDriver driver = launch(_ -> {});
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            aeron.addExclusivePublication(channel, MemberStreams.INGRESS);
            awaitStreams(aeron, "127.0.0.2", 1);

            changeName();
            aeron.addExclusivePublication(channel, MemberStreams.INGRESS);
            awaitStreams(aeron, "127.0.0.3", 2);
        }
    }

    @Test
    void shouldKeepAWorkingLinkDespiteAWrongName() {
        changeName();
        queryFrom("127.0.0.2");

        assertThat(filter.hasMoved("beta:" + port, InetAddress.ofLiteral("127.0.0.2")))
                .isFalse();
    }

    private OwnDriver launch(final Consumer<MediaDriver.Context> adjust) {
        return OwnDriver.launch(context -> adjust.accept(context.nameResolver(names)
                .publicationTermBufferLength(1 << 16)
                .reResolutionCheckIntervalNs(TimeUnit.MILLISECONDS.toNanos(50))));
    }

    private void changeName() {
        names.accept(new ListedHosts(2, Map.of(1, "127.0.0.3")));
    }

    private void queryFrom(final String address) {
        final byte[] query =
                PeerMessage.query(42, state(1).get(), ListedHosts.NONE).encode().array();
        assertThat(filter.reply(
                        members.member(0).consensusPort(),
                        new UnsafeBuffer(query),
                        query.length,
                        new InetSocketAddress(InetAddress.ofLiteral(address), port)))
                .isNotNull();
    }

    private void awaitStreams(final Aeron aeron, final String address, final int count) throws InterruptedException {
        final Subscription receiver =
                aeron.addSubscription("aeron:udp?endpoint=" + address + ':' + port, MemberStreams.INGRESS);
        while (receiver.imageCount() < count) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    private static OwnState state(final int member) {
        final OwnState state = new OwnState(
                member,
                IDENTITY,
                new LogState(LogState.Condition.INTACT, 1, 0, ""),
                LogState.NO_TERM,
                ConsensusDatagrams.OFFER,
                new StorageStatus());
        state.markStarting();
        return state;
    }
}
