#include "fake_server.hpp"

#include <stowage_codecs/Challenge.h>
#include <stowage_codecs/ChallengeResponse.h>
#include <stowage_codecs/ConnectRequest.h>
#include <stowage_codecs/Datagram.h>
#include <stowage_codecs/KeepAliveReply.h>
#include <stowage_codecs/RegisterChunk.h>
#include <stowage_codecs/RegisterChunkReply.h>
#include <stowage_codecs/RegisterNode.h>
#include <stowage_codecs/RegisterNodeReply.h>
#include <stowage_codecs/SessionClose.h>
#include <stowage_codecs/SessionEvent.h>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstring>
#include <utility>

using namespace stowage::codecs;

namespace {

constexpr std::size_t kHeader = MessageHeader::encodedLength();
constexpr std::size_t kFrame = stowage::DatagramSeal::kFrameOffset;
constexpr std::uint32_t kKey = 0x4B455953;

template <typename Message>
Message decode(char *frame, std::size_t length) {
    const MessageHeader header(frame, length);
    return Message(frame, kHeader, length, header.blockLength(), header.version());
}

/// Each request has its own, as at a real server.
stowage::Nonce nonceOf(std::int64_t correlationId) {
    stowage::Nonce nonce{};
    std::memcpy(nonce.data(), &correlationId, sizeof correlationId);
    return nonce;
}

}  // namespace

FakeServer::FakeServer() : descriptor_(socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0)) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t length = sizeof address;
    if (bind(descriptor_, reinterpret_cast<sockaddr *>(&address), length) != 0 ||
        getsockname(descriptor_, reinterpret_cast<sockaddr *>(&address), &length) != 0) {
        throw std::runtime_error("no port of loopback can be had");
    }
    port_ = ntohs(address.sin_port);
}

FakeServer::~FakeServer() { close(descriptor_); }

void FakeServer::serve(std::chrono::steady_clock::time_point now) {
    now_ = now;
    while (true) {
        socklen_t length = sizeof from_;
        const ssize_t count =
            recvfrom(descriptor_, in_, sizeof in_, 0, reinterpret_cast<sockaddr *>(&from_), &length);
        if (count < 0) {
            break;
        }
        if (!isMute) {
            onDatagram(static_cast<std::size_t>(count));
        }
    }
    for (; !answers_.empty() && answers_.front().due <= now; answers_.pop_front()) {
        const Answer &next = answers_.front();
        sendto(descriptor_, next.bytes.data(), next.bytes.size(), 0, reinterpret_cast<const sockaddr *>(&next.to),
               sizeof next.to);
    }
}

void FakeServer::onDatagram(std::size_t length) {
    const std::uint16_t templateId = MessageHeader(in_, length).templateId();
    if (templateId == ConnectRequest::sbeTemplateId()) {
        connectRequests++;
        const std::int64_t correlationId = decode<ConnectRequest>(in_, length).header().correlationId();
        if (!isLeading) {
            sendEvent(correlationId, 0, ResultCode::NOT_LEADER, Reason::NONE, "");
            return;
        }
        Challenge challenge;
        challenge.wrapAndApplyHeader(out_, 0, sizeof out_).correlationId(correlationId).sessionId(1);
        const stowage::Nonce nonce = nonceOf(correlationId);
        std::memcpy(challenge.nonce(), nonce.data(), nonce.size());
        sendOpen(kHeader + challenge.encodedLength());
    } else if (templateId == ChallengeResponse::sbeTemplateId()) {
        onAnsweredChallenge(length);
    } else if (templateId == Datagram::sbeTemplateId()) {
        const std::int64_t sessionId = decode<Datagram>(in_, length).sessionId();
        const auto session = sessions_.find(sessionId);
        if (session == sessions_.end() || !isLeading) {
            send(in_, kFrame);
        } else {
            onFrame(sessionId, session->second, length);
        }
    }
}

void FakeServer::onAnsweredChallenge(std::size_t length) {
    auto response = decode<ChallengeResponse>(in_, length);
    const std::uint32_t sender = response.header().sender();
    if (!proved_.insert(response.header().correlationId()).second) {
        return;
    }
    const stowage::Nonce nonce = nonceOf(response.header().correlationId());
    const auto proof = stowage::sessionProof(secret.data(), secret.size(), nonce, 1, Role::CHUNK, sender);
    const bool isProved = std::memcmp(proof.data(), response.proof(), proof.size()) == 0;
    const std::int64_t id = ++lastSession_;
    if (isProved) {
        const auto key = stowage::sessionProof(secret.data(), secret.size(), nonce, id, kKey, sender);
        // An address has one session, the newest.
        sessions_.erase(std::exchange(sessionByPort_[from_.sin_port], id));
        sessions_.emplace(id, Session{sender, stowage::HmacSha256(key.data(), key.size()), 0});
    }
    sendEvent(response.header().correlationId(), id, isProved ? ResultCode::OK : ResultCode::NOT_AUTHORISED,
              isProved ? Reason::NONE : Reason::CREDENTIALS_WRONG, isProved ? "" : "the proof does not match");
}

