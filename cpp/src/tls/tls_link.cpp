#include "tls_link.hpp"

#include <algorithm>
#include <utility>

namespace stowage {
namespace {

/// Bounds the memory of a stream that is not polled while others are.
constexpr std::size_t kMaxUnreadBytes = 1 << 20;

/// What each frame counts towards that besides its bytes, so that tiny ones are bounded too.
constexpr std::size_t kFrameOverheadBytes = 512;

/// Bounds the time that one call spends on the frames of other streams.
constexpr int kFramesPerRead = 256;

}  // namespace

void TlsConnection::setUse(Use use) {
    const std::lock_guard lock(mutex_);
    if (use_ != Use::Sessions) {
        use_ = use;
    }
}

bool TlsConnection::hasFailed() const {
    const std::lock_guard lock(mutex_);
    return failure_.has_value();
}

bool TlsConnection::isBrokenStandby() const {
    const std::lock_guard lock(mutex_);
    return use_ == Use::Withheld || (use_ == Use::Standby && failure_.has_value());
}

bool TlsConnection::isServing() const {
    const std::lock_guard lock(mutex_);
    return !failure_ &&
           std::any_of(inboxes_.begin(), inboxes_.end(), [](const auto &each) { return each.second.state == Inbox::State::Open; });
}

/// Stops at the first frame for the polled stream, so that a slow client applies back pressure to the server.
void TlsConnection::readFor(const Inbox &polled) {
    try {
        for (int count = 0; count < kFramesPerRead && polled.frames.empty() && !failure_; count++) {
            std::optional<ReceivedFrame> frame = frames_.receive();
            if (!frame) {
                return;
            }
            receivedCount_++;
            const auto found = inboxes_.find(frame->stream);
            if (found == inboxes_.end()) {
                // A late reply to a session that has ended.
                continue;
            }
            Inbox &inbox = found->second;
            if (inbox.bytes > kMaxUnreadBytes) {
                inbox.state = Inbox::State::Overflowed;
            } else {
                inbox.bytes += frame->bytes.size() + kFrameOverheadBytes;
                inbox.frames.push_back(std::move(*frame));
            }
        }
    } catch (const BrokenStream &failure) {
        failure_ = failure.what();
    } catch (const BadFrame &failure) {
        failure_ = describe(failure);
    }
}

TlsLink::TlsLink(std::shared_ptr<TlsConnection> connection) : connection_(std::move(connection)) {
    const std::lock_guard lock(connection_->mutex_);
    stream_ = connection_->nextStream_++;
    seenCount_ = connection_->receivedCount_;
    connection_->inboxes_.emplace(stream_, TlsConnection::Inbox{});
}

TlsLink::~TlsLink() {
    const std::lock_guard lock(connection_->mutex_);
    connection_->inboxes_.erase(stream_);
}

bool TlsLink::connect() {
    const std::lock_guard lock(connection_->mutex_);
    if (const auto &failure = connection_->failure_) {
        throw BrokenStream(*failure);
    }
    try {
        return connection_->frames_.stream().connect();
    } catch (const BrokenStream &failure) {
        connection_->failure_ = failure.what();
        throw;
    }
}

bool TlsLink::offer(const char *frame, std::size_t length) {
    const std::lock_guard lock(connection_->mutex_);
    return !connection_->failure_ && connection_->frames_.offer(stream_, frame, length);
}

void TlsLink::flush() {
    const std::lock_guard lock(connection_->mutex_);
    if (!connection_->failure_) {
        connection_->frames_.flush();
    }
}

std::optional<ReceivedFrame> TlsLink::receive() {
    const std::lock_guard lock(connection_->mutex_);
    TlsConnection::Inbox &inbox = connection_->inboxes_.at(stream_);
    if (inbox.state == TlsConnection::Inbox::State::Overflowed) {
        throw BrokenStream("replies were not consumed fast enough; poll every chunk several times per second");
    }
    connection_->readFor(inbox);
    if (!inbox.frames.empty()) {
        ReceivedFrame frame = std::move(inbox.frames.front());
        inbox.frames.pop_front();
        inbox.bytes -= frame.bytes.size() + kFrameOverheadBytes;
        return frame;
    }
    if (const auto &failure = connection_->failure_) {
        throw BrokenStream(*failure);
    }
    return std::nullopt;
}

bool TlsLink::takeActivity() {
    const std::lock_guard lock(connection_->mutex_);
    return std::exchange(seenCount_, connection_->receivedCount_) != connection_->receivedCount_;
}

bool TlsLink::claimProbe() {
    const std::lock_guard lock(connection_->mutex_);
    return std::exchange(connection_->receivedCountAtProbe_, connection_->receivedCount_) != connection_->receivedCount_;
}

void TlsLink::markSessionOpen() {
    const std::lock_guard lock(connection_->mutex_);
    TlsConnection::Inbox &inbox = connection_->inboxes_.at(stream_);
    connection_->use_ = TlsConnection::Use::Sessions;
    if (inbox.state == TlsConnection::Inbox::State::Opening) {
        inbox.state = TlsConnection::Inbox::State::Open;
    }
}

void TlsLink::abort(const std::string &why) {
    const std::lock_guard lock(connection_->mutex_);
    connection_->failure_ = connection_->failure_.value_or(why);
}

bool TlsLink::hasBegunHandshake() const {
    const std::lock_guard lock(connection_->mutex_);
    return connection_->frames_.stream().hasBegunHandshake();
}

bool TlsLink::waitsToWrite() const {
    const std::lock_guard lock(connection_->mutex_);
    return connection_->frames_.stream().waitsToWrite();
}

}  // namespace stowage
