// Chunks that share a TLS connection. The checks of the server's certificate are in extent_manager_client_test.cpp.

#include "check.hpp"
#include "fake_tls_server.hpp"
#include "scratch_directory.hpp"

#include <stowage/chunk_client.hpp>
#include <stowage/tls.hpp>
#include <stowage_codecs/SessionKeepAlive.h>

#include <poll.h>

#include <algorithm>
#include <atomic>
#include <deque>
#include <iostream>
#include <thread>

namespace {

using namespace std::chrono_literals;
using stowage::ChunkClient;
using stowage::ChunkState;

const char *const kServerNames = "IP:127.0.0.1";

struct TestChunk {
    std::optional<ChunkClient> client;
    std::string messages;
    std::atomic<int> acks{0};
    bool isPolled = true;

    [[nodiscard]] bool reported(const std::string &text) const { return messages.find(text) != std::string::npos; }
    ChunkClient *operator->() { return client ? &*client : nullptr; }
};

/// A storage node whose clock moves only when the test moves it, and a server that requires a client certificate.
struct Node {
    Node() {
        context.server = server.endpoint();
        context.registration.ip = "10.0.0.5";
        context.measure = [](stowage::Measurement &) {};
        context.connector = stowage::makeTlsConnector({serverCertificate.file, own.file, own.keyFile, ""});
    }

    void addChunks(int count) {
        for (int i = 0; i < count; i++) {
            TestChunk &chunk = chunks.emplace_back();
            const std::uint16_t port = ++context.registration.port;
            context.onTrouble = [&chunk](const std::string &text) { chunk.messages += text + "\n"; };
            context.onStopped = [&chunk](const stowage::Refusal &refusal) { chunk.messages += "stopped: " + refusal.text + "\n"; };
            context.onAck = [&chunk, port](const stowage::Ack &ack) {
                // The reply came on this chunk's stream, whose session was opened under its ID.
                EXPECT_EQ(ack.fence, port);
                chunk.acks++;
            };
            chunk.client.emplace(context);
        }
    }

    void step() {
        for (FakeTlsServer *each : servers) {
            each->poll();
        }
        int work = 0;
        std::vector<pollfd> descriptors;
        for (TestChunk &chunk : chunks) {
            if (chunk.isPolled) {
                work += chunk->poll(now);
                descriptors.push_back({chunk->descriptor(), chunk->events(), 0});
            }
        }
        if (work == 0) {
            poll(descriptors.data(), descriptors.size(), 1);
        }
    }

    bool await(const std::function<bool()> &condition) {
        const auto deadline = std::chrono::steady_clock::now() + 60s;
        while (std::chrono::steady_clock::now() < deadline) {
            step();
            if (condition()) {
                return true;
            }
        }
        for (const TestChunk &chunk : chunks) {
            std::cerr << chunk.acks << " acks, and the messages: " << chunk.messages << '\n';
        }
        return false;
    }

    bool awaitAll(const std::function<bool(const TestChunk &)> &condition) {
        return await([&] {
            return std::all_of(chunks.begin(), chunks.end(), [&](const TestChunk &chunk) { return !chunk.isPolled || condition(chunk); });
        });
    }

    /// Moves the clock, and waits for another acknowledged keepalive of every polled chunk.
    bool keepsAlive(std::chrono::milliseconds after = 2s) {
        now += after;
        for (TestChunk &chunk : chunks) {
            chunk.acks = 0;
        }
        return awaitAll([](const TestChunk &chunk) { return chunk.acks > 0; });
    }

    bool allReport(const std::string &text) {
        return awaitAll([&](const TestChunk &chunk) { return chunk.reported(text); });
    }

    [[nodiscard]] std::uint32_t streamOf(std::uint32_t chunk) const {
        return std::find_if(server.sessions.begin(), server.sessions.end(), [&](auto each) { return each.second == chunk; })->first;
    }

