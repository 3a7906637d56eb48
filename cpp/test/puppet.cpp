// An extent manager without a transport and without a will: the Java tests pull its strings, and compare it with their SDK.
// Each line on standard input or output is a word and numbers: a call, a callback, or (`=`) what the last of those returns.

#include "../src/extent/frame_sink.hpp"
#include "../src/frame.hpp"

#include <stowage/extent_protocol.hpp>

#include <iostream>
#include <map>

using namespace stowage;

namespace {

using Numbers = std::vector<std::int64_t>;

struct Arguments {
    Numbers all;
    std::size_t at = 0;

    [[nodiscard]] bool hasMore() const { return at < all.size(); }
    std::int64_t next() { return all.at(at++); }

    template <typename Number>
    Number as() {
        return static_cast<Number>(next());
    }

    std::uint32_t chunk() { return as<std::uint32_t>(); }
    SpaceClass spaceClass() { return SpaceClass::of(as<unsigned>()); }
    Resiliency resiliency() { return {as<std::uint8_t>(), as<std::uint8_t>(), as<std::uint8_t>()}; }
    Segment segment() { return {chunk(), spaceClass(), next(), next()}; }
    ExtentProtocol::Time time() { return ExtentProtocol::Time(std::chrono::milliseconds(next())); }

    template <typename Element>
    std::vector<Element> rest() {
        std::vector<Element> elements;
        while (hasMore()) {
            if constexpr (std::is_same_v<Element, Segment>) {
                elements.push_back(segment());
            } else {
                elements.push_back(as<Element>());
            }
        }
        return elements;
    }

