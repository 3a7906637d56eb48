// The session over TLS, and bad input. The rules of the protocol are compared with those of the Java SDK: see puppet.cpp.

#include "check.hpp"
#include "fake_names.hpp"
#include "fake_tls_server.hpp"

#include <stowage/extent_manager_client.hpp>
#include <stowage_codecs/GroupSizeEncoding.h>
#include <stowage_codecs/ReportSpaceEnd.h>
#include <stowage_codecs/ReserveForAllocation.h>

#include <poll.h>

#include <algorithm>
#include <fstream>
#include <iostream>

namespace {

using namespace std::chrono_literals;
using stowage::Allocation;
using stowage::ExtentManagerClient;
using stowage::Offer;

const char *const kLoopback = "IP:127.0.0.1,DNS:localhost";

/// A client whose clock moves only when it is told, and the servers that it may reach.
struct Rig {
    Rig() {
        context.id = 7;
        context.server = server.endpoint();
        context.caFile = certificate.file;
        context.onTrouble = [this](const std::string &text) { troubles.push_back(text); };
        context.onStopped = [this](const stowage::Refusal &refusal) { troubles.push_back(refusal.text); };
        context.onUnknown = [this](std::int64_t request) { unknown.push_back(request); };
        context.onReserved = [this](std::int64_t, const std::vector<stowage::Grant> &) {
            grants++;
            return stowage::Decision::Accept;
        };
    }

    void step() {
        if (!client) {
            client.emplace(context);
        }
        for (FakeTlsServer *each : servers) {
            each->poll();
        }
        if (client->poll(now) == 0) {
            pollfd ready{client->descriptor(), client->events(), 0};
            poll(&ready, 1, 1);
        }
    }

    bool await(const std::function<bool()> &condition) {
        const auto deadline = std::chrono::steady_clock::now() + 60s;
        do {
            step();
        } while (!condition() && std::chrono::steady_clock::now() < deadline);
        return condition();
    }

    bool opens() {
        now += 5s;
        return await([this] { return client->isReady() && !client->isReporting(); });
    }

    /// Whether the next trouble says that.
    bool hears(const std::string &words) {
        const bool isHeard = await([this] { return !troubles.empty(); }) && troubles.front().find(words) != std::string::npos;
        if (!isHeard) {
            std::cerr << "instead of '" << words << "': " << (troubles.empty() ? "nothing" : troubles.front()) << std::endl;
        }
        troubles.clear();
        return isHeard;
    }

    [[nodiscard]] std::size_t reservationsArrived() const {
        return static_cast<std::size_t>(std::count_if(server.frames.begin(), server.frames.end(), [](const std::string &frame) {
            return frame[2] == stowage::codecs::ReserveForAllocation::sbeTemplateId();
        }));
    }

    Certificate certificate{kLoopback};
    FakeTlsServer server{certificate};
    std::vector<FakeTlsServer *> servers{&server};
    ExtentManagerClient::Context context;
    ExtentManagerClient::Time now;
    std::vector<std::string> troubles;
    std::vector<std::int64_t> unknown;
    int grants = 0;
    std::optional<ExtentManagerClient> client;
};

/// Whether a client says that of a server with this certificate, which it trusts, and sends it no frame.
bool refuses(const Certificate &certificate, const std::string &host, const std::string &words) {
    Rig rig;
    FakeTlsServer other(certificate);
    rig.servers = {&other};
    rig.context.server = other.endpoint(host);
    rig.context.caFile = certificate.file;
    return rig.hears(words) && other.frames.empty();
}

/// Whether what a server sends for a reservation ends the session with these words, grants nothing, and is got over.
bool survives(const std::function<std::string(std::int64_t request)> &bytes, const std::string &words) {
    Rig rig;
    const bool wasOpen = rig.opens();
    const Offer offer = rig.client->reserve({Allocation{}});
    rig.server.sendBytes(bytes(offer.request));
    return wasOpen && rig.hears(words) && rig.unknown == std::vector{offer.request} && rig.grants == 0 && rig.opens();
}

}  // namespace

TEST(ExtentManagerClient, VerifiesAnAddressOrAName) {
    for (const char *host : {"127.0.0.1", "localhost"}) {
        Rig rig;
        rig.context.server = rig.server.endpoint(host);
        EXPECT_TRUE(rig.opens());
        EXPECT_TRUE(rig.troubles.empty());
    }
}

