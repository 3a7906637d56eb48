#pragma once

#include <stowage/chunk_listing.hpp>
#include <stowage/disk_check.hpp>
#include <stowage/extent_index.hpp>
#include <stowage/fencing_token.hpp>
#include <stowage/space.hpp>
#include <stowage/table_identity.hpp>

#include <limits>

namespace stowage {

class Frame;
class FrameSink;
struct Identity;

/// What an extent manager does, without a transport: programs use ExtentManagerClient, which adds one. It makes itself known,
/// follows each request to its end, keeps the ledger (the sums of the application's tables), and reports.
///
/// Tell it of each change of the tables at the moment at which it happens:
///
///     the tables                                     call                                 the server hears
///     took the segments of a reply                   Accept; or Defer and commit          the next report
///     will not take them                             Abandon; or Defer and abandon        at once
///     dropped a segment that was never written       giveBack; VersionEnded: remove       at once
///     dropped a segment                              remove                               a delta, or the next report
///     made a thick segment thin                      makeThin                             a delta, or the next report
///     finished a reposition                          endReposition(..., true)             a delta, or the next report
///     gave a reposition up                           endReposition(..., false)            a delta, or at the next poll
///
/// A call that would take from the ledger what it does not hold throws std::invalid_argument, and changes nothing. Not thread-safe.
class ExtentProtocol {
public:
    using Nanoseconds = std::chrono::nanoseconds;
    using Time = std::chrono::steady_clock::time_point;

    /// Functions that are not set are not called. They are called by poll(), and may call everything but poll() and close();
    /// none may throw, or destroy the client.
    struct Context {
        std::uint32_t id = 0;            ///< Of this extent manager. Its reports replace all that was known under it.
        std::int64_t incarnation = 0;    ///< Raised at each start; 0: the wall clock's milliseconds.
        std::uint64_t capabilities = 0;  ///< Bits of what the software can do.

        Nanoseconds requestTimeout = std::chrono::seconds(5);     ///< Then onUnknown.
        Nanoseconds reportInterval = std::chrono::seconds(60);    ///< If anything has happened; 0: only on demand.
        Nanoseconds heartbeatInterval = std::chrono::seconds(1);  ///< 0: only those that keep slots.
        Nanoseconds retryDelay = std::chrono::milliseconds(50);   ///< After a refused connect or report; doubles each time.
        Nanoseconds maxRetryDelay = std::chrono::seconds(5);
        std::size_t maxRequestsInFlight = 1024;  ///< Deferred ones too.
        std::size_t maxRowsPerMessage = 512;     ///< Of a report or delta.
        std::size_t maxQueuedDeltas = 4096;      ///< Beyond them a report is sent in their place.
        /// Repositions that run at once. The others are not asked for, so they hold neither slots nor space.
        std::size_t maxCopies = std::numeric_limits<std::size_t>::max();

        /// Requests are taken from now on. Events may have been missed before: look at the chunks anew.
        std::function<void()> onReady;
        /// The server does not take this extent manager now, as without a capability. It is asked again by itself.
        std::function<void(const Refusal &)> onNotTaken;
        /// Refused for good: a newer incarnation is known, another cluster, a wrong secret or table. Nothing is sent any more.
        std::function<void(const Refusal &)> onStopped;

        // Each reserve() and giveBack() ends in exactly one of these four.
        /// A Grant for each Allocation, also for those that were refused. Not set: Abandon.
        std::function<Decision(std::int64_t request, const std::vector<Grant> &)> onReserved;
        std::function<void(std::int64_t request)> onGivenBack;
        std::function<void(std::int64_t request, const Refusal &)> onRefused;
        /// No reply came in time, or the session was lost. Ask again: what the first try reserved is free after the next report.
        std::function<void(std::int64_t request)> onUnknown;

        /// A report took effect: reservations of lower versions are settled.
        std::function<void(std::int64_t version, std::size_t rows)> onReported;
        /// A report or delta was refused, or got no reply. A report follows by itself.
        std::function<void(const Refusal &)> onReportFailed;
        /// Bit n: the tables have extents of n segments. Stowage keeps room to rebuild the widest. Asked as each report ends.
        std::function<std::uint64_t()> extentWidths;

