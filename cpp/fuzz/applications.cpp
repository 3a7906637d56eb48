#include "applications.hpp"

#include "memory_server.hpp"

#include <stowage/extent_manager_client.hpp>
#include <stowage/tls.hpp>

#include <utility>

namespace stowage::fuzz {
namespace {

using Time = std::chrono::steady_clock::time_point;

/// Two, so that the clients have standby connections and look for a successor. No packet leaves the process.
constexpr const char *kMembers = "127.0.0.1:1,127.0.0.1:2";

constexpr int kMaxPolls = 10'000;

/// Records the callbacks.
class Observer {
public:
    explicit Observer(const Input &input) : sentBytes_(input.encode().size()) {}

    auto note(const char *name) {
        return [this, name](const auto &...) { calls.insert(name); };
    }

    /// Each entry of a list takes at least one byte on the wire.
    void noteList(const char *name, std::size_t entries) {
        calls.insert(name);
        if (entries > sentBytes_) {
            throw std::logic_error(std::string(name) + " got " + std::to_string(entries) + " entries from " +
                                   std::to_string(sentBytes_) + " bytes");
        }
    }

    Calls calls;

private:
    std::size_t sentBytes_;
};

class Daemon {
public:
    Daemon(Client kind, Observer &observer) : client_(contextOf(kind, observer)) {}

    int poll(Time now) { return client_.poll(now); }

    void act() {
        if (client_.state() == ChunkState::Alive && !std::exchange(hasAskedForPeers_, true)) {
            client_.findPeers();
        }
    }

private:
    static ChunkClient::Context contextOf(Client kind, Observer &observer) {
        ChunkClient::Context context;
        context.server = kMembers;
        context.connector = kind == Client::TlsChunk ? makeTlsConnector({}) : nullptr;
        context.incarnation = 1;
        context.registration.ip = "192.0.2.1";
        context.measure = [](Measurement &measurement) { measurement.capacity.emplace().totalBytes = 1ULL << 40; };
        context.onRegistered = observer.note("onRegistered");
        context.onAck = observer.note("onAck");
        context.onRefused = observer.note("onRefused");
        context.onStopped = observer.note("onStopped");
        context.onCapabilities = observer.note("onCapabilities");
        context.onTrouble = observer.note("onTrouble");
        context.onPeers = [&observer](const auto &peers) { observer.noteList("onPeers", peers.size()); };
        return context;
    }

    ChunkClient client_;
    bool hasAskedForPeers_ = false;
};

class Manager {
public:
    Manager(Client kind, Observer &observer) : observer_(observer), client_(contextOf(kind)) {
        if (kind == Client::CheckingManager) {
            client_.proveTable({}, [](const TableIdentity &) { return true; });
            client_.checkDisks({[this](const ChunkInfo &chunk, std::int64_t) { checkDisk(chunk); }});
            index_.put(kExtent, Tier::CAPACITY, 1, {1, 2});
            client_.reportSpread(index_, [](std::uint32_t) { return true; });
        }
    }

    int poll(Time now) { return client_.poll(now); }

    /// Ends the copies that have begun, and keeps a request of each kind waiting for its reply.
    void act() {
        for (const std::int64_t number : std::exchange(copies_, {})) {
            client_.endReposition(number, number % 2 == 0);
        }
        if (!client_.isReady()) {
            return;
        }
        if (!isReserving_) {
            isReserving_ = static_cast<bool>(client_.reserve({Allocation{}}));
            client_.findLeaseOwners({1, 2});
            client_.wantSlots(CommandKind::SINK, 1, 1);
        }
        if (client_.findReposition(ticket_) == nullptr) {
            ticket_ = client_.queueReposition(segmentOn(3));
        }
    }

private:
    static constexpr std::uint64_t kExtent = 9;

    static Reposition segmentOn(std::uint32_t chunk) {
        Reposition segment;
        segment.extent = kExtent;
        segment.replace = chunk;
        segment.sources = {1, 2};
        return segment;
    }

    ExtentManagerClient::Context contextOf(Client kind) {
        ExtentManagerClient::Context context;
        context.server = kMembers;
        context.id = 1;
        context.incarnation = 1;
        context.onReady = observer_.note("onReady");
        context.onStopped = observer_.note("onStopped");
        context.onRefused = [this](std::int64_t, const Refusal &) { endReservation("onRefused"); };
        context.onUnknown = [this](std::int64_t) { endReservation("onUnknown"); };
        context.onReported = observer_.note("onReported");
        context.onSlots = observer_.note("onSlots");
        context.onModes = observer_.note("onModes");
        context.onPoolModes = observer_.note("onPoolModes");
        context.onMoves = observer_.note("onMoves");
        context.onChunkChanged = observer_.note("onChunkChanged");
        context.onLeaseHint = observer_.note("onLeaseHint");
        context.onTrouble = observer_.note("onTrouble");
        context.onChunks = [this](const auto &rows, std::uint32_t) { observer_.noteList("onChunks", rows.size()); };
        context.onLeaseOwners = [this](std::int64_t, const auto &ranked) { observer_.noteList("onLeaseOwners", ranked.size()); };
        context.onReserved = [this](std::int64_t, const auto &grants) { return onReserved(grants); };
        context.onReposition = [this](const Reposition &, const Copy &copy) {
            observer_.noteList("onReposition", copy.readFrom.size());
            copies_.push_back(copy.number);
        };
        if (kind == Client::CheckingManager) {
            context.extentsOn = [](std::uint32_t) { return std::vector<std::uint64_t>{kExtent}; };
            context.movable = [](std::uint64_t, std::uint32_t chunk) { return std::optional(segmentOn(chunk)); };
        }
        return context;
    }

    void endReservation(const char *callback) {
        observer_.calls.insert(callback);
        isReserving_ = false;
    }

    Decision onReserved(const std::vector<Grant> &grants) {
        endReservation("onReserved");
        for (const Grant &grant : grants) {
            observer_.noteList("onReserved", grant.extents.size());
        }
        return ++grantCount_ % 3 == 0 ? Decision::Abandon : Decision::Accept;
    }

    void checkDisk(const ChunkInfo &chunk) {
        observer_.calls.insert("checkDisk");
        client_.diskChecked(chunk.status.chunk, {});
    }

    Observer &observer_;
    std::vector<std::int64_t> copies_;
    std::uint64_t ticket_ = 0;
    int grantCount_ = 0;
    bool isReserving_ = false;
    ExtentIndex index_;
    ExtentManagerClient client_;
};

template <typename Application>
void pollUntilIdle(Application &application, Time now) {
    for (int polls = 0; application.poll(now) > 0; polls++) {
        if (polls == kMaxPolls) {
            throw std::logic_error("the client stays busy, although nothing arrives and no time passes");
        }
    }
}

template <typename Application>
Calls converse(const Input &input) {
    MemoryServer server;
    Observer observer(input);
    Application application(input.client, observer);
    Time now{std::chrono::hours(1)};
    pollUntilIdle(application, now);
    for (const Step &step : input.steps) {
        server.send(step);
        pollUntilIdle(application, now);
        application.act();
        now += step.pause();
        pollUntilIdle(application, now);
    }
    return observer.calls;
}

}  // namespace

Calls run(const Input &input) {
    const bool isChunk = input.client == Client::DatagramChunk || input.client == Client::TlsChunk;
    return isChunk ? converse<Daemon>(input) : converse<Manager>(input);
}

}  // namespace stowage::fuzz
