#ifndef STOWAGE_SPREAD_REPORT_HPP
#define STOWAGE_SPREAD_REPORT_HPP

#include <stowage/space.hpp>

namespace stowage {

/// The contents of a ReportSpread message; the schema describes the fields.
struct SpreadReport {
    /// Extents that need a move for one goal.
    struct Moves {
        int waiting = 0;
        int refused = 0;
    };

    struct TieringBacklog {
        std::uint64_t sinkBytes = 0;
        std::uint32_t sinksRefused = 0;
        std::uint32_t pinsRefused = 0;

        bool operator==(const TieringBacklog &other) const {
            return sinkBytes == other.sinkBytes && sinksRefused == other.sinksRefused && pinsRefused == other.pinsRefused;
        }
    };

    /// One tier of one pool.
    struct Row {
        std::uint32_t pool = 0;
        Tier::Value tier = Tier::CAPACITY;
        int extents = 0;
        int survival[5][4] = {};  ///< By level, from chunks to zones, and by the losses that they survive.
        int unreadable = 0;
        int degraded = 0;
        int local = 0;
        int remote = 0;
        Moves spread{};
        Moves locality{};
        int movesDone = 0;
        int rebuilds = 0;
        TieringBacklog tiering{};
        SurvivalRule::Value rule = SurvivalRule::NONE;
        int ruleUnmet = 0;
        int ruleWaiting = 0;  ///< Those of ruleUnmet that wait for a move to improve their spread. Not sent.
    };

    /// The answer to one stop check.
    struct Answer {
        int check = 0;
        int unreadable = 0;
        int unverified = 0;
        int lastCopy = 0;
        int unwritable = 0;
        std::uint64_t example = 0;
    };

    std::int64_t safetyVersion = 0;
    std::vector<Row> rows;
    std::vector<Answer> answers;
};

}  // namespace stowage

#endif