        /// A segment of the queue may be copied now; call endReposition() in any case. Needed where the queue is used.
        std::function<void(const Reposition &, const Copy &)> onReposition;
        /// Too few of its sources are left. It stays in the queue, and goes on if a LOST one comes back.
        std::function<void(const Reposition &)> onUnrecoverable;
        /// The slots of a copy go to others, because the server was not heard for long: break it off, end it, queue it again.
        std::function<void(std::int64_t number)> onStopReposition;

        // To take part in balance set these two, and segments are picked and queued as the server asks. With reportSpread(),
        // spread and locality are repaired too.
        /// The extents that have a segment there.
        std::function<std::vector<std::uint64_t>(std::uint32_t chunk)> extentsOn;
        /// Class, resiliency, size and sources of that segment, and the localNode and preferZone of an attached extent; nothing
        /// unless its extent is whole and current.
        std::function<std::optional<Reposition>(std::uint64_t extent, std::uint32_t chunk)> movable;
        // Or set these, and pick them yourself.
        /// So many more bytes should leave a chunk: queue repositions of Kind::Balance.
        std::function<void(std::uint32_t chunk, Tier::Value, std::int64_t bytes)> onMoves;
        /// There is a new plan: forget what is left of all onMoves, and remove the moves that wait.
        std::function<void()> onMovesVoid;
        /// A move for balance, spread or locality has left the queue. After NOTHING_TO_BALANCE forget its chunk's bytes; else try
        /// another segment.
        std::function<void(const Reposition &)> onMoveRefused;

        /// Sinks or elevates wait, and so many may begin: see tryAcquireSlot().
        std::function<void(CommandKind::Value, std::uint32_t chunk, int slots)> onSlots;
        /// The server was not heard for long: break off all sinks and elevates, and release their slots.
        std::function<void()> onStopCommands;
        std::function<void(const Modes &)> onModes;
        std::function<void(std::uint32_t loadPpm)> onPerformanceLoad;

        std::function<void(const ChunkStatus &)> onChunkChanged;
        /// A page of queryChunks(); ask for the one after `next`, unless that is 0.
        std::function<void(const std::vector<ChunkInfo> &, std::uint32_t next)> onChunks;
        std::function<void(std::int64_t request, const std::vector<std::uint32_t> &ranked)> onLeaseOwners;
        std::function<void(std::uint32_t chunk, bool mayOwn)> onLeaseHint;
        std::function<void(std::uint64_t enabled)> onCapabilities;
        std::function<void(std::int64_t topologyVersion, std::int64_t nodeMapVersion)> onTopology;

        /// The modes of one pool. Called for every pool in each session, and whenever the modes of any pool have changed. Never
        /// called below feature level 4, where onModes holds for all pools. If it is not set, the pools are not queried.
        std::function<void(std::uint32_t pool, const Modes &)> onPoolModes;
        /// The loads of the tiers for which the server has changed a mode. Not called if a heartbeat brings the change.
        std::function<void(std::uint32_t capacityLoadPpm, std::uint32_t performanceLoadPpm)> onModeCause;
        /// A rebuild or move was refused because it lacksDestination(), and stays in the queue. Called for each refusal.
        std::function<void(const Reposition &)> onNoDestination;
        /// Nominal bytes of the replicas on a chunk whose volume is attached to its node; balance leaves that much there. Asked for
        /// each row of a report, and must not call the client. Call report() when it changes because a volume has moved.
        std::function<std::int64_t(std::uint32_t chunk, SpaceClass)> localBytes;
        /// The capabilities that every chunk has, and that may be used, have changed. If any are enabled, the first call comes
        /// before onReady. onCapabilities does the same for those of the extent managers.
        std::function<void(std::uint64_t enabled)> onChunkCapabilities;

        // The server refuses a new extent manager unless it calls proveTable() and sets DiskChecks::usesFencing, or sets one of these.
        /// The disks deliberately do not use fencing. A replaced process can then overwrite newer data.
        bool withoutFencing = false;
        /// The table deliberately has no identity, so an old, empty or foreign one is accepted. It implies withoutFencing.
        bool withoutTableIdentity = false;
    };

    ExtentProtocol(const ExtentProtocol &) = delete;
    ExtentProtocol &operator=(const ExtentProtocol &) = delete;

    // What the tables held at the start; before the first poll, else std::logic_error.

