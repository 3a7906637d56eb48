#include "replicas.hpp"

#include <iostream>

namespace volumes {

Replicas::Replicas(stowage::ExtentProtocol &client, Table &table, Disks &disks) : client_(client), table_(table), disks_(disks) {
    stowage::ChunkListing::Listener listener;
    // Nothing can be deleted from a chunk that was removed.
    listener.onListed = [this](const std::set<std::uint32_t> &chunks) {
        for (auto each = table_.obsolete.begin(); each != table_.obsolete.end();) {
            each = chunks.count(each->chunk) == 0 ? table_.obsolete.erase(each) : std::next(each);
        }
    };
    client_.chunkListing().subscribe(listener);
}

std::int64_t Replicas::saveTable() {
    table_.save();
    nextAttempt_ = {};
    lastChange_ = client_.tableChanged();
    return lastChange_;
}

/// Removes the items for which the action succeeds. It stops after a few, because the client must be polled in between.
template <typename Item>
int Replicas::workOff(std::set<Item> &items, bool (Replicas::*action)(Item)) {
    constexpr int kBatch = 16;
    int done = 0;
    for (auto each = items.begin(); each != items.end() && done < kBatch;) {
        const auto item = each++;
        try {
            if ((this->*action)(*item)) {
                items.erase(item);
                done++;
            }
        } catch (const std::runtime_error &failure) {
            std::cout << "will retry: " << failure.what() << '\n';
        }
    }
    return done;
}

int Replicas::poll(Time now) {
    if (!client_.hasCheckedDisks() || now < nextAttempt_) {
        return 0;
    }
    // Until the change is recorded, the server would accept a backup of the table that still needs the obsolete replicas.
    const bool mayDelete = client_.isRecorded(lastChange_);
    int work = workOff(table_.unwritten, &Replicas::initialize);
    work += mayDelete ? workOff(table_.obsolete, &Replicas::deleteObsolete) : 0;
    if (work > 0) {
        saveTable();
    } else if (mayDelete) {
        nextAttempt_ = now + std::chrono::seconds(1);
    }
    return work;
}

bool Replicas::initialize(std::uint64_t id) {
    const Extent &extent = table_.extents.at(id);
    // A table that an operator has accepted may be older than the extent's data, so existing data wins.
    std::string data = "data of extent " + std::to_string(id) + " of " + extent.volume;
    std::vector<Replica> absent;
    for (const stowage::Segment &segment : extent.segments) {
        if (!client_.isDiskChecked(segment.chunk)) {
            return false;
        }
        if (const auto existing = disks_.read(tokenFor(segment.chunk), {id, segment.chunk})) {
            data = *existing;
        } else {
            absent.push_back({id, segment.chunk});
        }
    }
    for (const Replica &replica : absent) {
        disks_.write(tokenFor(replica.chunk), replica, data);
    }
    return true;
}

bool Replicas::deleteObsolete(Replica replica) {
    if (!client_.isDiskChecked(replica.chunk)) {
        return false;
    }
    // An old replica stays until the disks show everything that replaces it.
    if (const auto found = table_.extents.find(replica.extent); found != table_.extents.end()) {
        for (const stowage::Segment &segment : found->second.segments) {
            if (!client_.isDiskChecked(segment.chunk) || !isOnDisk({replica.extent, segment.chunk})) {
                return false;
            }
        }
    }
    disks_.erase(tokenFor(replica.chunk), replica);
    return true;
}

std::string Replicas::read(Replica replica) {
    if (const auto data = disks_.read(tokenFor(replica.chunk), replica)) {
        return *data;
    }
    throw std::runtime_error("chunk " + std::to_string(replica.chunk) + " lacks extent " + std::to_string(replica.extent));
}

void Replicas::write(std::uint64_t extent, const std::string &data) {
    if (!table_.isWritten(extent)) {
        throw std::runtime_error("extent " + std::to_string(extent) + " is still being created");
    }
    // All tokens first, so that an unavailable disk fails the write before it changes anything.
    std::map<std::uint32_t, stowage::FencingToken> tokens;
    for (const stowage::Segment &segment : table_.extents.at(extent).segments) {
        tokens[segment.chunk] = tokenFor(segment.chunk);
    }
    for (const auto &[chunk, token] : tokens) {
        disks_.write(token, {extent, chunk}, data);
    }
}

void Replicas::copy(std::uint32_t source, Replica destination) {
    if (table_.obsolete.count(destination) == 0 && isOnDisk(destination)) {
        throw std::runtime_error("chunk " + std::to_string(destination.chunk) + " already has a replica, which may be newer");
    }
    if (!table_.isWritten(destination.extent)) {
        return;
    }
    const std::string data = read({destination.extent, source});
    if (table_.find(destination) == nullptr) {
        table_.obsolete.insert(destination);
        saveTable();
    }
    disks_.write(tokenFor(destination.chunk), destination, data);
}

bool Replicas::isOnDisk(Replica replica) { return disks_.read(tokenFor(replica.chunk), replica).has_value(); }

stowage::FencingToken Replicas::tokenFor(std::uint32_t chunk) {
    const std::optional<stowage::FencingToken> token = client_.fencingToken();
    if (!token) {
        throw std::runtime_error("this extent manager may have been replaced, and has no fencing token");
    }
    if (!client_.isDiskChecked(chunk)) {
        throw std::runtime_error("chunk " + std::to_string(chunk) + " is unavailable");
    }
    return *token;
}

}  // namespace volumes
