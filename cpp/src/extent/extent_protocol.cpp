#include "core.hpp"

namespace stowage {
namespace {

void require(bool condition, const char *otherwise) {
    if (!condition) {
        throw std::invalid_argument(otherwise);
    }
}

Settings checked(Settings settings) {
    require(settings.id != 0, "an extent manager needs an id of its own, above 0");
    require(settings.requestTimeout.count() > 0 && settings.retryDelay.count() > 0 && settings.maxRetryDelay >= settings.retryDelay,
            "requestTimeout and retryDelay must be positive, and maxRetryDelay no shorter than that");
    require(settings.reportInterval.count() >= 0 && settings.heartbeatInterval.count() >= 0, "no interval can be negative");
    require(std::min({settings.maxRequestsInFlight, settings.maxRowsPerMessage, settings.maxQueuedDeltas, settings.maxCopies}) > 0,
            "maxRequestsInFlight, maxRowsPerMessage, maxQueuedDeltas and maxCopies must be positive");
    require(!settings.extentsOn == !settings.movable && (!settings.movable || settings.onReposition),
            "to take part in balance, set extentsOn, movable and onReposition");
    if (settings.incarnation == 0) {
        const auto sinceEpoch = std::chrono::system_clock::now().time_since_epoch();
        settings.incarnation = std::chrono::duration_cast<std::chrono::milliseconds>(sinceEpoch).count();
    }
    return settings;
}

void requireNotStarted(const Ledger &ledger) {
    if (ledger.isStarted()) {
        throw std::logic_error("tell what the tables hold before the first poll");
    }
}

void requireProof(const TableProof &proof) {
    if (!proof.isEnabled()) {
        throw std::logic_error("this call needs a table with an identity; call proveTable first");
    }
}

void requireCount(const Segment &segment, std::int64_t count) {
    require(count > 0 && segment.bytes <= std::numeric_limits<std::int64_t>::max() / 2 / count,
            "a count of segments is positive, and their bytes fit into 62 bits");
}

}  // namespace

ExtentProtocol::ExtentProtocol(Context context) : core_(std::make_unique<Core>(checked(std::move(context)))) {}
ExtentProtocol::~ExtentProtocol() = default;

void ExtentProtocol::preload(const Segment &segment, std::int64_t count) {
    requireNotStarted(core_->ledger);
    requireCount(segment, count);
    core_->ledger.change(segment, segmentsLike(segment, count));
    core_->proof.onPreloaded(segment, count);
}

void ExtentProtocol::preloadReposition(std::int64_t number, const Segment &destination) {
    requireNotStarted(core_->ledger);
    require(number != 0 && !core_->copies.has(number), "each reposition has a number of its own, which is not 0");
    core_->ledger.change(destination, {0, 0, 1, destination.bytes});
    core_->copies.add(number, {destination.chunk, destination.spaceClass, destination.bytes, 0}, 0);
}

void ExtentProtocol::preloadCommands(CommandKind::Value kind, std::uint32_t chunk, std::uint16_t commands) {
    requireNotStarted(core_->ledger);
    core_->quotas.preload(kind, chunk, commands);
}

void ExtentProtocol::proveTable(const TableIdentity &stored, std::function<bool(const TableIdentity &)> save) {
    require(save != nullptr, "proveTable needs a function that saves the table's identity");
    require(!stored.isAssigned() || (stored.sender != 0 && stored.id != 0 && table_version::changes(stored.version) > 0),
            "the table's identity is damaged; store its sender, id and version unchanged");
    if (core_->wasPolled || core_->proof.isEnabled()) {
        throw std::logic_error("call proveTable once, before the first poll");
    }
    core_->proof.enable(stored, std::move(save));
}

std::int64_t ExtentProtocol::tableChanged() {
    requireProof(core_->proof);
    return core_->proof.onChanged();
}

bool ExtentProtocol::isRecorded(std::int64_t change) const {
    requireProof(core_->proof);
    return core_->proof.isRecorded(change);
}

bool ExtentProtocol::isTableProven() const { return core_->proof.isProven(); }

void ExtentProtocol::checkDisks(DiskChecks checks) {
    require(checks.start != nullptr, "checkDisks needs a function that starts the check of a disk");
    require(std::min({checks.interval, checks.retryDelay, checks.startupWait}).count() > 0,
            "interval, retryDelay and startupWait must be positive");
    if (core_->wasPolled || core_->disks) {
        throw std::logic_error("call checkDisks once, before the first poll");
    }
    core_->usesFencing = checks.usesFencing;
    core_->disks.emplace(std::move(checks), core_->listing);
}

void ExtentProtocol::diskChecked(std::uint32_t chunk, const DiskCheckResult &result) { core_->endDiskCheck(chunk, &result); }
void ExtentProtocol::diskCheckFailed(std::uint32_t chunk) { core_->endDiskCheck(chunk, nullptr); }
bool ExtentProtocol::isDiskChecked(std::uint32_t chunk) const { return core_->disks && core_->disks->isChecked(chunk); }
bool ExtentProtocol::hasCheckedDisks() const { return core_->disks && core_->disks->hasStarted(); }

std::optional<FencingToken> ExtentProtocol::fencingToken() {
    requireProof(core_->proof);
    return core_->fencing.isReady() && !isStopped() ? std::optional(core_->fencing.next()) : std::nullopt;
}

Offer ExtentProtocol::reserve(const std::vector<Allocation> &items) {
    require(!items.empty(), "the request asks for nothing; add an item");
    const std::int64_t version = core_->ledger.version();
    const Offer offer =
        core_->send(Core::Request::Kind::Allocation, version, [&] { return core_->outbox.reserve(version, items); });
    if (offer) {
        std::vector<SpaceClass> &classes = core_->inFlight[offer.request].classes;
        for (const Allocation &item : items) {
            classes.push_back(item.spaceClass);
        }
    }
    return offer;
}

Offer ExtentProtocol::giveBack(const std::vector<Segment> &segments) { return core_->giveBack(segments); }

bool ExtentProtocol::commit(std::int64_t request, const Segment &segment) {
    const auto found = core_->deferred.find(request);
    if (found == core_->deferred.end()) {
        return false;
    }
    require(segment.version == found->second, "that segment was granted to another request");
    core_->ledger.change(segment, segmentsLike(segment, 1));
    core_->proof.onChanged();
    return true;
}

bool ExtentProtocol::abandon(std::int64_t request, const std::vector<Segment> &segments) {
    const auto found = core_->deferred.find(request);
    if (found == core_->deferred.end()) {
        return false;
    }
    require(segments.empty() || segments.front().version == found->second, "those segments were granted to another request");
    core_->abandon(segments);
    return true;
}

std::int64_t ExtentProtocol::grantPosition() const { return core_->grantPosition; }

bool ExtentProtocol::settle(std::int64_t request) { return core_->deferred.erase(request) != 0; }

void ExtentProtocol::remove(const Segment &segment, std::int64_t count) {
    requireCount(segment, count);
    core_->reports.change(Delta::Kind::Removed, segment, count);
    core_->proof.onChanged();
}

Segment ExtentProtocol::makeThin(const Segment &segment, std::int64_t count) {
    requireCount(segment, count);
    require(segment.spaceClass.provision == Provision::THICK, "only THICK segments become THIN");
    core_->reports.change(Delta::Kind::MadeThin, segment, count);
    Segment thin = segment;
    thin.spaceClass.provision = Provision::THIN;
    core_->ledger.change(thin, segmentsLike(thin, count));
    core_->proof.onChanged();
    return thin;
}

void ExtentProtocol::report() { core_->reports.want(); }

std::uint64_t ExtentProtocol::queueReposition(Reposition reposition) { return core_->queue.add(std::move(reposition), false); }
std::uint64_t ExtentProtocol::postponeReposition(Reposition reposition) { return core_->queue.add(std::move(reposition), true); }
bool ExtentProtocol::removeReposition(std::uint64_t ticket) { return core_->queue.remove(ticket); }
const Reposition *ExtentProtocol::findReposition(std::uint64_t ticket) const { return core_->queue.find(ticket); }
void ExtentProtocol::withdrawMove(std::uint64_t extent) { core_->picker.withdraw(extent); }
void ExtentProtocol::takeMoves(bool takes) { core_->takesMoves = takes; }

ChunkListing &ExtentProtocol::chunkListing() { return core_->listing; }

void ExtentProtocol::reportSpread(ExtentIndex &extents, std::function<bool(std::uint32_t)> isVerified) {
    require(isVerified != nullptr, "reportSpread needs a function that returns whether a chunk's disk is verified");
    if (core_->monitor || extents.records_->observer) {
        throw std::logic_error("spread is already being reported; call reportSpread once for a client and an index");
    }
    SpreadMonitor &monitor = core_->monitor.emplace(extents.records_, std::move(isVerified), core_->listing);
    if (core_->settings.movable) {
        core_->picker.repairSpread(monitor);
    }
}

bool ExtentProtocol::isInMaintenance(std::uint32_t chunk) const {
    const ChunkLocation *const location = core_->monitor ? core_->monitor->chunk(chunk) : nullptr;
    return location != nullptr && location->status.isolation == Isolation::MAINTENANCE;
}

void ExtentProtocol::tieringBacklog(std::uint32_t pool, std::uint64_t sinkBytes, std::uint32_t sinksRefused,
                                    std::uint32_t pinsRefused) {
    core_->spread.tieringBacklog(pool, {sinkBytes, sinksRefused, pinsRefused});
}

void ExtentProtocol::endReposition(std::int64_t number, bool succeeded) {
    if (const std::uint64_t ticket = core_->copies.end(number, succeeded); ticket != 0) {
        core_->queue.end(ticket, succeeded);
    }
    if (succeeded) {
        core_->proof.onChanged();
    }
}

void ExtentProtocol::wantSlots(CommandKind::Value kind, std::uint32_t chunk, std::size_t commands) {
    core_->quotas.want(kind, chunk, commands);
}
bool ExtentProtocol::tryAcquireSlot(CommandKind::Value kind, std::uint32_t chunk) { return core_->quotas.tryAcquire(kind, chunk); }
void ExtentProtocol::releaseSlot(CommandKind::Value kind, std::uint32_t chunk) { core_->quotas.release(kind, chunk); }

Offer ExtentProtocol::queryChunks(std::uint32_t after) {
    return isReady() ? core_->outbox.queryChunks(after, 0) : Offer{core_->mayAsk()};
}

Offer ExtentProtocol::findLeaseOwners(const std::vector<std::uint32_t> &chunks) {
    return isReady() ? core_->outbox.findLeaseOwners(chunks) : Offer{core_->mayAsk()};
}

void ExtentProtocol::needsRecover(bool isNeeded) {
    core_->spread.needsRecover(isNeeded);
    if (std::exchange(core_->needsRecover, isNeeded) != isNeeded) {
        core_->lastBeat.reset();
    }
}

void ExtentProtocol::diskFindings(const DiskFindings &findings) { core_->findings = findings; }
void ExtentProtocol::topologyVersion(std::int64_t held) { core_->heldTopologyVersion = held; }

bool ExtentProtocol::isReady() const { return core_->state == Core::State::Ready; }
bool ExtentProtocol::isStopped() const { return core_->state == Core::State::Stopped; }
bool ExtentProtocol::isReporting() const { return core_->reports.isBusy(); }
std::size_t ExtentProtocol::requestsInFlight() const { return core_->inFlight.size() + core_->deferred.size(); }
std::size_t ExtentProtocol::repositionsWaiting() const { return core_->queue.waiting(); }
Holding ExtentProtocol::held(std::uint32_t chunk, SpaceClass spaceClass) const { return core_->ledger.held({chunk, spaceClass}); }
std::int64_t ExtentProtocol::extentBytes() const { return core_->extentBytes; }
std::int64_t ExtentProtocol::thinBlockBytes() const { return core_->thinBlockBytes; }

Identity &ExtentProtocol::identity() { return core_->outbox.identity; }

void ExtentProtocol::onConnected(FrameSink &sink) {
    if (!isStopped()) {
        core_->outbox.sink = &sink;
        core_->state = Core::State::Connect;
    }
}

void ExtentProtocol::onDisconnected() { core_->onDisconnected(); }

void ExtentProtocol::onFrame(const Frame &frame, Time now) {
    core_->now = now;
    reply::Any decoded = reply::decode(frame);
    std::visit([this](auto &message) { core_->on(message); }, decoded);
}

int ExtentProtocol::step(Time now) {
    core_->now = now;
    return core_->step();
}

void ExtentProtocol::stop(const std::optional<Refusal> &refusal) { core_->stop(refusal); }

}  // namespace stowage
