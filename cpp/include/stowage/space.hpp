#pragma once

// What an extent manager asks for, and what it is told.

#include <stowage/chunk_client.hpp>
#include <stowage_codecs/CommandKind.h>
#include <stowage_codecs/DrainMode.h>
#include <stowage_codecs/MigrateStrategy.h>
#include <stowage_codecs/MoveGoal.h>
#include <stowage_codecs/Priority.h>
#include <stowage_codecs/Provision.h>
#include <stowage_codecs/Purpose.h>
#include <stowage_codecs/SurvivalRule.h>
#include <stowage_codecs/Tier.h>

namespace stowage {

using codecs::CommandKind;
using codecs::DrainMode;
using codecs::MigrateStrategy;
using codecs::MoveGoal;
using codecs::Priority;
using codecs::Provision;
using codecs::Purpose;
using codecs::SurvivalRule;
using codecs::Tier;

struct SpaceClass {
    Tier::Value tier = Tier::CAPACITY;
    Provision::Value provision = Provision::THICK;
    Priority::Value priority = Priority::NORMAL;

    /// 0 to 7: as good as the three, for a table.
    [[nodiscard]] unsigned number() const { return static_cast<unsigned>(tier << 2 | provision << 1 | priority); }

    static SpaceClass of(unsigned number) {
        return {Tier::Value(number >> 2 & 1), Provision::Value(number >> 1 & 1), Priority::Value(number & 1)};
    }
};

/// A replica or a shard on a chunk. Stowage knows no extents: segments that are equal in this are the same to it.
struct Segment {
    std::uint32_t chunk = 0;
    SpaceClass spaceClass;
    std::int64_t bytes = 0;  ///< Nominal size.
    /// Space version of the request that reserved it. Once onReported has told a higher one, 0 will do; after a restart
    /// it is 0. So it needs no place on a disk.
    std::int64_t version = 0;
};

/// What an extent manager has of one space class on one chunk.
struct Holding {
    std::int64_t segments = 0;
    std::int64_t bytes = 0;
    std::int64_t rxSegments = 0;  ///< Destinations of repositions that run.
    std::int64_t rxBytes = 0;
};

struct Resiliency {
    std::uint8_t replicas = 3;  ///< 0: erasure coded.
    std::uint8_t dataShards = 0;
    std::uint8_t parityShards = 0;
};

/// New extents of one kind.
struct Allocation {
    std::uint32_t extents = 1;
    SpaceClass spaceClass;
    Resiliency resiliency;
    Purpose::Value purpose = Purpose::NEW;
    std::int64_t segmentBytes = 0;  ///< 0: by the cluster's extent size and the resiliency.
    std::uint32_t pool = 0;         ///< 0: the default one.
    std::uint32_t prefer = 0;       ///< A chunk for the first segment, if its load and the spread allow.
    std::uint32_t preferZone = 0;   ///< A zone for the majority of the segments.
    bool partial = false;           ///< Grant what fits instead of refusing all.
    bool strictSpread = false;      ///< Refuse rather than put two segments into one zone, rack or brick while one has none.
    std::vector<std::uint32_t> exclude;
    std::vector<std::uint32_t> existing;  ///< Chunks that hold segments of the extent already.
    std::uint32_t localNode = 0;          ///< Where the volume is attached: one replica goes there if it can.

    /// With SINK or ELEVATE: a missing segment has no destination in the extent's own tier. The survival rule then refuses nothing.
    bool forRebuild = false;
};

/// What came of an Allocation.
struct Grant {
    ResultCode::Value result;                   ///< OK, PARTIAL, or why there is nothing.
    Reason::Value reason;                       ///< Why not all was granted.
    std::vector<std::vector<Segment>> extents;  ///< The segments of each.

    SurvivalRule::Value survivalRule = SurvivalRule::NONE;  ///< The pool's rule, with SURVIVAL_DOMAIN_FULL or SURVIVAL_IMPOSSIBLE.
    std::uint32_t fullDomainNode = 0;                       ///< A node in a domain that is full, with SURVIVAL_DOMAIN_FULL.

    /// Whether what is missing will come by itself: report, and ask again in a moment.
    [[nodiscard]] bool waitingHelps() const {
        return result == ResultCode::BUSY || reason == Reason::LIMIT_REACHED || reason == Reason::CHUNKS_SILENT ||
               reason == Reason::SPACE_UNSETTLED;
    }
};

/// What the application makes of the grants of a reply.
enum class Decision {
    Accept,   ///< Its tables hold all segments now.
    Abandon,  ///< They will hold none: all are given back.
    Defer,    ///< It will commit() or abandon() them, and then settle(). Reports wait for that.
};

/// A segment to be rebuilt or moved.
struct Reposition {
    /// In the order in which they are asked for.
    enum class Kind {
        Recover,  ///< It is missing.
        Move,     ///< It is to stand elsewhere.
        Balance,  ///< The same, because onMoves asked: only to a chunk that should gain.
    };

