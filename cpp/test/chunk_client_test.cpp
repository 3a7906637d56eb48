#include <stowage/chunk_client.hpp>

#include "../src/frame.hpp"
#include "check.hpp"
#include "fake_names.hpp"
#include "fake_server.hpp"
#include "scratch_directory.hpp"

#include <stowage_codecs/Datagram.h>
#include <stowage_codecs/DiskGone.h>
#include <stowage_codecs/FindPeers.h>
#include <stowage_codecs/RegisterChunk.h>
#include <stowage_codecs/RegisterNode.h>
#include <stowage_codecs/RegisterNodeReply.h>
#include <stowage_codecs/SessionEvent.h>

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <random>
#include <stdexcept>
#include <thread>
#include <utility>

using namespace std::chrono_literals;
using stowage::ChunkClient;
using stowage::ChunkState;

namespace {

/// A client and a server whose time passes as the test wants. Beside the server stands a member that does not lead; the client
/// knows of it where the test says so.
struct Pair {
    Pair() {
        context.server = server.endpoint();
        context.secret = server.secret;
        context.registration.nodeName = "n1";
        context.registration.ip = "10.0.0.1";
        context.registration.port = 10201;
        context.measure = [](stowage::Measurement &measurement) {
            measurement.capacity.emplace().totalBytes = 1ULL << 40;
        };
        context.onAck = [this](const stowage::Ack &ack) { acks.push_back(ack); };
        context.onStopped = [this](const stowage::Refusal &refusal) { stops.push_back(refusal); };
        context.onRefused = [this](const stowage::Refusal &refusal) { refusals.push_back(refusal); };
        context.onTrouble = [this](const std::string &text) { troubles.push_back(text); };
        other->isLeading = false;
    }

    void run(std::chrono::milliseconds time) {
        if (!client) {
            client.emplace(context);
        }
        for (const auto end = now + time; now < end; now += 10ms) {
            if (now >= nextPoll) {
                client->poll(now);
                nextPoll = now + pollInterval;
            }
            server.serve(now);
            if (other) {
                other->serve(now);
            }
        }
    }

    /// For what another thread does, which knows nothing of the test's time.
    template <typename Condition>
    bool runUntil(Condition isMet) {
        const auto deadline = std::chrono::steady_clock::now() + 60s;
        while (!isMet() && std::chrono::steady_clock::now() < deadline) {
            run(10ms);
            std::this_thread::yield();
        }
        return isMet();
    }

    [[nodiscard]] std::string port() const { return server.endpoint().substr(server.endpoint().find(':')); }

    std::ptrdiff_t heard(std::uint16_t templateId) const {
        return std::count(server.heard.begin(), server.heard.end(), templateId);
    }

    FakeServer server;
    std::optional<FakeServer> other{std::in_place};
    ChunkClient::Context context;
    std::optional<ChunkClient> client;
    std::chrono::steady_clock::time_point now{1h};
    std::chrono::steady_clock::time_point nextPoll;
    std::chrono::milliseconds pollInterval{0};
    std::vector<stowage::Ack> acks;
    std::vector<stowage::Refusal> stops;
    std::vector<stowage::Refusal> refusals;
    std::vector<std::string> troubles;
};

}  // namespace

TEST(ChunkClient, RegistersAndKeepsAlive) {
    Pair pair;
    pair.run(10s);

    EXPECT_TRUE(pair.client->state() == ChunkState::Alive);
    EXPECT_EQ(pair.client->chunk(), FakeServer::kChunk);
    EXPECT_EQ(pair.heard(stowage::codecs::RegisterNode::sbeTemplateId()), 1);
    EXPECT_EQ(pair.heard(stowage::codecs::RegisterChunk::sbeTemplateId()), 1);
    EXPECT_EQ(pair.acks.size(), 5U);
    EXPECT_EQ(pair.acks[0].health, stowage::Health::HEALTHY);
    EXPECT_EQ(pair.server.capacityBytes, 1ULL << 40);
    EXPECT_TRUE(pair.troubles.empty());
}