    void preload(const Segment &segment, std::int64_t count = 1);
    /// A copy that still runs keeps its space and its slots.
    void preloadReposition(std::int64_t number, const Segment &destination);
    void preloadCommands(CommandKind::Value kind, std::uint32_t chunk, std::uint16_t commands);

    // Protection against a wrong table and a replaced manager; see docs/coding/cpp-extent-manager.md.

    /// Has the server check that this is the extent manager's newest table. An outdated, foreign or wrongly empty one ends in
    /// onStopped, and changes nothing. Call it once before the first poll, with the identity that the table has stored, or {}.
    ///
    /// poll() calls `save` after the table was accepted, and up to five times a second while it changes. It must make the identity
    /// and all earlier changes durable, in the same store as the extents. If it returns false, it is called again later.
    void proveTable(const TableIdentity &stored, std::function<bool(const TableIdentity &)> save);

    /// Announces a change that the table has stored, and returns its number for isRecorded(). The client notices accepted, moved
    /// and removed segments by itself. Needs proveTable().
    std::int64_t tableChanged();

    /// Whether the server, if it checks tables at all, would refuse a copy of the table that lacks this change. Wait for this
    /// before you delete or overwrite a segment because of the change. Change 0 is the start of this process. Needs proveTable().
    [[nodiscard]] bool isRecorded(std::int64_t change) const;

    /// Whether the server recognised the table as the newest. False before onReady, if the server had no record, and if an
    /// operator accepted the table.
    [[nodiscard]] bool isTableProven() const;

    /// Has each reachable disk compared with the table: at the start, when its daemon has restarted or come back, and periodically.
    /// Unexplained segments block their chunk's removal and its node's stop checks. Their count replaces the `unknown` of
    /// diskFindings(). Call it once before the first poll.
    ///
    /// With proveTable() and an empty table, the chunks are listed and the disks checked before onReady.
    void checkDisks(DiskChecks checks);

    /// Ends a check. An impossible epoch (2^62 or more) makes it fail. Throws std::logic_error if the chunk has no running check.
    void diskChecked(std::uint32_t chunk, const DiskCheckResult &result);

    /// Ends a check that could not list the whole disk. Never report a disk that is unreachable or not mounted as empty.
    void diskCheckFailed(std::uint32_t chunk);

    /// Whether the disk's last check succeeded, and its daemon has stayed up since. Use it as the `isVerified` of reportSpread().
    [[nodiscard]] bool isDiskChecked(std::uint32_t chunk) const;

    /// Whether the table is accepted, and the first checks have ended or taken DiskChecks::startupWait. Start your I/O then.
    [[nodiscard]] bool hasCheckedDisks() const;

    /// Returns a new token for a request to a storage daemon. There is none until the start is recorded, while a disk is known to
    /// have a higher epoch, and after the client has stopped. Needs proveTable().
    [[nodiscard]] std::optional<FencingToken> fencingToken();

    // Space

    /// Asks for extents of any number of kinds in one round trip.
    [[nodiscard]] Offer reserve(const std::vector<Allocation> &items);

    /// Call it in onReserved: returns the log position of the request, which `stowage explain --position` takes. It is not a
    /// field of Grant, because that would break structured bindings.
    [[nodiscard]] std::int64_t grantPosition() const;

    /// Gives back what the tables took and nothing was written to: segments of one Grant, as they were reserved.
    [[nodiscard]] Offer giveBack(const std::vector<Segment> &segments);

    /// Of a deferred reply: the tables took a segment; they will not take some of one Grant; all is decided. False: no such
    /// reply is deferred.
    bool commit(std::int64_t request, const Segment &segment);
    bool abandon(std::int64_t request, const std::vector<Segment> &segments);
    bool settle(std::int64_t request);

    void remove(const Segment &segment, std::int64_t count = 1);

    /// Returns the segment as it is now.
    Segment makeThin(const Segment &segment, std::int64_t count = 1);

    /// Asks for a report as soon as may be.
    void report();

    // Repositions

    /// Queues a segment, and returns its ticket. The most urgent are asked for first; those without a slot wait for one. Of an
    /// extent that has lost several, queue one after the other.
    std::uint64_t queueReposition(Reposition reposition);

    /// Counts it as missing without asking for it, as in the pause after a failed copy. To go on, remove and queue it.
    std::uint64_t postponeReposition(Reposition reposition);

    /// False where it is being asked for, runs, or has ended.
    bool removeReposition(std::uint64_t ticket);

