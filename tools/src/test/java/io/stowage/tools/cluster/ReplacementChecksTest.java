package io.stowage.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.faults.FreePorts;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.EncryptedEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.session.Secrets;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(120)
class ReplacementChecksTest {
    @Test
    void shouldFindAnOldMemberThatRequiresEncryption() throws InterruptedException {
        final MemberEndpoints members = MemberEndpoints.parse("0=127.0.0.1:" + FreePorts.inARow(MemberEndpoints.PORTS));
        final Secrets secrets = Secrets.generate(new SecureRandom());
        final MemberEncryption encryption =
                MemberEncryption.ofMember(EncryptionMode.REQUIRED, () -> secrets, members, 0);
        try (OwnDriver driver = OwnDriver.launch(context -> EncryptedEndpoints.install(context, encryption));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final Subscription archive = aeron.addSubscription(
                    "aeron:udp?endpoint=" + members.member(0).archive(),
                    AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT);

            assertThatThrownBy(() -> ReplacementChecks.requireStopped(members.member(0), "127.0.0.1"))
                    .hasMessageContaining("still runs");

            // A client without encryption sees that it runs, but opens no stream. A backup still does.
            connect(members, secrets, EncryptionMode.OFF, archive, 0);
            assertThat(archive.imageCount()).isZero();
            connect(members, secrets, EncryptionMode.OPTIONAL, archive, 1);
        }
    }

    private static void connect(
            final MemberEndpoints members,
            final Secrets secrets,
            final EncryptionMode mode,
            final Subscription archive,
            final int images)
            throws InterruptedException {
        try (OwnDriver driver = OwnDriver.launch(context ->
                        EncryptedEndpoints.install(context, MemberEncryption.ofBackup(mode, secrets, members)));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final Publication stream = aeron.addPublication(archive.channel() + "|term-length=64k", archive.streamId());
            while (!stream.isConnected() || archive.imageCount() < images) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        }
    }
}