    Certificate serverCertificate{kServerNames};
    Certificate authority{"DNS:ca"};
    Certificate own{"DNS:node5", 3600, &authority};
    FakeTlsServer server{serverCertificate, &authority};
    std::vector<FakeTlsServer *> servers{&server};
    ChunkClient::Context context;
    std::chrono::steady_clock::time_point now;
    std::deque<TestChunk> chunks;
};

void overwrite(const std::string &file, const std::string &source) { std::ofstream(file) << std::ifstream(source).rdbuf(); }

/// Makes the leader unresponsive, and moves the clock until the chunks contact the other members.
void pauseLeader(Node &node, FakeTlsServer &leader) {
    leader.reads = false;
    for (int second = 0; second < 2; second++) {
        node.step();
        node.now += 1s;
    }
}

/// A node with three chunks, whose leader has a follower.
struct NodeOfCluster : Node {
    NodeOfCluster() {
        server.supportsStandbys = follower.supportsStandbys = true;
        follower.leader = server.endpoint();
        servers.push_back(&follower);
        context.server += "," + follower.endpoint();
        addChunks(3);
    }

    void runFor(std::chrono::seconds duration) {
        for (const auto end = now + duration; now < end;) {
            EXPECT_TRUE(keepsAlive());
        }
    }

    void awaitStandbyRequest() {
        runFor(6s);
        EXPECT_TRUE(await([&] { return !follower.frames.empty(); }));
        runFor(2s);
    }

    void runInSteps(std::chrono::milliseconds duration) {
        for (const auto end = now + duration; now < end;) {
            now += 10ms;
            step();
        }
    }

    /// Replaces the leader, and moves the clock to the time at which the chunks must contact the follower.
    void failOver(bool isKilled) {
        // The chunks read what the leader has sent.
        step();
        server.reads = false;
        follower.lead();
        if (isKilled) {
            server.cut();
            EXPECT_TRUE(allReport("session lost"));
            runInSteps(250ms);
        } else {
            // Chunks without standby connections begin their search after this long too.
            runInSteps(1s + 750ms + 20ms);
        }
    }

    bool awaitSessionsWithFollower() {
        return await([&] { return follower.sessions.size() == chunks.size(); });
    }

    void renewCertificate() {
        const Certificate renewed("DNS:node5", 3600, &authority);
        overwrite(own.file, renewed.file);
        overwrite(own.keyFile, renewed.keyFile);
    }

    FakeTlsServer follower{serverCertificate, &authority};
};

}  // namespace

TEST(TlsChunks, RegisterAndKeepAliveOnOneConnection) {
    Node node;
    node.addChunks(24);
    EXPECT_TRUE(node.keepsAlive());
    EXPECT_TRUE(node.keepsAlive());
    EXPECT_EQ(node.server.connections, 1);
    EXPECT_EQ(node.server.sessions.size(), 24U);
    EXPECT_EQ(node.server.offeredProtocols, "\x09stowage/1\x0Dstowage-chunk");
    EXPECT_EQ(node.chunks[23].messages, "");
}

TEST(TlsChunks, SendOneProbeForTheWholeConnection) {
    Node node;
    node.addChunks(8);
    EXPECT_TRUE(node.keepsAlive());
    node.step();
    node.server.frames.clear();
    node.now += 1s;
    node.step();

    EXPECT_TRUE(node.keepsAlive(1s));
    const auto isProbe = [](const std::string &frame) { return frame[2] == stowage::codecs::SessionKeepAlive::sbeTemplateId(); };
    EXPECT_EQ(std::count_if(node.server.frames.begin(), node.server.frames.end(), isProbe), 1);
}

TEST(TlsChunks, ReportWorkAfterReadingTheReplyOfAnotherChunk) {
    Node node;
    node.addChunks(2);
    EXPECT_TRUE(node.keepsAlive());
    node.step();
    node.chunks[0].isPolled = node.chunks[1].isPolled = false;
    node.server.endSession(node.streamOf(1), "evicted");
    EXPECT_TRUE(node.await([&] { return node.chunks[1]->poll(node.now) > 0; }));
}

TEST(TlsChunks, OutliveTheSessionsOfOtherChunks) {
    Node node;
    node.server.chunksOutOfScope = {4};
    node.addChunks(4);
    EXPECT_TRUE(node.await([&] { return node.chunks[3].reported("OUT_OF_SCOPE: the certificate is not for node 10.0.0.5"); }));
    node.chunks.pop_back();
    EXPECT_TRUE(node.awaitAll([](const TestChunk &chunk) { return chunk.acks > 0; }));

    node.chunks.pop_front();
    node.server.endSession(node.streamOf(2), "evicted");
    EXPECT_TRUE(node.await([&] { return node.chunks[0].reported("evicted"); }));

    EXPECT_TRUE(node.keepsAlive());
    EXPECT_EQ(node.chunks[1].messages, "");
    EXPECT_EQ(node.server.sessions.size(), 2U);
    EXPECT_EQ(node.server.connections, 1);
}

