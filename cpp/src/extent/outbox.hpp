#pragma once

#include "../frame.hpp"
#include "frame_sink.hpp"
#include "ledger.hpp"
#include "spread/spread_report.hpp"
#include "table/findings_report.hpp"
#include "table/table_claim.hpp"

#include <stowage_codecs/Safeguard.h>

namespace stowage {

/// What has happened to segments of the report in force.
struct Delta {
    enum class Kind { Removed, MadeThin, RxDone, RxGone };

    Kind kind;
    RowKey key;
    std::int64_t segments;
    std::int64_t bytes;
};

/// The repositions from one number to another have ended, as far as their space versions are below one; 0: whatever they are.
struct Ended {
    std::int64_t first;
    std::int64_t last;
    std::int64_t below;
};

/// Segments of the queue that are missing.
struct Missing {
    std::int64_t byRedundancyLeft[3] = {};  ///< The last: two or more.
    std::int64_t waitingForSlot = 0;
    std::int64_t waitingForSpace = 0;
    std::int64_t postponed = 0;
    std::int64_t slotsNeeded = 0;
    std::int64_t unrecoverable = 0;
};

/// Sinks of a lease owner, or elevates.
struct Quota {
    CommandKind::Value kind;
    std::uint32_t chunk;
    std::int64_t grant = 0;  ///< Numbers the server's allowances.
    int allowed = 0;
    int running = 0;
    int waiting = 0;
};

struct Beat {
    std::int64_t topologyVersion = 0;
    bool needsRecover = false;
    bool takesMoves = false;
    bool reportsSpread = false;
    Missing missing;
    DiskFindings findings;
    std::vector<Quota> quotas;
    std::uint32_t copyLimit = 0;  ///< 0: only the server limits the copies.
};

/// What an extent manager states about its protections when it connects.
struct Safeguards {
    codecs::Safeguard::Value tableIdentity;
    codecs::Safeguard::Value fencing;
};

/// Encodes an extent manager's commands, each under the next correlation id, and offers them to the session.
class Outbox {
public:
    /// Most entries that a server takes in a group.
    static constexpr std::size_t kMaxEntries = 16'384;

    Identity identity;
    FrameSink *sink = nullptr;  ///< Null without a session.

    /// How many rows, deltas or quotas a frame can carry; 2 at least.
    [[nodiscard]] std::size_t maxEntries() const;

    /// The same of chunk ids.
    [[nodiscard]] std::size_t maxChunks() const { return roomFor(sizeof(std::uint32_t)); }

    Offer connect(std::uint64_t capabilities, const TableClaim &table, const Safeguards &safeguards, bool reconnects,
                  std::int64_t acceptedVersion);
    Offer checkTable(codecs::TableCheck::Value mode, const TableClaim &table);
    Offer reportFindings(const FindingsReport &report, std::uint32_t fromChunk, std::uint32_t toChunk);
    Offer queryReservations();
    Offer heartbeat(const Beat &beat);
    Offer reserve(std::int64_t version, const std::vector<Allocation> &items);
    Offer reposition(std::int64_t version, const std::vector<const Reposition *> &items);
    Offer giveBack(const Segment *segments, std::size_t count);
    Offer releaseCopies(const std::vector<Segment> &destinations);
    Offer beginReport(std::int64_t version);
    Offer reportRows(std::int64_t version, const Row *rows, std::size_t count,
                     const std::function<std::int64_t(std::uint32_t, SpaceClass)> &localBytes);
    Offer endReport(std::int64_t version, std::uint64_t checksum, std::size_t rowCount, std::uint64_t widths);
    Offer delta(std::int64_t version, const std::vector<Delta> &deltas);
    Offer endRepositions(const std::vector<Ended> &ended);
    Offer reportSpread(const SpreadReport &report);
    /// A `pageSize` of 0 leaves the choice to the server.
    Offer queryChunks(std::uint32_t after, std::uint32_t pageSize);
    Offer queryPools(std::uint32_t after);
    Offer findLeaseOwners(const std::vector<std::uint32_t> &chunks);

private:
    [[nodiscard]] std::size_t roomFor(std::size_t entryLength) const;

    template <typename Message, typename Fill>
    Offer send(std::size_t entries, Fill fill);

    std::vector<char> buffer_;
};

}  // namespace stowage
