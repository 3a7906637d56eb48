#include "file_system.hpp"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>

#include <algorithm>
#include <fstream>

namespace stowage {
namespace {

/// The boot id identifies the machine. The file system's UUID would not do, because the clones of a machine image share it.
std::int64_t idOf(dev_t device) {
    constexpr std::uint64_t kFnvOffset = 0xCBF29CE484222325;
    constexpr std::uint64_t kFnvPrime = 0x100000001B3;
    constexpr unsigned kDroppedBits = 12;
    std::string bootId;
    std::ifstream("/proc/sys/kernel/random/boot_id") >> bootId;
    std::uint64_t hash = kFnvOffset;
    for (const char each : std::to_string(major(device)) + ':' + std::to_string(minor(device)) + ' ' + bootId) {
        hash = (hash ^ static_cast<unsigned char>(each)) * kFnvPrime;
    }
    return bootId.empty() ? 0 : std::max<std::int64_t>(1, static_cast<std::int64_t>(hash >> kDroppedBits));
}

}  // namespace

FileSystem fileSystemOf(const std::string &directory) {
    struct stat file {};
    struct statfs system {};
    if (stat(directory.c_str(), &file) != 0 || statfs(directory.c_str(), &system) != 0) {
        return {};
    }
    return {idOf(file.st_dev), static_cast<std::uint64_t>(system.f_frsize) * system.f_blocks,
            system.f_type == TMPFS_MAGIC || system.f_type == RAMFS_MAGIC};
}

}  // namespace stowage