TEST(TlsChunks, JoinTheLeadersConnectionWithoutAskingAFollower) {
    Node node;
    FakeTlsServer follower(node.serverCertificate, &node.authority);
    follower.leader = node.server.endpoint();
    node.servers.push_back(&follower);
    node.context.server = follower.endpoint() + "," + node.server.endpoint();
    node.addChunks(3);
    EXPECT_TRUE(node.keepsAlive());

    node.addChunks(1);
    EXPECT_TRUE(node.keepsAlive());
    EXPECT_EQ(follower.connections, 1);
    EXPECT_EQ(node.server.connections, 1);
}

TEST(TlsChunks, FailOverTogetherWithRotatedCertificates) {
    for (const bool isKilled : {true, false}) {
        Node node;
        const Certificate newAuthority("DNS:ca");
        const Certificate newOwn("DNS:node5", 3600, &newAuthority);
        FakeTlsServer successor(Certificate(kServerNames, 3600, &newAuthority), &newAuthority);
        node.servers.push_back(&successor);
        node.context.server += "," + successor.endpoint();
        node.addChunks(3);
        EXPECT_TRUE(node.keepsAlive());
        overwrite(node.serverCertificate.file, newAuthority.file);
        overwrite(node.own.file, newOwn.file);
        overwrite(node.own.keyFile, newOwn.keyFile);

        if (isKilled) {
            node.server.cut();
        } else {
            pauseLeader(node, node.server);
        }

        EXPECT_TRUE(node.allReport(isKilled ? "session lost" : "another member has taken over"));
        EXPECT_TRUE(node.keepsAlive(50ms));
        EXPECT_EQ(successor.connections, 1);
    }
}

