#include "core.hpp"

namespace stowage {
namespace {

void requireOneKind(const std::vector<Segment> &segments) {
    const auto isLikeFirst = [&](const Segment &each) { return isSameKind(each, segments.front()); };
    if (!std::all_of(segments.begin(), segments.end(), isLikeFirst)) {
        throw std::invalid_argument("segments that are given back together have one version, class and size");
    }
}

void requireAllAnswered(std::size_t asked, std::size_t answered) {
    if (asked != answered) {
        throw BadFrame("a request of " + std::to_string(asked) + " items is answered with " + std::to_string(answered));
    }
}

/// The application ends a copy by its number. 0 stands for none, and the negative ones are the client's own.
void requireNewNumbers(const reply::Repositioned &answer, const Copies &copies) {
    std::set<std::int64_t> numbers;
    for (const reply::Repositioned::Item &item : answer.items) {
        const std::int64_t number = item.result == ResultCode::OK ? item.copy.number : 0;
        if (number < 0 || (number > 0 && (copies.has(number) || !numbers.insert(number).second))) {
            throw BadFrame("a reposition is granted under the number " + std::to_string(number) + ", which is not free");
        }
    }
}

}  // namespace

Offer::Result ExtentProtocol::Core::mayAsk() const {
    return state == State::Stopped ? Offer::Result::Stopped : state == State::Ready ? Offer::Result::Sent : Offer::Result::NotReady;
}

Offer ExtentProtocol::Core::send(Request::Kind kind, std::int64_t version, const std::function<Offer()> &encode) {
    if (state != State::Ready) {
        return {mayAsk()};
    }
    if (inFlight.size() + deferred.size() >= settings.maxRequestsInFlight) {
        return {Offer::Result::TooManyInFlight};
    }
    const Offer offer = encode();
    if (offer) {
        reports.onRequestSent();
        inFlight[offer.request] = {kind, version, now, {}};
    }
    return offer;
}

/// The ledger stays as it was unless they are sent.
Offer ExtentProtocol::Core::giveBack(const std::vector<Segment> &segments) {
    if (segments.empty()) {
        throw std::invalid_argument("nothing is given back; name a segment");
    }
    requireOneKind(segments);
    const std::int64_t version = segments.front().version;
    if (!ledger.isOpen(version)) {
        return {Offer::Result::VersionEnded};
    }
    std::size_t taken = 0;
    const auto restore = [&] {
        std::for_each_n(segments.begin(), taken, [&](const Segment &each) { ledger.change(each, segmentsLike(each, 1)); });
    };
    try {
        for (; taken < segments.size(); taken++) {
            ledger.change(segments[taken], segmentsLike(segments[taken], -1));
        }
    } catch (const std::invalid_argument &) {
        restore();
        throw;
    }
    const Offer offer = send(Request::Kind::GiveBack, version, [&] { return outbox.giveBack(segments.data(), segments.size()); });
    if (!offer) {
        restore();
    } else {
        proof.onChanged();
    }
    return offer;
}

/// Gives back what the ledger never took, as far as the session takes it; a report gives back the rest.
void ExtentProtocol::Core::abandon(const std::vector<Segment> &segments) {
    requireOneKind(segments);
    for (std::size_t sent = 0, count = 0; sent < segments.size(); sent += count) {
        count = std::min(segments.size() - sent, outbox.maxChunks());
        if (!send(Request::Kind::Abandon, segments.front().version, [&] { return outbox.giveBack(&segments[sent], count); })) {
            reports.want();
            return;
        }
    }
}

/// Otherwise every attempt of a copy that keeps failing would stay reserved until the next report, and its destination would look
/// full. One release is in flight at a time, which leaves the other requests to the application. A report frees what a lost one held.
int ExtentProtocol::Core::releaseFailedCopies() {
    if (inFlight.count(failedCopiesRequest) != 0) {
        return 0;
    }
    const std::vector<Segment> failed = copies.takeFailed(outbox.maxChunks());
    if (failed.empty()) {
        return 0;
    }
    if (ledger.isOpen(failed.front().version)) {
        const Offer offer = send(Request::Kind::Abandon, failed.front().version, [&] { return outbox.releaseCopies(failed); });
        failedCopiesRequest = offer ? offer.request : 0;
        if (!offer) {
            reports.want();
        }
    }
    return 1;
}

/// Null where the request has ended with an unknown outcome: its reply is dropped then, and a report frees what that grants.
const ExtentProtocol::Core::Request *ExtentProtocol::Core::awaited(std::int64_t id, Request::Kind kind) const {
    const auto found = inFlight.find(id);
    return found != inFlight.end() && found->second.kind == kind ? &found->second : nullptr;
}

void ExtentProtocol::Core::on(reply::Allocated &answer) {
    const std::int64_t id = answer.verdict.request;
    const Request *const request = awaited(id, Request::Kind::Allocation);
    if (request == nullptr) {
        return;
    }
    if (answer.grants.empty()) {
        on(answer.verdict);
        return;
    }
    requireAllAnswered(request->classes.size(), answer.grants.size());
    std::vector<std::vector<Segment>> items(answer.grants.size());
    for (std::size_t i = 0; i < items.size(); i++) {
        for (std::vector<Segment> &extent : answer.grants[i].extents) {
            for (Segment &segment : extent) {
                segment.spaceClass = request->classes[i];
                segment.version = request->version;
                items[i].push_back(segment);
            }
        }
    }
    grantPosition = answer.position;
    const Decision decision = settings.onReserved ? settings.onReserved(id, answer.grants) : Decision::Abandon;
    for (const std::vector<Segment> &segments : items) {
        if (decision == Decision::Abandon) {
            abandon(segments);
        } else if (decision == Decision::Accept) {
            for (const Segment &segment : segments) {
                ledger.change(segment, segmentsLike(segment, 1));
                proof.onChanged();
            }
        }
    }
    if (decision == Decision::Defer) {
        deferred[id] = request->version;
    }
    inFlight.erase(id);
    onResult(answer.verdict);
}

void ExtentProtocol::Core::on(reply::Repositioned &answer) {
    const std::int64_t id = answer.verdict.request;
    const Request *const request = awaited(id, Request::Kind::Reposition);
    if (request == nullptr) {
        return;
    }
    if (answer.items.empty()) {
        on(answer.verdict);
        return;
    }
    const std::vector<std::uint64_t> tickets = queue.ticketsOf(id);
    requireAllAnswered(tickets.size(), answer.items.size());
    requireNewNumbers(answer, copies);
    renewLease(request->sent);
    for (std::size_t i = 0; i < tickets.size(); i++) {
        if (answer.items[i].result == ResultCode::OK) {
            Copy &copy = answer.items[i].copy;
            copy.destination.spaceClass = queue.find(tickets[i])->spaceClass;
            copy.destination.version = request->version;
            ledger.change(copy.destination, {0, 0, 1, copy.destination.bytes});
            copy.number = copies.add(copy.number, copy.destination, tickets[i]);
        }
    }
    inFlight.erase(id);
    queue.onReply(answer);
    onResult(answer.verdict);
}

void ExtentProtocol::Core::endWithoutGrant(const reply::Verdict &verdict) {
    const Request::Kind kind = inFlight.extract(verdict.request).mapped().kind;
    const bool isUnknown = verdict.result == ResultCode::NULL_VALUE;
    if (kind == Request::Kind::Reposition) {
        if (isUnknown) {
            copies.onReplyLost();
        }
        queue.onNoGrant(verdict.request);
    } else if (kind == Request::Kind::Abandon) {
        return;
    } else if (isUnknown) {
        tell(settings.onUnknown, verdict.request);
    } else if (kind == Request::Kind::GiveBack && verdict.result == ResultCode::OK) {
        tell(settings.onGivenBack, verdict.request);
    } else {
        tell(settings.onRefused, verdict.request, verdict.refusal(settings.id));
    }
}

int ExtentProtocol::Core::expireRequests(Time sentBy) {
    int count = 0;
    for (; !inFlight.empty() && inFlight.begin()->second.sent <= sentBy; count++) {
        endWithoutGrant({inFlight.begin()->first});
    }
    return count;
}

/// What is given back may have a lower version than what was sent before it, so the order says nothing.
bool ExtentProtocol::Core::isAnyBelow(std::int64_t version) const {
    return std::any_of(inFlight.begin(), inFlight.end(), [&](const auto &each) { return each.second.version < version; }) ||
           std::any_of(deferred.begin(), deferred.end(), [&](const auto &each) { return each.second < version; });
}

}  // namespace stowage
