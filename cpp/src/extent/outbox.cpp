#include "outbox.hpp"

#include <stowage_codecs/CheckTable.h>
#include <stowage_codecs/ChunksQuery.h>
#include <stowage_codecs/ConnectEm.h>
#include <stowage_codecs/EmHeartbeat.h>
#include <stowage_codecs/EndRepositions.h>
#include <stowage_codecs/FreeForAllocation.h>
#include <stowage_codecs/FreeForReposition.h>
#include <stowage_codecs/LeaseOwnerQuery.h>
#include <stowage_codecs/PoolsQuery.h>
#include <stowage_codecs/RemoveExtents.h>
#include <stowage_codecs/ReportFindings.h>
#include <stowage_codecs/ReportSpaceBegin.h>
#include <stowage_codecs/ReportSpaceEnd.h>
#include <stowage_codecs/ReportSpaceRows.h>
#include <stowage_codecs/ReportSpread.h>
#include <stowage_codecs/ReservationsQuery.h>
#include <stowage_codecs/ReserveForAllocation.h>
#include <stowage_codecs/ReserveForReposition.h>
#include <stowage_codecs/SpaceDelta.h>
#include <stowage_codecs/UpdateProvision.h>

#include <algorithm>

namespace stowage {
namespace {

/// More than any message has beside its entries.
constexpr std::size_t kOverhead = 256;

/// More than any entry has, with the headers of the groups inside it.
constexpr std::size_t kEntryLength = 64;

/// The longest of the entries that are spread over several frames.
constexpr std::size_t kRowLength = codecs::ReportSpaceRows::Rows::sbeBlockLength();

/// A number in the type of whichever field takes it.
struct AsField {
    std::int64_t value;

