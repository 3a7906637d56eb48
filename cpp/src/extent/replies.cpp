#include "replies.hpp"

#include "../ip_address.hpp"
#include "frame_sink.hpp"

#include <stowage_codecs/CapabilityEnabled.h>
#include <stowage_codecs/ChunkCapabilitiesEnabled.h>
#include <stowage_codecs/ChunkStateChanged.h>
#include <stowage_codecs/ChunksReply.h>
#include <stowage_codecs/CommandReply.h>
#include <stowage_codecs/ConnectEmReply.h>
#include <stowage_codecs/EmHeartbeatReply.h>
#include <stowage_codecs/LeaseOwnerHint.h>
#include <stowage_codecs/LeaseOwnerReply.h>
#include <stowage_codecs/ModeChanged.h>
#include <stowage_codecs/PoolsReply.h>
#include <stowage_codecs/ReportSpaceReply.h>
#include <stowage_codecs/ReportWanted.h>
#include <stowage_codecs/ReservationsReply.h>
#include <stowage_codecs/ReserveForAllocationReply.h>
#include <stowage_codecs/ReserveForRepositionReply.h>
#include <stowage_codecs/SafetyChanged.h>
#include <stowage_codecs/SlotsFreed.h>
#include <stowage_codecs/TopologyChanged.h>

#include <algorithm>

