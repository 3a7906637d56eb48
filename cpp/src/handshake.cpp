#include "handshake.hpp"

#include <stowage_codecs/Challenge.h>
#include <stowage_codecs/ChallengeResponse.h>
#include <stowage_codecs/ConnectRequest.h>

#include <cstring>
#include <random>

namespace stowage {
namespace {

/// Major << 16 | minor << 8 | patch. Ends of one major version understand each other.
constexpr std::uint32_t kProtocolVersion = 1 << 8;

/// A proof is padded to so many bytes, which leaves the server room for the words of a refusal.
constexpr std::size_t kProofLength = 256;

}  // namespace

Handshake::Handshake(const std::vector<std::uint8_t> &secret, Identity &identity, Carrier carrier)
    : secret_(secret), identity_(identity), carrier_(carrier) {
    // Answers of a handshake have no seal. Who cannot read the requests cannot guess what to answer to.
    identity_.lastCorrelationId = std::int64_t{std::random_device{}()} << 16;
}

std::size_t Handshake::encodeConnectRequest(char *buffer, std::size_t capacity, std::string_view responseChannel) {
    codecs::ConnectRequest request;
    request.wrapAndApplyHeader(buffer, 0, capacity).protocolVersion(kProtocolVersion).responseStreamId(0);
    const std::int64_t nextId = identity_.writeTo(request.header());
    askingId_ = askingId_ == 0 ? nextId : askingId_;
    request.header().correlationId(askingId_);
    // A server sends no more than it received. With this text a request is as long as a refusal without words.
    const std::string_view channel = carrier_ == Carrier::Datagrams ? "datagram" : responseChannel;
    request.putResponseChannel(channel.data(), static_cast<std::uint32_t>(channel.size()));
    return codecs::MessageHeader::encodedLength() + request.encodedLength();
}

std::size_t Handshake::encodeChallengeResponse(char *buffer, std::size_t capacity) {
    Sha256::Digest proof{};
    if (!secret_.empty()) {
        proof = sessionProof(secret_.data(), secret_.size(), nonce_, sessionId_, identity_.role, identity_.sender);
    }
    std::memset(buffer, 0, kProofLength);
    codecs::ChallengeResponse response;
    response.wrapAndApplyHeader(buffer, 0, capacity).sessionId(sessionId_);
    identity_.writeTo(response.header());
    response.header().correlationId(provingId_);
    std::memcpy(response.proof(), proof.data(), proof.size());
    return carrier_ == Carrier::Datagrams ? kProofLength : codecs::ChallengeResponse::sbeBlockAndHeaderLength();
}

Handshake::Heard Handshake::onFrame(const Frame &frame) {
    if (frame.templateId() == codecs::SessionEvent::sbeTemplateId()) {
        return onVerdict(frame);
    }
    if (frame.templateId() != codecs::Challenge::sbeTemplateId()) {
        return Heard::Nothing;
    }
    const auto challenge = frame.as<codecs::Challenge>();
    if (askingId_ == 0 || challenge.correlationId() != askingId_) {
        return Heard::Nothing;
    }
    sessionId_ = challenge.sessionId();
    std::memcpy(nonce_.data(), challenge.nonce(), nonce_.size());
    provingId_ = askingId_;
    askingId_ = 0;
    return Heard::Challenge;
}

Handshake::Heard Handshake::onVerdict(const Frame &frame) {
    auto event = frame.as<codecs::SessionEvent>();
    const std::int64_t id = event.correlationId();
    if (id == 0 || (id != askingId_ && id != provingId_)) {
        return Heard::Nothing;
    }
    if (event.result() != ResultCode::OK) {
        refusal_ = {event.result(), event.reason(), 0, 0, "the server refused the session: " + textOf(event)};
        // A refusal in a datagram has no text of its own.
        if (carrier_ == Carrier::Datagrams && event.reason() == Reason::CREDENTIALS_REVOKED) {
            refusal_.text += "; the shared secret is revoked, and datagrams cannot carry a certificate: connect over TLS "
                             "(Stowage::tls) with a directory from 'stowage client issue'";
        }
        return Heard::Refused;
    }
    if (event.protocolVersion() >> 16 != kProtocolVersion >> 16) {
        refusal_ = {ResultCode::CONFLICT, Reason::PROTOCOL_VERSION, event.protocolVersion(), kProtocolVersion,
                    "the server speaks another major version of the protocol; use builds of the same one"};
        return Heard::Refused;
    }
    if (id != provingId_ && carrier_ == Carrier::Datagrams) {
        return Heard::Nothing;
    }
    if (identity_.clusterHigh == 0 && identity_.clusterLow == 0) {
        identity_.clusterHigh = event.clusterHigh();
        identity_.clusterLow = event.clusterLow();
    }
    sessionId_ = event.sessionId();
    return Heard::Open;
}

bool isFinal(ResultCode::Value result) {
    return result == ResultCode::WRONG_CLUSTER || result == ResultCode::FENCED || result == ResultCode::NOT_AUTHORISED;
}

std::string textOf(codecs::SessionEvent &event) {
    const std::uint64_t begin = event.sbePosition() + codecs::SessionEvent::detailHeaderLength();
    if (begin < event.bufferLength() && begin + event.detailLength() <= event.bufferLength() && event.detailLength() > 0) {
        return event.getDetailAsString();
    }
    return std::string(ResultCode::c_str(event.result())) + " " + Reason::c_str(event.reason());
}

}  // namespace stowage
