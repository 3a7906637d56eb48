#pragma once

#include "copies.hpp"
#include "move_picker.hpp"
#include "pool_mode_listing.hpp"
#include "quotas.hpp"
#include "spread/spread_publisher.hpp"
#include "table/disk_checker.hpp"
#include "table/fencing.hpp"
#include "table/findings_publisher.hpp"

namespace stowage {

/// The parts of an extent manager, and what is between them.
struct ExtentProtocol::Core {
    ///     Disconnected -> Connect -> AwaitConnect -> (the first time: QueryVersions -> AwaitVersions) -> Ready
    enum class State { Disconnected, Connect, AwaitConnect, QueryVersions, AwaitVersions, Ready, Stopped };

    /// A request that has not ended.
    struct Request {
        enum class Kind { Allocation, Reposition, GiveBack, Abandon };

        Kind kind;
        std::int64_t version;
        Time sent;
        std::vector<SpaceClass> classes;  ///< Of an allocation's items.
    };

    explicit Core(Context context);

    int step();

    // core_session.cpp: making itself known, heartbeats, events

    void onDisconnected();
    void stop(const std::optional<Refusal> &refusal);
    void forgetChunks();
    int pollConnect();
    void onConnectRefused(const reply::Verdict &verdict);
    void becomeReady(std::int64_t usedVersion);
    int pollHeartbeat();
    void onLoads(const reply::Loads &news);
    void onMoves(const reply::Heartbeat &answer);
    void onStanding(const reply::Standing &standing, Time sent);
    void renewLease(Time sent);
    int expireLease(Time at);
    void onResult(const reply::Verdict &verdict);

    void on(std::monostate) {}
    void on(const reply::Verdict &verdict);
    void on(const reply::Connected &answer);
    void on(const reply::Reservations &answer);
    void on(const reply::Heartbeat &answer);
    void on(const reply::Topology &news);
    void on(const reply::Loads &news);
    void on(const reply::Allowance &news);
    void on(const reply::ReportWanted &news);
    void on(const ChunkStatus &news);
    void on(const reply::Chunks &page);
    void on(const reply::Pools &page) { poolModes.onReply(page); }
    void on(const reply::SafetyChanged &news) { listing.onSafetyVersion(news.version); }
    void on(const reply::LeaseOwners &answer) { tell(settings.onLeaseOwners, answer.request, answer.ranked); }
    void on(const reply::LeaseHint &news) { tell(settings.onLeaseHint, news.chunk, news.mayOwn); }
    void on(const reply::Capabilities &news);
    void on(const reply::ChunkCapabilities &news);

    // core_requests.cpp: from the sending of a request to its end

    [[nodiscard]] Offer::Result mayAsk() const;
    Offer send(Request::Kind kind, std::int64_t version, const std::function<Offer()> &encode);
    Offer giveBack(const std::vector<Segment> &segments);
    void abandon(const std::vector<Segment> &segments);
    int releaseFailedCopies();
    void on(reply::Allocated &answer);
    void on(reply::Repositioned &answer);
    [[nodiscard]] const Request *awaited(std::int64_t id, Request::Kind kind) const;
    void endWithoutGrant(const reply::Verdict &verdict);
    int expireRequests(Time sentBy);
    [[nodiscard]] bool isAnyBelow(std::int64_t version) const;

    // core_table.cpp: the proof of the table, disk checks, fencing

    int pollSurvey();
    int pollTable();
    void onTableReply(const reply::Verdict &answer);
    void endDiskCheck(std::uint32_t chunk, const DiskCheckResult *result);

    const Context settings;
    Time now;
    State state = State::Disconnected;
    bool wasPolled = false;

    Outbox outbox;
    Ledger ledger;
    Reports reports{settings, ledger, outbox};
    Copies copies{settings, ledger, outbox, reports};
    Quotas quotas{settings};
    RepositionQueue queue;
    MovePicker picker{settings, queue, reports};
    ChunkPages listing{outbox};
    PoolModeListing poolModes{settings, outbox};
    std::optional<SpreadMonitor> monitor;  ///< Set by reportSpread().
    SpreadPublisher spread{settings, outbox, queue, picker};
    TableProof proof{settings, outbox};
    Fencing fencing;
    std::optional<DiskChecker> disks;  ///< Set by checkDisks().
    bool usesFencing = false;          ///< Set by checkDisks().
    FindingsPublisher findingsPublisher{settings, outbox};

    std::map<std::int64_t, Request> inFlight;       ///< By correlation id, so the oldest is the first.
    std::map<std::int64_t, std::int64_t> deferred;  ///< Their versions.
    std::int64_t grantPosition = 0;
    std::int64_t failedCopiesRequest = 0;

    Awaited connect;
    Backoff connectBackoff{settings};
    bool wasConnected = false;
    /// What is still under way from a lost session must not touch what the next one reserves.
    bool mustRaiseVersion = false;
    std::int64_t lastReportedVersion = 0;
    std::int64_t extentBytes = 0;
    std::int64_t thinBlockBytes = 0;

    Awaited heartbeat;
    std::optional<Time> lastBeat;  ///< Not set: the next is due.
    bool needsRecover = false;
    DiskFindings findings;
    std::int64_t heldTopologyVersion = 0;
    std::int64_t plan = 0;
    bool takesMoves = settings.onMoves || settings.movable;
    bool hasToldMoves = false;

    /// Slots may be used for the server's session time after the last command was *sent* that it has answered. The server counts
    /// from when it took that, which is later: so the application is told to stop before its slots go to others.
    Nanoseconds leaseTime{0};
    Time leaseRenewed;
    bool isLeaseInForce = false;
    std::int64_t expiredReposition = 0;

    // What the application was told last.
    reply::Topology topology{-1, -1};
    std::optional<Modes> modes;
    std::optional<std::uint32_t> performanceLoadPpm;
    std::uint64_t capabilities = 0;
    std::uint64_t chunkCapabilities = 0;
};

}  // namespace stowage