namespace stowage::reply {
namespace {

constexpr auto kTrue = codecs::BooleanType::TRUE;

/// The server's limit for the size of a segment.
constexpr std::uint64_t kMaxSegmentBytes = std::uint64_t{1} << 48;

std::int64_t bytesOf(std::uint64_t field) { return static_cast<std::int64_t>(field); }

/// For a size that the client sums up.
std::int64_t checkedSize(std::uint64_t field) {
    if (field > kMaxSegmentBytes) {
        throw std::runtime_error("a size of " + std::to_string(field) + " bytes");
    }
    return bytesOf(field);
}

/// For a version from which the client continues to count.
std::int64_t checkedVersion(std::int64_t field) {
    if (field > kMaxCounter) {
        throw std::runtime_error("a version of " + std::to_string(field));
    }
    return field;
}

/// An unknown rule counts as none.
SurvivalRule::Value ruleOf(SurvivalRule::Value field) { return field <= SurvivalRule::ZONE ? field : SurvivalRule::NONE; }

template <typename Message>
Verdict verdictOf(Message &message) {
    const auto &header = message.header();
    const std::int64_t expected = header.result() == ResultCode::STALE_VERSION ? checkedVersion(message.expected()) : message.expected();
    return {header.correlationId(), header.result(), header.reason(), expected, message.found()};
}

template <typename Message>
Standing standingOf(Message &message) {
    return {{message.topologyVersion(), message.nodeMapVersion()},
            message.reportWanted() == kTrue,
            message.repositions(),
            std::chrono::milliseconds(message.sessionTimeoutMs()),
            message.expiredReposition(),
            message.enabledChunkCapabilities(),
            message.checksTables() == kTrue};
}

template <typename Entry>
Modes modesOf(const Entry &entry) {
    return {entry.migrate(), entry.drain(), entry.elevate() == kTrue};
}

template <typename Message>
Loads loadsOf(const Message &message) {
    return {modesOf(message), message.performanceLoadPpm(), message.modesVersion()};
}

template <typename Entry>
Allowance allowanceOf(const Entry &entry) {
    return {entry.kind(), entry.chunk(), entry.grant(), entry.allowed()};
}

template <typename Entry>
ChunkStatus statusOf(const Entry &entry) {
    return {entry.chunk(), entry.health(), entry.adminState(), entry.isolation()};
}

template <typename Group>
std::vector<std::uint32_t> chunksOf(Group &group) {
    std::vector<std::uint32_t> chunks;
    group.forEach([&](auto &entry) { chunks.push_back(entry.chunk()); });
    return chunks;
}

Segment granted(std::uint32_t chunk, std::uint64_t bytes) {
    if (chunk == 0 || bytesOf(bytes) <= 0) {
        throw std::runtime_error("a segment without a chunk or a size");
    }
    return {chunk, {}, checkedSize(bytes), 0};
}

ChunkInfo infoOf(codecs::ChunksReply::Rows &row) {
    ChunkInfo info{statusOf(row), formatIp({row.ip().high(), row.ip().low()}), row.port(), row.node(), row.pool()};
    info.zone = row.zone();
    info.rack = row.rack();
    info.brick = row.brick();
    info.stopping = row.stopping();
    info.incarnation = row.incarnation();
    info.capabilities = row.capabilities();
    info.capacityBytes = bytesOf(row.capacityBytes());
    info.capacityAllocated = bytesOf(row.capacityAllocated());
    info.performanceBytes = bytesOf(row.performanceBytes());
    info.performanceAllocated = bytesOf(row.performanceAllocated());
    info.survivalRule = ruleOf(row.survivalRule());
    return info;
}

Any read(codecs::CommandReply &message) { return verdictOf(message); }
Any read(codecs::ReportSpaceReply &message) { return verdictOf(message); }
Any read(codecs::LeaseOwnerReply &message) { return LeaseOwners{message.header().correlationId(), chunksOf(message.ranked())}; }
Any read(codecs::LeaseOwnerHint &message) { return LeaseHint{message.chunk(), message.preferred() == message.chunk()}; }
Any read(codecs::ReportWanted &message) { return ReportWanted{message.em()}; }
Any read(codecs::CapabilityEnabled &message) { return Capabilities{message.capabilities()}; }
Any read(codecs::ChunkCapabilitiesEnabled &message) { return ChunkCapabilities{message.capabilities()}; }
Any read(codecs::TopologyChanged &message) { return Topology{message.topologyVersion(), message.nodeMapVersion()}; }
Any read(codecs::SafetyChanged &message) { return SafetyChanged{message.safetyVersion()}; }
Any read(codecs::SlotsFreed &message) { return allowanceOf(message); }
Any read(codecs::ChunkStateChanged &message) { return statusOf(message); }

Any read(codecs::ModeChanged &message) {
    Loads loads = loadsOf(message);
    loads.capacityLoadPpm = message.capacityLoadPpm();
    return loads;
}

Any read(codecs::ConnectEmReply &message) {
    const bool checksTables = message.checksTables() == kTrue;
    return Connected{verdictOf(message), standingOf(message), checkedVersion(message.lastVersion()),
                     checkedSize(message.extentBytes()), checkedSize(message.thinBlockBytes()), message.enabledCapabilities(),
                     checksTables ? message.tableId() : 0, checksTables ? checkedVersion(message.tableVersion()) : 0};
}

Any read(codecs::ReservationsReply &message) {
    Reservations all{message.header().correlationId(), 0};
    message.rows().forEach([&](auto &row) { all.highestVersion = std::max(all.highestVersion, checkedVersion(row.version())); });
    return all;
}

Any read(codecs::EmHeartbeatReply &message) {
    Heartbeat beat{verdictOf(message), standingOf(message), loadsOf(message), message.plan(), message.safetyVersion(), {}, {}};
    message.quotas().forEach([&](auto &quota) { beat.quotas.push_back(allowanceOf(quota)); });
    message.moves().forEach([&](auto &move) { beat.moves.push_back({move.source(), move.tier(), bytesOf(move.bytes())}); });
    return beat;
}

Any read(codecs::ReserveForAllocationReply &message) {
    Allocated all{verdictOf(message), message.header().position(), {}};
    message.items().forEach([&](auto &item) {
        Grant &grant = all.grants.emplace_back(Grant{item.result(), item.reason(), {}, ruleOf(item.survivalRule())});
        grant.fullDomainNode = item.fullDomainNode() == item.fullDomainNodeNullValue() ? 0 : item.fullDomainNode();
        auto &extents = grant.extents;
        item.chunks().forEach([&](auto &entry) {
            if (extents.empty() || extents.back().size() >= item.segmentsPerExtent()) {
                extents.emplace_back().reserve(item.segmentsPerExtent());
            }
            extents.back().push_back(granted(entry.chunk(), item.segmentBytes()));
        });
    });
    return all;
}

Any read(codecs::ReserveForRepositionReply &message) {
    Repositioned all{verdictOf(message), {}};
    message.items().forEach([&](auto &item) {
        const Copy copy{item.reposition(),
                        item.result() == ResultCode::OK ? granted(item.destination(), item.segmentBytes()) : Segment{},
                        chunksOf(item.ranked())};
        all.items.push_back({item.result(), item.reason(), copy});
    });
    return all;
}

Any read(codecs::ChunksReply &message) {
    Chunks page{message.header().correlationId(), message.header().result(), message.next(),
                message.safetyVersion(),          message.topologyVersion(), {}};
    message.rows().forEach([&](auto &row) { page.rows.push_back(infoOf(row)); });
    return page;
}

Any read(codecs::PoolsReply &message) {
    Pools page{message.header().correlationId(), message.header().result(), message.next(), {}};
    message.rows().forEach([&](auto &row) { page.rows.emplace_back(row.pool(), modesOf(row)); });
    return page;
}

template <typename Message, typename... Others>
Any readOneOf(const Frame &frame) {
    if (frame.templateId() == Message::sbeTemplateId()) {
        auto message = frame.as<Message>();
        return read(message);
    }
    if constexpr (sizeof...(Others) > 0) {
        return readOneOf<Others...>(frame);
    }
    return {};
}

}  // namespace

Any decode(const Frame &frame) {
    try {
        return readOneOf<codecs::ReserveForAllocationReply, codecs::CommandReply, codecs::ReserveForRepositionReply,
                         codecs::SlotsFreed, codecs::EmHeartbeatReply, codecs::ReportSpaceReply, codecs::ConnectEmReply,
                         codecs::ReservationsReply, codecs::ChunksReply, codecs::LeaseOwnerReply, codecs::LeaseOwnerHint,
                         codecs::ReportWanted, codecs::CapabilityEnabled, codecs::TopologyChanged, codecs::ModeChanged,
                         codecs::ChunkStateChanged, codecs::PoolsReply, codecs::SafetyChanged,
                         codecs::ChunkCapabilitiesEnabled>(frame);
    } catch (const std::runtime_error &damage) {
        throw BadFrame("message " + std::to_string(frame.templateId()) + " is damaged (" + damage.what() + ")");
    }
}

}  // namespace stowage::reply
