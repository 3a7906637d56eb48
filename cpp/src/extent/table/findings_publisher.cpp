#include "findings_publisher.hpp"

namespace stowage {
namespace {

constexpr std::chrono::seconds kFindingsInterval{10};
constexpr std::size_t kFindingsPerPage = 64;

}  // namespace

void FindingsPublisher::set(FindingsReport report) {
    isChanged_ |= !(report == report_);
    report_ = std::move(report);
}

void FindingsPublisher::restart() {
    awaited_ = {};
    isChanged_ = true;
    from_ = 0;
}

int FindingsPublisher::poll(Time now) {
    if (from_ == 0 && (isChanged_ || now - awaited_.sent >= kFindingsInterval)) {
        isChanged_ = false;
        from_ = 1;
    }
    if (from_ == 0 || awaited_.mayStillCome(now, settings_)) {
        return 0;
    }
    auto next = report_.unexplained.lower_bound(from_);
    for (std::size_t rows = 0; rows < kFindingsPerPage && next != report_.unexplained.end(); rows++) {
        ++next;
    }
    to_ = next == report_.unexplained.end() ? FindingsReport::kLastChunk : next->first - 1;
    awaited_ = {outbox_.reportFindings(report_, from_, to_).request, now};
    return awaited_.request == 0 ? 0 : 1;
}

bool FindingsPublisher::onReply(const reply::Verdict &verdict) {
    if (!awaited_.is(verdict.request)) {
        return false;
    }
    if (verdict.result == ResultCode::OK) {
        awaited_.request = 0;
        from_ = to_ == FindingsReport::kLastChunk ? 0 : to_ + 1;
    }
    return true;
}

}  // namespace stowage
