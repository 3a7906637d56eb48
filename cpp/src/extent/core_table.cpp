#include "../handshake.hpp"
#include "core.hpp"

namespace stowage {

int ExtentProtocol::Core::pollSurvey() {
    if (!disks) {
        // No disk can be listed, so the server accepts the empty table only if it counts no segments of this manager.
        TableClaim unverified{codecs::TableState::EMPTY, {}};
        unverified.unlistedCount = 1;
        proof.present(unverified);
        return 1;
    }
    DiskChecker &checker = *disks;
    const int work = listing.poll(now) + (checker.poll(0, now) ? 1 : 0);
    if (checker.hasStarted()) {
        proof.present(checker.takeSurvey());
    }
    return work;
}

int ExtentProtocol::Core::pollTable() {
    // First, so that the server knows that the disks are being listed before it gets any report of this process.
    int work = disks && proof.serverChecksTables() ? findingsPublisher.poll(now) : 0;
    work += proof.poll(now);
    fencing.poll(proof);
    if (disks && (fencing.isReady() || !proof.isEnabled())) {
        DiskChecker &checker = *disks;
        if (checker.poll(fencing.epoch(), now)) {
            findingsPublisher.set(checker.findings(reports.acceptedVersion() != 0));
            work++;
        }
    }
    return work;
}

void ExtentProtocol::Core::onTableReply(const reply::Verdict &answer) {
    const reply::Verdict verdict = proof.onReply(answer);
    if (isFinal(verdict.result) || verdict.result == ResultCode::MALFORMED) {
        stop(verdict.refusal(settings.id));
    } else if (state == State::Ready) {
        onResult(verdict);
    } else if (verdict.result != ResultCode::OK) {
        tell(settings.onNotTaken, verdict.refusal(settings.id));
    }
}

void ExtentProtocol::Core::endDiskCheck(std::uint32_t chunk, const DiskCheckResult *result) {
    if (!disks) {
        throw std::logic_error("no disk is being checked; call checkDisks first");
    }
    const bool isUsable = result != nullptr && result->epoch <= Fencing::kMaxEpoch;
    disks->onEnded(chunk, isUsable ? result : nullptr, now);
    if (isUsable && proof.isEnabled()) {
        fencing.onDiskEpoch(result->epoch);
    }
}

}  // namespace stowage