    Reposition reposition() {
        Reposition wanted;
        wanted.kind = as<Reposition::Kind>();
        wanted.extent = as<std::uint64_t>();
        wanted.spaceClass = spaceClass();
        wanted.replace = chunk();
        wanted.segmentBytes = next();
        wanted.resiliency = resiliency();
        wanted.redundancyLeft = as<std::uint8_t>();
        wanted.volumePriority = as<std::uint8_t>();
        wanted.sources = rest<std::uint32_t>();
        return wanted;
    }
};

void add(Numbers &to, const Segment &segment) {
    to.insert(to.end(), {segment.chunk, segment.spaceClass.number(), segment.bytes, segment.version});
}

void say(const std::string &word, const Numbers &numbers) {
    std::string line = word;
    for (const std::int64_t number : numbers) {
        line.append(" ").append(std::to_string(number));
    }
    std::cout << line << std::endl;
}

Numbers obey(const std::string &word, Arguments &given);

/// Obeys until the last callback is answered, or the input ends.
Arguments listen() {
    for (std::string line; std::getline(std::cin, line);) {
        const std::string word = line.substr(0, line.find(' '));
        Arguments given;
        for (char *at = line.data() + word.size(); *at != 0;) {
            given.all.push_back(std::strtoll(at, &at, 10));
        }
        if (word == "=") {
            return given;
        }
        try {
            say("=", obey(word, given));
        } catch (const std::invalid_argument &) {
            say("=", {-99});
        }
    }
    return {};
}

template <typename... Values>
Arguments callBack(const std::string &word, Values... values) {
    say(word, {static_cast<std::int64_t>(values)...});
    return listen();
}

Arguments callBack(const std::string &word, const Numbers &numbers) {
    say(word, numbers);
    return listen();
}

Decision onReserved(std::int64_t request, const std::vector<Grant> &grants) {
    Numbers told{request};
    for (const Grant &grant : grants) {
        told.insert(told.end(), {grant.result, grant.reason, static_cast<std::int64_t>(grant.extents.size())});
        for (const std::vector<Segment> &extent : grant.extents) {
            told.push_back(static_cast<std::int64_t>(extent.size()));
            for (const Segment &segment : extent) {
                add(told, segment);
            }
        }
    }
    return callBack("reserved", told).as<Decision>();
}

void onReposition(const Reposition &reposition, const Copy &copy) {
    Numbers told{static_cast<std::int64_t>(reposition.extent), reposition.kind == Reposition::Kind::Balance, copy.number};
    add(told, copy.destination);
    told.insert(told.end(), copy.readFrom.begin(), copy.readFrom.end());
    callBack("copy", told);
}

ExtentProtocol::Context contextOf(Arguments &given) {
    ExtentProtocol::Context context;
    context.id = given.as<std::uint32_t>();
    context.incarnation = given.next();
    context.maxRowsPerMessage = given.as<std::size_t>();
    context.maxQueuedDeltas = given.as<std::size_t>();
    context.maxRequestsInFlight = given.as<std::size_t>();
    if (const auto copies = given.as<std::size_t>(); copies != 0) {
        context.maxCopies = copies;
    }
    context.onReady = [] { callBack("ready"); };
    context.onStopped = [](const Refusal &refusal) { callBack("stopped", refusal.result, refusal.reason); };
    context.onReserved = onReserved;
    context.onGivenBack = [](std::int64_t request) { callBack("givenBack", request); };
    context.onRefused = [](std::int64_t request, const Refusal &why) { callBack("refused", request, why.result, why.reason); };
    context.onUnknown = [](std::int64_t request) { callBack("unknown", request); };
    context.onReported = [](std::int64_t version, std::size_t rows) { callBack("reported", version, rows); };
    context.onReportFailed = [](const Refusal &why) {
        if (why.result != ResultCode::NULL_VALUE) {
            callBack("reportRefused", why.result, why.reason);
        }
    };
    context.extentWidths = [] { return callBack("widths").as<std::uint64_t>(); };
    context.onReposition = onReposition;
    context.onUnrecoverable = [](const Reposition &lost) { callBack("unrecoverable", lost.extent); };
    context.onStopReposition = [](std::int64_t number) { callBack("stopCopy", number); };
    context.extentsOn = [](std::uint32_t chunk) { return callBack("extentsOn", chunk).rest<std::uint64_t>(); };
    context.movable = [](std::uint64_t extent, std::uint32_t chunk) {
        Arguments answer = callBack("movable", extent, chunk);
        return answer.hasMore() ? std::optional(answer.reposition()) : std::nullopt;
    };
    context.onMoves = [](std::uint32_t chunk, Tier::Value tier, std::int64_t bytes) { callBack("moves", chunk, tier, bytes); };
    context.onMovesVoid = [] { callBack("movesVoid"); };
    context.onMoveRefused = [](const Reposition &move) { callBack("moveRefused", move.extent, move.reason); };
    context.onSlots = [](CommandKind::Value kind, std::uint32_t chunk, int slots) { callBack("slots", kind, chunk, slots); };
    context.onStopCommands = [] { callBack("stopCommands"); };
    context.onModes = [](const Modes &modes) { callBack("modes", modes.migrate, modes.drain, modes.elevate); };
    context.onPerformanceLoad = [](std::uint32_t load) { callBack("load", load); };
    context.onChunkChanged = [](const ChunkStatus &now) { callBack("chunk", now.chunk, now.health); };
    context.onChunks = [](const std::vector<ChunkInfo> &page, std::uint32_t next) {
        Numbers told{next};
        for (const ChunkInfo &row : page) {
            told.insert(told.end(), {row.status.chunk, row.status.health, row.port});
            told.insert(told.end(), row.ip.begin(), row.ip.end());
        }
        callBack("chunks", told);
    };
    context.onLeaseOwners = [](std::int64_t, const auto &ranked) { callBack("owners", Numbers(ranked.begin(), ranked.end())); };
    context.onLeaseHint = [](std::uint32_t chunk, bool mayOwn) { callBack("leaseHint", chunk, mayOwn); };
    context.onTopology = [](std::int64_t topology, std::int64_t nodeMap) { callBack("topology", topology, nodeMap); };
    return context;
}

std::int64_t codeOf(Offer offer) { return offer ? offer.request : -static_cast<std::int64_t>(offer.result); }

class Puppet final : public ExtentProtocol, FrameSink {
public:
    explicit Puppet(Arguments &given) : ExtentProtocol(contextOf(given)), maxFrameLength_(given.as<std::size_t>()) {
        identity().clusterHigh = given.next();
        identity().clusterLow = given.next();
    }

