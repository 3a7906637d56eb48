#ifndef STOWAGE_PATH_WINDOW_HPP
#define STOWAGE_PATH_WINDOW_HPP

#include <stowage/path_watch.hpp>

#include <algorithm>
#include <deque>

namespace stowage {

/// The newest probes to one peer, and their answers.
class PathWindow {
public:
    using Time = PathWatch::Time;

    /// Returns the probe's sequence number.
    std::uint64_t onSent(Time now) {
        if (probes_.size() == kProbes) {
            probes_.pop_front();
        }
        probes_.push_back({now, kNoAnswer});
        return next_++;
    }

    /// A late answer counts too: the path is slow then, but loses nothing.
    void onAnswer(std::uint64_t sequence, Time sent, Time now) {
        if (sequence >= next_ || next_ - sequence > probes_.size()) {
            return;
        }
        const auto probe = probes_.end() - static_cast<std::ptrdiff_t>(next_ - sequence);
        if (probe->sent != sent || !isUnanswered(*probe)) {
            return;
        }
        probe->roundTrip = now - sent;
        if (probe - probes_.begin() >= kProbesWhileDown && std::all_of(probe - kProbesWhileDown, probe, isUnanswered)) {
            probes_.erase(probes_.begin(), probe);
        }
    }

    /// Nothing while there are too few probes to judge. `read` is the last time at which no answer was left unread.
    [[nodiscard]] std::optional<Peer> measure(std::uint32_t chunk, Time read) const {
        std::vector<Time::duration> answers;
        std::size_t lost = 0;
        for (const Probe &probe : probes_) {
            if (!isUnanswered(probe)) {
                answers.push_back(probe.roundTrip);
            } else if (read - probe.sent >= kAnswerLimit) {
                lost++;
            }
        }
        if (answers.size() + lost < kProbes / 2) {
            return std::nullopt;
        }
        std::sort(answers.begin(), answers.end());
        const auto micros = answers.empty() ? Peer::kUnreachable : answers[answers.size() / 2] / std::chrono::microseconds(1);
        return Peer{chunk, static_cast<std::uint32_t>(micros), static_cast<std::uint16_t>(1'000 * lost / (answers.size() + lost))};
    }

private:
    static constexpr std::size_t kProbes = 40;
    static constexpr std::chrono::seconds kAnswerLimit{1};
    static constexpr Time::duration kNoAnswer{-1};

    /// A peer that answers after missing so many probes in a row was down, as for a restart. That is no fault of the path.
    static constexpr std::ptrdiff_t kProbesWhileDown = 4;

    struct Probe {
        Time sent;
        Time::duration roundTrip;
    };

    static bool isUnanswered(const Probe &probe) { return probe.roundTrip == kNoAnswer; }

    std::deque<Probe> probes_;
    std::uint64_t next_ = 0;
};

}  // namespace stowage

#endif
