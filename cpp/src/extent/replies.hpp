#pragma once

#include "../frame.hpp"

#include <stowage/space.hpp>

#include <variant>

/// What a server sends to an extent manager, as plain values.
namespace stowage::reply {

/// The answer to a command. Alone: to one that has nothing to tell, or was refused as a whole.
struct Verdict {
    std::int64_t request = 0;
    ResultCode::Value result = ResultCode::NULL_VALUE;  ///< That: no answer came.
    Reason::Value reason = Reason::NONE;
    std::int64_t expected = 0;
    std::int64_t found = 0;

    [[nodiscard]] Refusal refusal(std::uint32_t em) const;
};

struct Topology {
    std::int64_t version;
    std::int64_t nodeMapVersion;
};

/// What the answers to a connect and to a heartbeat have in common. Low levels of the rules tell no slots.
struct Standing {
    Topology topology;
    bool isReportWanted;
    std::size_t repositions;                   ///< That hold slots; 0 also where none are counted.
    std::chrono::milliseconds sessionTimeout;  ///< 0: slots are never taken back.
    std::int64_t expiredReposition;
    std::uint64_t chunkCapabilities;
    bool checksTables;  ///< From feature level 6 on.
};

struct Connected {
    Verdict verdict;
    Standing standing;
    std::int64_t lastVersion;
    std::int64_t extentBytes;
    std::int64_t thinBlockBytes;
    std::uint64_t capabilities;

    // The table that was recorded before this connection; 0 if none was.
    std::int64_t tableId;
    std::int64_t tableVersion;
};

struct Reservations {
    std::int64_t request;
    std::int64_t highestVersion;
};

/// Slots that are free at a chunk, or the quota of sinks or elevates.
struct Allowance {
    CommandKind::Value kind;
    std::uint32_t chunk;
    std::int64_t grant;
    int allowed;
};

struct Loads {
    Modes modes;
    std::uint32_t performanceLoadPpm;
    std::int64_t modesVersion;                       ///< 0 below feature level 4.
    std::optional<std::uint32_t> capacityLoadPpm{};  ///< Only in events.
};

struct Move {
    std::uint32_t chunk;
    Tier::Value tier;
    std::int64_t bytes;
};

struct Heartbeat {
    Verdict verdict;
    Standing standing;
    Loads loads;
    std::int64_t plan;
    std::int64_t safetyVersion;
    std::vector<Allowance> quotas;
    std::vector<Move> moves;
};

/// Replies repeat neither class nor version: their segments lack both.
struct Allocated {
    Verdict verdict;
    std::int64_t position;
    std::vector<Grant> grants;
};

struct Repositioned {
    struct Item {
        ResultCode::Value result;
        Reason::Value reason;
        Copy copy;  ///< With all sources that were ranked; number 0: it was given none.
    };

    Verdict verdict;
    std::vector<Item> items;
};

struct Chunks {
    std::int64_t request;
    ResultCode::Value result;
    std::uint32_t next;
    std::int64_t safetyVersion;  ///< 0 below feature level 4.
    std::int64_t topologyVersion;
    std::vector<ChunkInfo> rows;
};

struct Pools {
    std::int64_t request;
    ResultCode::Value result;
    std::uint32_t next;
    std::vector<std::pair<std::uint32_t, Modes>> rows;
};

struct SafetyChanged {
    std::int64_t version;
};

struct LeaseOwners {
    std::int64_t request;
    std::vector<std::uint32_t> ranked;
};

struct LeaseHint {
    std::uint32_t chunk;
    bool mayOwn;
};

struct ReportWanted {
    std::uint32_t em;
};

struct Capabilities {
    std::uint64_t enabled;
};

struct ChunkCapabilities {
    std::uint64_t enabled;
};

/// The first: a message that is not known here.
using Any = std::variant<std::monostate, Verdict, Connected, Reservations, Heartbeat, Allocated, Repositioned, Chunks, LeaseOwners,
                         LeaseHint, ReportWanted, Capabilities, Topology, Loads, Allowance, ChunkStatus, Pools, SafetyChanged,
                         ChunkCapabilities>;

/// The frame must be whole. Throws BadFrame for a figure that no server can have meant.
Any decode(const Frame &frame);

}  // namespace stowage::reply
