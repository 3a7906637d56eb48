#ifndef STOWAGE_TABLE_PROOF_HPP
#define STOWAGE_TABLE_PROOF_HPP

#include <cstdint>

#include "../common.hpp"
#include "../outbox.hpp"
#include "../replies.hpp"

namespace stowage {

/// Proves to the server that the table is this extent manager's newest. It presents the table's identity when connecting, and
/// records a new version at the start and after changes. Each version is saved in the table before it is sent, and the next one is
/// saved only after the reply. Without enable(), it presents no table and sends nothing.
class TableProof {
public:
    using Save = std::function<bool(const TableIdentity &)>;

    TableProof(const Settings &settings, Outbox &outbox) : settings_(settings), outbox_(outbox) {}

    void enable(const TableIdentity &identity, Save save);
    [[nodiscard]] bool isEnabled() const { return phase_ != Phase::Disabled; }
    void onPreloaded(const Segment &segment, std::int64_t count);

    // Before the server has accepted the table

    /// A table with neither identity nor extents is presented only after the disks were searched for segments.
    [[nodiscard]] bool needsSurvey() const { return phase_ == Phase::Loading && !saved_.isAssigned() && !contentHash_; }
    void present(TableClaim claim);

    /// Returns whether ConnectEm may be sent. A doubtful table is checked separately first, because a server below feature level 6
    /// would accept it, and displace the running manager.
    bool prepareConnect(Time now);
    [[nodiscard]] const TableClaim &claim() const { return claim_; }

    // From then on

    void onConnected(const reply::Connected &answer);
    void onDisconnected() { awaited_ = {}; }
    void onStanding(const reply::Standing &standing) { serverChecksTables_ = standing.checksTables; }
    int poll(Time now);

    [[nodiscard]] bool awaits(std::int64_t request) const { return awaited_.is(request); }

    /// Handles an awaited reply, and returns the verdict that applies. After a transient refusal, the timeout repeats the command.
    reply::Verdict onReply(reply::Verdict verdict);

    /// Returns the number of the change.
    std::int64_t onChanged() { return ++lastChange_; }
    [[nodiscard]] bool isRecorded(std::int64_t change) const;

    /// Returns a recorded version above `floor`. Otherwise returns 0, and arranges for one.
    std::int64_t recordedAbove(std::int64_t floor);

    [[nodiscard]] bool isProven() const { return isProven_; }

    /// False below feature level 6.
    [[nodiscard]] bool serverChecksTables() const { return serverChecksTables_; }

private:
    enum class Phase : std::uint8_t {
        Disabled,
        Loading,     ///< The application may still preload, or the survey is running.
        Presenting,  ///< The server has not accepted the claim yet.
        Starting,    ///< The first version of this process is not recorded yet.
        Running,
    };

    [[nodiscard]] Reason::Value localRefusal() const;
    [[nodiscard]] TableIdentity successor(std::int64_t id, std::int64_t changes) const;
    int saveIfDue(Time now);
    void onRecorded();
    int send(Time now);

    const Settings &settings_;
    Outbox &outbox_;
    Save save_;
    Phase phase_ = Phase::Disabled;
    bool serverChecksTables_ = false;
    bool isProven_ = false;

    std::optional<std::uint64_t> contentHash_;  ///< Names a table without an identity. Not set if the table is empty.
    TableClaim claim_;
    std::optional<codecs::TableCheck::Value> pending_;  ///< What the server has yet to do with the claim.
    Awaited awaited_;

    TableIdentity saved_;
    std::optional<TableIdentity> unsaved_;  ///< Kept after a failed save, which may have reached the disk.
    Time nextSave_ = Time::min();
    std::int64_t recordedVersion_ = 0;
    std::int64_t minChanges_ = 0;

    // The newest change, the last one that saved_ covers, and the last one that the server's record covers.
    std::int64_t lastChange_ = 0;
    std::int64_t savedChange_ = 0;
    std::int64_t recordedChange_ = 0;
};

}  // namespace stowage

#endif
