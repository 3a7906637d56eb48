// Replies whose figures would overflow, or damage the ledger.

#include "check.hpp"
#include "scripted_manager.hpp"

#include <stowage_codecs/ReserveForAllocation.h>
#include <stowage_codecs/ReserveForAllocationReply.h>
#include <stowage_codecs/ReserveForReposition.h>
#include <stowage_codecs/ReserveForRepositionReply.h>

namespace stowage::scripted {
namespace {

template <typename Fill>
void connectWith(Manager &manager, Fill fill) {
    manager.run();
    manager.reply<ConnectEm, codecs::ConnectEmReply>(fill);
}

void grantReposition(Manager &manager, std::int64_t number) {
    Reposition segment;
    segment.sources = {1, 2};
    manager.queueReposition(segment);
    manager.run();
    manager.reply<codecs::ReserveForReposition, codecs::ReserveForRepositionReply>([&](auto &reply) {
        reply.itemsCount(1).next().segmentBytes(1 << 20).destination(3).reposition(number).rankedCount(1).next().chunk(1);
    });
}

}  // namespace

TEST(ImpossibleFigures, StopTheManagerIfNoIncarnationIsNewEnough) {
    Manager manager;
    connectWith(manager, [](auto &reply) {
        reply.expected(INT64_MAX).header().result(ResultCode::FENCED).reason(Reason::INCARNATION_TOO_OLD);
    });
    EXPECT_EQ(manager.stopped.reason, Reason::INCARNATION_TOO_OLD);
}

TEST(ImpossibleFigures, IncludeAVersionWithoutASuccessor) {
    Manager manager;
    EXPECT_THROW(connectWith(manager, [](auto &reply) { reply.lastVersion(INT64_MAX); }), BadFrame);
    EXPECT_THROW(connectWith(manager, [](auto &reply) { reply.checksTables(codecs::BooleanType::TRUE).tableVersion(INT64_MAX); }),
                 BadFrame);

    connectWith(manager, [](auto &) {});
    const auto listReservation = [&] {
        manager.reply<codecs::ReservationsQuery, codecs::ReservationsReply>(
            [](auto &reply) { reply.rowsCount(1).next().version(INT64_MAX); });
    };
    const auto refuseVersion = [&] {
        manager.reply<codecs::ReservationsQuery, codecs::CommandReply>(
            [](auto &reply) { reply.expected(INT64_MAX).header().result(ResultCode::STALE_VERSION); });
    };
    EXPECT_THROW(listReservation(), BadFrame);
    EXPECT_THROW(refuseVersion(), BadFrame);
}

TEST(ImpossibleFigures, IncludeASizeAboveTheServersLimit) {
    Manager manager;
    EXPECT_THROW(connectWith(manager, [](auto &reply) { reply.extentBytes(1ULL << 63); }), BadFrame);

    manager.accept(kTable);
    EXPECT_TRUE(manager.reserve({Allocation{}}));
    const auto grant = [&](std::uint64_t bytes) {
        manager.reply<codecs::ReserveForAllocation, codecs::ReserveForAllocationReply>(
            [&](auto &reply) { reply.itemsCount(1).next().segmentBytes(bytes).chunksCount(1).next().chunk(1); });
    };
    EXPECT_THROW(grant((1ULL << 48) + 1), BadFrame);
    grant(1ULL << 48);
}

TEST(ImpossibleFigures, IncludeTheNumberOfACopyThatStillRuns) {
    Manager manager;
    manager.accept(kTable);
    grantReposition(manager, 5);
    EXPECT_THROW(grantReposition(manager, 5), BadFrame);
    EXPECT_EQ(manager.copies, std::vector<std::int64_t>{5});
    EXPECT_EQ(manager.held(3, {}).rxSegments, 1);
}

TEST(ImpossibleFigures, IncludeANegativeNumberOfACopy) {
    Manager manager;
    manager.accept(kTable);
    EXPECT_THROW(grantReposition(manager, INT64_MIN + 1), BadFrame);
}

TEST(ImpossibleFigures, DoNotOverflowTheBytesThatShouldMove) {
    ExtentProtocol::Context context;
    context.extentsOn = [](std::uint32_t) { return std::vector<std::uint64_t>{9}; };
    context.movable = [](std::uint64_t, std::uint32_t) {
        Reposition segment;
        segment.sources = {1, 2};
        return std::optional(segment);
    };
    Manager manager(context);
    manager.accept(kTable);
    manager.reply<codecs::EmHeartbeat, codecs::EmHeartbeatReply>([](auto &reply) {
        reply.plan(1).quotasCount(0);
        reply.movesCount(2).next().source(1).bytes(INT64_MAX).next().source(1).bytes(INT64_MAX);
    });
    EXPECT_EQ(manager.count<codecs::ReserveForReposition>(), 1);
}

}  // namespace stowage::scripted
