// A chunk's protocol without a transport: the Java tests drive it, and compare it with their SDK.

#include "../src/chunk_protocol.hpp"
#include "../src/session.hpp"
#include "../src/uuid.hpp"
#include "puppet_lines.hpp"

using namespace stowage;
using puppet::callBack;
using puppet::Line;
using puppet::Numbers;

namespace {

constexpr std::int64_t kNsPerMs = 1'000'000;

std::string ipOf(std::int64_t node) { return "10.0.0." + std::to_string(node); }

void measure(Measurement &measurement) {
    Line given = callBack("measure");
    measurement.capacity = TierSpace{given.as<std::uint64_t>()};
    measurement.readIops = given.as<std::uint32_t>();
    while (given.hasMore()) {
        measurement.peers.push_back({given.as<std::uint32_t>(), given.as<std::uint32_t>(), given.as<std::uint16_t>()});
    }
}

void onPeers(const std::vector<PeerAddress> &peers) {
    Numbers told;
    for (const PeerAddress &peer : peers) {
        told.insert(told.end(), {peer.chunk, peer.port, peer.complained, peer.complains});
        told.insert(told.end(), peer.ip.begin(), peer.ip.end());
    }
    callBack("peers", told);
}

/// Node, port, incarnation, whether it has a directory, and the identity in that: chunk (0 for none), node and port.
ChunkClient::Context contextOf(Line &given) {
    ChunkClient::Context context;
    const std::int64_t node = given.next();
    context.registration = {"n" + std::to_string(node), ipOf(node), "z", "r", "", given.as<std::uint16_t>(), "", 1 << 30, 5};
    context.incarnation = given.next();
    context.directory = given.next() != 0 ? "never read" : "";
    if (const auto chunk = given.as<std::uint32_t>(); chunk != 0) {
        context.identity = ChunkIdentity{formatUuid({1, 2}), chunk, ipOf(given.next()), given.as<std::uint16_t>()};
    }
    context.measure = measure;
    context.withoutStoredId = true;
    context.onPeers = onPeers;
    context.onRegistered = [](std::uint32_t chunk, std::uint32_t ofNode) { callBack("registered", chunk, ofNode); };
    context.onAck = [](const Ack &ack) { callBack("ack", ack.fence, ack.health, ack.adminState, ack.isolation); };
    context.onRefused = [](const Refusal &why) { callBack("refused", why.result, why.reason, why.expected, why.found); };
    context.onStopped = [](const Refusal &why) { callBack("stopped", why.result, why.reason, why.expected, why.found); };
    context.onCapabilities = [](std::uint64_t enabled) { callBack("capabilities", enabled); };
    context.onTopology = [](std::int64_t topology, std::int64_t nodeMap) { callBack("topology", topology, nodeMap); };
    return context;
}

class ChunkPuppet final : ChunkProtocol::Transport {
public:
    explicit ChunkPuppet(Line &given) : context_(contextOf(given)) {}

    Numbers obey(const std::string &word, Line &given) {
        if (word == "poll") {
            return {protocol_.poll(given.next() * kNsPerMs)};
        }
        if (word == "frame") {
            const std::int64_t nowNs = given.next() * kNsPerMs;
            std::vector<char> bytes = given.rest<char>();
            protocol_.onFrame(Frame(bytes.data(), bytes.size()), nowNs);
        } else if (word == "connect") {
            identity_.clusterHigh = 1;
            identity_.clusterLow = 2;
            protocol_.onConnected();
        } else if (word == "disconnect") {
            protocol_.onDisconnected();
        } else if (word == "findPeers") {
            protocol_.findPeers();
        } else if (word == "diskGone") {
            const std::vector<char> text = given.rest<char>();
            protocol_.diskGone({text.begin(), text.end()});
        } else if (word != "state") {
            throw std::runtime_error("unknown call: " + word);
        }
        return {static_cast<std::int64_t>(protocol_.state()), protocol_.chunk(), protocol_.isDiskGoneTold()};
    }

private:
    /// Dirty, as a session's buffer is: a field that is not written shows.
    char *frame() override {
        buffer_.assign(Session::kMaxFrameLength, 0x55);
        return buffer_.data();
    }

    bool send(std::size_t length) override { return callBack("offer", Numbers(buffer_.data(), buffer_.data() + length)).next() != 0; }

    const ChunkClient::Context context_;
    Identity identity_;
    ChunkProtocol protocol_{context_, identity_, *this};
    std::vector<char> buffer_;
};

std::unique_ptr<ChunkPuppet> current;

}  // namespace

Numbers puppet::obey(const std::string &word, Line &line) {
    if (word == "start") {
        current = std::make_unique<ChunkPuppet>(line);
        return {};
    }
    return current->obey(word, line);
}

int main() try {
    std::ios::sync_with_stdio(false);
    puppet::listen();
} catch (const std::exception &failure) {
    std::cerr << failure.what() << '\n';
    return EXIT_FAILURE;
}
