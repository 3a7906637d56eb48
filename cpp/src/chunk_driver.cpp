#include "chunk_driver.hpp"

#include "session.hpp"
#include "tell.hpp"
#include "uuid.hpp"

#include <stdexcept>

namespace stowage {
namespace {

std::unique_ptr<ChunkSession> newChunkSession(const ChunkClient::Context &context, Identity &identity,
                                              ChunkSession::Listener &listener) {
    if (context.connector) {
        return context.connector->newSession(context, identity, listener);
    }
    return std::make_unique<Session>(context, identity, listener);
}

}  // namespace

ChunkDriver::ChunkDriver(ChunkClient::Context context)
    : context_(std::move(context)),
      stored_(context_.identity.value_or(ChunkIdentity{})),
      session_(newChunkSession(context_, identity_, *this)),
      protocol_(context_, identity_, *session_) {}

int ChunkDriver::poll(std::int64_t nowNs) {
    nowNs_ = nowNs;
    int work = session_->poll(nowNs);
    if (protocol_.state() == ChunkState::Reopen) {
        protocol_.onDisconnected();
        session_->reopen();
        work++;
    }
    return work + protocol_.poll(nowNs);
}

void ChunkDriver::close() {
    session_->close();
    protocol_.stop();
}

std::string ChunkDriver::clusterId() const { return formatUuid({identity_.clusterHigh, identity_.clusterLow}); }

void ChunkDriver::onOpen() {
    storeIdentity();
    protocol_.onConnected();
}

/// Before the first keepalive under that id. After a failure it is tried again in the next session.
void ChunkDriver::storeIdentity() {
    const ChunkIdentity current{clusterId(), identity_.sender, context_.registration.ip, context_.registration.port};
    // What is in the place of a disk that is gone must not get its identity.
    if (context_.directory.empty() || current.chunk == 0 || current == stored_ || protocol_.isDiskGone()) {
        return;
    }
    try {
        current.write(context_.directory);
        stored_ = current;
    } catch (const std::runtime_error &failure) {
        tell(context_.onTrouble, "cannot store the id of chunk " + std::to_string(current.chunk) + " (" + failure.what() +
                                     "); check free space and permissions");
    }
}

void ChunkDriver::onLost(const std::string &text) {
    protocol_.onDisconnected();
    tell(context_.onTrouble, "session lost: " + text);
}

void ChunkDriver::onConnectFailed(const std::string &text) { tell(context_.onTrouble, text); }

void ChunkDriver::onRefusedForGood(const Refusal &refusal) {
    protocol_.stop();
    tell(context_.onStopped, refusal);
}

void ChunkDriver::onFrame(const Frame &frame) {
    protocol_.onFrame(frame, nowNs_);
    if (protocol_.state() == ChunkState::Stopped) {
        session_->close();
    }
}

}  // namespace stowage
