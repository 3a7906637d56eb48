#ifndef STOWAGE_DISK_CHECKER_HPP
#define STOWAGE_DISK_CHECKER_HPP

#include <cstdint>

#include "../common.hpp"
#include "findings_report.hpp"
#include "table_claim.hpp"

namespace stowage {

/// Decides when the application checks which disk, and keeps the results.
class DiskChecker {
public:
    DiskChecker(DiskChecks checks, ChunkListing &listing);
    DiskChecker(const DiskChecker &) = delete;
    DiskChecker &operator=(const DiskChecker &) = delete;
    ~DiskChecker() = default;

    /// Starts the checks that are due. Returns whether the findings may have changed.
    bool poll(std::int64_t epoch, Time now);

    /// Ends a disk's check; `result` is null if it failed. Throws std::logic_error if none is running.
    void onEnded(std::uint32_t chunk, const DiskCheckResult *result, Time now);

    /// Whether each reachable disk has been tried once, or the wait for that is over.
    [[nodiscard]] bool hasStarted() const { return hasStarted_; }
    [[nodiscard]] bool isChecked(std::uint32_t chunk) const;

    /// Returns what the first checks say about an empty table. They are then repeated, because they have fenced nobody.
    TableClaim takeSurvey();

    [[nodiscard]] FindingsReport findings(bool isSpaceReported) const;

private:
    enum class Status : std::uint8_t { Unchecked, Checked, Failed };

    /// A running check is outdated if the daemon has restarted or the epoch has changed since it began.
    enum class Run : std::uint8_t { Current, Outdated };

    struct Disk {
        ChunkInfo info;
        Status status = Status::Unchecked;
        Time due = Time::min();
        std::optional<std::uint32_t> unexplained;  ///< By the last successful check, if there was one.
        std::vector<std::uint64_t> examples;

        [[nodiscard]] bool isReachable() const;
    };

    void onChunk(const ChunkInfo &info);
    void onStateChanged(const ChunkStatus &status);
    void onListed(const std::set<std::uint32_t> &ids);
    void invalidate(Disk &disk);
    void pollStartup(Time now);

    const DiskChecks checks_;
    ChunkListing &listing_;
    std::map<std::uint32_t, Disk> disks_;
    std::map<std::uint32_t, Run> running_;
    std::int64_t epoch_ = 0;
    bool knowsAllChunks_ = false;
    bool hasStarted_ = false;
    std::optional<Time> startupDeadline_;
    Time nextScan_ = Time::min();
};

}  // namespace stowage

#endif
