#include "repairs.hpp"

#include <algorithm>
#include <iostream>
#include <utility>

namespace volumes {

using stowage::Reposition;
using stowage::Segment;

Repairs::Repairs(stowage::ExtentProtocol &client, Table &table, DiskComparison &comparison, Replicas &replicas)
    : client_(client), table_(table), comparison_(comparison), replicas_(replicas) {
    for (const auto &[id, extent] : table_.extents) {
        index(id);
    }
    client_.reportSpread(index_, [this](std::uint32_t chunk) { return client_.isDiskChecked(chunk); });

    stowage::ChunkListing::Listener listener;
    listener.onChunk = [this](const stowage::ChunkInfo &chunk) {
        nodeOfChunk_[chunk.status.chunk] = chunk.node;
        onChunk(chunk.status);
    };
    listener.onStateChanged = [this](const stowage::ChunkStatus &chunk) { onChunk(chunk); };
    client_.chunkListing().subscribe(listener);
}

// A rebuild, step 1: the server announces that a chunk is lost.
void Repairs::onChunk(const stowage::ChunkStatus &chunk) {
    const Need need = chunk.health == stowage::Health::LOST               ? Need::Rebuild
                      : chunk.adminState == stowage::AdminState::REMOVING ? Need::Drain
                                                                          : Need::Nothing;
    if (std::exchange(needOfChunk_[chunk.chunk], need) != need) {
        for (const std::uint64_t id : table_.extentsOn(chunk.chunk)) {
            update(id);
        }
    }
}

// Step 2: queue one replica of each extent at a time, so that each placement takes the previous one into account.
void Repairs::update(std::uint64_t id) {
    index(id);
    if (!withdraw(id)) {
        retries_.insert(id);
    } else if (const std::optional<Reposition> repair = nextRepair(id)) {
        client_.withdrawMove(id);
        tickets_[id] = client_.queueReposition(*repair);
    }
}

// Step 3: the server has granted a destination. Every path must end the reposition, which frees its slots.
void Repairs::onReposition(const Reposition &repair, const stowage::Copy &granted) {
    const std::uint64_t id = repair.extent;
    if (const auto queued = tickets_.find(id); queued != tickets_.end() && queued->second != repair.ticket) {
        // The extent has needed a repair since the client picked this move.
        client_.endReposition(granted.number, false);
        return;
    }
    tickets_.erase(id);
    const bool isRebuild = repair.kind == Reposition::Kind::Recover;
    const Replica old{id, repair.replace != 0 ? repair.replace : repair.prefer};
    if (copy(old, granted)) {
        replace(old, granted);
        std::cout << (isRebuild ? "rebuilt" : "moved") << " extent " << id << " on chunk " << granted.destination.chunk << '\n';
        update(id);
        return;
    }
    client_.endReposition(granted.number, false);
    if (const std::optional<Reposition> next = nextRepair(id)) {
        tickets_[id] = client_.postponeReposition(*next);
        retries_.insert(id);
    }
}

// Step 4: copy the data. Yours would ask the destination's daemon, and continue when that has finished.
bool Repairs::copy(Replica old, const stowage::Copy &granted) {
    const Replica destination{old.extent, granted.destination.chunk};
    const bool hasSiblingThere = destination.chunk != old.chunk && table_.find(destination) != nullptr;
    if (table_.find(old) == nullptr || hasSiblingThere || !client_.hasCheckedDisks()) {
        return false;
    }
    // A node in maintenance may have been approved to stop, and that approval has counted on the old replica.
    if (client_.isInMaintenance(destination.chunk) && needOf(old) <= Need::Drain) {
        return false;
    }
    // The server does not know which disks fail to read, so the other replicas are the fallback.
    std::vector<std::uint32_t> sources = granted.readFrom;
    for (const Segment &segment : table_.extents.at(old.extent).segments) {
        sources.push_back(segment.chunk);
    }
    std::string cause;
    for (const std::uint32_t source : sources) {
        try {
            replicas_.copy(source, destination);
            return true;
        } catch (const std::runtime_error &failure) {
            cause = cause.empty() ? failure.what() : cause;
        }
    }
    std::cout << "cannot copy extent " << old.extent << ": " << cause << '\n';
    return false;
}

// Step 5: the table changes first, and then the client's ledger. Replicas::poll deletes the old file later.
void Repairs::replace(Replica old, const stowage::Copy &granted) {
    const Segment replaced = std::exchange(*table_.find(old), granted.destination);
    table_.obsolete.insert(old);
    table_.obsolete.erase({old.extent, granted.destination.chunk});
    replicas_.saveTable();
    comparison_.forget(old);
    index(old.extent);
    client_.endReposition(granted.number, true);
    client_.remove(replaced);
    client_.report();
}

void Repairs::poll(Time now) {
    if (now >= nextRetry_) {
        nextRetry_ = now + std::chrono::seconds(1);
        for (const std::uint64_t id : std::exchange(retries_, {})) {
            update(id);
        }
    }
}

/// Returns false if the server is being asked for the extent's repair right now.
bool Repairs::withdraw(std::uint64_t id) {
    if (const auto queued = tickets_.find(id); queued != tickets_.end() && !client_.removeReposition(queued->second)) {
        return false;
    }
    tickets_.erase(id);
    return true;
}

Repairs::Need Repairs::needOf(Replica replica) {
    const Need need = needOfChunk_[replica.chunk];
    if (!comparison_.isMissing(replica)) {
        return need;
    }
    return need == Need::Nothing ? Need::RebuildInPlace : Need::Rebuild;
}

std::optional<Reposition> Repairs::nextRepair(std::uint64_t id) {
    const auto found = table_.extents.find(id);
    if (found == table_.extents.end()) {
        return std::nullopt;
    }
    const std::vector<Segment> &segments = found->second.segments;
    const auto isLessUrgent = [&](const Segment &a, const Segment &b) { return needOf({id, a.chunk}) < needOf({id, b.chunk}); };
    const Replica worst{id, std::max_element(segments.begin(), segments.end(), isLessUrgent)->chunk};
    const Need need = needOf(worst);
    if (need == Need::Nothing) {
        return std::nullopt;
    }
    Reposition repair = describe(worst);
    repair.kind = need == Need::Drain ? Reposition::Kind::Move : Reposition::Kind::Recover;
    if (need == Need::RebuildInPlace) {
        repair.prefer = std::exchange(repair.replace, 0);
    }
    return repair;
}

Reposition Repairs::describe(Replica replica) {
    const Extent &extent = table_.extents.at(replica.extent);
    Reposition wanted;
    wanted.extent = replica.extent;
    wanted.replace = replica.chunk;
    wanted.segmentBytes = extent.segments.front().bytes;
    wanted.localNode = nodeOf(extent.volume);
    wanted.exclude = comparison_.unusableFor(replica.extent);
    int intact = 0;
    for (const Segment &segment : extent.segments) {
        const Replica each{replica.extent, segment.chunk};
        intact += needOf(each) <= Need::Drain ? 1 : 0;
        if (each.chunk != replica.chunk) {
            (comparison_.isMissing(each) ? wanted.exclude : wanted.sources).push_back(each.chunk);
        }
    }
    wanted.redundancyLeft = static_cast<std::uint8_t>(std::max(0, intact - 1));
    return wanted;
}

std::optional<Reposition> Repairs::movable(Replica replica) {
    if (table_.find(replica) == nullptr || tickets_.count(replica.extent) != 0) {
        return std::nullopt;
    }
    return describe(replica);
}

void Repairs::index(std::uint64_t id) {
    const auto found = table_.extents.find(id);
    if (found == table_.extents.end()) {
        index_.remove(id);
        client_.withdrawMove(id);
        return;
    }
    std::vector<std::uint32_t> chunks;
    std::uint64_t missing = 0;
    for (const Segment &segment : found->second.segments) {
        missing |= std::uint64_t{comparison_.isMissing({id, segment.chunk})} << chunks.size();
        chunks.push_back(segment.chunk);
    }
    index_.put(id, stowage::Tier::CAPACITY, 1, chunks, missing);
    // Yours would let a replica follow only after the volume has stayed on that node for some minutes.
    index_.attach(id, nodeOf(found->second.volume), 0, true);
}

void Repairs::attach(const std::string &volume, std::uint32_t node) {
    nodeOfVolume_[volume] = node;
    for (const std::uint64_t id : table_.extentsOf(volume)) {
        index(id);
    }
}

std::int64_t Repairs::localBytes(std::uint32_t chunk) {
    std::int64_t bytes = 0;
    for (const std::uint64_t id : table_.extentsOn(chunk)) {
        const Extent &extent = table_.extents.at(id);
        const std::uint32_t node = nodeOf(extent.volume);
        bytes += node != 0 && node == nodeOfChunk_[chunk] ? extent.segments.front().bytes : 0;
    }
    return bytes;
}

}  // namespace volumes
