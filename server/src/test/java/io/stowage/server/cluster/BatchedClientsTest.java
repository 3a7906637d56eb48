package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.wire.Templates;
import io.stowage.faults.Authority;
import io.stowage.server.RawTlsClient;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.journal.JournalEntryHandler;
import io.stowage.server.journal.JournalReader;
import io.stowage.server.session.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the batches of TLS clients with three real members. */
@Timeout(300)
@Tag("slow")
class BatchedClientsTest {
    private static final int REQUESTS = 1_000;

    @TempDir
    private Path directory;

    private final Secrets secrets = Secrets.generate(new SecureRandom());

    @Test
    void shouldKeepEachClientsRulesThroughASnapshotAndAFailover() throws IOException {
        final Authority authority = new Authority(directory.resolve("ca"));
        final Authority.Issued certificate = authority.server();
        final SSLContext tls = new TlsFiles(authority.ca(), null, null).read();
        try (TestCluster cluster = new TestCluster(directory, 3, secrets)) {
            IntStream.range(0, 3).forEach(id -> start(cluster, id, certificate));
            cluster.client().open(TestCluster.CLUSTER).close();
            final ClusterMember leader = cluster.awaitLeader();
            final int follower = (leader.memberId() + 1) % 3;
            try (RawTlsClient older = openManager(tls, leader)) {
                answersEachRequestOfABatch(older, leader);
                assertThat(call(older, older.frames.removeNode(1))).isEqualTo(ResultCode.NOT_AUTHORISED);

                // when: the same manager connects over Aeron, and a follower restarts from a snapshot with both
                // sessions
                try (RawClusterClient newer =
                        cluster.client(Role.EXTENT_MANAGER).open(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 1)) {
                    cluster.await(leader::takeSnapshot, "no snapshot began");
                    cluster.await(() -> cluster.member(follower).snapshotCount() > 0, "no snapshot was taken");
                    cluster.stop(follower);
                    start(cluster, follower, certificate);

                    // then: the later session fences the earlier one, whichever transport each uses
                    assertThat(newer.sendWithRetry(newer.frames::connectEm)).isEqualTo(ResultCode.OK);
                    assertThat(call(older, older.frames.connectEm())).isEqualTo(ResultCode.FENCED);
                    try (RawTlsClient newest = openManager(tls, leader)) {
                        assertThat(call(newest, newest.frames.connectEm())).isEqualTo(ResultCode.OK);
                        assertThat(newer.sendWithRetry(newer.frames::connectEm)).isEqualTo(ResultCode.FENCED);
                    }
                }
                cluster.await(() -> cluster.member(follower).position() == leader.position(), "it does not catch up");
                cluster.stop(leader.memberId());
            }

            // then: the next leader's first client has the same number, but a later session
            final ClusterMember next = cluster.awaitLeader();
            try (RawTlsClient again = openManager(tls, next)) {
                assertThat(call(again, again.frames.connectEm())).isEqualTo(ResultCode.OK);
            }
            final int other = 3 - follower - leader.memberId();
            final long end = Math.min(
                    cluster.stop(follower).position(), cluster.stop(other).position());
            assertThat(sessionsInJournal(cluster, follower, end))
                    .hasSizeGreaterThan(REQUESTS)
                    .isEqualTo(sessionsInJournal(cluster, other, end));
        }
    }

    @Test
    void shouldAdmitOnlyCommandsThatFitIntoTheExistingLog() throws IOException {
        final Authority authority = new Authority(directory.resolve("ca"));
        final Authority.Issued certificate = authority.server();
        final SSLContext tls = new TlsFiles(authority.ca(), null, null).read();
        final int longestBytes = (32 - 1) << 10;
        try (TestCluster cluster = new TestCluster(directory, 1, secrets)) {
            final ClusterMemberContext small = cluster.context(0).maxCommandBytes(16 << 10);
            small.log().termLength(256 << 10);
            cluster.start(0, small);
            cluster.client().open(TestCluster.CLUSTER).close();
            cluster.stop(0);

            // when: the settings are raised to terms of 1 MiB and commands of 64 KiB
            start(cluster, 0, certificate);
            final ClusterMember leader = cluster.awaitLeader();
            cluster.await(() -> announcedLimit(tls, leader) > 16 << 10, "the raised limit does not take effect");

            // then
            try (RawTlsClient client = openManager(tls, leader)) {
                client.send(padded(client.frames.connectEm(), longestBytes));
                nextReply(client);
                client.send(padded(client.frames.connectEm(), 48 << 10));
                assertThat(client.nextEvent().result()).isNotEqualTo(ResultCode.OK);
            }
            try (RawTlsClient other = openManager(tls, leader)) {
                assertThat(call(other, other.frames.connectEm())).isEqualTo(ResultCode.OK);
            }
            assertThat(announcedLimit(tls, leader)).isEqualTo(longestBytes);
        }
    }

