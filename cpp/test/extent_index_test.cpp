#include "check.hpp"

#include <stowage/extent_manager_client.hpp>

#include <algorithm>
#include <numeric>
#include <stdexcept>

namespace {

stowage::ExtentManagerClient::Context neverPolled() {
    stowage::ExtentManagerClient::Context context;
    context.server = "127.0.0.1:1";
    context.id = 7;
    return context;
}

bool isAlwaysVerified(std::uint32_t) { return true; }

}  // namespace

TEST(ExtentIndex, ListsEachExtentOnceAndTakesTheDocumentedMemory) {
    constexpr std::uint64_t kExtents = 50'000;
    stowage::ExtentIndex index;
    for (std::uint64_t id = 0; id <= kExtents; id++) {
        index.put(id, stowage::Tier::CAPACITY, 1, {1, 2, 3});
    }
    index.put(5, stowage::Tier::PERFORMANCE, 2, {1, 2, 3, 4}, 1);
    index.attach(6, 1, 2, true);
    index.attach(kExtents + 1, 1, 2, true);
    index.remove(kExtents);

    std::vector<std::uint64_t> ids;
    int slices = 1;
    for (std::size_t cursor = 0; (cursor = index.slice(cursor, 1'000, ids)) != 0;) {
        slices++;
    }

    std::vector<std::uint64_t> expected(kExtents);
    std::iota(expected.begin(), expected.end(), 0);
    std::sort(ids.begin(), ids.end());
    EXPECT_TRUE(ids == expected);
    EXPECT_TRUE(slices >= 45);
    EXPECT_TRUE(index.memoryBytes() >= 24 * kExtents && index.memoryBytes() <= 30 * kExtents);
}

TEST(ExtentIndex, RefusesImpossibleExtents) {
    stowage::ExtentIndex index;
    EXPECT_THROW(index.put(1, stowage::Tier::CAPACITY, 0, {1}), std::invalid_argument);
    EXPECT_THROW(index.put(1, stowage::Tier::CAPACITY, 2, {1}), std::invalid_argument);
    EXPECT_THROW(index.put(1, stowage::Tier::CAPACITY, 1, std::vector<std::uint32_t>(64, 1)), std::invalid_argument);
    EXPECT_THROW(index.put(1, stowage::Tier::NULL_VALUE, 1, {1}), std::invalid_argument);
    EXPECT_EQ(index.memoryBytes(), 0U);
}

TEST(ExtentIndex, ServesOneClientAtATime) {
    stowage::ExtentIndex index;
    stowage::ExtentManagerClient second(neverPolled());
    {
        stowage::ExtentManagerClient first(neverPolled());
        EXPECT_THROW(first.reportSpread(index, nullptr), std::invalid_argument);
        first.reportSpread(index, isAlwaysVerified);
        EXPECT_THROW(second.reportSpread(index, isAlwaysVerified), std::logic_error);
    }
    index.put(1, stowage::Tier::CAPACITY, 1, {1, 2, 3});
    second.reportSpread(index, isAlwaysVerified);
}
