#include "table_proof.hpp"

#include <random>

namespace stowage {
namespace {

using codecs::TableCheck;
using codecs::TableState;

constexpr std::chrono::milliseconds kMinSaveInterval{200};

std::uint64_t randomTableBits() {
    std::random_device source;
    return std::uniform_int_distribution<std::uint64_t>()(source);
}

}  // namespace

void TableProof::enable(const TableIdentity &identity, Save save) {
    saved_ = identity;
    save_ = std::move(save);
    phase_ = Phase::Loading;
}

/// A sum, so that the name that an operator accepts does not depend on the order of loading.
void TableProof::onPreloaded(const Segment &segment, std::int64_t count) {
    const std::uint64_t place = std::uint64_t{segment.chunk} << 8 | segment.spaceClass.number();
    const std::uint64_t hash = mix(mix(place) + static_cast<std::uint64_t>(segment.bytes));
    contentHash_ = contentHash_.value_or(0) + hash * static_cast<std::uint64_t>(count);
}

void TableProof::present(TableClaim claim) {
    claim_ = std::move(claim);
    if (claim_.state != TableState::IDENTIFIED) {
        claim_.identity.version = table_version::of(0, contentHash_.value_or(0) | 1);
    }
    if (localRefusal() != Reason::NONE || claim_.unlistedCount > 0) {
        pending_ = TableCheck::CHECK;
    }
    phase_ = Phase::Presenting;
}

Reason::Value TableProof::localRefusal() const {
    if (claim_.state == TableState::EMPTY_WITH_SEGMENTS) {
        return Reason::TABLE_EMPTY;
    }
    return claim_.state == TableState::IDENTIFIED && claim_.identity.sender != settings_.id ? Reason::TABLE_FOREIGN : Reason::NONE;
}

bool TableProof::prepareConnect(Time now) {
    if (phase_ == Phase::Loading) {
        present({saved_.isAssigned() ? TableState::IDENTIFIED : TableState::UNMARKED, saved_});
    }
    if (pending_ != TableCheck::CHECK) {
        return true;
    }
    send(now);
    return false;
}

void TableProof::onConnected(const reply::Connected &answer) {
    awaited_ = {};
    if (phase_ != Phase::Presenting) {
        return;
    }
    const bool isOwn = saved_.sender == settings_.id && (answer.tableId == 0 || answer.tableId == saved_.id);
    const std::int64_t recorded = table_version::changes(answer.tableVersion);
    const std::int64_t own = isOwn ? table_version::changes(saved_.version) : 0;
    isProven_ = isOwn && answer.tableId != 0 && (saved_.version == answer.tableVersion || own == recorded + 1);

    // A fresh table, or one that an operator has accepted, continues the recorded lineage and counter.
    const std::int64_t lineage = isOwn ? saved_.id : answer.tableId;
    unsaved_ = successor(lineage != 0 ? lineage : static_cast<std::int64_t>(randomTableBits() >> 1 | 1), std::max(own, recorded));
    phase_ = Phase::Starting;
}

TableIdentity TableProof::successor(std::int64_t id, std::int64_t changes) const {
    return {settings_.id, id, table_version::of(std::max(minChanges_, changes + 1), randomTableBits())};
}

int TableProof::poll(Time now) {
    if (!isEnabled()) {
        return 0;
    }
    if (serverChecksTables_) {
        const int work = pending_ ? 0 : saveIfDue(now);
        return work + send(now);
    }
    // The version stays pending until the feature level rises. Until then, only the table orders the epochs.
    const int work = saveIfDue(now);
    if (!unsaved_) {
        onRecorded();
    }
    return work;
}

int TableProof::saveIfDue(Time now) {
    const std::int64_t changes = table_version::changes(saved_.version);
    if (!unsaved_ && ((serverChecksTables_ && lastChange_ > savedChange_) || changes < minChanges_)) {
        unsaved_ = successor(saved_.id, changes);
    }
    if (!unsaved_ || now < nextSave_) {
        return 0;
    }
    const TableIdentity next = *unsaved_;
    nextSave_ = now + kMinSaveInterval;
    if (!save_(next)) {
        return 0;
    }
    saved_ = next;
    unsaved_.reset();
    savedChange_ = lastChange_;
    claim_ = {TableState::IDENTIFIED, saved_};
    pending_ = phase_ == Phase::Starting ? TableCheck::START : TableCheck::CHANGE;
    return 1;
}

int TableProof::send(Time now) {
    if (!pending_ || awaited_.mayStillCome(now, settings_)) {
        return 0;
    }
    awaited_ = {outbox_.checkTable(*pending_, claim_).request, now};
    return awaited_.request == 0 ? 0 : 1;
}

reply::Verdict TableProof::onReply(reply::Verdict verdict) {
    const bool isCheck = pending_ == TableCheck::CHECK;
    if (isCheck && verdict.reason == Reason::NOT_AVAILABLE) {
        // The server is below feature level 6, so the client decides.
        const Reason::Value reason = localRefusal();
        verdict = {verdict.request, reason == Reason::NONE ? ResultCode::OK : ResultCode::FENCED, reason, 0, claim_.identity.version};
    }
    if (verdict.result == ResultCode::OK) {
        awaited_ = {};
        pending_.reset();
        if (!isCheck) {
            onRecorded();
        }
    }
    return verdict;
}

void TableProof::onRecorded() {
    phase_ = Phase::Running;
    recordedVersion_ = saved_.version;
    recordedChange_ = savedChange_;
}

bool TableProof::isRecorded(std::int64_t change) const {
    return phase_ == Phase::Running && (!serverChecksTables_ || change <= recordedChange_);
}

std::int64_t TableProof::recordedAbove(std::int64_t floor) {
    minChanges_ = table_version::changes(floor) + 1;
    return recordedVersion_ > floor ? recordedVersion_ : 0;
}

}  // namespace stowage
