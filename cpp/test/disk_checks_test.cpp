#include "check.hpp"
#include "scripted_manager.hpp"

namespace stowage::scripted {
namespace {

using Counts = std::map<std::uint32_t, std::uint32_t>;

/// Acknowledges the last page of findings, and returns its rows.
Counts takeFindings(Manager &manager) {
    manager.run(500);
    Counts rows;
    manager.last<ReportFindings>().unexplained().forEach([&](auto &row) { rows[row.chunk()] = row.segments(); });
    manager.answer<ReportFindings>();
    return rows;
}

}  // namespace

TEST(DiskChecks, ClearsOnlyListedChunksAndOnlyAfterTheFirstSpaceReport) {
    Manager manager;
    manager.start(3);
    manager.diskChecked(1, {});
    manager.diskChecked(2, {{41, 42}});
    manager.run();
    EXPECT_EQ(manager.last<ReportFindings>().listingDisks(), codecs::BooleanType::TRUE);
    EXPECT_EQ(manager.last<ReportFindings>().unexplainedTo(), 0U);

    manager.diskCheckFailed(3);
    EXPECT_EQ(takeFindings(manager), (Counts{{1, 0}, {2, 2}, {3, 0}}));
    manager.answer<codecs::ReportSpaceEnd>();
    EXPECT_EQ(takeFindings(manager), (Counts{{2, 2}, {3, 0}}));
    manager.answerHeartbeat();
    EXPECT_EQ(manager.last<codecs::EmHeartbeat>().unknownSegments(), 2U);

    manager.run(5'000);
    manager.diskChecked(3, {});
    EXPECT_EQ(takeFindings(manager), (Counts{{2, 2}}));
}

TEST(DiskChecks, ReportsInPagesAndAgainInANewSession) {
    Manager manager;
    manager.start(100);
    EXPECT_EQ(manager.checks.size(), 64U);
    for (std::uint32_t chunk = 1; chunk <= 100; chunk++) {
        manager.diskChecked(chunk, {{chunk}});
        manager.run();
    }
    for (int session = 0; session < 2; session++) {
        EXPECT_EQ(manager.last<ReportFindings>().unexplainedTo(), 64U);
        EXPECT_EQ(takeFindings(manager).size(), 64U);
        EXPECT_EQ(manager.last<ReportFindings>().unexplainedFrom(), 65U);
        EXPECT_EQ(manager.last<ReportFindings>().unexplainedTo(), 2'147'483'647U);
        EXPECT_EQ(takeFindings(manager).size(), 36U);
        manager.reconnect();
        manager.accept(manager.saves.back());
    }
}

TEST(DiskChecks, DistrustsListingsFromBeforeADaemonsRestart) {
    Manager manager;
    manager.start(2);
    manager.diskChecked(1, {});
    EXPECT_TRUE(manager.isDiskChecked(1));
    EXPECT_THROW(manager.diskChecked(1, {}), std::logic_error);

    manager.run(60'000);
    manager.listChunks(2, 2);
    manager.diskChecked(2, {});
    EXPECT_FALSE(manager.isDiskChecked(1) || manager.isDiskChecked(2));
    manager.run();
    manager.diskChecked(2, {});
    EXPECT_TRUE(manager.isDiskChecked(2));
}

TEST(Fencing, SkipsPastADisksEpochOnlyAfterALaterHeartbeatIsAccepted) {
    Manager manager;
    manager.start(2);
    manager.diskChecked(1, {{}, manager.epoch()});
    manager.diskChecked(2, {{}, version(50)});
    EXPECT_FALSE(manager.isDiskChecked(2));
    manager.answerHeartbeat();
    manager.run(200);
    EXPECT_EQ(manager.epoch(), 0);
    EXPECT_EQ(manager.saves.size(), 1U);

    manager.answerHeartbeat();
    manager.run();
    manager.answer<CheckTable>();
    EXPECT_EQ(manager.epoch() >> 24, 51);
    EXPECT_EQ(manager.checks[1].back(), manager.epoch());
    EXPECT_EQ(manager.checks[2].back(), manager.epoch());
}

TEST(Fencing, GivesAReplacedManagerNoToken) {
    Manager manager;
    manager.start(0);
    const std::int64_t first = manager.fencingToken().value_or(FencingToken{}).sequence;
    EXPECT_TRUE(manager.fencingToken().value_or(FencingToken{}).sequence > first);
    manager.answer<codecs::EmHeartbeat>(ResultCode::FENCED, Reason::INCARNATION_TOO_OLD);
    EXPECT_EQ(manager.epoch(), 0);
}

TEST(Fencing, FailsTheCheckOfADiskWithAnImpossibleEpoch) {
    Manager manager;
    manager.start(1);
    manager.diskChecked(1, {{}, std::numeric_limits<std::int64_t>::max()});
    EXPECT_FALSE(manager.isDiskChecked(1));
    EXPECT_EQ(manager.epoch() >> 24, 13);
}

}  // namespace stowage::scripted
