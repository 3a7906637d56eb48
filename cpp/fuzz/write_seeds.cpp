// write_seeds DIRECTORY GOLDEN_FRAME.hex...
//
// Writes the inputs from which the fuzzer begins: valid conversations with each client, and the golden frames. It fails if a
// conversation no longer reaches the callbacks that it is for.

#include "applications.hpp"

#include <stowage_codecs/CapabilityEnabled.h>
#include <stowage_codecs/Challenge.h>
#include <stowage_codecs/ChallengeResponse.h>
#include <stowage_codecs/CheckTable.h>
#include <stowage_codecs/ChunkCapabilitiesEnabled.h>
#include <stowage_codecs/ChunkStateChanged.h>
#include <stowage_codecs/ChunksQuery.h>
#include <stowage_codecs/ChunksReply.h>
#include <stowage_codecs/CommandReply.h>
#include <stowage_codecs/ConnectEm.h>
#include <stowage_codecs/ConnectEmReply.h>
#include <stowage_codecs/ConnectRequest.h>
#include <stowage_codecs/EmHeartbeat.h>
#include <stowage_codecs/EmHeartbeatReply.h>
#include <stowage_codecs/FindPeers.h>
#include <stowage_codecs/FindPeersReply.h>
#include <stowage_codecs/KeepAlive.h>
#include <stowage_codecs/KeepAliveReply.h>
#include <stowage_codecs/LeaseOwnerHint.h>
#include <stowage_codecs/LeaseOwnerQuery.h>
#include <stowage_codecs/LeaseOwnerReply.h>
#include <stowage_codecs/ModeChanged.h>
#include <stowage_codecs/PoolsQuery.h>
#include <stowage_codecs/PoolsReply.h>
#include <stowage_codecs/RegisterChunk.h>
#include <stowage_codecs/RegisterChunkReply.h>
#include <stowage_codecs/RegisterNode.h>
#include <stowage_codecs/RegisterNodeReply.h>
#include <stowage_codecs/ReportFindings.h>
#include <stowage_codecs/ReportSpaceEnd.h>
#include <stowage_codecs/ReportSpaceReply.h>
#include <stowage_codecs/ReportWanted.h>
#include <stowage_codecs/ReservationsQuery.h>
#include <stowage_codecs/ReservationsReply.h>
#include <stowage_codecs/ReserveForAllocation.h>
#include <stowage_codecs/ReserveForAllocationReply.h>
#include <stowage_codecs/ReserveForReposition.h>
#include <stowage_codecs/ReserveForRepositionReply.h>
#include <stowage_codecs/SafetyChanged.h>
#include <stowage_codecs/SessionEvent.h>
#include <stowage_codecs/SlotsFreed.h>
#include <stowage_codecs/TopologyChanged.h>

#include <fstream>
#include <iostream>

