#include "../handshake.hpp"
#include "core.hpp"

namespace stowage {
namespace {

codecs::Safeguard::Value safeguard(bool isWaived, bool isPresent) {
    if (isWaived) {
        return codecs::Safeguard::WAIVED;
    }
    return isPresent ? codecs::Safeguard::PRESENT : codecs::Safeguard::MISSING;
}

}  // namespace

ExtentProtocol::Core::Core(Context context)
    : settings(std::move(context)), queue(settings, [this](const std::vector<const Reposition *> &items) {
          return send(Request::Kind::Reposition, ledger.version(), [&] { return outbox.reposition(ledger.version(), items); });
      }) {
    outbox.identity.role = codecs::Role::EXTENT_MANAGER;
    outbox.identity.sender = settings.id;
    outbox.identity.incarnation = settings.incarnation;
}

int ExtentProtocol::Core::step() {
    wasPolled = true;
    int work = expireRequests(now - settings.requestTimeout);
    work += reports.expireDeltas(now);
    work += expireLease(now);
    if (state == State::Connect && proof.needsSurvey()) {
        return work + pollSurvey();
    }
    if (state != State::Ready) {
        forgetChunks();
        return work + pollConnect();
    }
    work += pollTable();
    work += pollHeartbeat();
    work += reports.sendDeltas(now);
    work += releaseFailedCopies();
    work += copies.poll(now);
    work += listing.poll(now);
    if (monitor) {
        work += monitor->poll(now);
        work += spread.poll(*monitor, now);
    }
    work += poolModes.poll(now);
    work += picker.poll(now, extentBytes);
    work += queue.poll(now);
    return work + reports.poll(now, [this](std::int64_t version) { return isAnyBelow(version); });
}

void ExtentProtocol::Core::onDisconnected() {
    outbox.sink = nullptr;
    state = state == State::Stopped ? state : State::Disconnected;
    connect = heartbeat = {};
    connectBackoff.endPause();
    lastBeat.reset();
    reports.onDisconnected();
    copies.onDisconnected();
    queue.onDisconnected();
    poolModes.onDisconnected();
    proof.onDisconnected();
    forgetChunks();
    mustRaiseVersion |= expireRequests(Time::max()) > 0;
}

/// The session has ended, or the server has forgotten this extent manager: events may be missed.
void ExtentProtocol::Core::forgetChunks() {
    listing.restart();
    spread.onDisconnected();
    if (monitor) {
        monitor->onDisconnected();
    }
}

void ExtentProtocol::Core::stop(const std::optional<Refusal> &refusal) {
    connect = {};
    if (std::exchange(state, State::Stopped) != State::Stopped && refusal) {
        tell(settings.onStopped, *refusal);
    }
}

int ExtentProtocol::Core::pollConnect() {
    if ((state == State::AwaitConnect || state == State::AwaitVersions) && !connect.mayStillCome(now, settings)) {
        state = state == State::AwaitConnect ? State::Connect : State::QueryVersions;
        connect = {};
        connectBackoff.onFailure(now);
        return 1;
    }
    if ((state != State::Connect && state != State::QueryVersions) || connectBackoff.isPausing(now)) {
        return 0;
    }
    if (state == State::Connect && !proof.prepareConnect(now)) {
        return 0;
    }
    const Safeguards safeguards{safeguard(settings.withoutTableIdentity, proof.isEnabled()),
                                safeguard(settings.withoutTableIdentity || settings.withoutFencing, usesFencing)};
    const Offer offer = state == State::Connect
                            ? outbox.connect(settings.capabilities, proof.claim(), safeguards, wasConnected, reports.acceptedVersion())
                            : outbox.queryReservations();
    if (!offer) {
        return 0;
    }
    connect = {offer.request, now};
    state = state == State::Connect ? State::AwaitConnect : State::AwaitVersions;
    return 1;
}

void ExtentProtocol::Core::on(const reply::Connected &answer) {
    if (state != State::AwaitConnect || !connect.is(answer.verdict.request)) {
        return;
    }
    if (answer.verdict.result != ResultCode::OK) {
        onConnectRefused(answer.verdict);
        return;
    }
    wasConnected = true;
    proof.onConnected(answer);
    findingsPublisher.restart();
    lastReportedVersion = answer.lastVersion;
    extentBytes = answer.extentBytes;
    thinBlockBytes = answer.thinBlockBytes;
    on(answer.standing.topology);
    on(reply::Capabilities{answer.capabilities});
    on(reply::ChunkCapabilities{answer.standing.chunkCapabilities});
    if (answer.standing.isReportWanted) {
        reports.want();
    }
    copies.onConnected(answer.standing.repositions);
    quotas.onConnected();
    onStanding(answer.standing, std::exchange(connect, {}).sent);
    reports.onConnected(lastReportedVersion);
    // A server with an older state may have lost reservations: what is given back of them must not take from new ones.
    mustRaiseVersion |= lastReportedVersion < reports.acceptedVersion();
    connectBackoff.onSuccess();
    if (ledger.isStarted()) {
        becomeReady(lastReportedVersion);
    } else {
        state = State::QueryVersions;
    }
}

/// The first version is above every reservation that an earlier incarnation has left, so that the first report settles them all.
void ExtentProtocol::Core::on(const reply::Reservations &answer) {
    if (state == State::AwaitVersions && connect.is(answer.request)) {
        becomeReady(std::max(lastReportedVersion, answer.highestVersion));
    }
}

void ExtentProtocol::Core::onConnectRefused(const reply::Verdict &verdict) {
    connect = {};
    if (verdict.reason == Reason::INCARNATION_TOO_OLD && !wasConnected && verdict.expected <= kMaxCounter) {
        // One that has just started is the newest, whatever the clock said that gave it its incarnation.
        outbox.identity.incarnation = verdict.expected + 1;
        state = State::Connect;
    } else if (isFinal(verdict.result) || verdict.result == ResultCode::MALFORMED) {
        stop(verdict.refusal(settings.id));
    } else {
        connectBackoff.onFailure(now);
        state = State::Connect;
        tell(settings.onNotTaken, verdict.refusal(settings.id));
    }
}

void ExtentProtocol::Core::becomeReady(std::int64_t usedVersion) {
    state = State::Ready;
    connect = {};
    if (std::exchange(mustRaiseVersion, false) || !ledger.isStarted() || usedVersion > ledger.version()) {
        reports.raiseFloor(usedVersion);
        reports.raise();
        reports.want();
    }
    tell(settings.onReady);
}

/// One beat at a time. One without a reply is not repeated: the next says the same.
int ExtentProtocol::Core::pollHeartbeat() {
    const auto isOver = [&](Nanoseconds interval) { return !lastBeat || now - *lastBeat >= interval; };
    const bool isDue = settings.heartbeatInterval.count() != 0 && (quotas.isUrgent() || isOver(settings.heartbeatInterval));
    const bool keepsSlots = leaseTime.count() != 0 && (copies.holdsSlots() || quotas.isAnyRunning()) &&
                            now - leaseRenewed >= leaseTime / 3 && isOver(leaseTime / 3);
    const bool confirmsEpoch = fencing.needsHeartbeat() && isOver(settings.retryDelay);
    if (heartbeat.mayStillCome(now, settings) || !(isDue || keepsSlots || confirmsEpoch)) {
        return 0;
    }
    if (disks) {
        findings.unknown = findingsPublisher.report().total;
    }
    const Missing &missing = queue.missing();
    const auto copyLimit = static_cast<std::uint32_t>(settings.maxCopies <= INT32_MAX ? settings.maxCopies : 0);
    const Offer offer = outbox.heartbeat({heldTopologyVersion, needsRecover || missing.slotsNeeded > 0,
                                          takesMoves, monitor.has_value(), missing, findings,
                                          quotas.news(outbox.maxEntries()), copyLimit});
    if (!offer) {
        // A late answer to the beat before must not count for the quotas that were listed for this one.
        heartbeat = {};
        return 0;
    }
    quotas.onBeatSent();
    copies.onBeatSent();
    fencing.onHeartbeatSent();
    heartbeat = {offer.request, now};
    lastBeat = now;
    return 1;
}

void ExtentProtocol::Core::on(const reply::Heartbeat &answer) {
    if (!heartbeat.is(answer.verdict.request)) {
        return;
    }
    const Time sent = std::exchange(heartbeat, {}).sent;
    listing.onSafetyVersion(answer.safetyVersion);
    poolModes.onVersion(answer.loads.modesVersion);
    if (answer.verdict.result != ResultCode::OK) {
        onResult(answer.verdict);
        return;
    }
    on(answer.standing.topology);
    onLoads(answer.loads);
    on(reply::ChunkCapabilities{answer.standing.chunkCapabilities});
    // One that is under way may well be what is wanted; the next beat asks again.
    if (answer.standing.isReportWanted && reports.isIdle()) {
        reports.want();
    }
    onStanding(answer.standing, sent);
    copies.onBeat(answer.standing.repositions);
    quotas.onBeatAnswered();
    fencing.onHeartbeatAccepted();
    for (const reply::Allowance &quota : answer.quotas) {
        quotas.onAllowed(quota);
    }
    onMoves(answer);
}

void ExtentProtocol::Core::onMoves(const reply::Heartbeat &answer) {
    const std::int64_t newest = takesMoves ? answer.plan : 0;
    if (std::exchange(plan, newest) != newest) {
        picker.onPlan(plan);
        if (std::exchange(hasToldMoves, false)) {
            tell(settings.onMovesVoid);
        }
    }
    if (!takesMoves) {
        return;
    }
    for (const reply::Move &move : answer.moves) {
        hasToldMoves = true;
        if (settings.movable) {
            picker.onMoves(move);
        }
        tell(settings.onMoves, move.chunk, move.tier, move.bytes);
    }
}

/// This clock cannot tell what happened before a restart, or while the machine was suspended: the server names what has expired.
void ExtentProtocol::Core::onStanding(const reply::Standing &standing, Time sent) {
    renewLease(sent);
    proof.onStanding(standing);
    leaseTime = standing.sessionTimeout;
    if (standing.expiredReposition != expiredReposition) {
        expiredReposition = standing.expiredReposition;
        copies.stopUpTo(expiredReposition);
    }
}

void ExtentProtocol::Core::renewLease(Time sent) {
    expireLease(sent);
    leaseRenewed = isLeaseInForce ? std::max(leaseRenewed, sent) : sent;
    isLeaseInForce = true;
    quotas.resume();
}

int ExtentProtocol::Core::expireLease(Time at) {
    if (!isLeaseInForce || leaseTime.count() == 0 || at - leaseRenewed <= leaseTime) {
        return 0;
    }
    isLeaseInForce = false;
    quotas.suspend();
    copies.stopUpTo(std::numeric_limits<std::int64_t>::max());
    if (quotas.isAnyRunning()) {
        tell(settings.onStopCommands);
    }
    return 1;
}

void ExtentProtocol::Core::on(const reply::Verdict &verdict) {
    if (connect.is(verdict.request)) {
        onConnectRefused(verdict);
        return;
    }
    if (proof.awaits(verdict.request)) {
        onTableReply(verdict);
        return;
    }
    if (heartbeat.is(verdict.request)) {
        heartbeat = {};
    } else if (inFlight.count(verdict.request) != 0) {
        endWithoutGrant(verdict);
    } else if (!copies.onReply(verdict) && !spread.onReply(verdict) && !findingsPublisher.onReply(verdict) &&
               !reports.onReply(verdict, now)) {
        // It comes too late.
        return;
    }
    onResult(verdict);
}

/// What a result means beyond the request that it ends.
void ExtentProtocol::Core::onResult(const reply::Verdict &verdict) {
    const ResultCode::Value result = verdict.result;
    if (result == ResultCode::STALE_VERSION && verdict.reason == Reason::VERSION_BELOW_REPORT) {
        reports.raiseFloor(verdict.expected);
    }
    // NOT_READY does not say whose report is missing: another of ours helps only if none is in force.
    if (result == ResultCode::STALE_VERSION || result == ResultCode::LEDGER_MISMATCH ||
        (result == ResultCode::NOT_READY && !reports.isInStep()) ||
        (result == ResultCode::BUSY && verdict.reason == Reason::VERSIONS_IN_FLIGHT)) {
        reports.want();
    } else if (result == ResultCode::UNKNOWN_EM && state == State::Ready) {
        // The server has forgotten this extent manager, and what it had reserved.
        state = State::Connect;
        mustRaiseVersion = true;
        reports.diverge();
        reports.want();
    } else if (result == ResultCode::FENCED || result == ResultCode::WRONG_CLUSTER) {
        stop(verdict.refusal(settings.id));
    }
}

void ExtentProtocol::Core::on(const reply::Topology &news) {
    if (news.version != topology.version || news.nodeMapVersion != topology.nodeMapVersion) {
        topology = news;
        tell(settings.onTopology, news.version, news.nodeMapVersion);
    }
}

void ExtentProtocol::Core::on(const reply::Loads &news) {
    poolModes.onVersion(news.modesVersion);
    onLoads(news);
    if (news.capacityLoadPpm) {
        tell(settings.onModeCause, *news.capacityLoadPpm, news.performanceLoadPpm);
    }
}

void ExtentProtocol::Core::onLoads(const reply::Loads &news) {
    if (!modes || modes->migrate != news.modes.migrate || modes->drain != news.modes.drain ||
        modes->elevate != news.modes.elevate) {
        modes = news.modes;
        tell(settings.onModes, news.modes);
    }
    if (news.performanceLoadPpm != performanceLoadPpm) {
        performanceLoadPpm = news.performanceLoadPpm;
        tell(settings.onPerformanceLoad, news.performanceLoadPpm);
    }
}

void ExtentProtocol::Core::on(const reply::Capabilities &news) {
    if (std::exchange(capabilities, news.enabled) != news.enabled) {
        tell(settings.onCapabilities, news.enabled);
    }
}

void ExtentProtocol::Core::on(const reply::ChunkCapabilities &news) {
    if (std::exchange(chunkCapabilities, news.enabled) != news.enabled) {
        tell(settings.onChunkCapabilities, news.enabled);
    }
}

void ExtentProtocol::Core::on(const reply::Allowance &news) {
    if (news.kind == CommandKind::RECOVER || news.kind == CommandKind::MIGRATE) {
        queue.onSlotsFreed(news.chunk, news.allowed);
    } else {
        quotas.onAllowed(news);
    }
}

void ExtentProtocol::Core::on(const reply::ReportWanted &news) {
    if (news.em == settings.id) {
        reports.want();
    }
}

void ExtentProtocol::Core::on(const ChunkStatus &news) {
    queue.onChunkChanged(news.chunk);
    listing.onStateChanged(news);
    tell(settings.onChunkChanged, news);
}

void ExtentProtocol::Core::on(const reply::Chunks &page) {
    if (!listing.onReply(page)) {
        tell(settings.onChunks, page.rows, page.next);
    }
}

}  // namespace stowage
