#include "disks.hpp"

#include <stowage/segment_fence.hpp>

namespace volumes {
namespace {

struct OpenDisk {
    explicit OpenDisk(const Path &directory) : lock(directory), fence(directory / "fence") {}

    DirectoryLock lock;
    stowage::SegmentFence fence;
};

}  // namespace

bool Disks::exists(std::uint32_t chunk) const { return std::filesystem::exists(directory(chunk)); }
void Disks::create(std::uint32_t chunk) { createDirectories(directory(chunk)); }

std::int64_t Disks::fence(std::uint32_t chunk, std::int64_t epoch) { return OpenDisk(directory(chunk)).fence.raise(epoch); }

std::set<std::uint64_t> Disks::list(std::uint32_t chunk) const {
    std::set<std::uint64_t> extents;
    for (const auto &entry : std::filesystem::directory_iterator(directory(chunk))) {
        const std::string name = entry.path().filename();
        const std::uint64_t extent = std::strtoull(name.substr(name.find('-') + 1).c_str(), nullptr, 10);
        if (entry.path() == file({extent, chunk})) {
            extents.insert(extent);
        }
    }
    return extents;
}

std::optional<std::string> Disks::read(stowage::FencingToken token, Replica replica) const {
    const OpenDisk disk(directory(replica.chunk));
    disk.fence.checkEpoch(token);
    return readFile(file(replica));
}

void Disks::write(stowage::FencingToken token, Replica replica, const std::string &data) {
    OpenDisk disk(directory(replica.chunk));
    disk.fence.change(token, stowage::Tier::CAPACITY, replica.extent, [&] { writeFile(file(replica), data); });
}

void Disks::erase(stowage::FencingToken token, Replica replica) {
    OpenDisk disk(directory(replica.chunk));
    disk.fence.change(token, stowage::Tier::CAPACITY, replica.extent, [&] { deleteFile(file(replica)); });
}

Path Disks::directory(std::uint32_t chunk) const {
    return root_ / ("chunk-" + std::to_string(chunk)) / ("manager-" + std::to_string(manager_));
}

Path Disks::file(Replica replica) const { return directory(replica.chunk) / ("extent-" + std::to_string(replica.extent)); }

}  // namespace volumes
