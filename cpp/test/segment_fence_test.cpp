#include "check.hpp"
#include "scratch_directory.hpp"

#include <stowage/segment_fence.hpp>

#include <atomic>
#include <iterator>
#include <thread>

namespace {

using stowage::SegmentFence;

bool applies(SegmentFence &fence, stowage::FencingToken token, std::uint64_t extent = 1,
             stowage::Tier::Value tier = stowage::Tier::CAPACITY) {
    bool hasRun = false;
    try {
        fence.change(token, tier, extent, [&] { hasRun = true; });
    } catch (const stowage::FencedError &) {
        EXPECT_FALSE(hasRun);
    }
    return hasRun;
}

bool allowsRead(const SegmentFence &fence, std::int64_t epoch) {
    try {
        fence.checkEpoch({epoch, 0});
        return true;
    } catch (const stowage::FencedError &) {
        return false;
    }
}

}  // namespace

TEST(SegmentFence, RejectsAReplacedManagerAlsoAfterARestart) {
    const ScratchDirectory disk;
    SegmentFence fence(disk.path + "/fence");
    EXPECT_TRUE(applies(fence, {}));
    EXPECT_TRUE(applies(fence, {5, 100}));
    EXPECT_FALSE(applies(fence, {}));
    EXPECT_EQ(fence.raise(6), 6);
    EXPECT_TRUE(applies(fence, {6, 1}));

    SegmentFence restarted(disk.path + "/fence");
    EXPECT_EQ(restarted.raise(5), 6);
    EXPECT_FALSE(applies(restarted, {5, 101}));
    EXPECT_FALSE(allowsRead(restarted, 5));
    EXPECT_TRUE(allowsRead(restarted, 6));
}

TEST(SegmentFence, RejectsALateRequestOnlyForItsSegment) {
    const ScratchDirectory disk;
    SegmentFence fence(disk.path + "/fence");
    EXPECT_TRUE(applies(fence, {5, 2}));
    EXPECT_TRUE(applies(fence, {5, 2}));
    EXPECT_FALSE(applies(fence, {5, 1}));
    EXPECT_TRUE(applies(fence, {5, 1}, 2));
    EXPECT_TRUE(applies(fence, {5, 1}, 1, stowage::Tier::PERFORMANCE));
}

TEST(SegmentFence, RejectsALateRequestForASegmentThatItHasForgotten) {
    const ScratchDirectory disk;
    SegmentFence fence(disk.path + "/fence");
    for (std::uint32_t extent = 1; extent <= 70'000; extent++) {
        EXPECT_TRUE(applies(fence, {5, extent + 1}, extent));
    }
    EXPECT_FALSE(applies(fence, {5, 1}, 1));
}

TEST(SegmentFence, UsesTheFileFormatOfTheJavaSdk) {
    const ScratchDirectory disk;
    const std::string bytes("\0\0\0\0\x0C\x9F\x3A\x61\xFF\xFF\xFF\xFF\xF3\x60\xC5\x9E", 16);
    disk.write("java", bytes);
    EXPECT_EQ(SegmentFence(disk.path + "/java").raise(0), 0x0C9F3A61);

    SegmentFence(disk.path + "/fence").raise(0x0C9F3A61);
    std::ifstream written(disk.path + "/fence");
    EXPECT_EQ(std::string(std::istreambuf_iterator<char>(written), {}), bytes);
}

TEST(SegmentFence, RefusesADamagedFileAndAMissingDirectory) {
    const ScratchDirectory disk;
    disk.write("fence", "damaged");
    EXPECT_THROW(SegmentFence(disk.path + "/fence").raise(0), std::runtime_error);
    EXPECT_THROW(SegmentFence(disk.path + "/unmounted/fence").raise(0), std::runtime_error);

    disk.write("fence", std::string(16, 0));
    EXPECT_EQ(SegmentFence(disk.path + "/fence").raise(0), 0);
}

TEST(SegmentFence, AcceptsNoChangeUntilTheEpochIsStored) {
    const ScratchDirectory disk;
    SegmentFence fence(disk.path + "/fence");
    std::filesystem::create_directory(disk.path + "/fence");
    EXPECT_EQ(fence.raise(6), 6);
    EXPECT_TRUE(allowsRead(fence, 6));
    EXPECT_FALSE(applies(fence, {5, 1}));
    EXPECT_THROW(applies(fence, {6, 1}), std::system_error);

    std::filesystem::remove(disk.path + "/fence");
    EXPECT_TRUE(applies(fence, {6, 1}));
}

TEST(SegmentFence, WaitsForARunningChange) {
    const ScratchDirectory disk;
    SegmentFence fence(disk.path + "/fence");
    std::atomic<bool> hasEnded = false;
    std::thread successor;
    fence.change({5, 1}, stowage::Tier::CAPACITY, 1, [&] {
        successor = std::thread([&] {
            fence.raise(6);
            EXPECT_TRUE(hasEnded);
        });
        while (allowsRead(fence, 5)) {
            std::this_thread::yield();
        }
        // Several times the I/O that raise() has left to do.
        SegmentFence other(disk.path + "/other");
        for (int epoch = 1; epoch <= 20; epoch++) {
            other.raise(epoch);
        }
        hasEnded = true;
    });
    successor.join();
}