TEST(ExtentManagerClient, GivesThePositionOfAGrant) {
    Rig rig;
    std::int64_t position = -1;
    rig.context.onReserved = [&](std::int64_t, const std::vector<stowage::Grant> &) {
        position = rig.client->grantPosition();
        return stowage::Decision::Accept;
    };
    EXPECT_TRUE(rig.opens());
    rig.server.sendBytes(FakeTlsServer::framed(FakeTlsServer::grant(rig.client->reserve({Allocation{}}).request, 1)));
    EXPECT_TRUE(rig.await([&] { return position != -1; }));
    EXPECT_TRUE(position == FakeTlsServer::kGrantPosition);
}

TEST(ExtentManagerClient, LooksUpEveryMemberBeforeAFailover) {
    Rig rig;
    fake_names::answer("standby.test", "127.0.0.1");
    rig.context.server = rig.server.endpoint() + "," + rig.server.endpoint("standby.test");
    EXPECT_TRUE(rig.opens());
    EXPECT_TRUE(rig.await([] { return fake_names::questions("standby.test") > 0; }));
}

TEST(ExtentManagerClient, SaysWhatIsWrongWithTheServersCertificate) {
    EXPECT_TRUE(refuses(Certificate("IP:127.0.0.2,DNS:localhost"), "127.0.0.1", "certificate is not for 127.0.0.1"));
    EXPECT_TRUE(refuses(Certificate("IP:127.0.0.1,DNS:other.invalid"), "localhost", "certificate is not for localhost"));
    EXPECT_TRUE(refuses(Certificate(kLoopback, -60), "127.0.0.1", "certificate is not valid now (certificate has expired)"));
}

TEST(ExtentManagerClient, TrustsOnlyItsAuthorityAndReadsThatAgainForEachSession) {
    Rig rig;
    const Certificate stranger(kLoopback);
    rig.context.caFile = stranger.file;
    EXPECT_TRUE(rig.hears("certificate is not trusted"));
    EXPECT_TRUE(rig.server.frames.empty());

    std::ofstream(stranger.file) << std::ifstream(rig.certificate.file).rdbuf();
    EXPECT_TRUE(rig.opens());
}

TEST(ExtentManagerClient, TrustsAnIntermediateAuthorityWithoutItsRoot) {
    const Certificate root("DNS:root");
    const Certificate issuer("DNS:issuer", 3600, &root);
    const Certificate sibling("DNS:sibling", 3600, &root);
    const Certificate own(kLoopback, 3600, &issuer);
    std::ofstream(own.file, std::ios::app) << std::ifstream(issuer.file).rdbuf();
    for (const Certificate *trusted : {&root, &issuer, &own, &sibling}) {
        Rig rig;
        FakeTlsServer server(own);
        rig.servers = {&server};
        rig.context.server = server.endpoint();
        rig.context.caFile = trusted->file;
        EXPECT_TRUE(trusted == &sibling ? rig.hears("certificate is not trusted") : rig.opens());
    }
}

TEST(ExtentManagerClient, SaysThatNoMajorityHasElectedALeader) {
    Rig rig;
    rig.server.knowsNoLeader = true;
    EXPECT_TRUE(rig.hears("no majority"));
}

TEST(ExtentManagerClient, SpeaksNoOtherProtocol) {
    Rig old;
    old.server.speaksOnlyTls12 = true;
    EXPECT_TRUE(old.hears("TLS has failed"));
    Rig web;
    web.server.speaksStowage = false;
    EXPECT_TRUE(web.hears("not stowage/1"));
}

TEST(ExtentManagerClient, ShowsItsCertificateInPlaceOfAProof) {
    const Certificate own("DNS:volumes");
    const Certificate stranger("DNS:volumes");
    for (const Certificate *shown : {&own, &stranger}) {
        Rig rig;
        FakeTlsServer asking(rig.certificate, &own);
        rig.servers = {&asking};
        rig.context.server = asking.endpoint();
        rig.context.certificateFile = shown->file;
        rig.context.keyFile = shown->keyFile;
        EXPECT_TRUE(shown == &own ? rig.opens() : rig.hears("does not take this client's certificate"));
    }
}

TEST(ExtentManagerClient, StopsWhereItsSecretIsWrong) {
    for (const char digit : {'1', '2'}) {
        Rig rig;
        const Certificate scratch(kLoopback);
        std::ofstream(scratch.file) << "EXTENT_MANAGER=" << std::string(32, digit);
        rig.context.secretsFile = scratch.file;
        rig.server.secret.assign(16, 0x11);
        EXPECT_TRUE(digit == '1' ? rig.opens() : rig.hears("wrong secret"));
        EXPECT_EQ(rig.client->reserve({Allocation{}}).result, digit == '1' ? Offer::Result::Sent : Offer::Result::Stopped);
    }
}