    private long announcedLimit(final SSLContext tls, final ClusterMember leader) {
        final byte[] secret = Objects.requireNonNull(secrets.of(Role.EXTENT_MANAGER));
        try (RawTlsClient client = new RawTlsClient(tls, leader.tlsPort())) {
            final SessionEventDecoder event = client.open(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 1, secret);
            return event.result() == ResultCode.OK ? event.maxCommandLength() : 0;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static DirectBuffer padded(final DirectBuffer frame, final int length) {
        final UnsafeBuffer padded = new UnsafeBuffer(new byte[length]);
        padded.putBytes(0, frame, 0, frame.capacity());
        return padded;
    }

    private static void answersEachRequestOfABatch(final RawTlsClient client, final ClusterMember leader)
            throws IOException {
        final long logBefore = leader.commitPosition();
        final long firstId = client.frames.lastCorrelationId() + 1;
        final ByteArrayOutputStream burst = new ByteArrayOutputStream();
        for (int i = 0; i < REQUESTS; i++) {
            burst.writeBytes(RawTlsClient.framed(client.frames.connectEm()));
        }
        client.send(burst.toByteArray());

        long position = 0;
        for (int i = 0; i < REQUESTS; i++) {
            final ReplyHeaderDecoder reply = nextReply(client);
            assertThat(reply.result()).isEqualTo(ResultCode.OK);
            assertThat(reply.correlationId()).isEqualTo(firstId + i);
            assertThat(reply.position()).isGreaterThan(position);
            position = reply.position();
        }
        assertThat(leader.commitPosition() - logBefore).as("bytes of log").isLessThan(burst.size());
    }

    private static List<Long> sessionsInJournal(final TestCluster cluster, final int id, final long end) {
        final List<Long> sessions = new ArrayList<>();
        final JournalEntryHandler collect = (position, timestampMs, session, flags, buffer, offset, length) -> {
            if (position <= end) {
                sessions.add(session);
            }
        };
        try (JournalReader reader = JournalReader.openOldest(cluster.directoryOf(id))) {
            while (reader.position() < end) {
                assertThat(reader.poll(collect)).isPositive();
            }
        }
        return sessions;
    }

    private RawTlsClient openManager(final SSLContext tls, final ClusterMember leader) throws IOException {
        final RawTlsClient client = new RawTlsClient(tls, leader.tlsPort());
        final byte[] secret = Objects.requireNonNull(secrets.of(Role.EXTENT_MANAGER));
        assertThat(client.open(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 1, secret)
                        .result())
                .isEqualTo(ResultCode.OK);
        return client;
    }

    private static ResultCode call(final RawTlsClient client, final DirectBuffer request) throws IOException {
        client.send(request);
        return nextReply(client).result();
    }

    private static ReplyHeaderDecoder nextReply(final RawTlsClient client) throws IOException {
        DirectBuffer frame = client.next();
        while (Templates.isEvent(RawTlsClient.templateOf(frame))) {
            frame = client.next();
        }
        return new ReplyHeaderDecoder().wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH);
    }

    private static void start(final TestCluster cluster, final int id, final Authority.Issued certificate) {
        final ClusterMemberContext ctx = cluster.context(id);
        ctx.config()
                .set(Key.TLS_ENDPOINT, "localhost:" + (ctx.members().member(id).port() + 1))
                .set(Key.TLS_CERTIFICATE, certificate.certificate().toString())
                .set(Key.TLS_KEY, certificate.key().toString());
        cluster.start(id, ctx);
    }
}
