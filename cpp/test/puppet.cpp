// An extent manager without a transport and without a will: the Java tests pull its strings, and compare it with their SDK.

#include "../src/extent/frame_sink.hpp"
#include "../src/frame.hpp"
#include "puppet_lines.hpp"

#include <stowage/extent_protocol.hpp>

#include <map>

using namespace stowage;
using puppet::callBack;
using puppet::Numbers;

namespace {

struct Arguments : puppet::Line {
    Arguments(puppet::Line line) : puppet::Line(std::move(line)) {}

    std::uint32_t chunk() { return as<std::uint32_t>(); }
    SpaceClass spaceClass() { return SpaceClass::of(as<unsigned>()); }
    Resiliency resiliency() { return {as<std::uint8_t>(), as<std::uint8_t>(), as<std::uint8_t>()}; }
    Segment segment() { return {chunk(), spaceClass(), next(), next()}; }
    ExtentProtocol::Time time() { return ExtentProtocol::Time(std::chrono::milliseconds(next())); }

    std::vector<Segment> segments() {
        std::vector<Segment> all;
        while (hasMore()) {
            all.push_back(segment());
        }
        return all;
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
        wanted.localNode = as<std::uint32_t>();
        wanted.preferZone = as<std::uint32_t>();
        wanted.failsRepeatedly = next() != 0;
        wanted.sources = rest<std::uint32_t>();
        return wanted;
    }
};

void add(Numbers &to, const Segment &segment) {
    to.insert(to.end(), {segment.chunk, segment.spaceClass.number(), segment.bytes, segment.version});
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
    const int purpose = reposition.isForBalance() ? 1 : reposition.isForSpread() ? 2 : reposition.isForLocality() ? 3 : 0;
    Numbers told{static_cast<std::int64_t>(reposition.extent), purpose, copy.number};
    add(told, copy.destination);
    told.insert(told.end(), copy.readFrom.begin(), copy.readFrom.end());
    callBack("copy", told);
}

ExtentProtocol::Context contextOf(Arguments &given) {
    ExtentProtocol::Context context;
    context.withoutTableIdentity = true;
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
    context.onModeCause = [](std::uint32_t capacity, std::uint32_t performance) { callBack("modeCause", capacity, performance); };
    context.onNoDestination = [](const Reposition &waiting) { callBack("noDestination", waiting.extent); };
    context.onCapabilities = [](std::uint64_t enabled) { callBack("capabilities", enabled); };
    context.onChunkCapabilities = [](std::uint64_t enabled) { callBack("chunkCapabilities", enabled); };
    context.localBytes = [](std::uint32_t chunk, SpaceClass of) { return callBack("localBytes", chunk, of.number()).next(); };
    context.capabilities = given.as<std::uint64_t>();
    if (given.next() != 0) {
        context.onPoolModes = [](std::uint32_t pool, const Modes &modes) {
            callBack("poolModes", pool, modes.migrate, modes.drain, modes.elevate);
        };
    }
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
        if (word == "giveBack") return {codeOf(giveBack(given.segments()))};
        if (word == "owners") return {codeOf(findLeaseOwners(given.rest<std::uint32_t>()))};
        if (word == "chunks") return {codeOf(queryChunks())};
        if (word == "inMaintenance") return {isInMaintenance(given.chunk())};
        if (word == "settle") return {settle(given.next())};
        if (word == "unqueue") return {removeReposition(tickets_[given.as<std::uint64_t>()])};
        if (word == "state") return {isReady(), isReporting(), sized(requestsInFlight()), sized(repositionsWaiting())};
        if (word == "commit" || word == "abandon") {
            const std::int64_t request = given.next();
            return {word == "commit" ? commit(request, given.segment()) : abandon(request, given.segments())};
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
            item.localNode = given.as<std::uint32_t>();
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
        } else if (word == "takeMoves") {
            takeMoves(given.next() != 0);
        } else {
            spread(word, given);
        }
    }

    void spread(const std::string &word, Arguments &given) {
        if (word == "reportSpread") {
            index_.writeQuorum(given.as<std::size_t>());
            reportSpread(index_, [](std::uint32_t chunk) { return callBack("verified", chunk).next() != 0; });
            chunkListing().subscribe({onListedChunk, [](const auto &ids) { callBack("listed", ids.size()); },
                                      [](const ChunkStatus &now) { callBack("listedState", now.chunk, now.isolation); }});
        } else if (word == "backlog") {
            const Numbers &all = given.all;
            tieringBacklog(given.as<std::uint32_t>(), all.at(1), static_cast<std::uint32_t>(all.at(2)),
                           static_cast<std::uint32_t>(all.at(3)));
        } else if (word == "index") {
            const auto id = given.as<std::uint64_t>();
            const auto tier = given.as<Tier::Value>();
            const auto needed = given.as<std::size_t>();
            const auto stale = given.as<std::uint64_t>();
            index_.put(id, tier, needed, given.rest<std::uint32_t>(), stale);
        } else if (word == "attach") {
            const auto id = given.as<std::uint64_t>();
            const auto node = given.as<std::uint32_t>();
            const auto zone = given.as<std::uint32_t>();
            index_.attach(id, node, zone, given.next() != 0);
        } else if (word == "unindex") {
            index_.remove(given.as<std::uint64_t>());
        } else {
            throw std::runtime_error("what is " + word + "?");
        }
    }

    static void onListedChunk(const ChunkInfo &row) {
        callBack("located", row.status.chunk, row.node, row.zone, row.rack, row.brick, row.stopping, row.incarnation,
                 row.capabilities, row.capacityBytes, row.capacityAllocated, row.performanceBytes, row.performanceAllocated);
    }

    std::size_t maxFrameLength_;
    ExtentIndex index_;
    std::map<std::uint64_t, std::uint64_t> tickets_;  ///< By extent.
};

std::optional<Puppet> current;

}  // namespace

Numbers puppet::obey(const std::string &word, Line &line) {
    Arguments given(line);
    if (word == "start") {
        current.emplace(given);
        return {};
    }
    return current.value().obey(word, given);
}

int main() {
    std::ios::sync_with_stdio(false);
    puppet::listen();
}