TEST(ChunkClient, SendsTheFenceThatWasTheNewestBeforeItsMeasurement) {
    Pair pair;
    pair.run(1s);
    pair.server.fence = 2'000;
    pair.run(4s);
    EXPECT_TRUE((pair.server.fences == std::vector<std::int64_t>{-1, 1'000, 2'000}));

    // when a measurement takes longer than a keepalive
    Pair slow;
    slow.context.measure = nullptr;
    slow.run(5s);
    EXPECT_TRUE(slow.server.fences.empty());
    slow.client->completeMeasurement(slow.client->startMeasurement());
    slow.run(100ms);
    const stowage::Measurement begun = slow.client->startMeasurement();
    slow.server.fence = 3'000;
    slow.run(4s);
    slow.client->completeMeasurement(begun);
    slow.run(2s);

    // then its own fence goes with it, and the last one is repeated until it is complete
    EXPECT_TRUE((slow.server.fences == std::vector<std::int64_t>{-1, -1, -1, 1'000}));
}

TEST(ChunkClient, OpensAnotherSessionUnderItsIdWhereTheServerIsAnotherOne) {
    Pair pair;
    pair.run(3s);
    const std::size_t before = pair.acks.size();

    pair.server.restart();
    pair.run(4s);

    EXPECT_TRUE(pair.client->state() == ChunkState::Alive);
    EXPECT_EQ(pair.heard(stowage::codecs::RegisterChunk::sbeTemplateId()), 1);
    EXPECT_EQ(pair.troubles.size(), 1U);
    EXPECT_TRUE(pair.acks.size() > before);
    // and no fence of the log that may have lost its end
    EXPECT_EQ(pair.server.fences[before], -1);
}

TEST(ChunkClient, TriesAgainForAsLongAsNobodyAnswers) {
    Pair pair;
    pair.server.isMute = true;
    pair.run(25s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Disconnected);
    EXPECT_EQ(pair.troubles.size(), 2U);

    pair.server.isMute = false;
    pair.run(5s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Alive);

    pair.server.isMute = true;
    pair.run(30s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Disconnected);
    EXPECT_EQ(pair.troubles[2], "session lost: the server does not answer any more; check that it runs");

    pair.server.isMute = false;
    pair.run(10s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Alive);
}

TEST(ChunkClient, AsksAllMembersAtOnce) {
    // A pause after each of so many would take minutes.
    constexpr int kFollowers = 50;
    Pair pair;
    for (int i = 0; i < kFollowers; i++) {
        pair.context.server += "," + pair.other->endpoint();
    }
    pair.run(5s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Alive);
    EXPECT_TRUE(pair.troubles.empty());
}

TEST(ChunkClient, WaitsBetweenRoundsForAsLongAsNobodyLeads) {
    Pair pair;
    pair.context.server += ", " + pair.other->endpoint();
    pair.server.isLeading = false;
    pair.run(9s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Disconnected);
    EXPECT_EQ(pair.server.connectRequests, pair.other->connectRequests);
    EXPECT_TRUE(pair.server.connectRequests > 3 && pair.server.connectRequests < 10);
    EXPECT_TRUE(pair.troubles.empty());

    pair.server.isLeading = true;
    pair.run(4s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Alive);
}

TEST(ChunkClient, FindsTheNextLeaderHoweverTheLastOneWent) {
    const auto survives = [](auto go, const std::string &loss) {
        Pair pair;
        pair.context.server += "," + pair.other->endpoint();
        std::swap(pair.server.isLeading, pair.other->isLeading);
        pair.run(3s);
        EXPECT_TRUE(pair.client->state() == ChunkState::Alive);
        const std::size_t before = pair.acks.size();

        go(pair.other);
        pair.server.isLeading = true;
        pair.run(15s);

        EXPECT_TRUE(pair.client->state() == ChunkState::Alive);
        EXPECT_TRUE(pair.acks.size() > before);
        EXPECT_EQ(pair.troubles.size(), 1U);
        EXPECT_EQ(pair.troubles.front().substr(0, loss.size()), loss);
        // The cluster knows the chunk.
        EXPECT_EQ(pair.heard(stowage::codecs::RegisterChunk::sbeTemplateId()), 0);
        EXPECT_EQ(pair.server.fences.front(), -1);
    };
    survives([](auto &leader) { leader->isLeading = false; }, "session lost: the server does not know this session");
    survives([](auto &leader) { leader->isMute = true; }, "session lost: the leader is unresponsive");
    survives([](auto &leader) { leader.reset(); }, "session lost: the member that led has ended");
}

TEST(ChunkClient, LeavesAPausedLeaderOnlyAfterAnElection) {
    for (const bool isReplaced : {false, true}) {
        Pair pair;
        pair.context.server += "," + pair.other->endpoint();
        EXPECT_TRUE(pair.runUntil([&] { return pair.acks.size() == 3; }));
        EXPECT_EQ(pair.other->connectRequests, 1);

        // The next keepalive is due after 2 s.
        pair.server.isMute = true;
        pair.run(3'300ms);
        EXPECT_TRUE(pair.troubles.empty());
        pair.server.isMute = pair.other->isLeading = isReplaced;
        pair.run(isReplaced ? 200ms : 10s);

        EXPECT_TRUE(pair.acks.size() > 3);
        EXPECT_EQ(pair.troubles.size(), isReplaced ? 1U : 0U);
        EXPECT_TRUE(pair.other->connectRequests <= 10);
    }
}

TEST(ChunkClient, TakesAnswersHoweverLateTheyCome) {
    for (const auto delay : {600ms, 1'800ms, 7'000ms}) {
        Pair pair;
        pair.context.server += "," + pair.other->endpoint();
        pair.server.delay = delay;
        // Two handshakes, two registrations and a keepalive.
        pair.run(5 * delay + 200ms);
        EXPECT_TRUE(!pair.acks.empty());
        pair.run(30s);
        EXPECT_TRUE(pair.troubles.empty());
    }
}

TEST(ChunkClient, TakesAStepWithEachPollOfAThreadThatIsLate) {
    Pair pair;
    pair.pollInterval = 3s;
    pair.run(5 * 3s + 100ms);
    EXPECT_EQ(pair.acks.size(), 1U);
    pair.run(30s);
    EXPECT_TRUE(pair.troubles.empty());
}

TEST(ChunkClient, BearsTheLossOfAVerdictAndOfTwoAcksInARow) {
    Pair pair;
    int toLose = 1;
    std::uint16_t lost = stowage::codecs::SessionEvent::sbeTemplateId();
    pair.server.loses = [&](std::uint16_t templateId) { return templateId == lost && toLose-- > 0; };
    pair.run(1s);
    EXPECT_EQ(pair.acks.size(), 1U);

    toLose = 2;
    lost = stowage::codecs::Datagram::sbeTemplateId();
    pair.run(4s);
    EXPECT_TRUE(pair.acks.size() > 1);
    EXPECT_TRUE(pair.troubles.empty());
}

TEST(ChunkClient, NoticesALeaderThatStandsStillInFiveSeconds) {
    Pair pair;
    pair.context.server += "," + pair.other->endpoint();
    // However slow it was once.
    pair.server.delay = 4s;
    pair.run(28s);
    pair.server.delay = 0s;
    pair.run(20s);
    pair.acks.clear();
    while (pair.acks.empty() && pair.troubles.empty()) {
        pair.run(10ms);
    }
    pair.server.isMute = true;
    pair.run(4'900ms);
    EXPECT_TRUE(pair.troubles.empty());
    pair.run(200ms);
    EXPECT_EQ(pair.troubles.size(), 1U);
}

TEST(ChunkClient, NamesTheStepThatFailed) {
    const auto says = [](auto fault, const std::string &words) {
        Pair pair;
        fault(pair.server);
        pair.run(11s);
        EXPECT_TRUE(pair.troubles.size() == 1 && pair.troubles[0].find(words) != std::string::npos);
    };
    says([](FakeServer &server) { server.isMute = true; }, "nobody answered the request");
    says([](FakeServer &server) { server.isLeading = false; }, "a member answered, but none that leads");
    says([](FakeServer &server) { server.loses = [](auto id) { return id == stowage::codecs::SessionEvent::sbeTemplateId(); }; },
         "the server sent its challenge, but no verdict");
}

TEST(ChunkClient, ReachesAnIpv4ServerAmongIpv6Addresses) {
    Pair pair;
    const std::string other = pair.other->endpoint();
    pair.context.server = "[::ffff:127.0.0.1]" + other.substr(other.find(':')) + "," + pair.server.endpoint();
    pair.run(1s);
    EXPECT_EQ(pair.acks.size(), 1U);
}

TEST(ChunkClient, KeepsItsSessionWhenItGetsItsId) {
    Pair pair;
    pair.run(1s);

    EXPECT_EQ(pair.server.connectRequests, 1);
    EXPECT_EQ(pair.acks.size(), 1U);
}

TEST(ChunkClient, GoesOnWhileTheNameServiceHangsAndSharesItsQuestion) {
    Pair pair;
    pair.context.server = "slow.test" + pair.port();
    ChunkClient second(pair.context);
    second.poll(pair.now);
    pair.run(11s);
    EXPECT_EQ(pair.troubles.size(), 1U);
    EXPECT_TRUE(pair.troubles[0].find("the name service did not answer") != std::string::npos);
    EXPECT_TRUE(pair.runUntil([] { return fake_names::questions("slow.test") > 0; }));
    EXPECT_EQ(fake_names::questions("slow.test"), 1);

    fake_names::answer("slow.test", "127.0.0.1");
    EXPECT_TRUE(pair.runUntil([&] { return !pair.acks.empty(); }));
}

TEST(ChunkClient, ReachesTheLeaderWhileTheNameOfAnotherMemberHangs) {
    Pair pair;
    pair.context.server = "hanging.test" + pair.port() + "," + pair.server.endpoint();
    pair.run(100ms);

    EXPECT_EQ(pair.acks.size(), 1U);
}

TEST(ChunkClient, FindsAHostThatAppearsAndKeepsItWhileTheNameServiceFails) {
    Pair pair;
    pair.context.server = "new.test" + pair.port();
    fake_names::answer("new.test", "");
    EXPECT_TRUE(pair.runUntil([&] {
        return !pair.troubles.empty() && pair.troubles.back().find("there is no host new.test") == 0;
    }));
    fake_names::answer("new.test", "127.0.0.1");
    EXPECT_TRUE(pair.runUntil([&] { return !pair.acks.empty(); }));

    // when two more questions are asked, so that the first has failed for certain
    fake_names::answer("new.test", "");
    const int before = fake_names::questions("new.test");
    pair.server.isMute = true;
    EXPECT_TRUE(pair.runUntil([&] { return fake_names::questions("new.test") >= before + 2; }));
    pair.server.isMute = false;
    pair.acks.clear();
    pair.run(20s);

    EXPECT_FALSE(pair.acks.empty());
}

TEST(ChunkClient, StopsWithAWrongSecret) {
    Pair pair;
    pair.context.secret = {4, 5, 6};
    pair.run(10s);

    EXPECT_TRUE(pair.client->state() == ChunkState::Stopped);
    EXPECT_EQ(pair.stops.size(), 1U);
    EXPECT_EQ(pair.stops[0].reason, stowage::Reason::CREDENTIALS_WRONG);
    EXPECT_EQ(pair.stops[0].text, "the server refused the session: the proof does not match");
}

TEST(ChunkClient, TriesARefusedRegistrationAgainAndStopsWhereItIsFenced) {
    Pair pair;
    pair.server.answer = stowage::ResultCode::BUSY;
    pair.run(3s);
    EXPECT_EQ(pair.refusals.size(), 3U);
    pair.server.answer = stowage::ResultCode::OK;
    pair.run(3s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Alive);

    pair.server.answer = stowage::ResultCode::FENCED;
    pair.run(3s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Stopped);
    EXPECT_EQ(pair.stops.size(), 1U);
    EXPECT_EQ(pair.client->descriptor(), -1);
}

TEST(ChunkClient, SendsNoMorePeersThanADatagramTakes) {
    Pair pair;
    pair.context.measure = [](stowage::Measurement &measurement) { measurement.peers.resize(5'000); };
    pair.run(3s);
    EXPECT_EQ(pair.server.peerCount, stowage::Measurement::kMaxPeers);
}

TEST(ChunkClient, WarnsOnceThatPeersCountOnlyAfterFindPeers) {
    Pair pair;
    pair.context.measure = [](stowage::Measurement &measurement) { measurement.peers.resize(1); };
    pair.run(10s);
    EXPECT_EQ(pair.troubles.size(), 1U);
    EXPECT_TRUE(pair.troubles[0].find("call findPeers()") != std::string::npos);
    EXPECT_EQ(pair.heard(stowage::codecs::FindPeers::sbeTemplateId()), 0);
}

TEST(ChunkClient, StoresItsIdBeforeItsFirstKeepalive) {
    const ScratchDirectory disk;
    Pair pair;
    pair.context.directory = disk.path;
    std::vector<std::optional<stowage::ChunkIdentity>> found;
    pair.context.measure = [&](stowage::Measurement &) { found.push_back(stowage::ChunkIdentity::read(disk.path)); };
    pair.run(1s);
    EXPECT_EQ(pair.client->clusterId(), "00000000-0000-000b-0000-00000000000c");
    EXPECT_TRUE((found.at(0) == stowage::ChunkIdentity{pair.client->clusterId(), FakeServer::kChunk, "10.0.0.1", 10201}));
}

TEST(ChunkClient, ReportsThatItCannotStoreItsIdAndTriesAgainInTheNextSession) {
    const ScratchDirectory disk;
    std::filesystem::create_directory(disk.path + "/stowage-chunk.next");
    Pair pair;
    pair.context.directory = disk.path;
    pair.run(1s);
    EXPECT_TRUE(pair.troubles.at(0).find("cannot store the id of chunk 7") != std::string::npos);

    std::filesystem::remove(disk.path + "/stowage-chunk.next");
    pair.server.restart();
    pair.run(4s);
    EXPECT_TRUE(stowage::ChunkIdentity::read(disk.path).has_value());
}

TEST(ChunkClient, StatesThatItsDiskIsEmptyOnlyIfItHasNeitherAnIdentityNorData) {
    const ScratchDirectory disk;
    const auto statesEmpty = [&](std::optional<bool> stated) {
        Pair pair;
        pair.context.directory = disk.path;
        pair.context.emptyDisk = stated;
        pair.run(1s);
        return pair.server.isDiskEmpty;
    };
    const std::string identity = disk.path + "/" + stowage::ChunkIdentity::kFile;
    std::filesystem::create_directory(disk.path + "/thin");
    std::filesystem::create_directory(disk.path + "/lost+found");
    disk.write("lost+found/#12", "");

    EXPECT_TRUE(statesEmpty(std::nullopt));
    EXPECT_FALSE(statesEmpty(std::nullopt));
    std::filesystem::remove(identity);
    EXPECT_FALSE(statesEmpty(false));
    std::filesystem::remove(identity);
    disk.write("thin/segment", "");
    EXPECT_FALSE(statesEmpty(std::nullopt));
}

TEST(ChunkClient, StatesThatAnEmptyDirectoryIsOnlyPossiblyAnEmptyDisk) {
    for (const bool isStated : {false, true}) {
        const ScratchDirectory disk;
        Pair pair;
        pair.context.directory = disk.path;
        pair.context.emptyDisk = isStated ? std::optional(true) : std::nullopt;
        pair.run(1s);
        EXPECT_EQ(pair.server.isDiskMaybeEmpty, !isStated);
        EXPECT_EQ(pair.server.storedId, stowage::codecs::Safeguard::PRESENT);
    }
}

TEST(ChunkClient, StatesThatItStoresNoIdUnlessThatIsWaived) {
    for (const bool isWaived : {false, true}) {
        Pair pair;
        pair.context.withoutStoredId = isWaived;
        pair.run(1s);
        EXPECT_EQ(pair.server.storedId, isWaived ? stowage::codecs::Safeguard::WAIVED : stowage::codecs::Safeguard::MISSING);
    }
}

TEST(ChunkClient, RunsRequestsOnlyOnItsOwnDisk) {
    const ScratchDirectory disk;
    Pair pair;
    pair.context.directory = disk.path;
    pair.run(1s);
    const stowage::ChunkIdentity own = stowage::ChunkIdentity::read(disk.path).value();
    int requests = 0;
    const auto request = [&] { pair.client->withOwnDisk([&] { requests++; }); };

    std::filesystem::remove_all(disk.path);
    EXPECT_THROW(request(), stowage::WrongDiskError);
    std::filesystem::create_directory(disk.path);
    EXPECT_THROW(request(), stowage::WrongDiskError);
    stowage::ChunkIdentity{own.clusterId, own.chunk + 1, own.ip, own.port}.write(disk.path);
    EXPECT_THROW(request(), stowage::WrongDiskError);
    stowage::ChunkIdentity{"00000000-0000-0001-0000-000000000002", own.chunk, own.ip, own.port}.write(disk.path);
    EXPECT_THROW(request(), stowage::WrongDiskError);
    EXPECT_EQ(requests, 0);

    own.write(disk.path);
    request();
    EXPECT_EQ(requests, 1);
    EXPECT_THROW(pair.client->withOwnDisk([&] { std::filesystem::remove_all(disk.path); }), stowage::WrongDiskError);
}

TEST(ChunkClient, KeepsTheIdentityOfADiskThatAppearedWhileItRegistered) {
    const ScratchDirectory disk;
    Pair pair;
    pair.context.directory = disk.path;
    pair.run(0s);
    const stowage::ChunkIdentity foreign{"00000000-0000-0001-0000-000000000002", 3, "10.0.0.3", 10201};
    foreign.write(disk.path);
    pair.run(1s);
    EXPECT_TRUE(stowage::ChunkIdentity::read(disk.path) == foreign);
    EXPECT_TRUE(pair.troubles.at(0).find("another cluster") != std::string::npos);
}

TEST(ChunkClient, SendsNoKeepaliveAfterItsMeasurementFoundTheDiskGone) {
    Pair pair;
    pair.context.measure = [&](stowage::Measurement &) { pair.client->diskGone("pulled"); };
    pair.run(500ms);
    EXPECT_TRUE(pair.client->isDiskGoneTold());
    EXPECT_EQ(pair.heard(stowage::codecs::DiskGone::sbeTemplateId()), 1);
    EXPECT_TRUE(pair.server.fences.empty());
}

TEST(ChunkClient, TellsOfItsDisk) {
    Pair pair;
    pair.context.measure = [](stowage::Measurement &measurement) {
        measurement.disk = {"a-name-of-more-than-16", 7, 90, stowage::DiskHealth::kSpareLow, 4, 12, 2, 311, 1'000, 25'000, 0x41};
    };
    pair.run(3s);
    EXPECT_EQ(pair.server.diskName, "a-name-of-more-t");
    EXPECT_EQ(pair.server.diskFigures, (std::vector<std::uint32_t>{90, 7, 2, 1'000, 25'000, 311, 1, 96, 12, 0x40}));
}

TEST(ChunkClient, ReportsTheFileSystemThatHoldsItsSegments) {
    const auto reported = [](std::uint64_t totalBytes) {
        const ScratchDirectory disk;
        Pair pair;
        pair.context.directory = disk.path;
        pair.context.measure = [=](stowage::Measurement &measurement) { measurement.capacity = stowage::TierSpace{totalBytes}; };
        pair.run(1s);
        return pair.server.fileSystem;
    };
    EXPECT_TRUE(reported(1'000'000) != 0);
    EXPECT_EQ(reported(1'000'000), reported(2'000'000));
    EXPECT_EQ(reported(std::uint64_t{1} << 60), 0);
}

TEST(ChunkClient, PutsANewChunkOnTmpfsOnlyInATrial) {
    const std::string memory = "/dev/shm/stowage-cpp-test-" + std::to_string(getpid());
    std::filesystem::create_directory(memory);
    const auto outcome = [&](bool isTrial) -> std::string {
        Pair pair;
        pair.context.directory = memory;
        pair.context.trial = isTrial;
        try {
            pair.run(1s);
        } catch (const std::runtime_error &) {
            return "refused";
        }
        return pair.server.isInMemory ? "reported" : "accepted";
    };
    EXPECT_EQ(outcome(false), "refused");
    EXPECT_EQ(outcome(true), "accepted");
    EXPECT_EQ(outcome(false), "reported");
    std::filesystem::remove_all(memory);
}

TEST(ChunkClient, MayBeClosedByWhatItCalls) {
    Pair pair;
    pair.context.onAck = [&](const stowage::Ack &) { pair.client->close(); };
    pair.run(10s);
    EXPECT_TRUE(pair.client->state() == ChunkState::Stopped);
    EXPECT_EQ(pair.server.fences.size(), 1U);
}

TEST(ChunkClient, BearsWhateverTheOtherEndSends) {
    std::minstd_rand random(7);
    const auto below = [&](std::size_t limit) { return random() % limit; };
    std::size_t alive = 0;
    for (int round = 0; round < 500; round++) {
        Pair pair;
        pair.server.damage = [&](char *frame, std::size_t &length) {
            if (below(3) == 0) {
                frame[below(length)] = static_cast<char>(random());
            }
            if (below(20) == 0) {
                length = 1 + below(length);
            }
        };
        pair.run(3s);
        alive += pair.client->state() == ChunkState::Alive ? 1 : 0;
    }
    EXPECT_TRUE(alive > 100);
}

TEST(ChunkClient, EndsTheSessionOnAReplyWithoutItsFields) {
    Pair pair;
    pair.run(1s);
    pair.server.damage = [](char *frame, std::size_t &length) {
        stowage::codecs::MessageHeader(frame, length).blockLength(0);
        length = stowage::codecs::MessageHeader::encodedLength();
    };
    pair.run(3s);
    EXPECT_EQ(pair.acks.size(), 1U);
    EXPECT_TRUE(pair.troubles.at(0).find("message 203 is damaged") != std::string::npos);

    pair.server.damage = nullptr;
    pair.run(5s);
    EXPECT_TRUE(pair.acks.size() > 1);
}

TEST(ChunkClient, IgnoresAChallengeWithoutItsFields) {
    Pair pair;
    pair.server.damage = [](char *frame, std::size_t &length) { stowage::codecs::MessageHeader(frame, length).blockLength(0); };
    pair.run(11s);
    EXPECT_TRUE(pair.troubles.at(0).find("nobody answered") != std::string::npos);
}

TEST(ChunkClient, StopsIfNoIncarnationIsNewEnough) {
    Pair pair;
    pair.server.answer = stowage::ResultCode::FENCED;
    pair.server.reason = stowage::Reason::INCARNATION_TOO_OLD;
    pair.server.damage = [](char *frame, std::size_t &length) {
        if (const stowage::Frame view(frame, length); view.templateId() == stowage::codecs::RegisterNodeReply::sbeTemplateId()) {
            view.as<stowage::codecs::RegisterNodeReply>().expected(INT64_MAX);
        }
    };
    pair.run(1s);
    EXPECT_EQ(pair.stops.size(), 1U);
}

TEST(ChunkClient, RefusesAContextThatCannotBeRight) {
    const auto refuses = [](auto change) {
        Pair pair;
        change(pair.context);
        EXPECT_THROW(ChunkClient(pair.context), std::invalid_argument);
    };
    refuses([](ChunkClient::Context &context) { context.server = "10.0.0.1"; });
    refuses([](ChunkClient::Context &context) { context.server = "fd00::1:5708"; });
    refuses([](ChunkClient::Context &context) { context.server = "host:70000"; });
    refuses([](ChunkClient::Context &context) { context.server = "host0:5715,"; });
    refuses([](ChunkClient::Context &context) { context.registration.ip = "node1"; });
    refuses([](ChunkClient::Context &context) { context.registration.zone = std::string(65, 'z'); });
    refuses([](ChunkClient::Context &context) { context.retryDelay = 0s; });
}
