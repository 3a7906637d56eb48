package io.stowage.server.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.EncryptedEndpoints;
import io.stowage.server.session.Secrets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Aeron resolves a name again after 5 s without a reply. */
@Tag("slow")
@Timeout(120)
class MovedDestinationTest {
    @Test
    void shouldFollowAMemberToItsNewAddress() throws InterruptedException {
        final int port = FreePorts.inARow(MemberEndpoints.PORTS);
        final MemberEndpoints members = MemberEndpoints.parse("0=alpha:" + port);
        final MemberNameResolver names = new MemberNameResolver(members, new ListedHosts(1, Map.of(0, "127.0.0.1")));
        final Secrets secrets = TestLink.newSecrets();
        final MemberEncryption encryption =
                MemberEncryption.ofMember(EncryptionMode.REQUIRED, () -> secrets, members, 0);
        try (OwnDriver driver = OwnDriver.launch(context -> EncryptedEndpoints.install(
                        context.nameResolver(names).publicationTermBufferLength(1 << 16), encryption));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final String destination = "aeron:udp?endpoint=alpha:" + port;
            aeron.addPublication(destination, MemberStreams.CONSENSUS);
            aeron.addPublication("aeron:udp?control-mode=manual", MemberStreams.CONSENSUS)
                    .addDestination(destination);

            for (int host = 1; host <= 2; host++) {
                names.accept(new ListedHosts(host, Map.of(0, "127.0.0." + host)));
                try (Subscription receiver = aeron.addSubscription(
                        "aeron:udp?endpoint=127.0.0." + host + ':' + port, MemberStreams.CONSENSUS)) {
                    while (receiver.imageCount() < 2) {
                        TimeUnit.MILLISECONDS.sleep(10);
                    }
                }
            }
            assertThat(encryption.rejectedCount(Rejection.PLAINTEXT)).isZero();
        }
    }
}
