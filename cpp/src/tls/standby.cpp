#include "standby.hpp"

#include "../lookup.hpp"

#include <stowage_codecs/SessionKeepAlive.h>

#ifdef __linux__
#include <sys/epoll.h>
#endif

#include <algorithm>
#include <array>

namespace stowage {
namespace {

constexpr std::string_view kAnnouncement = "leader";
constexpr std::chrono::seconds kStandbyKeepAliveInterval{30};
constexpr std::chrono::seconds kStandbyTimeout{10};
constexpr std::chrono::seconds kMinStandbyPause{1};
constexpr std::chrono::seconds kMaxStandbyPause{60};

/// During a failover, keepalives are this many times the patience apart.
constexpr int kProbeIntervalFactor = 4;

/// Large enough for every message of a handshake.
using StandbyMessage = std::array<char, 256>;

}  // namespace

std::unique_ptr<TlsLink> Standby::join() const {
    return isUsable() ? std::make_unique<TlsLink>(link_->connection()) : nullptr;
}

void Standby::connectIfDue(ConnectionPool &pool, const Identity &client, const std::vector<std::uint8_t> &secret, Time now) {
    if (state_ != State::Disconnected || now < due_) {
        return;
    }
    due_ = now + kMinStandbyPause;
    const auto answer = lookUp(member_);
    if (!answer || answer->addresses.empty()) {
        return;
    }
    // Copies, because another chunk's thread may continue the handshake.
    identity_ = client;
    secret_ = secret;
    try {
        link_ = pool.openStandby(member_, answer->addresses[failures_ % answer->addresses.size()]);
        enter(State::Connecting, now + kStandbyTimeout);
    } catch (const BrokenStream &) {
        onFailure(now);
    }
}

bool Standby::poll(const ConnectionPool &pool, Time now) {
    try {
        advance(pool, now);
    } catch (const std::runtime_error &) {
        // A broken connection, an unusable file, or a frame that the decoders reject.
        onFailure(now);
    }
    return link_ && link_->takeActivity();
}

void Standby::advance(const ConnectionPool &pool, Time now) {
    if (state_ == State::Connecting && link_->connect()) {
        StandbyMessage request{};
        handshake_.begin();
        link_->offer(request.data(), handshake_.encodeConnectRequest(request.data(), request.size(), kStandbyMarker));
        enter(State::Authenticating, now + kStandbyTimeout);
    }
    while (link_ && state_ != State::Connecting) {
        link_->flush();
        std::optional<ReceivedFrame> received = link_->receive();
        if (!received) {
            break;
        }
        onFrame(received->view(), pool, now);
    }
    if (link_ && now >= due_) {
        onDue(now);
    } else if (isUsable() && echo_ == Echo::Awaited && now - probedAt_ >= patience_) {
        echo_ = Echo::Overdue;
        link_->connection()->setUse(TlsConnection::Use::Withheld);
    }
}

void Standby::probe(Time now) {
    if (!isAccepted() || echo_ != Echo::Received) {
        return;
    }
    StandbyMessage bytes{};
    codecs::SessionKeepAlive keepAlive;
    identity_.writeTo(keepAlive.wrapAndApplyHeader(bytes.data(), 0, bytes.size()).header());
    link_->offer(bytes.data(), codecs::SessionKeepAlive::sbeBlockAndHeaderLength());
    echo_ = Echo::Awaited;
    probedAt_ = now;
    if (isWaiting()) {
        due_ = now + kStandbyTimeout;
    }
}

void Standby::probeAgainIfDue(Time now) {
    if (isWaiting() && now - probedAt_ >= kProbeIntervalFactor * patience_) {
        probe(now);
    }
}

void Standby::onFilesChanged(Time now) {
    if (link_) {
        link_->connection()->setUse(TlsConnection::Use::Withheld);
    }
    pause_ = kMinStandbyPause;
    close(now);
}

void Standby::onFrame(const Frame &frame, const ConnectionPool &pool, Time now) {
    if (frame.templateId() == codecs::SessionEvent::sbeTemplateId()) {
        auto event = frame.as<codecs::SessionEvent>();
        const std::string detail = textOf(event);
        if (event.result() == ResultCode::NOT_LEADER && detail == kStandbyMarker) {
            pause_ = kMinStandbyPause;
            probedAt_ = now;
            enter(State::Waiting, now + kStandbyKeepAliveInterval);
            onEcho(now);
        } else if (event.result() == ResultCode::OK && detail == kAnnouncement && isAccepted()) {
            // Before the acceptance the connection is withheld, and a session would join and leave it in every poll.
            enter(State::Announced, now + kStandbyTimeout / 2);
        } else {
            // A member that refuses is full, or rejects the credentials. Neither changes soon.
            close(now + (state_ == State::Authenticating ? kMaxStandbyPause : kMinStandbyPause));
        }
    } else if (isAccepted()) {
        onEcho(now);
    } else if (handshake_.onFrame(frame) == Handshake::Heard::Challenge) {
        StandbyMessage proof{};
        secret_ = pool.readSecret().value_or(secret_);
        link_->offer(proof.data(), handshake_.encodeChallengeResponse(proof.data(), proof.size()));
    }
}

void Standby::onEcho(Time now) {
    link_->connection()->setUse(TlsConnection::Use::Standby);
    echo_ = Echo::Received;
    if (isWaiting()) {
        due_ = now + kStandbyKeepAliveInterval;
    }
}

void Standby::onDue(Time now) {
    if (state_ == State::Announced) {
        // No session has moved there, so this may be a second address of the current leader.
        close(now + kMaxStandbyPause);
    } else if (isWaiting() && echo_ == Echo::Received) {
        probe(now);
    } else {
        link_->abort("the standby connection does not respond");
        onFailure(now);
    }
}

void Standby::onFailure(Time now) {
    const bool isOpening = state_ == State::Connecting || state_ == State::Authenticating;
    // A closed port costs nobody a TLS handshake, and a restarted member should be found soon.
    if (isOpening && link_->hasBegunHandshake()) {
        pause_ = std::min(2 * pause_, kMaxStandbyPause);
        close(now + pause_);
    } else {
        close(now + kMinStandbyPause);
    }
    failures_++;
}

void Standby::close(Time notBefore) {
    enter(State::Disconnected, notBefore);
    link_.reset();
}

void Standby::enter(State state, Time due) {
    const bool wasWaiting = isWaiting();
    state_ = state;
    due_ = due;
    if (epoll_ >= 0 && isWaiting() != wasWaiting) {
#ifdef __linux__
        // If this fails, the application notices an announcement when its wait times out.
        epoll_event readable{};
        readable.events = EPOLLIN;
        epoll_ctl(epoll_, wasWaiting ? EPOLL_CTL_DEL : EPOLL_CTL_ADD, link_->descriptor(), &readable);
#endif
    }
}

}  // namespace stowage
