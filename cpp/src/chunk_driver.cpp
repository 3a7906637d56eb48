#include "chunk_driver.hpp"

#include "session.hpp"
#include "tell.hpp"
#include "uuid.hpp"

#include <stdexcept>

#include <system_error>

namespace stowage {
namespace {

std::unique_ptr<ChunkSession> newChunkSession(const ChunkClient::Context &context, Identity &identity,
                                              ChunkSession::Listener &listener) {
    if (context.connector) {
        return context.connector->newSession(context, identity, listener);
    }
    return std::make_unique<Session>(context, identity, listener);
}

std::optional<ChunkIdentity> readIdentity(const std::string &directory) {
    try {
        return ChunkIdentity::read(directory);
    } catch (const std::system_error &failure) {
        if (failure.code() == std::errc::no_such_file_or_directory || failure.code() == std::errc::not_a_directory) {
            throw WrongDiskError("there is no directory " + directory);
        }
        throw;
    }
}

/// The address is not compared, because a disk keeps its identity when it moves.
void requireSameChunk(const ChunkIdentity &own, const std::optional<ChunkIdentity> &found, const std::string &directory) {
    if (!found) {
        throw WrongDiskError(directory + " has lost its identity file");
    }
    if (found->clusterId != own.clusterId) {
        throw WrongDiskError(directory + " is on a disk of another cluster, " + found->clusterId);
    }
    if (found->chunk != own.chunk) {
        throw WrongDiskError(directory + " is on the disk of chunk " + std::to_string(found->chunk) + ", not of chunk " +
                             std::to_string(own.chunk));
    }
}

}  // namespace

ChunkDriver::ChunkDriver(ChunkClient::Context context)
    : context_(std::move(context)),
      stored_(context_.identity.value_or(ChunkIdentity{})),
      session_(newChunkSession(context_, identity_, *this)),
      protocol_(context_, identity_, *session_) {
    if (!context_.directory.empty() && !context_.identity && !context_.emptyDisk && ChunkIdentity::holdsNoData(context_.directory)) {
        protocol_.maybeEmptyDisk();
    }
}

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
        const std::optional<ChunkIdentity> found = readIdentity(context_.directory);
        const bool isStillNew = stored_.chunk == 0 && !found;
        // A write that failed in its last flush has already replaced the file.
        if (!isStillNew && !(found == current)) {
            requireSameChunk(stored_.chunk == 0 ? current : stored_, found, context_.directory);
        }
        current.write(context_.directory);
        const std::lock_guard<std::mutex> lock(storedMutex_);
        stored_ = current;
    } catch (const std::runtime_error &failure) {
        tell(context_.onTrouble, "cannot store the id of chunk " + std::to_string(current.chunk) + " (" + failure.what() +
                                     "); check the mount, free space and permissions");
    }
}

void ChunkDriver::checkDisk() const {
    if (context_.directory.empty()) {
        throw std::logic_error("the disk cannot be checked without ChunkClient::Context::directory");
    }
    const ChunkIdentity own = [this] {
        const std::lock_guard<std::mutex> lock(storedMutex_);
        return stored_;
    }();
    if (own.chunk == 0) {
        throw std::runtime_error("the chunk's identity has not been stored in " + context_.directory + " yet");
    }
    requireSameChunk(own, readIdentity(context_.directory), context_.directory);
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