TEST(ExtentManagerClient, RefusesAContextThatCannotBeRight) {
    const Rig rig;
    const Certificate other(kLoopback);
    const auto make = [&](const std::function<void(ExtentManagerClient::Context &)> &change) {
        ExtentManagerClient::Context context = rig.context;
        change(context);
        const ExtentManagerClient client(context);
    };
    make([](auto &) {});
    EXPECT_THROW(make([](auto &context) { context.id = 0; }), std::invalid_argument);
    EXPECT_THROW(make([](auto &context) { context.server = "host"; }), std::invalid_argument);
    EXPECT_THROW(make([](auto &context) { context.maxCopies = 0; }), std::invalid_argument);
    EXPECT_THROW(make([&](auto &context) { context.certificateFile = other.file; }), std::invalid_argument);
    EXPECT_THROW(make([](auto &context) { context.caFile = "/nowhere/ca.pem"; }), std::runtime_error);
    const auto withForeignKey = [&](auto &context) {
        context.certificateFile = other.file;
        context.keyFile = rig.certificate.keyFile;
    };
    EXPECT_THROW(make(withForeignKey), std::runtime_error);
}

TEST(ExtentManagerClient, GoesToTheLeaderThatAFollowerNames) {
    Rig rig;
    FakeTlsServer follower(rig.certificate);
    FakeTlsServer passedOver(rig.certificate);
    follower.leader = passedOver.leader = rig.server.endpoint();
    rig.servers = {&follower, &passedOver, &rig.server};
    rig.context.server = follower.endpoint() + "," + passedOver.endpoint() + "," + rig.server.endpoint();
    EXPECT_TRUE(rig.opens());
    EXPECT_EQ(follower.connections, 1);
    EXPECT_EQ(passedOver.connections, 0);
    EXPECT_TRUE(rig.troubles.empty());
}

TEST(ExtentManagerClient, GoesNowhereThatItsListDoesNotName) {
    Rig rig;
    FakeTlsServer unlisted(rig.certificate);
    rig.servers.push_back(&unlisted);
    rig.server.leader = unlisted.endpoint();
    EXPECT_TRUE(rig.hears("does not lead"));
    EXPECT_EQ(unlisted.connections, 0);
}

TEST(ExtentManagerClient, LeavesAMemberThatStandsStill) {
    Rig rig;
    FakeTlsServer still(rig.certificate);
    rig.context.server = still.endpoint() + "," + rig.server.endpoint();
    EXPECT_TRUE(rig.await([&] { return rig.client->descriptor() >= 0 && rig.client->events() == POLLIN; }));
    rig.now += 2s;
    EXPECT_TRUE(rig.await([&] { return rig.client->isReady(); }));
}

TEST(ExtentManagerClient, LeavesAPausedLeaderOnlyAfterAnElection) {
    for (const bool isReplaced : {false, true}) {
        Rig rig;
        FakeTlsServer follower(rig.certificate);
        follower.knowsNoLeader = true;
        rig.servers.push_back(&follower);
        rig.context.server += "," + follower.endpoint();
        EXPECT_TRUE(rig.opens());
        rig.server.reads = false;
        const std::int64_t request = rig.client->reserve({Allocation{}}).request;
        rig.now += 250ms;
        rig.step();
        rig.now += 400ms;
        EXPECT_TRUE(rig.await([&] { return follower.frames.size() == 1; }));
        rig.now += 50ms;
        EXPECT_TRUE(rig.await([&] { return follower.frames.size() == 2; }));
        EXPECT_TRUE(rig.troubles.empty());

        follower.knowsNoLeader = rig.server.reads = !isReplaced;
        rig.server.sendBytes(FakeTlsServer::framed(FakeTlsServer::grant(request, 1)));
        rig.now += 50ms;

        EXPECT_TRUE(isReplaced ? rig.hears("another member has taken over") : rig.await([&] { return rig.grants == 1; }));
        EXPECT_TRUE(rig.await([&] { return rig.client->isReady(); }));
        EXPECT_EQ(rig.unknown.size(), isReplaced ? 1U : 0U);
        EXPECT_EQ(follower.connections, 1);
    }
}