    /// Null once it has ended; valid until the next call that is not const.
    [[nodiscard]] const Reposition *findReposition(std::uint64_t ticket) const;

    /// Frees its slots. Where it succeeded, the destination is a segment now; remove() the one that it replaces.
    void endReposition(std::int64_t number, bool succeeded);

    /// Takes back the move that was picked for an extent that is deleted or needs a repair. It may still be granted.
    void withdrawMove(std::uint64_t extent);

    /// Suspends or resumes balance. Repairs of spread and locality continue. By default it is on if movable or onMoves is set.
    void takeMoves(bool takes);

    // Topology and spread

    /// The listing of all chunks, to subscribe to.
    ChunkListing &chunkListing();

    /// Reports what the extents survive, and answers `stowage node may-stop`, from feature level 4 on. If `movable` is set, spread
    /// and locality are repaired too. `isVerified` returns whether a chunk's disk is known to have all that the table counts on; a
    /// restart of the chunk puts that in doubt. Throws std::logic_error if this client or the index already reports.
    ///
    /// A held yes stays true only if no counted segment is exchanged for one on a chunk that isInMaintenance(). So end a copy to
    /// such a chunk as failed if it would replace a segment that is current and reachable. Abandon a deferred allocation on such a
    /// chunk, unless its extent is in the index already.
    void reportSpread(ExtentIndex &extents, std::function<bool(std::uint32_t chunk)> isVerified);

    /// Whether a chunk's node is in maintenance, and may be about to stop. Always false without reportSpread().
    [[nodiscard]] bool isInMaintenance(std::uint32_t chunk) const;

    /// Sets what sinks and pins wait for in a pool, for `stowage status` and `health`: the nominal bytes that are due to sink, and
    /// the extents for which space was refused. Sent with the spread reports.
    void tieringBacklog(std::uint32_t pool, std::uint64_t sinkBytes, std::uint32_t sinksRefused, std::uint32_t pinsRefused);

    // Sinks, for each lease owner, and elevates, for the cluster: they need a slot, and no space.

    /// Tells how many wait, whenever that changes.
    void wantSlots(CommandKind::Value kind, std::uint32_t chunk, std::size_t commands);
    [[nodiscard]] bool tryAcquireSlot(CommandKind::Value kind, std::uint32_t chunk);
    void releaseSlot(CommandKind::Value kind, std::uint32_t chunk);

    // Questions. Nobody follows them: whoever gets no answer asks again.

    Offer queryChunks(std::uint32_t after = 0);
    Offer findLeaseOwners(const std::vector<std::uint32_t> &chunks);

    // Told with the heartbeats.

    /// Whether extents miss segments that are not in the queue.
    void needsRecover(bool isNeeded);
    void diskFindings(const DiskFindings &findings);
    void topologyVersion(std::int64_t held);

    [[nodiscard]] bool isReady() const;
    [[nodiscard]] bool isStopped() const;

    /// Whether a report is asked for or under way, or deltas are.
    [[nodiscard]] bool isReporting() const;

    [[nodiscard]] std::size_t requestsInFlight() const;

    /// Segments in the queue that do not run yet, without those that are postponed.
    [[nodiscard]] std::size_t repositionsWaiting() const;

    /// What the ledger holds now.
    [[nodiscard]] Holding held(std::uint32_t chunk, SpaceClass spaceClass) const;

    /// Of the cluster; 0 before onReady.
    [[nodiscard]] std::int64_t extentBytes() const;
    [[nodiscard]] std::int64_t thinBlockBytes() const;

protected:
    /// Throws std::invalid_argument where the context cannot be right.
    explicit ExtentProtocol(Context context);
    ~ExtentProtocol();

    // For the transport.

    Identity &identity();
    void onConnected(FrameSink &sink);
    /// What is in flight ends with an unknown outcome.
    void onDisconnected();
    /// Throws BadFrame, before anything is changed, where no server can have meant it.
    void onFrame(const Frame &frame, Time now);
    /// Timeouts, heartbeats, deltas, repositions, reports. Calls until the next step count as made at this time.
    int step(Time now);
    /// Nothing is sent any more. A refusal is told to onStopped.
    void stop(const std::optional<Refusal> &refusal);

private:
    struct Core;
    std::unique_ptr<Core> core_;
};

}  // namespace stowage
