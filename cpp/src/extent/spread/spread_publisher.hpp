#ifndef STOWAGE_SPREAD_PUBLISHER_HPP
#define STOWAGE_SPREAD_PUBLISHER_HPP

#include "../move_picker.hpp"
#include "spread_monitor.hpp"

namespace stowage {

/// Sends the census as ReportSpread, one at a time. A report that changes what the server may conclude is sent at once: it is based
/// on another version, or a count has become zero or ceased to be. Other changes wait a little, and an unchanged report is repeated
/// so that it stays current.
class SpreadPublisher {
public:
    SpreadPublisher(const Settings &settings, Outbox &outbox, const RepositionQueue &queue, const MovePicker &picker)
        : settings_(settings), outbox_(outbox), queue_(queue), picker_(picker) {}

    void needsRecover(bool isNeeded);
    void tieringBacklog(std::uint32_t pool, const SpreadReport::TieringBacklog &backlog);
    void onDisconnected();

    /// False if it answers another request.
    bool onReply(const reply::Verdict &verdict);
    int poll(const SpreadMonitor &monitor, Time now);

private:
    [[nodiscard]] SpreadReport reportOf(const SpreadMonitor &monitor, const SpreadCensus &census) const;
    [[nodiscard]] int rebuilds(const SpreadMonitor &monitor, const SpreadReport::Row &row) const;

    const Settings &settings_;
    Outbox &outbox_;
    const RepositionQueue &queue_;
    const MovePicker &picker_;
    bool needsRecover_ = false;
    std::map<std::uint32_t, SpreadReport::TieringBacklog> backlogs_;  ///< By pool; none is empty.
    std::int64_t changes_ = 0;                                        ///< Of these two.

    Awaited awaited_;
    std::vector<std::uint64_t> sentOutline_;
    std::int64_t sentRevision_ = 0;
    std::int64_t seenRevision_ = -1;
};

}  // namespace stowage

#endif