TEST(ExtentManagerClient, DoesNotWaitForAStandbyConnectionThatDropsPackets) {
    Rig rig;
    FakeTlsServer follower(rig.certificate);
    follower.knowsNoLeader = follower.supportsStandbys = true;
    const Certificate own("DNS:volumes");
    FakeTlsServer leader(rig.certificate, &own);
    leader.supportsStandbys = true;
    rig.servers = {&leader, &follower};
    rig.context.server = leader.endpoint() + "," + follower.endpoint();
    rig.context.certificateFile = own.file;
    rig.context.keyFile = own.keyFile;
    EXPECT_TRUE(rig.opens());
    rig.now += 2s;
    EXPECT_TRUE(rig.await([&] { return !follower.standbyStreams.empty(); }));
    follower.dropPackets();
    follower.knowsNoLeader = false;

    leader.reads = false;
    leader.cut();
    EXPECT_TRUE(rig.hears("session lost"));
    // The longest first backoff.
    rig.now += 50ms;

    EXPECT_TRUE(rig.await([&] { return !follower.sessions.empty(); }));
}

TEST(ExtentManagerClient, TakesAFrameThatComesByteByByte) {
    Rig rig;
    EXPECT_TRUE(rig.opens());
    for (const char byte : FakeTlsServer::framed(FakeTlsServer::grant(rig.client->reserve({Allocation{}}).request, 1))) {
        EXPECT_EQ(rig.grants, 0);
        rig.server.sendBytes({byte});
        rig.step();
    }
    EXPECT_TRUE(rig.await([&] { return rig.grants == 1; }));
    EXPECT_EQ(rig.client->held(5, {}).bytes, 1 << 20);
}

TEST(ExtentManagerClient, TakesNothingOfHalfAFrame) {
    for (const bool isCut : {true, false}) {
        Rig rig;
        rig.context.requestTimeout = 1h;
        EXPECT_TRUE(rig.opens());
        const std::int64_t request = rig.client->reserve({Allocation{}}).request;
        rig.server.sendBytes(FakeTlsServer::framed(FakeTlsServer::grant(request, 1)).substr(0, 50));
        EXPECT_TRUE(rig.await([&] { return rig.reservationsArrived() == 1; }));
        if (isCut) {
            rig.server.cut();
        } else {
            rig.server.reads = false;
            for (int second = 0; second < 6; second++) {
                rig.now += 1s;
                rig.step();
            }
            rig.server.reads = true;
        }
        EXPECT_TRUE(rig.hears(isCut ? "session lost" : "does not answer any more"));
        EXPECT_EQ(rig.unknown, std::vector{request});

        // The request is not sent again, and the rest of its answer is not awaited from the next session.
        EXPECT_TRUE(rig.opens());
        EXPECT_EQ(rig.reservationsArrived(), 1U);
        EXPECT_EQ(rig.grants, 0);
    }
}

TEST(ExtentManagerClient, WaitsLongerForALargeReport) {
    Rig rig;
    int failures = 0;
    rig.server.answersReports = false;
    rig.context.requestTimeout = 100ms;
    rig.context.onReportFailed = [&](const stowage::Refusal &) { failures++; };
    rig.client.emplace(rig.context);
    for (stowage::Segment segment{1, {}, 100, 0}; segment.chunk <= 3 * 4096; segment.chunk++) {
        rig.client->preload(segment);
    }
    rig.now += 5s;
    EXPECT_TRUE(rig.await([&] {
        return std::any_of(rig.server.frames.begin(), rig.server.frames.end(),
                           [](const std::string &frame) { return frame[2] == stowage::codecs::ReportSpaceEnd::sbeTemplateId(); });
    }));

    rig.now += 250ms;
    rig.step();
    EXPECT_EQ(failures, 0);
    rig.now += 100ms;
    rig.step();
    EXPECT_EQ(failures, 1);
}

TEST(ExtentManagerClient, DoesNotBlameTheServerForItsOwnPause) {
    Rig rig;
    EXPECT_TRUE(rig.opens());
    const std::size_t before = rig.server.frames.size();
    rig.now += 8s;
    EXPECT_TRUE(rig.await([&] { return rig.server.frames.size() > before; }));
    EXPECT_TRUE(rig.troubles.empty());
}

TEST(ExtentManagerClient, EndsTheSessionOnWhatCannotBeRight) {
    using Server = FakeTlsServer;
    const auto withBlockLength = [](std::string frame, char length) { return frame.replace(0, 1, 1, length); };
    EXPECT_TRUE(survives([](auto) { return std::string("\x7F\xFF\xFF\xFF\xEB\x50"); },
                         "2147483641 bytes, and the limit is 1048576"));
    EXPECT_TRUE(survives([](auto) { return std::string("HTTP/1.1 400"); }, "no frame"));
    EXPECT_TRUE(survives([](auto) { return std::string("\0\0\0\5\xEB\x50", 6); }, "no frame"));
    EXPECT_TRUE(survives([](auto) { return Server::framed("abc"); }, "cut short"));
    EXPECT_TRUE(survives([](auto request) { return Server::framed(Server::grant(request, 1).substr(0, 70)); }, "damaged"));
    EXPECT_TRUE(survives([&](auto request) { return Server::framed(withBlockLength(Server::grant(request, 1), 2)); }, "missing"));
    EXPECT_TRUE(survives([](auto request) { return Server::framed(Server::grant(request, 2)); }, "is answered with 2"));
}

