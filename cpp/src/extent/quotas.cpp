#include "quotas.hpp"

namespace stowage {

Quotas::Entry &Quotas::entry(CommandKind::Value kind, std::uint32_t chunk) {
    if (kind != CommandKind::SINK && kind != CommandKind::ELEVATE) {
        throw std::invalid_argument("only sinks and elevates have quotas; a reposition takes its slots with its space");
    }
    chunk = kind == CommandKind::ELEVATE ? 0 : chunk;
    const auto [found, isNew] = indexes_.emplace(std::uint64_t{chunk} << 8 | kind, entries_.size());
    return isNew ? entries_.emplace_back(Entry{{kind, chunk}}) : entries_[found->second];
}

bool Quotas::tryAcquire(CommandKind::Value kind, std::uint32_t chunk) {
    Entry &quota = entry(kind, chunk);
    if (isSuspended_ || quota.running >= quota.allowed) {
        return false;
    }
    quota.running++;
    quota.told = Told::NotYet;
    running_++;
    return true;
}

void Quotas::release(CommandKind::Value kind, std::uint32_t chunk) {
    Entry &quota = entry(kind, chunk);
    if (quota.running == 0) {
        throw std::invalid_argument(std::string("no ") + CommandKind::c_str(kind) + " runs at chunk " + std::to_string(chunk) +
                                    "; release each slot once");
    }
    // Where fewer may run than do, another extent manager waits for this slot.
    isUrgent_ |= quota.running > quota.allowed;
    quota.running--;
    quota.told = Told::NotYet;
    running_--;
}

void Quotas::want(CommandKind::Value kind, std::uint32_t chunk, std::size_t commands) {
    Entry &quota = entry(kind, chunk);
    const int waiting = static_cast<int>(std::min<std::size_t>(commands, 65'534));
    if (quota.waiting != waiting) {
        isUrgent_ |= quota.waiting == 0 && quota.running >= quota.allowed;
        quota.waiting = waiting;
        quota.told = Told::NotYet;
    }
}

void Quotas::preload(CommandKind::Value kind, std::uint32_t chunk, int commands) {
    Entry &quota = entry(kind, chunk);
    running_ += commands - std::exchange(quota.running, commands);
    quota.told = Told::NotYet;
}

void Quotas::onConnected() {
    for (Entry &quota : entries_) {
        quota.grant = quota.allowed = 0;
        if (quota.running > 0 || quota.waiting > 0) {
            quota.told = Told::NotYet;
            isUrgent_ = true;
        }
    }
}

void Quotas::onAllowed(const reply::Allowance &allowance) {
    if (allowance.kind != CommandKind::SINK && allowance.kind != CommandKind::ELEVATE) {
        return;
    }
    Entry &quota = entry(allowance.kind, allowance.chunk);
    if (allowance.grant <= quota.grant) {
        return;
    }
    quota.grant = allowance.grant;
    quota.allowed = allowance.allowed;
    quota.told = Told::NotYet;
    if (quota.waiting > 0 && quota.allowed > quota.running && !isSuspended_) {
        tell(settings_.onSlots, allowance.kind, allowance.chunk, quota.allowed - quota.running);
    }
}

void Quotas::resume() {
    if (!std::exchange(isSuspended_, false)) {
        return;
    }
    for (Entry &quota : entries_) {
        if (quota.allowed > 0 || quota.running > 0 || quota.waiting > 0) {
            quota.allowed = 0;
            quota.told = Told::NotYet;
            isUrgent_ = true;
        }
    }
}

std::vector<Quota> Quotas::news(std::size_t most) {
    for (Entry &quota : entries_) {
        quota.told = quota.told == Told::UnderWay ? Told::NotYet : quota.told;
    }
    std::vector<Quota> news;
    for (std::size_t i = 0; i < entries_.size() && news.size() < most; i++) {
        lastLookedAt_ = (lastLookedAt_ + 1) % entries_.size();
        Entry &quota = entries_[lastLookedAt_];
        if (quota.told != Told::Heard || (quota.waiting > 0 && quota.running >= quota.allowed)) {
            // What there is no work for is given back.
            quota.allowed = std::min(quota.allowed, quota.running + quota.waiting);
            quota.told = quota.told == Told::NotYet ? Told::UnderWay : quota.told;
            news.push_back(quota);
        }
    }
    return news;
}

void Quotas::onBeatAnswered() {
    for (Entry &quota : entries_) {
        quota.told = quota.told == Told::UnderWay ? Told::Heard : quota.told;
    }
}

}  // namespace stowage
