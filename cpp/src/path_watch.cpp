#include "descriptor.hpp"
#include "echo_packet.hpp"
#include "path_window.hpp"

#include <fcntl.h>
#include <sys/socket.h>

#include <cerrno>
#include <map>
#include <system_error>

namespace stowage {
namespace {

constexpr std::chrono::milliseconds kProbeInterval{500};
constexpr int kEchoesPerPoll = 256;
constexpr int kReportedLossPerMille = 50;

/// When a fleet starts, the other nodes appear one after the other.
constexpr int kEarlyFinds = 3;
constexpr std::chrono::seconds kEarlyFindInterval{15};
constexpr std::chrono::seconds kFindInterval{300};

}  // namespace

struct PathWatch::State {
    struct Path {
        std::uint32_t chunk = 0;
        PathWindow window;
    };

    explicit State(int family) : socket(::socket(family, SOCK_DGRAM, 0)) {}

    /// A packet that cannot be sent counts as lost.
    void send(const EchoPacket &packet, const EchoAddress &to) const {
        sendto(socket.number(), packet.bytes.data(), EchoPacket::kLength, 0, &to.any, to.length);
    }

    /// An answer is as long as its question and is never answered, so the port cannot amplify traffic.
    int receive(Time now) {
        for (int count = 0; count < kEchoesPerPoll; count++) {
            EchoPacket packet;
            EchoAddress from;
            const ssize_t length = recvfrom(socket.number(), packet.bytes.data(), packet.bytes.size(), 0, &from.any, &from.length);
            if (length < 0) {
                read = now;
                return count;
            }
            std::uint8_t &kind = packet.bytes[EchoPacket::kKind];
            if (length != EchoPacket::kLength || !packet.hasMagic()) {
                continue;
            }
            if (kind == EchoPacket::kQuestion) {
                kind = EchoPacket::kAnswer;
                send(packet, from);
            } else if (const auto path = paths.find(from); kind == EchoPacket::kAnswer && path != paths.end()) {
                const Time sent{Time::duration(static_cast<Time::rep>(packet.get(EchoPacket::kSent)))};
                path->second.window.onAnswer(packet.get(EchoPacket::kSequence), sent, now);
            }
        }
        return kEchoesPerPoll;
    }

    Descriptor socket;
    std::map<EchoAddress, Path> paths;
    Time probeAt = Time::min();
    Time findAt = Time::min();
    Time read;
    int finds = 0;
};

PathWatch::PathWatch(const std::string &ip, std::uint16_t port) {
    const EchoAddress own(ip, port);
    state_ = std::make_unique<State>(own.any.sa_family);
    const int number = descriptor();
    if (number < 0 || fcntl(number, F_SETFL, O_NONBLOCK) != 0 || fcntl(number, F_SETFD, FD_CLOEXEC) != 0 ||
        bind(number, &own.any, own.length) != 0) {
        const int error = errno;
        throw std::system_error(error, std::generic_category(), "cannot answer probes at UDP port " + std::to_string(port) + " of " + ip);
    }
}

PathWatch::PathWatch(PathWatch &&) noexcept = default;
PathWatch &PathWatch::operator=(PathWatch &&) noexcept = default;
PathWatch::~PathWatch() = default;

bool PathWatch::isToFind(Time now) {
    if (now < state_->findAt) {
        return false;
    }
    state_->findAt = now + (state_->finds < kEarlyFinds ? kEarlyFindInterval : kFindInterval);
    state_->finds = std::min(state_->finds + 1, kEarlyFinds);
    return true;
}

void PathWatch::findNow() { state_->findAt = Time::min(); }

void PathWatch::onPeers(const std::vector<PeerAddress> &peers) {
    std::map<EchoAddress, State::Path> next;
    for (const PeerAddress &peer : peers) {
        const EchoAddress address(peer.ip, peer.port);
        next[address] = {peer.chunk, state_->paths[address].window};
    }
    state_->paths = std::move(next);
}

int PathWatch::poll(Time now) {
    int count = state_->receive(now);
    if (now >= state_->probeAt) {
        state_->probeAt = now + kProbeInterval;
        for (auto &[address, path] : state_->paths) {
            EchoPacket question;
            question.put(EchoPacket::kSequence, path.window.onSent(now));
            question.put(EchoPacket::kSent, static_cast<std::uint64_t>(now.time_since_epoch().count()));
            state_->send(question, address);
            count++;
        }
    }
    return count;
}

void PathWatch::report(Measurement &measurement) const {
    for (const auto &each : state_->paths) {
        const std::optional<Peer> peer = each.second.window.measure(each.second.chunk, state_->read);
        if (peer && peer->lossPerMille >= kReportedLossPerMille) {
            measurement.peers.push_back(*peer);
        }
    }
}

int PathWatch::descriptor() const { return state_->socket.number(); }

}  // namespace stowage