TEST(ExtentManagerClient, EndsTheSessionOnAReplyWithoutItsFields) {
    using stowage::codecs::GroupSizeEncoding;
    using stowage::codecs::MessageHeader;
    const auto withShortBlockOfOldSchema = [](std::int64_t request) {
        std::string frame = FakeTlsServer::grant(request, 1);
        MessageHeader(frame.data(), frame.size()).version(0).blockLength(2);
        return FakeTlsServer::framed(frame);
    };
    const auto withEntriesOfNoLength = [](std::int64_t request) {
        std::string frame = FakeTlsServer::grant(request, 1);
        const std::size_t chunks = frame.size() - sizeof(std::uint32_t) - GroupSizeEncoding::encodedLength();
        GroupSizeEncoding(frame.data(), chunks, frame.size(), 0).blockLength(0).numInGroup(65'534);
        return FakeTlsServer::framed(frame);
    };
    EXPECT_TRUE(survives(withEntriesOfNoLength, "missing"));
    EXPECT_TRUE(survives(withShortBlockOfOldSchema, "missing"));
}

TEST(ExtentManagerClient, SendsNoCommandBeyondTheServersLimit) {
    Rig rig;
    rig.server.maxCommandLength = 1024;
    EXPECT_TRUE(rig.opens());
    EXPECT_EQ(rig.client->reserve(std::vector<Allocation>(100)).result, Offer::Result::TooLong);
    EXPECT_EQ(rig.client->reserve(std::vector<Allocation>(70'000)).result, Offer::Result::TooLong);
    EXPECT_EQ(rig.client->requestsInFlight(), 0U);
    EXPECT_TRUE(rig.client->reserve(std::vector<Allocation>(10)));
}

TEST(ExtentManagerClient, PushesBackWhileTheServerDoesNotReadAndLosesNothing) {
    Rig rig;
    EXPECT_TRUE(rig.opens());
    Allocation large;
    large.exclude.assign(16'000, 1);
    std::size_t sent = 0;
    Offer offer{};
    while ((offer = rig.client->reserve({large}))) {
        sent++;
    }
    EXPECT_EQ(offer.result, Offer::Result::BackPressured);
    EXPECT_EQ(rig.client->events(), POLLIN | POLLOUT);

    EXPECT_TRUE(rig.await([&] { return rig.reservationsArrived() == sent; }));
    EXPECT_EQ(rig.client->events(), POLLIN);
    EXPECT_TRUE(rig.client->reserve({large}));
}

TEST(ExtentManagerClient, RaisesNoSignalWhenItWritesToAServerThatHasGone) {
    Rig rig;
    EXPECT_TRUE(rig.opens());
    rig.server.cut();
    std::size_t sent = 0;
    while (rig.client->reserve({Allocation{}})) {
        sent++;
    }
    EXPECT_TRUE(rig.hears("session lost"));
    EXPECT_EQ(rig.unknown.size(), sent);
}

TEST(ExtentManagerClient, TakesNothingFromItsLedgerThatIsNotThere) {
    Rig rig;
    rig.client.emplace(rig.context);
    const stowage::Segment segment{5, {}, 100, 0};
    rig.client->preload(segment, 2);
    EXPECT_TRUE(rig.opens());
    EXPECT_THROW(rig.client->preload(segment), std::logic_error);
    EXPECT_THROW(rig.client->remove(segment, 3), std::invalid_argument);
    EXPECT_THROW(rig.client->remove(segment, -1), std::invalid_argument);
    EXPECT_THROW(rig.client->remove({5, {}, 200, 0}), std::invalid_argument);
    EXPECT_THROW(rig.client->remove({5, {}, 100, 99}), std::invalid_argument);
    EXPECT_THROW(rig.client->endReposition(1, true), std::invalid_argument);
    EXPECT_THROW(rig.client->releaseSlot(stowage::CommandKind::SINK, 5), std::invalid_argument);
    EXPECT_EQ(rig.client->giveBack({segment}).result, Offer::Result::VersionEnded);
    EXPECT_EQ(rig.client->held(5, {}).bytes, 200);
}
