#include "tls_session.hpp"

#include "../lookup.hpp"

#include <stowage_codecs/SessionClose.h>
#include <stowage_codecs/SessionKeepAlive.h>

#include <algorithm>
#include <utility>

namespace stowage {
namespace {

constexpr std::chrono::seconds kKeepAliveInterval{1};
constexpr std::chrono::seconds kSilence{5};

/// A chunk's own keepalives normally keep its session open. It sends a session keepalive only after so long without them.
constexpr std::chrono::seconds kChunkKeepAliveInterval{3};

/// How long a frame to a cluster may stay unanswered before a keepalive tests the connection.
constexpr std::chrono::milliseconds kUnanswered{250};

/// How long a keepalive may stay unanswered before the other members are contacted.
constexpr std::chrono::milliseconds kSearchDelay{400};

/// Longer for chunks, so that a short pause of the leader does not cost TLS handshakes for every node.
constexpr std::chrono::milliseconds kChunkSearchDelay{750};

/// The delay once another member has announced itself. It is not zero, because that member may have been deposed.
constexpr std::chrono::milliseconds kAnnouncedSearchDelay{100};

/// After this long without an announcement, followers are asked too. That finds a lost majority.
constexpr std::chrono::seconds kAnnouncementWait{1};

/// A member that stands still must not keep a client from the others for long. Each that does not answer adds a half.
constexpr std::chrono::seconds kFirstPatience{2};

constexpr int kFramesPerPoll = 64;

/// More than any message of the session itself has.
constexpr std::size_t kWordsLength = 256;

std::string nameOf(const Endpoint &endpoint) {
    return (endpoint.host.find(':') == std::string::npos ? endpoint.host : "[" + endpoint.host + "]") + ":" + endpoint.port;
}

std::chrono::nanoseconds firstPatience(const TlsSession::Settings &settings, std::size_t members) {
    return members == 1 ? settings.connectTimeout : std::min<std::chrono::nanoseconds>(kFirstPatience, settings.connectTimeout);
}

}  // namespace

TlsSession::TlsSession(Settings settings, std::shared_ptr<ConnectionPool> pool, Identity &identity, Listener listener)
    : settings_(std::move(settings)),
      pool_(std::move(pool)),
      identity_(identity),
      listener_(std::move(listener)),
      members_(Endpoint::parse(settings_.server)),
      handshake_(secret_, identity, Handshake::Carrier::Tls),
      random_(pool_->jitterSeed()),
      delay_(settings_.reconnectDelay),
      patience_(firstPatience(settings_, members_.size())),
      member_(members_.size() - 1),
      standbys_(pool_->standbysFor(settings_.server)) {
    if (std::min({settings_.connectTimeout, settings_.reconnectDelay, settings_.maxReconnectDelay}).count() <= 0) {
        throw std::invalid_argument("connectTimeout, reconnectDelay and maxReconnectDelay must be positive");
    }
}

int TlsSession::poll(Time now) {
    now_ = now;
    try {
        if (state_ == State::Closed) {
            return 0;
        }
        const int work = state_ != State::Open || unansweredSince_ ? standbys_->poll(now) : 0;
        return work + (followAnnouncement() || giveUpOnAnnouncement() ? 1 : advance());
    } catch (const UnusableFile &failure) {
        failRound(failure.what());
    } catch (const BrokenStream &failure) {
        fail(failure.what());
    } catch (const BadFrame &failure) {
        fail(describe(failure));
    }
    return 1;
}

bool TlsSession::offer(const char *frame, std::size_t length) {
    offeredAt_ = offeredAt_.value_or(now_);
    const bool isTaken = state_ == State::Open && link_->offer(frame, length);
    if (isTaken && isChunk()) {
        keepAliveAt_ = now_ + kChunkKeepAliveInterval;
    }
    return isTaken;
}

int TlsSession::descriptor() const {
    if (link_) {
        return link_->descriptor();
    }
    return standbys_ ? standbys_->descriptor() : -1;
}

/// Begins a round at a member that is newly known to lead, and returns whether it did.
bool TlsSession::followAnnouncement() {
    if (state_ == State::Open) {
        return false;
    }
    const Standbys::Leader leader = standbys_->leader();
    // An attempt at that member continues. If its request came too early, the next poll repeats it.
    if (leader.changes == seenLeaderChanges_ || !leader.member || (state_ != State::BackingOff && member_ == *leader.member)) {
        return false;
    }
    seenLeaderChanges_ = leader.changes;
    link_.reset();
    clearRound();
    for (std::size_t i = 0; i < members_.size(); i++) {
        round_.push_back((*leader.member + i) % members_.size());
    }
    tryNext();
    return true;
}

/// Begins a round if a skipped follower cannot announce itself after all, and returns whether it did.
bool TlsSession::giveUpOnAnnouncement() {
    if (std::all_of(skipped_.begin(), skipped_.end(), [this](std::size_t each) { return standbys_->isWaitingFor(each); })) {
        return false;
    }
    // The lost leader may never answer, and a complete round tries it last. Any other attempt continues.
    if (state_ != State::BackingOff && (state_ == State::Greeting || !standbys_->hasOpenedLastSession(member_))) {
        return false;
    }
    link_.reset();
    delay_ = settings_.reconnectDelay;
    beginRound();
    return true;
}

int TlsSession::advance() {
    int work = 0;
    switch (state_) {
        case State::Closed: return 0;
        case State::Open: work = receive(); return work + (link_ ? keepAlive() : 0);
        case State::BackingOff:
            if (now_ < deadline_) {
                return 0;
            }
            beginRound();
            return 1;
        case State::LookingUp: work = lookUpMember(); break;
        case State::Greeting:
            work = receive();
            if (state_ == State::Greeting && isOnBrokenStandby()) {
                changeConnection();
                return 1;
            }
            break;
        case State::Connecting:
            if (link_->connect()) {
                requestSession();
                return 1;
            }
            if (standbys_->isUsable(member_)) {
                // The echo was only late, so the member is spared the rest of this TLS handshake.
                changeConnection();
                return 1;
            }
            break;
    }
    if (state_ >= State::LookingUp && state_ <= State::Greeting && now_ >= deadline_) {
        timeOut();
    }
    return work;
}

void TlsSession::requestSession() {
    char words[kWordsLength];
    handshake_.begin();
    link_->offer(words, handshake_.encodeConnectRequest(words, sizeof words));
    enter(State::Greeting);
}

void TlsSession::timeOut() {
    patience_ = std::min(patience_ + patience_ / 2, settings_.connectTimeout);
    const char *const why = state_ == State::LookingUp    ? "the name service did not answer; check the name, or use an address"
                            : state_ == State::Connecting ? "nobody answers; check that the server runs, and that TCP passes"
                                                          : "it speaks TLS, but did not open the session in time; check its load";
    // Chunks that retry in turns would keep a dead connection in the pool forever. An open session has its own timeout.
    if (link_ && !link_->connection()->isServing()) {
        link_->abort(why);
    }
    throw BrokenStream(why);
}

void TlsSession::reopen() {
    if (state_ == State::Open) {
        sendWithSessionId<codecs::SessionClose>();
        // A new stream, so that late frames of the old session are discarded.
        link_ = std::make_unique<TlsLink>(link_->connection());
        clearRound();
        requestSession();
    }
}

void TlsSession::clearRound() {
    failures_.clear();
    round_.clear();
    skipped_.clear();
    addresses_.clear();
}

/// Begins behind the member that was tried last: after a lost session that one is least likely to lead.
void TlsSession::beginRound() {
    clearRound();
    for (std::size_t i = 1; i <= members_.size(); i++) {
        round_.push_back((member_ + i) % members_.size());
        // Also those that this round will not need: DNS may be down at the next failover.
        lookUp(members_[round_.back()]);
    }
    // Another chunk of this node may have found the leader already.
    std::stable_partition(round_.begin(), round_.end(), [this](std::size_t each) { return pool_->isServedBy(members_[each]); });
    if (now_ < askFollowersAt_) {
        skipKnownFollowers();
    }
    if (round_.empty()) {
        backOff();
    } else {
        tryNext();
    }
}

void TlsSession::skipKnownFollowers() {
    const auto followers =
        std::stable_partition(round_.begin(), round_.end(), [this](std::size_t each) { return !standbys_->isWaitingFor(each); });
    skipped_.assign(followers, round_.end());
    round_.erase(followers, round_.end());
    if (!skipped_.empty() && round_.size() == 1 && round_.front() == deposed_) {
        round_.clear();
    }
}

/// Leaves a standby connection for a new one, or the reverse. That says nothing about the member.
void TlsSession::changeConnection() {
    link_.reset();
    addresses_.clear();
    enter(State::LookingUp);
}

void TlsSession::tryNext() {
    if (!addresses_.empty()) {
        enter(State::LookingUp);
    } else if (!round_.empty()) {
        member_ = round_.front();
        round_.pop_front();
        enter(State::LookingUp);
    } else {
        failRound(failures_);
    }
}

int TlsSession::lookUpMember() {
    link_ = standbys_->join(member_, now_);
    if (link_) {
        addresses_.clear();
        requestSession();
        return 1;
    }
    if (addresses_.empty()) {
        const auto answer = lookUp(members_[member_]);
        if (!answer) {
            return 0;
        }
        if (answer->addresses.empty()) {
            throw BrokenStream(answer->why);
        }
        addresses_.assign(answer->addresses.begin(), answer->addresses.end());
    }
    const SocketAddress address = addresses_.front();
    addresses_.pop_front();
    link_ = pool_->open(members_[member_], address);
    enter(State::Connecting);
    return 1;
}

void TlsSession::enter(State state) {
    state_ = state;
    deadline_ = now_ + patience_;
}

int TlsSession::receive() {
    link_->flush();
    int count = 0;
    for (; count < kFramesPerPoll && link_; count++) {
        std::optional<ReceivedFrame> received = link_->receive();
        const bool isActive = link_->takeActivity();
        if (received || isActive) {
            receivedAt_ = now_;
            unansweredSince_.reset();
            offeredAt_.reset();
            search_.reset();
        }
        if (!received) {
            // Frames for other chunks count as work: they have left the socket, so the caller must not wait for it.
            return count + (isActive ? 1 : 0);
        }
        const Frame frame = received->view();
        if (state_ == State::Greeting) {
            onGreeting(frame);
        } else if (frame.templateId() != codecs::SessionEvent::sbeTemplateId()) {
            listener_.onFrame(frame, now_);
        } else if (auto event = frame.as<codecs::SessionEvent>();
                   event.closed() == codecs::BooleanType::TRUE || event.result() != ResultCode::OK) {
            if (event.result() == ResultCode::NOT_LEADER) {
                deposed_ = member_;
            }
            throw BrokenStream("the server closed the session: " + textOf(event));
        }
    }
    return count;
}

void TlsSession::onGreeting(const Frame &frame) {
    if (frame.templateId() == codecs::SessionEvent::sbeTemplateId()) {
        // Not every refusal names a request.
        if (auto event = frame.as<codecs::SessionEvent>(); event.result() == ResultCode::NOT_LEADER) {
            const std::string named = textOf(event);
            preferLeader(named);
            throw BrokenStream(named.find(':') == std::string::npos
                                   ? "no majority of the members has elected a leader; start those that are down"
                                   : "this member does not lead; check that all members are named");
        } else if (isFinal(event.result())) {
            onRefusedForGood(event);
            return;
        } else if (event.result() != ResultCode::OK) {
            throw BrokenStream("the server refused the session: " + textOf(event));
        }
    }
    char words[kWordsLength];
    switch (handshake_.onFrame(frame)) {
        case Handshake::Heard::Nothing: break;
        case Handshake::Heard::Challenge:
            secret_ = pool_->readSecret().value_or(settings_.secret);
            link_->offer(words, handshake_.encodeChallengeResponse(words, sizeof words));
            break;
        case Handshake::Heard::Open: onOpen(frame); break;
        case Handshake::Heard::Refused: throw BrokenStream(handshake_.refusal().text);
    }
}

void TlsSession::onRefusedForGood(codecs::SessionEvent &event) {
    std::string why = textOf(event);
    // The server sees only a wrong proof, and would advise another secret.
    if (event.reason() == Reason::CREDENTIALS_WRONG && secret_.empty()) {
        why = std::string("this client has no secret, and no certificate for its role; use a directory from 'stowage client issue "
                          "--role ") +
              (isChunk() ? "agent" : "extent-manager") + "', and check that the server has tls.client-ca";
    }
    close();
    listener_.onRefusedForGood({event.result(), event.reason(), 0, 0, "the server refused the session: " + why});
}

void TlsSession::onOpen(const Frame &verdict) {
    const std::uint32_t told = verdict.as<codecs::SessionEvent>().maxCommandLength();
    maxFrameLength_ = told == 0 ? FramedStream::kMaxFrameLength : told;
    state_ = State::Open;
    link_->markSessionOpen();
    auto event = verdict.as<codecs::SessionEvent>();
    standbys_->onSession(member_, identity_.role, textOf(event) == kStandbyMarker, now_);
    seenLeaderChanges_ = standbys_->leader().changes;
    deposed_.reset();
    skipped_.clear();
    receivedAt_ = now_;
    random_.seed(pool_->jitterSeed());
    delay_ = settings_.reconnectDelay;
    patience_ = firstPatience(settings_, members_.size());
    keepAliveAt_ = now_ + kKeepAliveInterval;
    listener_.onOpen();
}

/// Only a member of the list is tried: a server cannot send a client elsewhere.
void TlsSession::preferLeader(const std::string &named) {
    const auto leader =
        std::find_if(round_.begin(), round_.end(), [&](std::size_t each) { return nameOf(members_[each]) == named; });
    if (leader != round_.end()) {
        std::rotate(round_.begin(), leader, leader + 1);
        addresses_.clear();
    }
}

/// Silence counts from a keepalive on, so that a program that has stood still itself does not blame the server.
int TlsSession::keepAlive() {
    if (!unansweredSince_) {
        standbys_->maintain(identity_, settings_.secret, now_);
    }
    if (unansweredSince_ && now_ - *unansweredSince_ >= kSilence) {
        const char *const why = "the server does not answer any more; check that it runs";
        link_->abort(why);
        throw BrokenStream(why);
    }
    const bool isCluster = members_.size() > 1;
    // Early enough that the search need not wait for a broken standby connection.
    if (isCluster && unansweredSince_ && now_ - *unansweredSince_ >= searchDelay() - standbys_->patience()) {
        standbys_->beginFailover(now_);
    }
    if (isCluster && unansweredSince_ && now_ - *unansweredSince_ >= searchDelay() && followSuccessor()) {
        return 1;
    }
    const bool isReplyLate = isCluster && !unansweredSince_ && offeredAt_ && now_ - *offeredAt_ >= kUnanswered;
    const bool isQuiet = !unansweredSince_ && now_ - receivedAt_ >= kKeepAliveInterval;
    const bool isDue = now_ >= keepAliveAt_;
    if (!isDue && !isReplyLate && !isQuiet) {
        return 0;
    }
    unansweredSince_ = unansweredSince_.value_or(now_);
    // One keepalive tests the connection for all chunks on it.
    if (link_->claimProbe() || isDue) {
        keepAliveAt_ = now_ + (isChunk() ? kChunkKeepAliveInterval : kKeepAliveInterval);
        sendWithSessionId<codecs::SessionKeepAlive>();
    }
    return 1;
}

TlsSession::Nanoseconds TlsSession::searchDelay() const {
    if (standbys_->hasLeaderOtherThan(member_)) {
        return kAnnouncedSearchDelay;
    }
    return isChunk() ? kChunkSearchDelay : kSearchDelay;
}

/// Returns whether another member leads. If so, this session has ended, and the handshake with that member continues.
bool TlsSession::followSuccessor() {
    if (!search_) {
        char request[kWordsLength];
        handshake_.begin();
        search_.emplace(members_, member_, std::string(request, handshake_.encodeConnectRequest(request, sizeof request)));
    }
    auto successor = search_->poll(*pool_, *standbys_, now_);
    if (!successor) {
        return false;
    }
    fail("the leader is unresponsive, and another member has taken over");
    // A callback may have closed the client.
    if (state_ == State::BackingOff) {
        clearRound();
        unansweredSince_.reset();
        offeredAt_.reset();
        member_ = successor->member;
        link_ = std::move(successor->link);
        enter(State::Greeting);
        onGreeting(successor->reply.view());
    }
    return true;
}

template <typename Message>
void TlsSession::sendWithSessionId() {
    char words[kWordsLength] = {};
    Message message;
    message.wrapAndApplyHeader(words, 0, sizeof words).sessionId(handshake_.sessionId());
    identity_.writeTo(message.header());
    link_->offer(words, Message::sbeBlockAndHeaderLength());
}

void TlsSession::close() {
    if (std::exchange(state_, State::Closed) == State::Open) {
        sendWithSessionId<codecs::SessionClose>();
        link_->flush();
    }
    link_.reset();
    search_.reset();
    standbys_.reset();
}

void TlsSession::fail(const std::string &why) {
    if (state_ != State::Open && isOnBrokenStandby()) {
        changeConnection();
        return;
    }
    link_.reset();
    search_.reset();
    const std::string text = nameOf(members_[member_]) + ": " + why;
    if (state_ == State::Open) {
        standbys_->beginFailover(now_);
        askFollowersAt_ = now_ + kAnnouncementWait;
        backOff();
        listener_.onLost(text);
        return;
    }
    if (failures_.find(text) == std::string::npos) {
        failures_ += (failures_.empty() ? "" : ". ") + text;
    }
    tryNext();
}

void TlsSession::failRound(const std::string &why) {
    link_.reset();
    backOff();
    listener_.onConnectFailed("no session: " + why);
}

/// Each pause is shortened by up to a half at random, so that clients that lost their server together do not all come back at once.
void TlsSession::backOff() {
    state_ = State::BackingOff;
    deadline_ = now_ + delay_ - Nanoseconds(std::uniform_int_distribution<std::int64_t>(0, delay_.count() / 2)(random_));
    delay_ = std::min(delay_ * 2, settings_.maxReconnectDelay);
}

}  // namespace stowage