    bool offer(const char *frame, std::size_t length) override {
        return callBack("offer", Numbers(frame, frame + length)).next() != 0;
    }
    [[nodiscard]] std::size_t maxFrameLength() const override { return maxFrameLength_; }

    Numbers obey(const std::string &word, Arguments &given) {
        if (word == "poll") return {step(given.time())};
        if (word == "reserve") return {codeOf(reserve(allocations(given)))};
        if (word == "giveBack") return {codeOf(giveBack(given.rest<Segment>()))};
        if (word == "owners") return {codeOf(findLeaseOwners(given.rest<std::uint32_t>()))};
        if (word == "chunks") return {codeOf(queryChunks())};
        if (word == "settle") return {settle(given.next())};
        if (word == "unqueue") return {removeReposition(tickets_[given.as<std::uint64_t>()])};
        if (word == "state") return {isReady(), isReporting(), sized(requestsInFlight()), sized(repositionsWaiting())};
        if (word == "commit" || word == "abandon") {
            const std::int64_t request = given.next();
            return {word == "commit" ? commit(request, given.segment()) : abandon(request, given.rest<Segment>())};
        }
        if (word == "acquire" || word == "release" || word == "want" || word == "preloadCommands") {
            return quota(word, given);
        }
        act(word, given);
        return {};
    }

private:
    static std::int64_t sized(std::size_t count) { return static_cast<std::int64_t>(count); }

    static std::vector<Allocation> allocations(Arguments &given) {
        std::vector<Allocation> items;
        while (given.hasMore()) {
            Allocation &item = items.emplace_back();
            item.spaceClass = given.spaceClass();
            item.extents = given.as<std::uint32_t>();
            item.resiliency = given.resiliency();
            item.segmentBytes = given.next();
            item.partial = given.next() != 0;
            item.prefer = given.chunk();
            item.exclude = {given.chunk()};
        }
        return items;
    }

    Numbers quota(const std::string &word, Arguments &given) {
        const auto kind = given.as<CommandKind::Value>();
        const std::uint32_t chunk = given.chunk();
        if (word == "acquire") return {tryAcquireSlot(kind, chunk)};
        if (word == "release") releaseSlot(kind, chunk);
        if (word == "want") wantSlots(kind, chunk, given.as<std::size_t>());
        if (word == "preloadCommands") preloadCommands(kind, chunk, given.as<std::uint16_t>());
        return {};
    }

    void act(const std::string &word, Arguments &given) {
        if (word == "frame") {
            const Time now = given.time();
            std::vector<char> bytes = given.rest<char>();
            onFrame(Frame(bytes.data(), bytes.size()), now);
        } else if (word == "queue" || word == "postpone") {
            const Reposition wanted = given.reposition();
            tickets_[wanted.extent] = word == "queue" ? queueReposition(wanted) : postponeReposition(wanted);
        } else if (word == "end" || word == "preloadCopy") {
            const std::int64_t number = given.next();
            word == "end" ? endReposition(number, given.next() != 0) : preloadReposition(number, given.segment());
        } else if (word == "connect") {
            onConnected(*this);
        } else if (word == "disconnect") {
            onDisconnected();
        } else if (word == "preload") {
            preload(given.segment());
        } else if (word == "remove") {
            remove(given.segment());
        } else if (word == "thin") {
            makeThin(given.segment());
        } else if (word == "report") {
            report();
        } else if (word == "withdraw") {
            withdrawMove(given.as<std::uint64_t>());
        } else if (word == "needsRecover") {
            needsRecover(given.next() != 0);
        } else {
            throw std::runtime_error("what is " + word + "?");
        }
    }

    std::size_t maxFrameLength_;
    std::map<std::uint64_t, std::uint64_t> tickets_;  ///< By extent.
};

std::optional<Puppet> puppet;

Numbers obey(const std::string &word, Arguments &given) {
    if (word == "start") {
        puppet.emplace(given);
        return {};
    }
    return puppet.value().obey(word, given);
}

}  // namespace

int main() {
    std::ios::sync_with_stdio(false);
    listen();
}