    Kind kind = Kind::Recover;
    std::uint64_t extent = 0;  ///< The application's own, to know it by.
    SpaceClass spaceClass;
    Resiliency resiliency;
    std::int64_t segmentBytes = 0;
    /// Where it stands, or stood. To renew a stale segment in its place, leave this 0 and prefer that chunk.
    std::uint32_t replace = 0;
    std::uint32_t prefer = 0;
    std::uint32_t preferZone = 0;
    std::uint8_t redundancyLeft = 0;  ///< How many more segments the extent may lose: the fewer, the earlier it goes.
    std::uint8_t volumePriority = 0;  ///< Among equals in that, the higher goes first.
    /// Chunks with the other segments, silent ones too. Where too few are left, the LOST ones as well: one may come back.
    std::vector<std::uint32_t> sources;
    std::vector<std::uint32_t> exclude;

    // Set by the queue.
    std::uint64_t ticket = 0;
    ResultCode::Value refusal = ResultCode::OK;  ///< Why it does not run yet.
    Reason::Value reason = Reason::NONE;

    // Set by the application, and read from feature level 4 on.
    /// Where the volume is attached. A replica there stays unless its chunk is nearly full, and a rebuild or a drain goes there if
    /// it has none. Ignored for erasure codes.
    std::uint32_t localNode = 0;
    /// What a Kind::Move has to achieve; the move picker sets it. Such moves go after the other moves and before balance. They
    /// leave the queue if they are refused for anything but a slot.
    MoveGoal::Value goal = MoveGoal::NONE;
    /// The copies of this rebuild have failed again and again, so balance should not wait for it.
    bool failsRepeatedly = false;

    [[nodiscard]] bool isForBalance() const { return kind == Kind::Balance; }
    [[nodiscard]] bool isForSpread() const { return goal == MoveGoal::SPREAD; }
    [[nodiscard]] bool isForLocality() const { return goal == MoveGoal::LOCALITY; }

    /// Whether it was last refused because no chunk has space for it, or is far enough from the other segments.
    [[nodiscard]] bool lacksDestination() const { return refusal == ResultCode::NO_SPACE || refusal == ResultCode::NO_DOMAIN; }
};

/// A reposition that may run: it has its space, and a slot at either end.
struct Copy {
    std::int64_t number = 0;  ///< Keep it with the tables, for endReposition() and preloadReposition().
    Segment destination;
    std::vector<std::uint32_t> readFrom;  ///< One chunk for a replica, k for an erasure code.
};

struct ChunkStatus {
    std::uint32_t chunk;
    Health::Value health;
    AdminState::Value adminState;
    Isolation::Value isolation;
};

struct ChunkInfo {
    ChunkStatus status;
    std::string ip;
    std::uint16_t port;
    std::uint32_t node;
    std::uint32_t pool;

    // Ids of its failure domains.
    std::uint32_t zone = 0;
    std::uint32_t rack = 0;
    std::uint32_t brick = 0;    ///< 0: none.
    std::uint8_t stopping = 0;  ///< Bit n: its node is in the set of stop check n.

    std::int64_t incarnation = 0;  ///< Changes when its daemon restarts.
    std::uint64_t capabilities = 0;
    std::int64_t capacityBytes = 0;
    std::int64_t capacityAllocated = 0;
    std::int64_t performanceBytes = 0;
    std::int64_t performanceAllocated = 0;

    SurvivalRule::Value survivalRule = SurvivalRule::NONE;  ///< SURVIVE_LOSS_OF in its pool.
};

/// How urgent it is to migrate, to sink and to elevate.
struct Modes {
    MigrateStrategy::Value migrate;
    DrainMode::Value drain;
    bool elevate;
};

/// Where the disks differ from the tables, for `stowage health`.
struct DiskFindings {
    struct Finding {
        std::uint32_t segments = 0;
        std::uint32_t chunk = 0;  ///< One that has some.
    };

    Finding stale;
    Finding gone;
    Finding unknown;
    Finding failing;  ///< Their copies fail.
};

/// What a call that sends has done. False: nothing was sent, and nothing changed.
struct Offer {
    enum class Result {
        Sent,
        NotReady,         ///< No session yet, or none now: try again after onReady.
        BackPressured,    ///< The way out is full: try again after a poll.
        TooManyInFlight,  ///< Try again after a poll.
        TooLong,          ///< The server takes no command of this length: ask for less at once.
        VersionEnded,     ///< A report holds these segments already: remove them instead.
        Stopped,          ///< Refused for good, or closed.
    };

    Result result;
    std::int64_t request = 0;  ///< By which the callbacks name it.

    explicit operator bool() const { return result == Result::Sent; }
};

}  // namespace stowage
