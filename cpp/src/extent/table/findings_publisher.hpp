#ifndef STOWAGE_FINDINGS_PUBLISHER_HPP
#define STOWAGE_FINDINGS_PUBLISHER_HPP

#include "../common.hpp"
#include "../outbox.hpp"
#include "../replies.hpp"

namespace stowage {

/// Sends the findings of the disk checks page by page: when they change, in each new session, and periodically.
class FindingsPublisher {
public:
    FindingsPublisher(const Settings &settings, Outbox &outbox) : settings_(settings), outbox_(outbox) {}

    void set(FindingsReport report);
    [[nodiscard]] const FindingsReport &report() const { return report_; }

    void restart();
    int poll(Time now);

    /// Returns false if the reply is for another command. A refused page is sent again after the timeout.
    bool onReply(const reply::Verdict &verdict);

private:
    const Settings &settings_;
    Outbox &outbox_;
    FindingsReport report_;
    bool isChanged_ = true;
    Awaited awaited_;

    // The chunk ids of the page that the server has not acknowledged. from_ is 0 if there is none.
    std::uint32_t from_ = 0;
    std::uint32_t to_ = 0;
};

}  // namespace stowage

#endif
