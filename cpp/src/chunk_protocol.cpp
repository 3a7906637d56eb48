#include "chunk_protocol.hpp"

#include "chunk_frames.hpp"

#include <stowage_codecs/CapabilityEnabled.h>
#include <stowage_codecs/CommandReply.h>
#include <stowage_codecs/KeepAliveReply.h>
#include <stowage_codecs/RegisterChunkReply.h>
#include <stowage_codecs/RegisterNodeReply.h>

#include <algorithm>
#include <utility>

namespace stowage {
namespace {

constexpr std::int64_t kNoFence = -1;

bool isFinal(ResultCode::Value result, Reason::Value reason) {
    return result == ResultCode::FENCED || result == ResultCode::WRONG_CLUSTER || result == ResultCode::NOT_AUTHORISED ||
           reason == Reason::CHUNK_REMOVED;
}

template <typename Function, typename... Arguments>
void tell(const Function &function, Arguments &&...arguments) {
    if (function) {
        function(std::forward<Arguments>(arguments)...);
    }
}

}  // namespace

ChunkProtocol::ChunkProtocol(ChunkClient::Context context)
    : context_(std::move(context)), session_(context_, identity_, *this) {
    identity_.incarnation = context_.incarnation;
    identity_.sender = context_.chunk;
}

int ChunkProtocol::poll(std::int64_t nowNs) {
    nowNs_ = nowNs;
    int work = session_.poll(nowNs);
    if (state_ == ChunkState::Reopen) {
        disconnect();
        session_.reopen();
        work++;
    }
    return work + step();
}

Measurement ChunkProtocol::startMeasurement() const {
    Measurement measurement;
    measurement.fence_ = newestFence_;
    measurement.fenceEpoch_ = fenceEpoch_;
    return measurement;
}

void ChunkProtocol::completeMeasurement(Measurement measurement) { latest_ = std::move(measurement); }

void ChunkProtocol::close() {
    session_.close();
    state_ = ChunkState::Stopped;
}

int ChunkProtocol::step() {
    switch (state_) {
        case ChunkState::RegisterNode: return registerNode();
        case ChunkState::AwaitNode: return isLate() ? registerNode() : 0;
        case ChunkState::RegisterChunk: return registerChunk();
        case ChunkState::AwaitChunk: return isLate() ? registerChunk() : 0;
        case ChunkState::Alive: return keepAlive();
        case ChunkState::Disconnected:
        case ChunkState::Reopen:
        case ChunkState::Stopped: break;
    }
    return 0;
}

int ChunkProtocol::registerNode() {
    if (nowNs_ - dueNs_ < 0) {
        return 0;
    }
    const Encoded frame = encodeRegisterNode(session_.frame(), identity_, context_.registration);
    return send(frame.length, frame.correlationId, ChunkState::AwaitNode);
}

int ChunkProtocol::registerChunk() {
    if (nowNs_ - dueNs_ < 0) {
        return 0;
    }
    const Encoded frame = encodeRegisterChunk(session_.frame(), identity_, context_.registration);
    return send(frame.length, frame.correlationId, ChunkState::AwaitChunk);
}

int ChunkProtocol::keepAlive() {
    const bool waits = awaited_ != 0 && nowNs_ - deadlineNs_ < 0;
    if (waits || nowNs_ - dueNs_ < 0) {
        return 0;
    }
    if (context_.measure) {
        Measurement measurement = startMeasurement();
        context_.measure(measurement);
        completeMeasurement(std::move(measurement));
    }
    if (!latest_ || state_ != ChunkState::Alive) {
        return 0;
    }
    // A server that came back may have lost the end of its log, and an old fence would mean a later moment than it did.
    const std::int64_t fence = latest_->fenceEpoch_ == fenceEpoch_ ? latest_->fence_ : kNoFence;
    const Encoded frame =
        encodeKeepAlive(session_.frame(), identity_, context_.registration.capabilities, fence, *latest_);
    const int work = send(frame.length, frame.correlationId, ChunkState::Alive);
    if (work > 0) {
        dueNs_ = nowNs_ + context_.keepAliveInterval.count();
    }
    return work;
}

int ChunkProtocol::send(std::size_t length, std::int64_t correlationId, ChunkState next) {
    if (!session_.send(length)) {
        return 0;
    }
    firstAwaited_ = awaited_ == 0 ? correlationId : firstAwaited_;
    awaited_ = correlationId;
    deadlineNs_ = nowNs_ + context_.requestTimeout.count();
    state_ = next;
    return 1;
}

bool ChunkProtocol::isLate() const { return nowNs_ - deadlineNs_ >= 0; }

/// What was sent again is answered by the reply to any of its tries.
bool ChunkProtocol::isAwaited(std::int64_t correlationId) const {
    return awaited_ != 0 && correlationId >= firstAwaited_ && correlationId <= awaited_;
}

void ChunkProtocol::onOpen() {
    awaited_ = 0;
    dueNs_ = nowNs_;
    state_ = identity_.sender == 0 ? ChunkState::RegisterNode : ChunkState::Alive;
}

void ChunkProtocol::onLost(const std::string &text) {
    disconnect();
    tell(context_.onTrouble, "session lost: " + text);
}

void ChunkProtocol::onConnectFailed(const std::string &text) { tell(context_.onTrouble, text); }

void ChunkProtocol::onRefusedForGood(const Refusal &refusal) {
    state_ = ChunkState::Stopped;
    tell(context_.onStopped, refusal);
}

void ChunkProtocol::onFrame(const Frame &frame) {
    switch (frame.templateId()) {
        case codecs::KeepAliveReply::sbeTemplateId(): return onKeepAliveReply(frame);
        case codecs::RegisterNodeReply::sbeTemplateId(): return onReply(frame.as<codecs::RegisterNodeReply>());
        case codecs::RegisterChunkReply::sbeTemplateId(): return onChunkReply(frame);
        case codecs::CommandReply::sbeTemplateId(): return onReply(frame.as<codecs::CommandReply>());
        case codecs::CapabilityEnabled::sbeTemplateId():
            return onCapabilities(frame.as<codecs::CapabilityEnabled>().capabilities());
        default: break;
    }
}

void ChunkProtocol::onChunkReply(const Frame &frame) {
    auto reply = frame.as<codecs::RegisterChunkReply>();
    if (!isAwaited(reply.header().correlationId()) || reply.header().result() != ResultCode::OK) {
        onReply(reply);
        return;
    }
    awaited_ = 0;
    identity_.sender = reply.chunk();
    state_ = ChunkState::Reopen;
    const std::uint64_t enabled = reply.enabledCapabilities();
    tell(context_.onRegistered, identity_.sender, reply.node());
    onCapabilities(enabled);
}

void ChunkProtocol::onKeepAliveReply(const Frame &frame) {
    auto reply = frame.as<codecs::KeepAliveReply>();
    const ResultCode::Value result = reply.header().result();
    if (result != ResultCode::OK && result != ResultCode::PARTIAL) {
        onReply(reply);
        return;
    }
    if (isAwaited(reply.header().correlationId())) {
        awaited_ = 0;
    }
    // A late ack is an ack: the newest fence counts, whichever keepalive it answers.
    newestFence_ = std::max(newestFence_, reply.fence());
    if (result == ResultCode::PARTIAL) {
        tell(context_.onUnlicensed, reply.expected(), reply.found());
    }
    if (topologyVersion_ != reply.topologyVersion() || nodeMapVersion_ != reply.nodeMapVersion()) {
        topologyVersion_ = reply.topologyVersion();
        nodeMapVersion_ = reply.nodeMapVersion();
        tell(context_.onTopology, topologyVersion_, nodeMapVersion_);
    }
    onCapabilities(reply.enabledCapabilities());
    tell(context_.onAck, Ack{reply.fence(), reply.health(), reply.adminState(), reply.isolation()});
}

template <typename Reply>
void ChunkProtocol::onReply(Reply reply) {
    if (!isAwaited(reply.header().correlationId())) {
        return;
    }
    awaited_ = 0;
    const ResultCode::Value result = reply.header().result();
    const Reason::Value reason = reply.header().reason();
    if (result == ResultCode::OK) {
        if (state_ == ChunkState::AwaitNode) {
            state_ = ChunkState::RegisterChunk;
        }
        return;
    }
    const std::string text = std::string(ResultCode::c_str(result)) + " " + Reason::c_str(reason);
    const Refusal refusal{result, reason, reply.expected(), reply.found(), text};
    if (isFinal(result, reason)) {
        close();
        tell(context_.onStopped, refusal);
    } else {
        retry(result, reason);
        tell(context_.onRefused, refusal);
    }
}

void ChunkProtocol::retry(ResultCode::Value result, Reason::Value reason) {
    if (state_ == ChunkState::AwaitNode) {
        // An operator moved or renamed the node: what he said stands.
        const bool isElsewhere = reason == Reason::NODE_DIFFERS;
        state_ = isElsewhere ? ChunkState::RegisterChunk : ChunkState::RegisterNode;
        dueNs_ = isElsewhere ? nowNs_ : nowNs_ + context_.retryDelay.count();
    } else if (state_ == ChunkState::AwaitChunk) {
        state_ = ChunkState::RegisterChunk;
        dueNs_ = nowNs_ + context_.retryDelay.count();
    } else if (state_ == ChunkState::Alive && reason == Reason::FENCE_FROM_THE_FUTURE) {
        forgetFences();
    } else if (state_ == ChunkState::Alive && result == ResultCode::UNKNOWN_CHUNK) {
        // It names the id that it had: a state that was started afresh lets it keep it.
        forgetFences();
        dueNs_ = nowNs_;
        state_ = ChunkState::RegisterNode;
    }
}

void ChunkProtocol::onCapabilities(std::uint64_t enabled) {
    if (capabilities_ != enabled) {
        capabilities_ = enabled;
        tell(context_.onCapabilities, enabled);
    }
}

void ChunkProtocol::disconnect() {
    forgetFences();
    if (state_ != ChunkState::Stopped) {
        state_ = ChunkState::Disconnected;
    }
}

void ChunkProtocol::forgetFences() {
    newestFence_ = kNoFence;
    fenceEpoch_++;
}

}  // namespace stowage
