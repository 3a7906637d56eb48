#include "memory_server.hpp"

#include "../src/frame.hpp"

#include <stowage_codecs/Challenge.h>
#include <stowage_codecs/ChallengeResponse.h>
#include <stowage_codecs/Datagram.h>
#include <stowage_codecs/StreamHeader.h>

#include <arpa/inet.h>

namespace stowage::fuzz {
namespace {

constexpr int kFirstDescriptor = 1 << 30;
constexpr std::size_t kBody = codecs::MessageHeader::encodedLength();
constexpr std::size_t kFramingLength = 6;
constexpr std::size_t kStreamHeaderLength = codecs::StreamHeader::sbeBlockAndHeaderLength();
constexpr std::size_t kSealOffset = kBody + codecs::Datagram::sealEncodingOffset();

/// Stands in the place of the role when a session's key is derived.
constexpr std::uint32_t kKeyRole = 0x4B455953;

MemoryServer *currentServer = nullptr;

Frame view(std::string &frame) { return {frame.data(), frame.size()}; }

}  // namespace

MemoryServer &MemoryServer::current() { return *currentServer; }
MemoryServer::MemoryServer() { currentServer = this; }
MemoryServer::~MemoryServer() { currentServer = nullptr; }

int MemoryServer::open() {
    const int descriptor = kFirstDescriptor + static_cast<int>(sockets_.size());
    sockets_[descriptor] = {};
    return descriptor;
}

void MemoryServer::onDatagram(int descriptor, const SocketAddress &member, std::string datagram) {
    Request request;
    request.descriptor = descriptor;
    request.member = member;
    if (DatagramSeal::isOfSession(datagram.data(), datagram.size())) {
        request.sealHeader = datagram.substr(0, DatagramSeal::kFrameOffset);
        datagram.erase(0, DatagramSeal::kFrameOffset);
    }
    record(request, std::move(datagram));
}

void MemoryServer::onStreamBytes(int descriptor, std::string_view bytes) {
    while (!bytes.empty()) {
        std::uint32_t length = 0;
        std::memcpy(&length, bytes.data(), sizeof length);
        length = ntohl(length);
        std::string frame(bytes.substr(kFramingLength, length - kFramingLength));
        bytes.remove_prefix(length);

        Request request;
        request.descriptor = descriptor;
        request.isOverTls = true;
        if (view(frame).templateId() == codecs::StreamHeader::sbeTemplateId()) {
            request.stream = view(frame).as<codecs::StreamHeader>().stream();
            frame.erase(0, kStreamHeaderLength);
        }
        record(request, std::move(frame));
    }
}

void MemoryServer::record(Request request, std::string frame) {
    const codecs::CommandHeader header(frame.data(), kBody, frame.size(), codecs::CommandHeader::sbeSchemaVersion());
    const std::uint16_t templateId = view(frame).templateId();
    if (templateId == codecs::ChallengeResponse::sbeTemplateId()) {
        sender_ = header.sender();
    }
    request.correlationId = header.correlationId();
    lastRequests_[static_cast<std::uint8_t>(templateId)] = std::move(request);
}

void MemoryServer::send(const Step &step) {
    const auto found = lastRequests_.find(step.request);
    if (found == lastRequests_.end()) {
        return;
    }
    const Request &request = found->second;
    std::string frame = step.bytes;
    // Every reply begins with the correlation ID.
    if (!step.has(Step::kRaw | Step::kEvent) && frame.size() >= kBody + sizeof request.correlationId) {
        std::memcpy(&frame[kBody], &request.correlationId, sizeof request.correlationId);
    }
    if (request.isOverTls) {
        sendOnStream(request, step, std::move(frame));
    } else {
        sendDatagram(request, step, std::move(frame));
    }
}

void MemoryServer::sendOnStream(const Request &request, const Step &step, std::string frame) {
    if (!step.has(Step::kRaw)) {
        std::string prefix(kFramingLength + kStreamHeaderLength, 0);
        codecs::StreamHeader().wrapAndApplyHeader(prefix.data(), kFramingLength, prefix.size()).stream(request.stream);
        prefix.resize(request.stream == 0 ? kFramingLength : prefix.size());
        const std::uint32_t length = htonl(static_cast<std::uint32_t>(prefix.size() + frame.size()));
        std::memcpy(prefix.data(), &length, sizeof length);
        prefix.replace(sizeof length, 2, "\xEB\x50");
        frame.insert(0, prefix);
    }
    Socket &target = socket(request.descriptor);
    if (!target.isClosed && !frame.empty()) {
        target.unread.push_back({{}, std::move(frame)});
    }
    target.isClosed |= step.has(Step::kHangUp);
}

void MemoryServer::sendDatagram(const Request &request, const Step &step, std::string frame) {
    if (view(frame).templateId() == codecs::Challenge::sbeTemplateId() && frame.size() >= codecs::Challenge::sbeBlockAndHeaderLength()) {
        std::memcpy(nonce_.data(), view(frame).as<codecs::Challenge>().nonce(), nonce_.size());
    }
    const bool isSealed = !request.sealHeader.empty() && !step.has(Step::kRaw);
    std::deque<Packet> &unread = socket(request.descriptor).unread;
    unread.push_back({request.member, isSealed ? sealed(request, frame) : frame});
    if (step.has(Step::kHangUp)) {
        unread.push_back({request.member, request.sealHeader});
    }
}

/// The chunk has no secret, so the key comes from the nonce.
std::string MemoryServer::sealed(const Request &request, const std::string &frame) {
    std::string header = request.sealHeader;
    auto datagram = view(header).as<codecs::Datagram>();
    datagram.sequence(--sequence_);
    const Sha256::Digest key = sessionProof(nonce_.data(), nonce_.size(), nonce_, datagram.sessionId(), kKeyRole, sender_);
    HmacSha256 mac(key.data(), key.size());
    mac.update(header.data(), kSealOffset);
    mac.update(frame.data(), frame.size());
    std::memcpy(&header[kSealOffset], mac.finish().data(), header.size() - kSealOffset);
    return header + frame;
}

}  // namespace stowage::fuzz
