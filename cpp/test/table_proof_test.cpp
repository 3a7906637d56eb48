#include "check.hpp"
#include "scripted_manager.hpp"

namespace stowage::scripted {

TEST(TableProof, SendsNothingUnlessItIsEnabled) {
    Manager manager;
    manager.accept(kTable);
    manager.run(60'000);
    EXPECT_EQ(manager.last<ConnectEm>().tableState(), TableState::NONE);
    EXPECT_EQ(manager.count<CheckTable>() + manager.count<ReportFindings>(), 0);
    EXPECT_THROW(manager.prove(kTable), std::logic_error);
    EXPECT_THROW(manager.enableChecks(), std::logic_error);
    EXPECT_THROW(manager.epoch(), std::logic_error);
}

TEST(TableProof, StatesItsSafeguardsAndStopsIfTheServerMissesOne) {
    Manager plain;
    plain.run();
    EXPECT_EQ(plain.last<ConnectEm>().tableIdentity(), codecs::Safeguard::MISSING);
    EXPECT_EQ(plain.last<ConnectEm>().fencing(), codecs::Safeguard::MISSING);
    plain.answer<ConnectEm>(ResultCode::MALFORMED, Reason::NO_TABLE_IDENTITY);
    EXPECT_TRUE(plain.isStopped());

    for (const bool usesFencing : {false, true}) {
        Manager manager;
        manager.prove(kTable);
        DiskChecks checks{[](const ChunkInfo &, std::int64_t) {}};
        checks.usesFencing = usesFencing;
        manager.checkDisks(checks);
        manager.run();
        EXPECT_EQ(manager.last<ConnectEm>().tableIdentity(), codecs::Safeguard::PRESENT);
        EXPECT_EQ(manager.last<ConnectEm>().fencing(), usesFencing ? codecs::Safeguard::PRESENT : codecs::Safeguard::MISSING);
    }
}

TEST(TableProof, RejectsADamagedIdentity) { EXPECT_THROW(Manager().prove({7, 0, version(1)}), std::invalid_argument); }

TEST(TableProof, SavesAVersionBeforeItIsSent) {
    Manager manager;
    manager.canSave = false;
    manager.prove(kTable);
    manager.accept(kTable);
    EXPECT_EQ(manager.count<CheckTable>(), 0);

    manager.canSave = true;
    manager.run(200);
    EXPECT_EQ(manager.saves.at(1).version, manager.saves.at(0).version);
    EXPECT_EQ(manager.last<CheckTable>().mode(), TableCheck::START);
    EXPECT_EQ(manager.last<CheckTable>().tableVersion(), manager.saves.back().version);
    EXPECT_FALSE(manager.isRecorded(0));
    EXPECT_EQ(manager.epoch(), 0);

    manager.answer<CheckTable>();
    EXPECT_TRUE(manager.isRecorded(0) && manager.isTableProven());
    EXPECT_EQ(manager.epoch() >> 24, 13);
}

TEST(TableProof, RecordsOneVersionAtATimeAlsoAcrossSessions) {
    Manager manager;
    manager.start(0);
    const std::int64_t first = manager.tableChanged();
    manager.run(199);
    EXPECT_EQ(manager.saves.size(), 1U);
    manager.run(1);
    const std::int64_t second = manager.tableChanged();
    manager.run(5'000);
    EXPECT_EQ(manager.count<CheckTable>(), 3);

    manager.reconnect();
    EXPECT_EQ(manager.last<ConnectEm>().tableVersion(), manager.saves.back().version);
    manager.accept(manager.saves.front());
    EXPECT_EQ(manager.saves.size(), 2U);
    EXPECT_FALSE(manager.isRecorded(first));

    manager.answer<CheckTable>();
    EXPECT_TRUE(manager.isRecorded(first));
    EXPECT_FALSE(manager.isRecorded(second));
    manager.answer<CheckTable>();
    EXPECT_TRUE(manager.isRecorded(second));
    EXPECT_EQ(manager.epoch(), manager.saves.front().version);
}

TEST(TableProof, NoticesAChangeOfTheLedger) {
    Manager manager;
    manager.preload({1, {}, 4096});
    manager.start(0);
    manager.remove({1, {}, 4096});
    manager.run(200);
    EXPECT_EQ(manager.last<CheckTable>().mode(), TableCheck::CHANGE);
}

TEST(TableProof, ExplainsARefusalAndSavesNothing) {
    Manager manager;
    manager.prove(kTable);
    manager.run();
    manager.reply<ConnectEm, codecs::CommandReply>([](auto &message) {
        message.expected(version(15)).found(kTable.version).header().result(ResultCode::FENCED).reason(Reason::TABLE_OUTDATED);
    });
    EXPECT_TRUE(manager.isStopped() && manager.saves.empty());
    EXPECT_TRUE(manager.stopped.text.find("12-00beef is outdated (expected 15-00beef)") != std::string::npos);
    EXPECT_TRUE(manager.stopped.text.find("'stowage em accept-table 7 12-00beef'") != std::string::npos);
}

TEST(TableProof, ContinuesTheRecordedLineageWithATableThatAnOperatorAccepted) {
    Manager manager;
    manager.prove({8, 55, version(40)});
    manager.run();
    manager.answer<CheckTable>();
    manager.accept(kTable);
    const TableIdentity saved = manager.saves.at(0);
    EXPECT_TRUE(saved.sender == 7 && saved.id == kTable.id && saved.version >> 24 == 13);
    EXPECT_FALSE(manager.isTableProven());
}

TEST(TableProof, NamesATableWithoutIdentityByItsContents) {
    const auto nameOf = [](const std::vector<std::uint32_t> &chunks) {
        Manager manager;
        manager.prove({});
        for (const std::uint32_t chunk : chunks) {
            manager.preload({chunk, {}, 4096});
        }
        manager.run();
        EXPECT_EQ(manager.last<ConnectEm>().tableState(), TableState::UNMARKED);
        return manager.last<ConnectEm>().tableVersion();
    };
    EXPECT_EQ(nameOf({1, 2, 3}), nameOf({3, 2, 1}));
    EXPECT_FALSE(nameOf({1, 2, 3}) == nameOf({1, 2, 4}));
}

TEST(TableProof, RefusesAForeignTableItselfIfTheServerCannot) {
    Manager manager;
    manager.prove({8, 55, version(40)});
    manager.run();
    manager.answer<CheckTable>(ResultCode::CONFLICT, Reason::NOT_AVAILABLE);
    EXPECT_EQ(manager.stopped.reason, Reason::TABLE_FOREIGN);
    EXPECT_EQ(manager.count<ConnectEm>(), 0);
}

TEST(TableProof, StartsRecordingWhenTheFeatureLevelRises) {
    Manager manager;
    manager.checksTables = codecs::BooleanType::FALSE;
    manager.prove(kTable);
    manager.enableChecks();
    manager.accept({});
    EXPECT_EQ(manager.epoch() >> 24, 13);
    EXPECT_TRUE(manager.isRecorded(manager.tableChanged()));
    manager.run(200);
    EXPECT_EQ(manager.count<CheckTable>() + manager.count<ReportFindings>(), 0);

    manager.checksTables = codecs::BooleanType::TRUE;
    manager.answerHeartbeat();
    EXPECT_EQ(manager.last<CheckTable>().mode(), TableCheck::START);
    manager.answer<CheckTable>();
    EXPECT_EQ(manager.last<CheckTable>().mode(), TableCheck::CHANGE);
}

TEST(TableProof, CountsNoDiskAsListedForAnEmptyTableWithoutDiskChecks) {
    Manager manager;
    manager.prove({});
    manager.run();
    auto check = manager.last<CheckTable>();
    EXPECT_EQ(check.tableState(), TableState::EMPTY);
    EXPECT_TRUE(check.silentChunks() > check.silent().count());
    EXPECT_EQ(manager.count<ConnectEm>(), 0);
}

TEST(TableProof, SearchesTheDisksForAnEmptyTableWithoutFencingThem) {
    Manager manager;
    manager.prove({});
    manager.enableChecks();
    manager.listChunks(3);
    EXPECT_EQ(manager.checks[1].at(0), 0);
    manager.diskChecked(1, {});
    manager.diskCheckFailed(2);
    manager.run(9'000);
    EXPECT_EQ(manager.count<CheckTable>(), 0);

    manager.run(1'000);
    EXPECT_EQ(manager.last<CheckTable>().silentChunks(), 2U);
    EXPECT_EQ(manager.count<ConnectEm>(), 0);
    EXPECT_FALSE(manager.hasCheckedDisks() || manager.isDiskChecked(1));
}

}  // namespace stowage::scripted