void FakeServer::sendEvent(std::int64_t correlationId, std::int64_t sessionId, ResultCode::Value result,
                           Reason::Value why, const std::string &detail) {
    SessionEvent event;
    event.wrapAndApplyHeader(out_, 0, sizeof out_)
        .correlationId(correlationId)
        .sessionId(sessionId)
        .clusterHigh(11)
        .clusterLow(12)
        .protocolVersion(1 << 8)
        .reason(why)
        .result(result)
        .closed(BooleanType::FALSE)
        .putDetail(detail);
    sendOpen(kHeader + event.encodedLength());
}

void FakeServer::onFrame(std::int64_t sessionId, Session &session, std::size_t length) {
    char *frame = in_ + kFrame;
    const std::size_t frameLength = length - kFrame;
    const std::uint16_t templateId = MessageHeader(frame, frameLength).templateId();
    heard.push_back(templateId);
    char *reply = out_ + kFrame;
    const std::size_t capacity = sizeof out_ - kFrame;
    if (templateId == RegisterNode::sbeTemplateId()) {
        RegisterNodeReply message;
        message.wrapAndApplyHeader(reply, 0, capacity).expected(0).found(0).topologyVersion(1).node(3);
        message.header()
            .correlationId(decode<RegisterNode>(frame, frameLength).header().correlationId())
            .reason(reason)
            .result(answer);
        sendSealed(sessionId, session, kHeader + message.encodedLength());
    } else if (templateId == RegisterChunk::sbeTemplateId()) {
        isDiskEmpty = decode<RegisterChunk>(frame, frameLength).emptyDisk() == BooleanType::TRUE;
        isDiskMaybeEmpty = decode<RegisterChunk>(frame, frameLength).maybeEmpty() == BooleanType::TRUE;
        storedId = decode<RegisterChunk>(frame, frameLength).storedId();
        RegisterChunkReply message;
        message.wrapAndApplyHeader(reply, 0, capacity).expected(0).found(0).enabledCapabilities(5).chunk(kChunk).node(3);
        message.header()
            .correlationId(decode<RegisterChunk>(frame, frameLength).header().correlationId())
            .reason(reason)
            .result(answer);
        sendSealed(sessionId, session, kHeader + message.encodedLength());
    } else if (templateId == KeepAlive::sbeTemplateId()) {
        onKeepAlive(length);
        KeepAliveReply message;
        message.wrapAndApplyHeader(reply, 0, capacity)
            .expected(0)
            .found(0)
            .fence(fence)
            .topologyVersion(1)
            .nodeMapVersion(1)
            .enabledCapabilities(5)
            .health(Health::HEALTHY)
            .adminState(AdminState::IN_USE)
            .isolation(Isolation::NONE);
        message.header()
            .correlationId(decode<KeepAlive>(frame, frameLength).header().correlationId())
            .reason(reason)
            .result(answer);
        sendSealed(sessionId, session, kHeader + message.encodedLength());
    }
}

void FakeServer::onKeepAlive(std::size_t length) {
    auto message = decode<KeepAlive>(in_ + kFrame, length - kFrame);
    fences.push_back(message.fence());
    diskName = message.getDiskNameAsString();
    fileSystem = message.fileSystem();
    isInMemory = message.inMemory() == BooleanType::TRUE;
    diskFigures = {message.diskLatencyMicros(), message.diskModel(),        message.diskMediaErrors(),
                   message.linkMegabits(),      message.linkBestMegabits(), message.diskKelvin(),
                   message.diskWarnings(),      message.diskSpareUsedPercent(), message.diskWearPercent(),
                   message.diskExtendedWarnings()};
    KeepAlive::Tiers &tiers = message.tiers();
    while (tiers.hasNext()) {
        capacityBytes = tiers.next().total();
    }
    peerCount = message.peers().count();
}

void FakeServer::send(const char *bytes, std::size_t length) {
    std::string datagram(bytes, length);
    if (!loses || !loses(MessageHeader(datagram.data(), length).templateId())) {
        answers_.push_back({now_ + delay, from_, std::move(datagram)});
    }
}

void FakeServer::sendOpen(std::size_t length) {
    if (damage) {
        damage(out_, length);
    }
    send(out_, length);
}

void FakeServer::sendSealed(std::int64_t sessionId, Session &session, std::size_t frameLength) {
    if (damage) {
        damage(out_ + kFrame, frameLength);
    }
    Datagram datagram;
    datagram.wrapAndApplyHeader(out_, 0, sizeof out_).sessionId(sessionId).sequence(--session.sent);
    session.mac.update(out_, kFrame - 16);
    session.mac.update(out_ + kFrame, frameLength);
    std::memcpy(datagram.seal(), session.mac.finish().data(), 16);
    send(out_, kFrame + frameLength);
}