TEST(TlsChunks, MoveWithoutBackoffWhenTheNextLeaderAnnouncesItself) {
    NodeOfCluster node;
    node.awaitStandbyRequest();
    node.chunks.pop_front();
    node.server.cut();
    EXPECT_TRUE(node.allReport("session lost"));

    node.follower.lead();
    node.follower.poll();

    pollfd wakeUp{node.chunks[0]->descriptor(), node.chunks[0]->events(), 0};
    EXPECT_EQ(poll(&wakeUp, 1, 60'000), 1);
    EXPECT_TRUE(node.keepsAlive(0s));
    EXPECT_EQ(node.follower.sessions.size(), 2U);
    EXPECT_EQ(node.follower.connections, 1);
}

TEST(TlsChunks, ComeToRestAfterAnAnnouncementThatPrecedesTheAcceptance) {
    NodeOfCluster node;
    node.follower.confirmsStandbys = false;
    node.awaitStandbyRequest();
    node.follower.lead();
    node.follower.poll();
    node.servers = {&node.server};
    node.server.cut();
    EXPECT_TRUE(node.allReport("session lost"));

    int busyPolls = 0;
    for (int i = 0; i < 100; i++) {
        busyPolls += node.chunks[0]->poll(node.now) > 0 ? 1 : 0;
    }
    EXPECT_TRUE(busyPolls < 10);
}

TEST(TlsChunks, LeaveAFrozenLeaderSoonAfterAnAnnouncement) {
    NodeOfCluster node;
    node.awaitStandbyRequest();
    node.step();
    node.server.reads = false;
    node.now += 1s;
    node.step();

    node.follower.lead();

    EXPECT_TRUE(node.keepsAlive(100ms));
    EXPECT_EQ(node.follower.sessions.size(), 3U);
    EXPECT_EQ(node.follower.connections, 1);
}

TEST(TlsChunks, DoNotWaitForAStandbyConnectionThatDropsPackets) {
    for (const bool isKilled : {true, false}) {
        for (const bool isAnnounced : {false, true}) {
            NodeOfCluster node;
            node.awaitStandbyRequest();
            if (isAnnounced) {
                node.follower.lead();
                node.follower.poll();
            }
            node.follower.dropPackets();

            node.failOver(isKilled);

            EXPECT_TRUE(node.awaitSessionsWithFollower());
            EXPECT_EQ(node.follower.connections, 2);
        }
    }
}

TEST(TlsChunks, DoNotWaitForAStandbyConnectionThatIsStuckInItsHandshake) {
    for (const bool isKilled : {true, false}) {
        NodeOfCluster node;
        node.servers = {&node.server};
        node.runFor(6s);
        EXPECT_TRUE(node.await([&] {
            node.follower.poll();
            return node.follower.connections == 1;
        }));
        node.follower.dropPackets();
        node.servers.push_back(&node.follower);

        node.failOver(isKilled);

        EXPECT_TRUE(node.awaitSessionsWithFollower());
    }
}

TEST(TlsChunks, ReplaceAStandbyConnectionThatIsClosedUnderTheirRequests) {
    NodeOfCluster node;
    node.awaitStandbyRequest();
    node.follower.lead();
    node.follower.poll();
    node.follower.reads = false;
    node.server.reads = false;
    node.server.cut();
    EXPECT_TRUE(node.allReport("session lost"));
    node.runInSteps(50ms);

    node.follower.cut();
    node.follower.reads = true;

    EXPECT_TRUE(node.awaitSessionsWithFollower());
}

TEST(TlsChunks, NoticeAStandbyConnectionThatBreaksDuringTheElection) {
    NodeOfCluster node;
    node.awaitStandbyRequest();
    node.step();
    node.server.reads = false;
    node.runInSteps(1s + 750ms + 20ms);

    node.follower.dropPackets();
    node.follower.lead();
    node.runInSteps(1s + 250ms);

    EXPECT_TRUE(node.awaitSessionsWithFollower());
}

TEST(TlsChunks, UseACertificateThatWasRenewedJustBeforeTheFailover) {
    for (const bool isKilled : {true, false}) {
        NodeOfCluster node;
        node.awaitStandbyRequest();

        node.renewCertificate();
        node.failOver(isKilled);

        EXPECT_TRUE(node.awaitSessionsWithFollower());
        EXPECT_EQ(node.follower.connections, 2);
        EXPECT_FALSE(node.follower.isResumed);
    }
}

TEST(TlsChunks, KeepTheShortcutWithARenewedCertificate) {
    NodeOfCluster node;
    node.awaitStandbyRequest();

    node.renewCertificate();
    node.runFor(12s);

    EXPECT_TRUE(node.await([&] { return node.follower.connections == 2 && !node.follower.standbyStreams.empty(); }));
    EXPECT_FALSE(node.follower.isResumed);
    node.runFor(2s);
    node.failOver(true);
    EXPECT_TRUE(node.awaitSessionsWithFollower());
    EXPECT_EQ(node.follower.connections, 2);
}

TEST(TlsChunks, OpenNoSessionWithAMemberWhoseCaWasWithdrawn) {
    NodeOfCluster node;
    node.awaitStandbyRequest();

    overwrite(node.serverCertificate.file, Certificate("DNS:ca").file);
    node.failOver(true);

    EXPECT_TRUE(node.await([&] {
        node.now += 10ms;
        return !node.follower.sessions.empty() || node.chunks[0].reported("certificate is not trusted");
    }));
    EXPECT_TRUE(node.follower.sessions.empty());
}

TEST(TlsChunks, ProbeAStandbyConnectionRarelyAndReplaceADeadOne) {
    NodeOfCluster node;
    node.awaitStandbyRequest();
    node.runFor(70s);
    EXPECT_EQ(node.follower.frames.size(), 3U);
    EXPECT_EQ(node.follower.connections, 1);

    node.follower.reads = false;
    node.runFor(40s);
    node.follower.reads = true;

    EXPECT_TRUE(node.await([&] { return node.follower.connections > 1; }));
    EXPECT_EQ(node.chunks[0].messages, "");
}

TEST(TlsChunks, AskARefusingFollowerForAStandbyConnectionOnceAMinute) {
    NodeOfCluster node;
    node.follower.supportsStandbys = false;
    node.awaitStandbyRequest();
    node.runFor(90s);
    EXPECT_EQ(node.follower.connections, 2);
    EXPECT_EQ(node.chunks[0].messages, "");
}

TEST(TlsChunks, OpenNoStandbyConnectionUnlessTheLeaderOffersThem) {
    NodeOfCluster node;
    node.server.supportsStandbys = false;
    node.runFor(20s);
    EXPECT_EQ(node.follower.connections, 0);
}

TEST(TlsChunks, ResumeTlsSessionsUntilTheFilesChange) {
    Node node;
    node.addChunks(1);
    EXPECT_TRUE(node.keepsAlive());
    for (const bool isChanged : {false, false, true}) {
        std::ofstream(node.own.file, std::ios::app) << (isChanged ? "\n" : "");
        node.chunks[0].messages.clear();
        node.server.cut();
        EXPECT_TRUE(node.allReport("session lost"));
        EXPECT_TRUE(node.keepsAlive());
        EXPECT_EQ(node.server.isResumed, !isChanged);
    }
}

TEST(TlsChunks, ProveTheCurrentSecretToASuccessor) {
    Node node;
    FakeTlsServer leader(node.serverCertificate);
    FakeTlsServer successor(node.serverCertificate);
    leader.secret.assign(16, 0x11);
    successor.secret.assign(16, 0x22);
    const ScratchDirectory directory;
    directory.write("secrets", "CHUNK=" + std::string(32, '1'));
    std::filesystem::permissions(directory.path + "/secrets", std::filesystem::perms::owner_all);
    node.servers = {&leader, &successor};
    node.context.server = leader.endpoint() + "," + successor.endpoint();
    node.context.connector = stowage::makeTlsConnector({node.serverCertificate.file, "", "", directory.path + "/secrets"});
    node.addChunks(2);
    EXPECT_TRUE(node.keepsAlive());

    directory.write("secrets", "CHUNK=" + std::string(32, '2'));
    pauseLeader(node, leader);

    EXPECT_TRUE(node.keepsAlive(0s));
    EXPECT_EQ(successor.sessions.size(), 2U);
}

TEST(TlsChunks, UseTheContextsSecretOrSayThatTheyHaveNoCredentials) {
    for (const bool hasSecret : {true, false}) {
        Node node;
        FakeTlsServer challenging(node.serverCertificate);
        challenging.secret.assign(16, 0x11);
        node.servers = {&challenging};
        node.context.server = challenging.endpoint();
        node.context.secret.assign(hasSecret ? 16 : 0, 0x11);
        node.addChunks(2);
        EXPECT_TRUE(hasSecret ? node.keepsAlive() : node.allReport("stowage client issue --role agent"));
    }
}

TEST(TlsChunks, NameAHalfReplacedKeyAndAnExpiredCertificateAndRecover) {
    Node node;
    const Certificate expired("DNS:node5", -60, &node.authority);
    const Certificate renewed("DNS:node5", 3600, &node.authority);
    overwrite(node.own.file, expired.file);
    node.addChunks(2);
    EXPECT_TRUE(node.allReport("no session: cannot use " + node.own.keyFile + " as the key of " + node.own.file));

    overwrite(node.own.keyFile, expired.keyFile);
    node.now += 1s;
    EXPECT_TRUE(node.allReport("certificate expired"));

    overwrite(node.own.file, renewed.file);
    overwrite(node.own.keyFile, renewed.keyFile);
    EXPECT_TRUE(node.keepsAlive());
}

TEST(TlsChunks, StopWhenTheirCertificateIsRevoked) {
    Node node;
    node.addChunks(2);
    EXPECT_TRUE(node.keepsAlive());
    node.server.isCertificateRevoked = true;
    node.server.endSession(node.streamOf(1), "revoked");
    node.server.endSession(node.streamOf(2), "revoked");
    node.server.poll();
    node.server.cut();
    EXPECT_TRUE(node.allReport("the server closed the session: revoked"));

    node.now += 1s;
    EXPECT_TRUE(node.allReport("stopped: the server refused the session: the certificate is revoked"));
    EXPECT_EQ(node.chunks[1]->state(), ChunkState::Stopped);
    EXPECT_EQ(node.chunks[1]->descriptor(), -1);
}

TEST(TlsChunks, AbandonAnUnresponsiveConnectionThatAnotherChunkStillHolds) {
    for (const bool wasOpen : {true, false}) {
        Node node;
        node.server.reads = wasOpen;
        node.addChunks(2);
        EXPECT_TRUE(wasOpen ? node.keepsAlive() : node.await([&] { return node.chunks[1]->descriptor() >= 0; }));
        node.chunks[1].isPolled = false;
        pauseLeader(node, node.server);
        node.now += 10s;
        EXPECT_TRUE(node.allReport(wasOpen ? "does not answer any more" : "nobody answers"));

        node.server.reads = true;
        EXPECT_TRUE(node.keepsAlive());
        EXPECT_EQ(node.server.connections, 2);
    }
}

TEST(TlsChunks, BoundTheRepliesOfAChunkThatIsNotPolled) {
    Node node;
    node.addChunks(2);
    EXPECT_TRUE(node.keepsAlive());
    node.chunks[1].isPolled = false;
    for (int i = 0; i < 40; i++) {
        node.server.sendBytes(FakeTlsServer::framed(FakeTlsServer::grant(1, 1) + std::string(32 << 10, 0), node.streamOf(2)));
    }
    EXPECT_TRUE(node.keepsAlive());

    node.chunks[1].isPolled = true;
    EXPECT_TRUE(node.await([&] { return node.chunks[1].reported("not consumed fast enough"); }));
    EXPECT_TRUE(node.keepsAlive());
    EXPECT_EQ(node.chunks[0].messages, "");
}

TEST(TlsChunks, ReconnectAfterADamagedStreamHeader) {
    std::string shortBlock = FakeTlsServer::framed(FakeTlsServer::grant(1, 1), 1);
    shortBlock[6] = 2;
    for (const std::string &bytes : {shortBlock, FakeTlsServer::framed("", 1)}) {
        Node node;
        node.addChunks(2);
        EXPECT_TRUE(node.keepsAlive());
        node.server.sendBytes(bytes);
        EXPECT_TRUE(node.allReport("cut short"));
        EXPECT_TRUE(node.keepsAlive());
    }
}

TEST(TlsChunks, MayBeClosedByACallback) {
    Node node;
    node.context.onRegistered = [&](std::uint32_t, std::uint32_t) { node.chunks[0]->close(); };
    node.addChunks(1);
    EXPECT_TRUE(node.await([&] { return node.chunks[0]->state() == ChunkState::Stopped && node.server.sessions.empty(); }));
}

TEST(TlsChunks, MayBePolledByDifferentThreads) {
    Node node;
    node.context.keepAliveInterval = 1ms;
    node.addChunks(4);
    std::atomic<bool> isOver{false};
    std::vector<std::thread> threads;
    for (TestChunk &chunk : node.chunks) {
        chunk.isPolled = false;
        threads.emplace_back([&chunk, &isOver, start = node.now] {
            while (!isOver && chunk.acks < 50) {
                // The clock follows the replies, so nothing times out on a slow machine.
                chunk->poll(start + chunk.acks.load() * 1ms);
                std::this_thread::yield();
            }
        });
    }
    const bool isDone = node.await(
        [&] { return std::all_of(node.chunks.begin(), node.chunks.end(), [](const TestChunk &chunk) { return chunk.acks >= 50; }); });
    isOver = true;
    for (std::thread &thread : threads) {
        thread.join();
    }
    EXPECT_TRUE(isDone);
    EXPECT_EQ(node.server.connections, 1);
}

TEST(TlsChunks, RefuseUnusableFilesAtOnce) {
    const Certificate own("DNS:node5");
    EXPECT_THROW(stowage::makeTlsConnector({own.file, own.file, "", ""}), std::invalid_argument);
    EXPECT_THROW(stowage::makeTlsConnector({own.keyFile, "", "", ""}), std::runtime_error);
    EXPECT_THROW(stowage::makeTlsConnector({own.file, "", "", own.file}), std::runtime_error);
}

TEST(TlsChunks, ReadFilesThatAnEditorSaved) {
    Node node;
    for (const std::string &file : {node.serverCertificate.file, node.own.file, node.own.keyFile}) {
        std::string saved = "\xEF\xBB\xBF";
        std::ifstream lines(file);
        for (std::string line; std::getline(lines, line);) {
            saved += line + " \r\n";
        }
        std::ofstream(file) << saved;
    }
    node.addChunks(1);
    EXPECT_TRUE(node.keepsAlive());
}
