#ifndef STOWAGE_TLS_STANDBYS_HPP
#define STOWAGE_TLS_STANDBYS_HPP

#include "../descriptor.hpp"
#include "standby.hpp"

namespace stowage {

/// A client's standby connections to the followers, on which the next leader announces itself. The chunks of a
/// node share one instance, so all learn of a leader that any of them finds. Members are indexes into their list.
///
/// A connection can break unnoticed, and the TLS files can change. Both are therefore checked when a failover begins. A member whose
/// connection fails the check is contacted as if it had none. Thread-safe.
class Standbys {
public:
    using Time = Standby::Time;

    struct Leader {
        std::optional<std::size_t> member;  ///< The last one to announce itself or to accept a session.
        std::uint64_t changes = 0;          ///< Increases whenever a member is newly found to lead.
    };

    /// The pool must outlive this object.
    Standbys(ConnectionPool &pool, const std::vector<Endpoint> &members, codecs::Role::Value role);

    /// How long it takes from beginFailover() until a broken connection is avoided.
    [[nodiscard]] std::chrono::milliseconds patience() const { return patience_; }

    /// Opens missing connections, and keeps the others alive. Called while the leader responds.
    void maintain(const Identity &client, const std::vector<std::uint8_t> &secret, Time now);

    /// Checks the connections and the TLS files, unless that has been done since the leader last responded.
    void beginFailover(Time now);

    /// Reads announcements and echoes, and returns the work count. Called while there is no session, or its leader may have failed.
    int poll(Time now);

    /// Records that a member has opened a session, and whether it offered standby connections.
    void onSession(std::size_t member, codecs::Role::Value role, bool isOffered, Time now);

    [[nodiscard]] Leader leader() const;

    /// Whether another member has announced itself, or has opened a later session.
    [[nodiscard]] bool hasLeaderOtherThan(std::size_t member) const;

    [[nodiscard]] bool hasOpenedLastSession(std::size_t member) const;

    /// Whether that member will announce it when it becomes the leader.
    [[nodiscard]] bool isWaitingFor(std::size_t member) const;

    [[nodiscard]] bool isUsable(std::size_t member) const;

    /// Adds a stream for a session to a member's standby connection. Returns null if there is no usable one.
    [[nodiscard]] std::unique_ptr<TlsLink> join(std::size_t member, Time now);

    /// Becomes readable with an announcement. It is -1 if none can arrive, and on systems other than Linux.
    [[nodiscard]] int descriptor() const;

private:
    enum class Phase : std::uint8_t {
        Steady,    ///< The leader responds.
        Failover,  ///< A session is lost, or its leader is unresponsive.
    };

    int pollMembers(Time now);
    void checkFiles(Time now);

    ConnectionPool &pool_;
    const Descriptor epoll_;
    const std::chrono::milliseconds patience_;
    mutable std::mutex mutex_;
    std::deque<Standby> members_;
    Leader leader_;
    std::optional<std::size_t> serving_;
    bool isOfferedByLeader_ = false;
    Time connectFrom_;
    Time nextMaintenance_ = Time::min();
    Phase phase_ = Phase::Steady;
    Time filesCheckedAt_ = Time::min();
    std::uint64_t filesVersion_ = 0;
};

}  // namespace stowage

#endif
