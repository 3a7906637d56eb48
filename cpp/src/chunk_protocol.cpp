#include "chunk_protocol.hpp"

#include "chunk_frames.hpp"
#include "ip_address.hpp"
#include "tell.hpp"
#include "uuid.hpp"

#include <stowage_codecs/CapabilityEnabled.h>
#include <stowage_codecs/CommandReply.h>
#include <stowage_codecs/FindPeersReply.h>
#include <stowage_codecs/KeepAliveReply.h>
#include <stowage_codecs/RegisterChunkReply.h>
#include <stowage_codecs/RegisterNodeReply.h>

#include <algorithm>
#include <utility>

namespace stowage {
namespace {

constexpr std::int64_t kNoFence = -1;

/// For so many tries a node waits until others are unresponsive at its old or new address: by default a minute.
constexpr int kRenumberingTries = 60;

bool isFinal(ResultCode::Value result, Reason::Value reason) {
    return result == ResultCode::FENCED || result == ResultCode::WRONG_CLUSTER || result == ResultCode::NOT_AUTHORISED ||
           reason == Reason::CHUNK_REMOVED || reason == Reason::NO_STORED_ID;
}

codecs::Safeguard::Value storedIdOf(const ChunkClient::Context &context) {
    if (!context.directory.empty() || context.identity || context.emptyDisk.has_value()) {
        return codecs::Safeguard::PRESENT;
    }
    return context.withoutStoredId ? codecs::Safeguard::WAIVED : codecs::Safeguard::MISSING;
}

/// Differs by address, so that clones that are told the same incarnation do not all take the same next one.
std::int64_t incarnationOffset(const Registration &registration) {
    std::uint32_t hash = 0;
    for (const char each : registration.ip) {
        hash = 31 * hash + static_cast<unsigned char>(each);
    }
    return (hash * 1'021 + registration.port) & 0x7FFF;
}

}  // namespace

ChunkProtocol::ChunkProtocol(const ChunkClient::Context &context, Identity &identity, Transport &transport)
    : context_(context),
      identity_(identity),
      transport_(transport),
      keepsId_(context.identity || !context.directory.empty()),
      isToRegister_(keepsId_),
      insistsOnId_(context.identity &&
                   (context.identity->port != context.registration.port || context.identity->ip != context.registration.ip)),
      emptiness_(context.emptyDisk.value_or(false) ? Emptiness::Empty : Emptiness::NotEmpty) {
    // The daemons of a machine often share an incarnation, and the server distinguishes a disk from its clone by that.
    identity.incarnation = context.incarnation + (keepsId_ ? context.registration.port & 0xFF : 0);
    identity.sender = context.identity ? context.identity->chunk : context.chunk;
    if (context.identity) {
        const Uuid cluster = parseUuid(context.identity->clusterId);
        identity.clusterHigh = cluster.high;
        identity.clusterLow = cluster.low;
    }
}

Measurement ChunkProtocol::startMeasurement() const {
    Measurement measurement;
    measurement.fence_ = newestFence_;
    measurement.fenceEpoch_ = fenceEpoch_;
    return measurement;
}

void ChunkProtocol::completeMeasurement(Measurement measurement) { latest_ = std::move(measurement); }

void ChunkProtocol::diskGone(const std::string &text) {
    isDueNow_ |= goneText_ != text;
    goneText_ = text;
    awaited_ = 0;
}

int ChunkProtocol::poll(std::int64_t nowNs) {
    nowNs_ = nowNs;
    if (state_ == ChunkState::Disconnected || state_ == ChunkState::Stopped) {
        return 0;
    }
    if (std::exchange(isDueNow_, false)) {
        dueNs_ = nowNs;
    }
    if (goneText_) {
        return reportDiskGone();
    }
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
    const Encoded frame = encodeRegisterNode(transport_.frame(), identity_, context_.registration);
    return send(frame.length, frame.correlationId, ChunkState::AwaitNode);
}

int ChunkProtocol::registerChunk() {
    if (nowNs_ - dueNs_ < 0) {
        return 0;
    }
    const DiskStatement disk{keepsId_, storedIdOf(context_), identity_.sender == 0 ? emptiness_ : Emptiness::NotEmpty};
    const Encoded frame = encodeRegisterChunk(transport_.frame(), identity_, context_.registration, disk);
    return send(frame.length, frame.correlationId, ChunkState::AwaitChunk);
}

int ChunkProtocol::reportDiskGone() {
    if (nowNs_ - dueNs_ < 0 || !transport_.send(encodeDiskGone(transport_.frame(), identity_, context_.registration, *goneText_))) {
        return 0;
    }
    isGoneTold_ = true;
    dueNs_ = nowNs_ + context_.keepAliveInterval.count();
    return 1;
}

int ChunkProtocol::keepAlive() {
    const bool waits = awaited_ != 0 && nowNs_ - deadlineNs_ < 0;
    if (wantsPeers_ && !waits) {
        // Its refusal must not be taken for that of a keepalive.
        awaited_ = 0;
        wantsPeers_ = !transport_.send(encodeFindPeers(transport_.frame(), identity_));
        return wantsPeers_ ? 0 : 1;
    }
    if (waits || nowNs_ - dueNs_ < 0) {
        return 0;
    }
    if (context_.measure) {
        Measurement measurement = startMeasurement();
        context_.measure(measurement);
        completeMeasurement(std::move(measurement));
    }
    if (latest_ && !latest_->peers.empty() && !std::exchange(hasExplainedPeers_, true)) {
        // It is not sent automatically: the other nodes would probe this one, and isolate it for not answering.
        tell(context_.onTrouble, "the server ignores Measurement::peers; call findPeers() and answer probes, as PathWatch does");
    }
    if (!latest_ || state_ != ChunkState::Alive || goneText_) {
        return 0;
    }
    // A server that came back may have lost the end of its log, and an old fence would mean a later moment than it did.
    const std::int64_t fence = latest_->fenceEpoch_ == fenceEpoch_ ? latest_->fence_ : kNoFence;
    const Encoded frame = encodeKeepAlive(transport_.frame(), identity_, context_.registration.capabilities, bootId_, fence, *latest_,
                                          context_.fileSystem.value_or(FileSystem{}));
    const int work = send(frame.length, frame.correlationId, ChunkState::Alive);
    if (work > 0) {
        dueNs_ = nowNs_ + context_.keepAliveInterval.count();
    }
    return work;
}

int ChunkProtocol::send(std::size_t length, std::int64_t correlationId, ChunkState next) {
    if (!transport_.send(length)) {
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

void ChunkProtocol::onConnected() {
    if (state_ != ChunkState::Stopped) {
        awaited_ = 0;
        isDueNow_ = true;
        state_ = identity_.sender == 0 || isToRegister_ ? ChunkState::RegisterNode : ChunkState::Alive;
    }
}

void ChunkProtocol::onFrame(const Frame &frame, std::int64_t nowNs) {
    nowNs_ = nowNs;
    switch (frame.templateId()) {
        case codecs::KeepAliveReply::sbeTemplateId(): return onKeepAliveReply(frame);
        case codecs::RegisterNodeReply::sbeTemplateId(): return onReply(frame.as<codecs::RegisterNodeReply>());
        case codecs::RegisterChunkReply::sbeTemplateId(): return onChunkReply(frame);
        case codecs::FindPeersReply::sbeTemplateId(): return onPeers(frame);
        case codecs::CommandReply::sbeTemplateId(): return onReply(frame.as<codecs::CommandReply>());
        case codecs::CapabilityEnabled::sbeTemplateId():
            return onCapabilities(frame.as<codecs::CapabilityEnabled>().capabilities());
        default: break;
    }
}

void ChunkProtocol::onPeers(const Frame &frame) {
    std::vector<PeerAddress> peers;
    frame.as<codecs::FindPeersReply>().peers().forEach([&](auto &peer) {
        peers.push_back({peer.chunk(), formatIp({peer.ip().high(), peer.ip().low()}), peer.port(),
                         peer.complained() == codecs::BooleanType::TRUE, peer.complains() == codecs::BooleanType::TRUE});
    });
    tell(context_.onPeers, peers);
}

void ChunkProtocol::onChunkReply(const Frame &frame) {
    auto reply = frame.as<codecs::RegisterChunkReply>();
    if (!isAwaited(reply.header().correlationId()) || reply.header().result() != ResultCode::OK) {
        onReply(reply);
        return;
    }
    awaited_ = 0;
    if (insistsOnId_ && reply.chunk() != chunk()) {
        stop();
        tell(context_.onStopped, Refusal{ResultCode::CONFLICT, Reason::CHUNK_ELSEWHERE, reply.chunk(), chunk(),
                                         "this disk is chunk " + std::to_string(chunk()) + ", but the server knows its new address as chunk " +
                                             std::to_string(reply.chunk()) + "; use the old address, or raise the feature level"});
        return;
    }
    insistsOnId_ = isToRegister_ = false;
    isJustRegistered_ = true;
    renumberingTries_ = 0;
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
    isAccepted_ = true;
    isJustRegistered_ = false;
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
    if (reason == Reason::INCARNATION_TOO_OLD && !isAccepted_ && reply.expected() <= kMaxCounter) {
        // A chunk that has just started is the newest, whatever the clock said that gave it its incarnation.
        identity_.incarnation = reply.expected() + 1 + (keepsId_ ? incarnationOffset(context_.registration) : 0);
        // If it keeps its id, the server accepts only the incarnation that has registered.
        state_ = keepsId_ ? ChunkState::RegisterNode : state_;
        dueNs_ = nowNs_;
        return;
    }
    std::string text = std::string(ResultCode::c_str(result)) + " " + Reason::c_str(reason);
    if (reason == Reason::OUT_OF_SCOPE) {
        const std::string &ip = context_.registration.ip;
        text += ": the certificate is not for node " + ip + ", or this disk belongs to another node; run 'stowage client issue " +
                "NAME --role agent --node " + ip + "', and add the old address to --node if the disk has moved";
    } else if (reason == Reason::NO_STORED_ID) {
        text += ": the chunk's id is not stored on its disk, so an empty disk could pass for it; set directory, or withoutStoredId";
    } else if (reason == Reason::DISK_MAYBE_EMPTY) {
        const std::string chunk = std::to_string(reply.found());
        text += ": the disk has no id, but chunk " + chunk + " at its address has segments; check the mount. " +
                (reply.expected() == 0 ? "Then set emptyDisk: false if this disk has those segments, true if it is new"
                                       : "If the disk was replaced, run 'stowage chunk declare-lost " + chunk + "'");
    }
    const Refusal refusal{result, reason, reply.expected(), reply.found(), text};
    if (isFinal(result, reason)) {
        stop();
        tell(context_.onStopped, refusal);
    } else {
        retry(result, reason);
        tell(context_.onRefused, refusal);
    }
}

void ChunkProtocol::retry(ResultCode::Value result, Reason::Value reason) {
    if (state_ == ChunkState::AwaitNode) {
        // An operator moved or renamed the node: what he said stands.
        // If a new disk of this machine keeps another node alive at its address, waiting would never end.
        renumberingTries_ = reason == Reason::CHUNK_ELSEWHERE ? renumberingTries_ + 1 : 0;
        const bool isElsewhere = reason == Reason::NODE_DIFFERS || renumberingTries_ > kRenumberingTries;
        state_ = isElsewhere ? ChunkState::RegisterChunk : ChunkState::RegisterNode;
        dueNs_ = isElsewhere ? nowNs_ : nowNs_ + context_.retryDelay.count();
    } else if (state_ == ChunkState::AwaitChunk) {
        state_ = renumberingTries_ > kRenumberingTries ? ChunkState::RegisterNode : ChunkState::RegisterChunk;
        dueNs_ = nowNs_ + context_.retryDelay.count();
    } else if (state_ == ChunkState::Alive && reason == Reason::FENCE_FROM_THE_FUTURE) {
        forgetFences();
    } else if (state_ == ChunkState::Alive && result == ResultCode::UNKNOWN_CHUNK) {
        // It names the id that it had: a state that was started afresh lets it keep it.
        // Two disks with one identity would take it from each other for ever, if neither waited.
        forgetFences();
        dueNs_ = nowNs_ + (keepsId_ && isJustRegistered_ ? context_.retryDelay.count() : 0);
        state_ = ChunkState::RegisterNode;
    }
}

void ChunkProtocol::onCapabilities(std::uint64_t enabled) {
    if (capabilities_ != enabled) {
        capabilities_ = enabled;
        tell(context_.onCapabilities, enabled);
    }
}

void ChunkProtocol::onDisconnected() {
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