namespace stowage::fuzz {
namespace {

using namespace codecs;
using Steps = std::vector<Step>;

constexpr std::uint64_t kSegmentBytes = 1 << 28;

struct Seed {
    std::string name;
    Input input;
    Calls expected;
};

Steps operator+(Steps first, const Steps &second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

/// Fields that are not filled are zero.
template <typename Request, typename Message, typename Fill>
Step step(Fill fill, std::uint8_t flags = 0) {
    std::string frame(4'096, 0);
    Message message;
    fill(message.wrapAndApplyHeader(frame.data(), 0, frame.size()));
    frame.resize(MessageHeader::encodedLength() + message.encodedLength());
    return {flags, static_cast<std::uint8_t>(Request::sbeTemplateId()), frame};
}

template <typename Request, typename Message>
Step blank(std::uint8_t flags = 0) {
    return step<Request, Message>([](auto &) {}, flags);
}

template <typename Request>
Step refusal(ResultCode::Value result, Reason::Value reason, std::uint8_t flags = 0) {
    return step<Request, CommandReply>([&](auto &reply) { reply.expected(5).header().result(result).reason(reason); }, flags);
}

template <typename Request>
Step verdict(ResultCode::Value result, const std::string &detail, std::uint8_t flags = 0) {
    const auto fill = [&](auto &event) { event.sessionId(7).protocolVersion(1 << 8).result(result).putDetail(detail); };
    return step<Request, SessionEvent>(fill, flags);
}

Steps handshake(const std::string &detail = "") {
    return {blank<ConnectRequest, Challenge>(), verdict<ChallengeResponse>(ResultCode::OK, detail)};
}

/// Over TLS, a chunk opens a second session under its ID.
Steps liveChunk(Client client) {
    const Steps registration{blank<RegisterNode, RegisterNodeReply>(),
                             step<RegisterChunk, RegisterChunkReply>([](auto &reply) { reply.chunk(1).node(1); })};
    return handshake() + registration + (client == Client::TlsChunk ? handshake() : Steps{});
}

Steps chunkTraffic() {
    return {step<KeepAlive, KeepAliveReply>([](auto &reply) { reply.fence(1'000).health(Health::HEALTHY); }),
            step<FindPeers, FindPeersReply>([](auto &reply) { reply.peersCount(2).next().chunk(2).port(1).next().chunk(3); }),
            blank<KeepAlive, CapabilityEnabled>(Step::kEvent | Step::kOneSecond),
            blank<KeepAlive, CapabilityEnabled>(Step::kEvent | Step::kOneSecond),
            refusal<KeepAlive>(ResultCode::UNKNOWN_CHUNK, Reason::NONE),
            verdict<KeepAlive>(ResultCode::NOT_LEADER, "127.0.0.1:2")};
}

Steps connection() {
    const auto connected = [](auto &reply) {
        reply.extentBytes(kSegmentBytes).thinBlockBytes(1 << 18).sessionTimeoutMs(10'000).checksTables(BooleanType::TRUE);
    };
    return {step<ConnectEm, ConnectEmReply>(connected),
            step<ReservationsQuery, ReservationsReply>([](auto &reply) { reply.rowsCount(1).next().version(3); })};
}

Step heartbeat() {
    return step<EmHeartbeat, EmHeartbeatReply>([](auto &reply) {
        reply.sessionTimeoutMs(10'000).plan(1).safetyVersion(1).modesVersion(1).checksTables(BooleanType::TRUE);
        reply.quotasCount(1).next().grant(1).chunk(1).allowed(1).kind(CommandKind::SINK);
        reply.movesCount(1).next().bytes(kSegmentBytes).source(1).tier(Tier::CAPACITY);
    });
}

Step chunks() {
    return step<ChunksQuery, ChunksReply>([](auto &reply) {
        auto &rows = reply.safetyVersion(1).rowsCount(3);
        for (std::uint32_t chunk = 1; chunk <= 3; chunk++) {
            rows.next().chunk(chunk).node(chunk).pool(1).zone(1).rack(chunk).health(Health::HEALTHY).adminState(AdminState::IN_USE);
        }
    });
}

Step allocation() {
    return step<ReserveForAllocation, ReserveForAllocationReply>([](auto &reply) {
        auto &item = reply.itemsCount(1).next().segmentBytes(kSegmentBytes).extents(1).segmentsPerExtent(2);
        item.chunksCount(2).next().chunk(1).next().chunk(2);
    });
}

Step reposition(std::int64_t number) {
    return step<ReserveForReposition, ReserveForRepositionReply>([&](auto &reply) {
        auto &item = reply.itemsCount(1).next().segmentBytes(kSegmentBytes).source(1).destination(4).reposition(number);
        item.rankedCount(2).next().chunk(1).next().chunk(2);
    });
}

Steps managerTraffic() {
    return {blank<ReportSpaceEnd, ReportSpaceReply>(),
            heartbeat(),
            allocation(),
            reposition(1),
            allocation(),
            reposition(2),
            step<LeaseOwnerQuery, LeaseOwnerReply>([](auto &reply) { reply.rankedCount(1).next().chunk(1); }),
            step<PoolsQuery, PoolsReply>([](auto &reply) { reply.rowsCount(1).next().pool(1); }),
            refusal<ReserveForAllocation>(ResultCode::STALE_VERSION, Reason::VERSION_BELOW_REPORT)};
}

Steps events() {
    return {step<ConnectEm, SlotsFreed>([](auto &event) { event.chunk(1).allowed(1).kind(CommandKind::RECOVER); }, Step::kEvent),
            step<ConnectEm, ChunkStateChanged>([](auto &event) { event.chunk(1).health(Health::LOST); }, Step::kEvent),
            step<ConnectEm, ReportWanted>([](auto &event) { event.em(1); }, Step::kEvent),
            blank<ConnectEm, ModeChanged>(Step::kEvent),
            blank<ConnectEm, LeaseOwnerHint>(Step::kEvent),
            blank<ConnectEm, TopologyChanged>(Step::kEvent),
            blank<ConnectEm, SafetyChanged>(Step::kEvent),
            blank<ConnectEm, CapabilityEnabled>(Step::kEvent),
            blank<ConnectEm, ChunkCapabilitiesEnabled>(Step::kEvent | Step::kOneSecond)};
}

/// A follower accepts a standby connection. The leader then hangs up, and the follower announces itself.
Steps failover() {
    const Step wait = blank<ConnectEm, TopologyChanged>(Step::kEvent | Step::kOneSecond);
    return {wait,
            wait,
            blank<ConnectRequest, Challenge>(),
            verdict<ChallengeResponse>(ResultCode::NOT_LEADER, "standby"),
            blank<ConnectEm, TopologyChanged>(Step::kEvent | Step::kHangUp),
            verdict<ChallengeResponse>(ResultCode::OK, "leader")};
}

/// An event with its own framing and stream header, in two parts.
Steps splitEvent() {
    const Step event = blank<ConnectEm, LeaseOwnerHint>();
    const std::string streamHeader("\x04\x00\x08\x00\x4B\x16\x08\x00\x00\x00\x00\x00", 12);
    std::string bytes = std::string("\0\0\0\0\xEB\x50", 6) + streamHeader + event.bytes;
    bytes[3] = static_cast<char>(bytes.size());
    return {{Step::kRaw, event.request, bytes.substr(0, 20)}, {Step::kRaw, event.request, bytes.substr(20)}};
}

std::vector<Seed> conversations() {
    std::vector<Seed> seeds;
    for (const Client client : {Client::DatagramChunk, Client::TlsChunk}) {
        const std::string name = client == Client::TlsChunk ? "tls-chunk" : "datagram-chunk";
        const Steps tooOld{refusal<RegisterNode>(ResultCode::FENCED, Reason::INCARNATION_TOO_OLD, Step::kSixSeconds),
                           refusal<RegisterNode>(ResultCode::CONFLICT, Reason::NODE_DIFFERS)};
        seeds.push_back({name, {client, liveChunk(client) + chunkTraffic()}, {"onRegistered", "onAck", "onPeers", "onTrouble"}});
        seeds.push_back({name + "-too-old", {client, handshake() + tooOld}, {"onRefused"}});
        seeds.push_back({name + "-refused", {client, {verdict<ConnectRequest>(ResultCode::NOT_AUTHORISED, "no")}}, {"onStopped"}});
    }

    const Steps ready = handshake() + connection();
    const Steps tooOld{refusal<ConnectEm>(ResultCode::FENCED, Reason::INCARNATION_TOO_OLD)};
    const Steps survey{chunks(), blank<CheckTable, CommandReply>()};
    const Steps checks{blank<CheckTable, CommandReply>(), blank<ReportFindings, CommandReply>(), chunks()};
    const Calls traffic{"onReported", "onSlots", "onMoves", "onReserved", "onReposition", "onLeaseOwners", "onPoolModes", "onRefused"};
    seeds.push_back({"manager", {Client::Manager, ready + managerTraffic()}, traffic});
    seeds.push_back({"manager-too-old", {Client::Manager, handshake() + tooOld + connection()}, {"onReady"}});
    seeds.push_back({"manager-events", {Client::Manager, ready + events()}, {"onChunkChanged", "onModes", "onLeaseHint"}});
    seeds.push_back({"manager-split", {Client::Manager, ready + splitEvent()}, {"onLeaseHint"}});
    seeds.push_back({"manager-failover",
                     {Client::Manager, handshake("standby") + connection() + failover() + ready + events()},
                     {"onTrouble", "onLeaseHint"}});
    seeds.push_back({"checking-manager",
                     {Client::CheckingManager, handshake() + survey + connection() + checks + managerTraffic() + events()},
                     {"checkDisk", "onMoves"}});
    return seeds;
}

std::string readHex(const std::string &path) {
    std::ifstream file(path);
    std::string bytes;
    for (std::string line; std::getline(file, line);) {
        for (std::size_t at = 0; at + 1 < line.size(); at += 2) {
            bytes += static_cast<char>(std::stoi(line.substr(at, 2), nullptr, 16));
        }
    }
    if (bytes.empty()) {
        throw std::runtime_error("there is no frame in " + path);
    }
    return bytes;
}

Seed goldenSeed(const std::string &path) {
    const Step golden{Step::kEvent, static_cast<std::uint8_t>(ConnectEm::sbeTemplateId()), readHex(path)};
    return {"golden-" + path.substr(path.rfind('/') + 1), {Client::Manager, handshake() + connection() + Steps{golden}}, {"onReady"}};
}

/// Returns whether the seed reaches all that it should.
bool write(const Seed &seed, const std::string &directory) {
    const std::string bytes = seed.input.encode();
    if (!(std::ofstream(directory + "/seed-" + seed.name, std::ios::binary) << bytes << std::flush)) {
        throw std::runtime_error("cannot write to " + directory);
    }
    const Calls calls = run(Input::parse(bytes));
    bool reachesAll = true;
    for (const std::string &name : seed.expected) {
        if (calls.count(name) == 0) {
            std::cerr << "write_seeds: " << seed.name << " no longer reaches " << name << '\n';
            reachesAll = false;
        }
    }
    return reachesAll;
}

}  // namespace
}  // namespace stowage::fuzz

int main(int count, char **arguments) {
    using namespace stowage::fuzz;
    try {
        if (count < 2) {
            throw std::invalid_argument("name a directory, and then the golden frames");
        }
        std::vector<Seed> seeds = conversations();
        for (int i = 2; i < count; i++) {
            seeds.push_back(goldenSeed(arguments[i]));
        }
        bool areAllUseful = true;
        for (const Seed &seed : seeds) {
            areAllUseful &= write(seed, arguments[1]);
        }
        return areAllUseful ? 0 : 1;
    } catch (const std::exception &failure) {
        std::cerr << "write_seeds: " << failure.what() << '\n';
        return 1;
    }
}
