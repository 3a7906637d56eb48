#include "standbys.hpp"

#ifdef __linux__
#include <sys/epoll.h>
#endif

#include <algorithm>

namespace stowage {
namespace {

/// How often the sockets are read while the leader responds. This keeps system calls off the path of a request.
constexpr std::chrono::milliseconds kMaintenanceInterval{200};

constexpr std::chrono::milliseconds kManagerConnectDelay{1000};
constexpr std::chrono::milliseconds kChunkConnectDelay{2000};

int createEpoll() {
#ifdef __linux__
    return epoll_create1(EPOLL_CLOEXEC);
#else
    return -1;
#endif
}

}  // namespace

Standbys::Standbys(ConnectionPool &pool, const std::vector<Endpoint> &members)
    : pool_(pool), epoll_(members.size() > 1 ? createEpoll() : -1) {
    for (const Endpoint &member : members) {
        members_.emplace_back(member, epoll_.number());
    }
}

void Standbys::maintain(const Identity &client, const std::vector<std::uint8_t> &secret, Time now) {
    const std::lock_guard lock(mutex_);
    if (now < nextMaintenance_) {
        return;
    }
    for (std::size_t member = 0; member < members_.size(); member++) {
        if (isOfferedByLeader_ && now >= connectFrom_ && member != serving_) {
            members_[member].connectIfDue(pool_, client, secret, now);
        }
    }
    pollMembers(now);
    const bool isConnecting = std::any_of(members_.begin(), members_.end(), [](const Standby &each) {
        return each.state() == Standby::State::Connecting || each.state() == Standby::State::Authenticating;
    });
    nextMaintenance_ = isConnecting ? now : now + kMaintenanceInterval;
}

int Standbys::poll(Time now) {
    const std::lock_guard lock(mutex_);
    return pollMembers(now);
}

int Standbys::pollMembers(Time now) {
    int work = 0;
    for (std::size_t member = 0; member < members_.size(); member++) {
        const bool wasAnnounced = members_[member].state() == Standby::State::Announced;
        work += members_[member].poll(pool_, now) ? 1 : 0;
        const bool isAnnounced = members_[member].state() == Standby::State::Announced;
        if (isAnnounced && !wasAnnounced) {
            leader_ = {member, leader_.changes + 1};
        } else if (wasAnnounced && !isAnnounced && leader_.member == member) {
            leader_.member = serving_;
        }
    }
    return work;
}

void Standbys::onSession(std::size_t member, codecs::Role::Value role, bool isOffered, Time now) {
    const std::lock_guard lock(mutex_);
    isOfferedByLeader_ = isOffered;
    if (serving_ == member) {
        return;
    }
    serving_ = member;
    leader_ = {member, leader_.changes + 1};
    members_[member].close(now);
    for (Standby &other : members_) {
        if (other.state() == Standby::State::Announced) {
            other.close(now);
        }
    }
    // The handshakes wait until a failover is over. Those of a fleet are spread out.
    const auto jitter = std::chrono::milliseconds(pool_.jitterSeed()) % kChunkConnectDelay;
    connectFrom_ = now + (role == codecs::Role::CHUNK ? kChunkConnectDelay + jitter : kManagerConnectDelay);
}

Standbys::Leader Standbys::leader() const {
    const std::lock_guard lock(mutex_);
    return leader_;
}

bool Standbys::isWaitingFor(std::size_t member) const {
    const std::lock_guard lock(mutex_);
    return members_[member].isWaiting();
}

std::unique_ptr<TlsLink> Standbys::join(std::size_t member) const {
    const std::lock_guard lock(mutex_);
    return members_[member].join();
}

int Standbys::descriptor() const {
    const std::lock_guard lock(mutex_);
    return std::any_of(members_.begin(), members_.end(), [](const Standby &each) { return each.isWaiting(); }) ? epoll_.number() : -1;
}

}  // namespace stowage