    template <typename Field>
    operator Field() const {
        return static_cast<Field>(value);
    }
};

template <typename Number>
AsField field(Number value) {
    return {static_cast<std::int64_t>(value)};
}

codecs::BooleanType::Value flag(bool value) { return value ? codecs::BooleanType::TRUE : codecs::BooleanType::FALSE; }

template <typename Entry>
Entry &put(Entry &entry, SpaceClass spaceClass) {
    return entry.tier(spaceClass.tier).provision(spaceClass.provision).priority(spaceClass.priority);
}

template <typename Entry>
Entry &put(Entry &entry, Resiliency resiliency) {
    return entry.replicas(resiliency.dataShards > 0 ? 0 : resiliency.replicas)
        .ecData(resiliency.dataShards)
        .ecParity(resiliency.parityShards);
}

template <typename Group>
void put(Group &group, const std::vector<std::uint32_t> &chunks) {
    for (const std::uint32_t chunk : chunks) {
        group.next().chunk(chunk);
    }
}

template <typename Group>
void put(Group &group, const Row &row) {
    put(group.next(), row.key.spaceClass())
        .chunk(row.key.chunk())
        .segments(field(row.holding.segments))
        .bytes(field(row.holding.bytes))
        .rxSegments(field(row.holding.rxSegments))
        .rxBytes(field(row.holding.rxBytes));
}

template <typename Message>
Message &put(Message &message, const TableClaim &table) {
    const TableIdentity &identity = table.identity;
    return message.tableState(table.state).tableSender(identity.sender).tableId(identity.id).tableVersion(identity.version);
}

void put(codecs::Survival &survival, const int (&extents)[4]) {
    survival.none(field(extents[0])).one(field(extents[1])).two(field(extents[2])).more(field(extents[3]));
}

void put(codecs::ReportSpread::Rows &entry, const SpreadReport::Row &row) {
    entry.next().pool(row.pool).tier(row.tier).unreadable(field(row.unreadable)).degraded(field(row.degraded));
    put(entry.chunks(), row.survival[0]);
    put(entry.nodes(), row.survival[1]);
    put(entry.bricks(), row.survival[2]);
    put(entry.racks(), row.survival[3]);
    put(entry.zones(), row.survival[4]);
    entry.movesWaiting(field(row.spread.waiting)).movesRefused(field(row.spread.refused)).movesDone(field(row.movesDone));
    entry.rebuilds(field(row.rebuilds)).local(field(row.local)).remote(field(row.remote));
    entry.localityWaiting(field(row.locality.waiting)).localityRefused(field(row.locality.refused));
    entry.sinkBytes(row.tiering.sinkBytes).sinksRefused(row.tiering.sinksRefused).pinsRefused(row.tiering.pinsRefused);
    entry.survivalRule(row.rule).ruleUnmet(field(row.ruleUnmet));
}

std::vector<Row> rowsOf(const std::vector<Delta> &deltas) {
    std::vector<Row> rows;
    for (const auto &[kind, key, segments, bytes] : deltas) {
        const SpaceClass thin{key.spaceClass().tier, Provision::THIN, key.spaceClass().priority};
        switch (kind) {
            case Delta::Kind::Removed: rows.push_back({key, {-segments, -bytes, 0, 0}}); break;
            case Delta::Kind::MadeThin:
                rows.push_back({key, {-segments, -bytes, 0, 0}});
                rows.push_back({{key.chunk(), thin}, {segments, bytes, 0, 0}});
                break;
            case Delta::Kind::RxDone: rows.push_back({key, {segments, bytes, -segments, -bytes}}); break;
            case Delta::Kind::RxGone: rows.push_back({key, {0, 0, -segments, -bytes}}); break;
        }
    }
    return rows;
}

template <typename Message>
void putReleased(Message &message, const Segment *segments, std::size_t count) {
    put(message, segments->spaceClass).version(segments->version).segmentBytes(field(segments->bytes));
    auto &chunks = message.chunksCount(field(count));
    std::for_each_n(segments, count, [&](const Segment &segment) { chunks.next().chunk(segment.chunk); });
}

}  // namespace

/// Fields that are not filled are zero, which means "not given".
template <typename Message, typename Fill>
Offer Outbox::send(std::size_t entries, Fill fill) {
    if (sink == nullptr) {
        return {Offer::Result::NotReady};
    }
    buffer_.assign(kOverhead + entries * kEntryLength, 0);
    Message message;
    message.wrapAndApplyHeader(buffer_.data(), 0, buffer_.size());
    const std::int64_t request = identity.writeTo(message.header());
    fill(message);
    const std::size_t length = codecs::MessageHeader::encodedLength() + message.encodedLength();
    if (length > sink->maxFrameLength()) {
        return {Offer::Result::TooLong};
    }
    return sink->offer(buffer_.data(), length) ? Offer{Offer::Result::Sent, request} : Offer{Offer::Result::BackPressured};
}

std::size_t Outbox::maxEntries() const { return roomFor(kRowLength); }

std::size_t Outbox::roomFor(std::size_t entryLength) const {
    const std::size_t length = std::max(sink == nullptr ? 0 : sink->maxFrameLength(), kOverhead);
    return std::clamp<std::size_t>((length - kOverhead) / entryLength, 2, kMaxEntries);
}

Offer Outbox::connect(std::uint64_t capabilities, const TableClaim &table, const Safeguards &safeguards, bool reconnects,
                      std::int64_t acceptedVersion) {
    return send<codecs::ConnectEm>(0, [&](auto &message) {
        put(message, table).capabilities(capabilities).reconnects(flag(reconnects));
        message.tableIdentity(safeguards.tableIdentity).fencing(safeguards.fencing).acceptedVersion(acceptedVersion);
    });
}

Offer Outbox::checkTable(codecs::TableCheck::Value mode, const TableClaim &table) {
    return send<codecs::CheckTable>(table.unlisted.size(), [&](auto &message) {
        put(message, table).mode(mode).silentChunks(field(table.unlistedCount));
        put(message.silentCount(field(table.unlisted.size())), table.unlisted);
    });
}

Offer Outbox::reportFindings(const FindingsReport &report, std::uint32_t fromChunk, std::uint32_t toChunk) {
    const std::map<std::uint32_t, std::uint32_t> page(report.unexplained.lower_bound(fromChunk),
                                                      report.unexplained.upper_bound(toChunk));
    return send<codecs::ReportFindings>(page.size() + 1 + report.examples.size(), [&](auto &message) {
        message.listingDisks(flag(report.isListing)).unexplainedFrom(fromChunk).unexplainedTo(report.isListing ? 0 : toChunk);
        auto &rows = message.unexplainedCount(field(page.size()));
        for (const auto &[chunk, segments] : page) {
            rows.next().chunk(chunk).segments(segments);
        }
        auto &findings = message.findingsCount(report.unlisted.empty() ? 0 : 1);
        if (!report.unlisted.empty()) {
            findings.next().kind(codecs::TroubleKind::DISKS_UNLISTED);
            findings.affected(field(report.unlisted.size())).chunk(report.unlisted.front());
        }
        auto &examples = message.examplesCount(field(report.examples.size()));
        for (const std::uint64_t extent : report.examples) {
            examples.next().kind(codecs::TroubleKind::SEGMENTS_UNKNOWN).extent(field(extent));
        }
    });
}

Offer Outbox::queryReservations() {
    return send<codecs::ReservationsQuery>(0, [&](auto &message) { message.em(identity.sender); });
}

Offer Outbox::heartbeat(const Beat &beat) {
    return send<codecs::EmHeartbeat>(beat.quotas.size(), [&](auto &message) {
        const auto &[stale, gone, unknown, failing] = beat.findings;
        message.topologyVersion(beat.topologyVersion).needsRecover(flag(beat.needsRecover)).takesMoves(flag(beat.takesMoves));
        message.reportsSpread(flag(beat.reportsSpread));
        message.missingAtRisk(field(beat.missing.byRedundancyLeft[0]))
            .missingOneLeft(field(beat.missing.byRedundancyLeft[1]))
            .missingMoreLeft(field(beat.missing.byRedundancyLeft[2]))
            .waitingForSlot(field(beat.missing.waitingForSlot))
            .waitingForSpace(field(beat.missing.waitingForSpace))
            .slotsNeeded(field(beat.missing.slotsNeeded))
            .unrecoverable(field(beat.missing.unrecoverable));
        message.staleSegments(stale.segments).staleChunk(stale.chunk).goneSegments(gone.segments).goneChunk(gone.chunk);
        message.unknownSegments(unknown.segments).unknownChunk(unknown.chunk);
        message.failingSegments(failing.segments).failingChunk(failing.chunk);
        message.copyLimitKind(beat.copyLimit == 0 ? codecs::CopyLimitKind::UNLIMITED : codecs::CopyLimitKind::FIXED);
        message.copyLimit(beat.copyLimit).postponed(field(beat.missing.postponed));
        auto &quotas = message.quotasCount(field(beat.quotas.size()));
        for (const Quota &quota : beat.quotas) {
            quotas.next().kind(quota.kind).chunk(quota.chunk).grantSeen(quota.grant);
            quotas.allowed(field(quota.allowed)).executing(field(quota.running)).waiting(field(quota.waiting));
        }
        message.unusableCount(0);
    });
}

Offer Outbox::reserve(std::int64_t version, const std::vector<Allocation> &items) {
    std::size_t entries = items.size();
    for (const Allocation &item : items) {
        if (std::max({items.size(), item.exclude.size(), item.existing.size()}) > kMaxEntries) {
            return {Offer::Result::TooLong};
        }
        entries += item.exclude.size() + item.existing.size();
    }
    return send<codecs::ReserveForAllocation>(entries, [&](auto &message) {
        auto &entry = message.version(version).itemsCount(field(items.size()));
        for (const Allocation &item : items) {
            put(put(entry.next(), item.spaceClass), item.resiliency).extents(item.extents).purpose(item.purpose);
            entry.segmentBytes(field(item.segmentBytes)).pool(item.pool).prefer(item.prefer).preferZone(item.preferZone);
            entry.partial(flag(item.partial)).strictSpread(flag(item.strictSpread)).localNode(item.localNode);
            entry.forRebuild(flag(item.forRebuild));
            put(entry.excludeCount(field(item.exclude.size())), item.exclude);
            put(entry.existingCount(field(item.existing.size())), item.existing);
        }
    });
}

Offer Outbox::reposition(std::int64_t version, const std::vector<const Reposition *> &items) {
    std::size_t entries = items.size();
    for (const Reposition *item : items) {
        entries += item->sources.size() + item->exclude.size();
    }
    return send<codecs::ReserveForReposition>(entries, [&](auto &message) {
        const bool isMissing = items.front()->kind == Reposition::Kind::Recover;
        message.kind(isMissing ? codecs::RepositionKind::RECOVER : codecs::RepositionKind::MIGRATE).takesSlots(flag(true));
        auto &entry = message.version(version).itemsCount(field(items.size()));
        for (const Reposition *item : items) {
            put(put(entry.next(), item->spaceClass), item->resiliency).segmentBytes(field(item->segmentBytes));
            entry.replace(item->replace).prefer(item->prefer).preferZone(item->preferZone);
            entry.redundancyLeft(item->redundancyLeft).volumePriority(item->volumePriority);
            entry.forBalance(flag(item->isForBalance())).goal(item->goal).localNode(item->localNode);
            put(entry.sourcesCount(field(item->sources.size())), item->sources);
            put(entry.excludeCount(field(item->exclude.size())), item->exclude);
        }
    });
}

Offer Outbox::giveBack(const Segment *segments, std::size_t count) {
    if (count > kMaxEntries) {
        return {Offer::Result::TooLong};
    }
    return send<codecs::FreeForAllocation>(count, [&](auto &message) { putReleased(message, segments, count); });
}

Offer Outbox::releaseCopies(const std::vector<Segment> &destinations) {
    return send<codecs::FreeForReposition>(destinations.size(),
                                           [&](auto &message) { putReleased(message, destinations.data(), destinations.size()); });
}

Offer Outbox::beginReport(std::int64_t version) {
    return send<codecs::ReportSpaceBegin>(0, [&](auto &message) { message.version(version); });
}

Offer Outbox::reportRows(std::int64_t version, const Row *rows, std::size_t count,
                         const std::function<std::int64_t(std::uint32_t, SpaceClass)> &localBytes) {
    return send<codecs::ReportSpaceRows>(count, [&](auto &message) {
        auto &entries = message.version(version).rowsCount(field(count));
        std::for_each_n(rows, count, [&](const Row &row) {
            put(entries, row);
            entries.localBytes(field(localBytes ? localBytes(row.key.chunk(), row.key.spaceClass()) : 0));
        });
    });
}

Offer Outbox::endReport(std::int64_t version, std::uint64_t checksum, std::size_t rowCount, std::uint64_t widths) {
    return send<codecs::ReportSpaceEnd>(
        0, [&](auto &message) { message.version(version).checksum(checksum).rowCount(field(rowCount)).widths(widths); });
}

/// Segments that only went, or only became thin, have shorter messages of their own.
Offer Outbox::delta(std::int64_t version, const std::vector<Delta> &deltas) {
    const auto areAll = [&](Delta::Kind kind) {
        return std::all_of(deltas.begin(), deltas.end(), [&](const Delta &delta) { return delta.kind == kind; });
    };
    const auto putSegments = [&](auto &message) {
        auto &entry = message.version(version).rowsCount(field(deltas.size()));
        for (const Delta &delta : deltas) {
            entry.next().chunk(delta.key.chunk()).segments(field(delta.segments)).bytes(field(delta.bytes));
            entry.tier(delta.key.spaceClass().tier).priority(delta.key.spaceClass().priority);
            if constexpr (std::is_same_v<decltype(message), codecs::RemoveExtents &>) {
                entry.provision(delta.key.spaceClass().provision);
            }
        }
    };
    if (areAll(Delta::Kind::Removed)) {
        return send<codecs::RemoveExtents>(deltas.size(), putSegments);
    }
    if (areAll(Delta::Kind::MadeThin)) {
        return send<codecs::UpdateProvision>(deltas.size(), putSegments);
    }
    const std::vector<Row> rows = rowsOf(deltas);
    return send<codecs::SpaceDelta>(rows.size(), [&](auto &message) {
        auto &entries = message.version(version).rowsCount(field(rows.size()));
        for (const Row &row : rows) {
            put(entries, row);
        }
    });
}

Offer Outbox::endRepositions(const std::vector<Ended> &ended) {
    return send<codecs::EndRepositions>(ended.size(), [&](auto &message) {
        auto &entries = message.version(ended.front().below).endedCount(field(ended.size()));
        for (const Ended &range : ended) {
            entries.next().first(range.first).last(range.last);
        }
    });
}

Offer Outbox::reportSpread(const SpreadReport &report) {
    constexpr std::size_t kEntriesPerRow = codecs::ReportSpread::Rows::sbeBlockLength() / kEntryLength + 1;
    return send<codecs::ReportSpread>(report.rows.size() * kEntriesPerRow + report.answers.size(), [&](auto &message) {
        auto &rows = message.safetyVersion(report.safetyVersion).rowsCount(field(report.rows.size()));
        for (const SpreadReport::Row &row : report.rows) {
            put(rows, row);
        }
        auto &checks = message.checksCount(field(report.answers.size()));
        for (const SpreadReport::Answer &answer : report.answers) {
            checks.next().check(field(answer.check)).example(field(answer.example)).unreadable(field(answer.unreadable));
            checks.unverified(field(answer.unverified)).lastCopy(field(answer.lastCopy)).unwritable(field(answer.unwritable));
        }
    });
}

Offer Outbox::queryPools(std::uint32_t after) {
    return send<codecs::PoolsQuery>(0, [&](auto &message) { message.after(after); });
}

Offer Outbox::queryChunks(std::uint32_t after, std::uint32_t pageSize) {
    return send<codecs::ChunksQuery>(0, [&](auto &message) { message.after(after).pageSize(pageSize); });
}

Offer Outbox::findLeaseOwners(const std::vector<std::uint32_t> &chunks) {
    if (chunks.size() > kMaxEntries) {
        return {Offer::Result::TooLong};
    }
    return send<codecs::LeaseOwnerQuery>(chunks.size(),
                                         [&](auto &message) { put(message.segmentsCount(field(chunks.size())), chunks); });
}

}  // namespace stowage
