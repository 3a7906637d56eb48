#include "session.hpp"

#include "lookup.hpp"

#include <stowage_codecs/SessionClose.h>

#include <algorithm>
#include <utility>

namespace stowage {
namespace {

constexpr std::int64_t kMillisecond = 1'000'000;
constexpr std::int64_t kFirstPauseNs = 200 * kMillisecond;
constexpr std::int64_t kLongestPauseNs = 2'000 * kMillisecond;
constexpr std::int64_t kRepeatNs = 1'000 * kMillisecond;
constexpr std::int64_t kSilenceNs = 5'000 * kMillisecond;
constexpr std::int64_t kMinSearchPauseNs = 75 * kMillisecond;
constexpr std::size_t kConnectRequestCapacity = 256;
constexpr int kLostAfterSent = 3;
constexpr int kReceiveLimit = 16;
constexpr int kHandshakeReceiveLimit = 64;

}  // namespace

Session::Session(const ChunkClient::Context &context, Identity &identity, Listener &listener)
    : context_(context),
      identity_(identity),
      listener_(listener),
      endpoints_(Endpoint::parse(context.server)),
      handshake_(context.secret, identity),
      random_(std::random_device{}()),
      delayNs_(context.reconnectDelay.count()) {}

int Session::poll(std::int64_t nowNs) {
    nowNs_ = nowNs;
    switch (state_) {
        case State::BackingOff: return nowNs_ - notBeforeNs_ < 0 ? 0 : connect();
        case State::Connecting: return pollHandshake();
        case State::Open: return pollSession();
        case State::Closed: break;
    }
    return 0;
}

bool Session::send(std::size_t length) {
    if (state_ != State::Open) {
        return false;
    }
    sentLength_ = DatagramSeal::kFrameOffset + length;
    return transmit();
}

/// Sends the last frame under the next sequence number.
bool Session::transmit() {
    seal_->seal(out_, sentLength_);
    const DatagramSocket::Result result = socket_.send(out_, sentLength_);
    onFailure(result);
    if (result == DatagramSocket::Result::Again || result == DatagramSocket::Result::Failed) {
        return false;
    }
    if (unanswered_++ == 0) {
        unansweredSinceNs_ = nowNs_;
        nextSearchNs_ = nowNs_ + kRepeatNs;
    }
    lastSentNs_ = nowNs_;
    return true;
}

void Session::reopen() {
    if (state_ == State::Open) {
        listener_.onOpen();
    }
}

void Session::close() {
    if (state_ == State::Open) {
        endSession();
    }
    socket_.close();
    searchSocket_.close();
    state_ = State::Closed;
}

int Session::connect() {
    socket_.close();
    handshake_.begin();
    isFollowerHeard_ = false;
    pauseNs_ = kFirstPauseNs;
    stepSinceNs_ = nowNs_;
    state_ = State::Connecting;
    findAddresses();
    ask();
    return 1;
}

/// Returns whether a name is answered that was awaited.
bool Session::findAddresses() {
    const int awaitedBefore = std::exchange(awaitedNames_, 0);
    addresses_.clear();
    unknownHost_.clear();
    for (const Endpoint &endpoint : endpoints_) {
        const auto answer = lookUp(endpoint);
        if (!answer) {
            awaitedNames_++;
        } else if (answer->addresses.empty()) {
            unknownHost_ = answer->why;
        } else {
            addresses_.insert(addresses_.end(), answer->addresses.begin(), answer->addresses.end());
        }
    }
    return awaitedNames_ < awaitedBefore;
}

/// Sends the request to all addresses that are known, less and less often.
void Session::ask() {
    repeatNs_ = nowNs_ + pauseNs_;
    if (addresses_.empty()) {
        if (awaitedNames_ == 0) {
            fail(unknownHost_);
        }
        return;
    }
    pauseNs_ = std::min(pauseNs_ * 2, kLongestPauseNs);
    const bool isFirst = socket_.descriptor() < 0;
    if (socket_.open(addresses_) != DatagramSocket::Result::Done) {
        failToSend();
        return;
    }
    const std::size_t length = handshake_.encodeConnectRequest(out_, sizeof out_);
    bool isSent = false;
    for (const SocketAddress &address : addresses_) {
        isSent |= socket_.sendTo(address, out_, length) != DatagramSocket::Result::Failed;
    }
    if (isFirst && !isSent && awaitedNames_ == 0) {
        failToSend();
    } else if (isFirst) {
        // The server has the whole time, however long the name service took.
        stepSinceNs_ = nowNs_;
    }
}

int Session::pollHandshake() {
    int count = 0;
    std::size_t length = 0;
    SocketAddress source;
    while (state_ == State::Connecting && socket_.descriptor() >= 0 && count < kHandshakeReceiveLimit &&
           socket_.receive(in_, sizeof in_, length, &source) == DatagramSocket::Result::Done) {
        if (const Frame frame(in_, length); isMember(source) && frame.isWhole()) {
            onHandshakeFrame(frame, source);
        }
        count++;
    }
    if (state_ != State::Connecting) {
        return count;
    }
    if (nowNs_ - stepSinceNs_ >= context_.connectTimeout.count()) {
        fail("no session on " + context_.server + ": " + suspectedCause() +
             (unknownHost_.empty() ? "" : " (" + unknownHost_ + ")"));
        return count + 1;
    }
    const bool isDue = nowNs_ - repeatNs_ >= 0;
    const bool hasNews = (isDue || awaitedNames_ > 0) && findAddresses();
    if (isDue || hasNews) {
        ask();
        return count + 1;
    }
    return count;
}

std::string Session::suspectedCause() const {
    if (addresses_.empty()) {
        return "the name service did not answer; check the host name, or use an address";
    }
    if (handshake_.isChallenged()) {
        return "the server sent its challenge, but no verdict on the proof; check its load, and whether the network "
               "loses datagrams";
    }
    return isFollowerHeard_
               ? "a member answered, but none that leads; check that a majority of the members runs, and that all are named"
               : "nobody answered the request; check that the server runs, its server.datagram-port, and that UDP passes";
}

void Session::onHandshakeFrame(const Frame &frame, const SocketAddress &source) {
    const bool wasChallenged = handshake_.isChallenged();
    switch (handshake_.onFrame(frame)) {
        case Handshake::Heard::Nothing: break;
        case Handshake::Heard::Challenge:
            socket_.sendTo(source, out_, handshake_.encodeChallengeResponse(out_, sizeof out_));
            repeatNs_ = nowNs_ + pauseNs_;
            if (!wasChallenged) {
                // The verdict has the whole time again.
                challengedAfterNs_ = nowNs_ - stepSinceNs_;
                stepSinceNs_ = nowNs_;
            }
            break;
        case Handshake::Heard::Open:
            if (socket_.connect(source) != DatagramSocket::Result::Done) {
                failToSend();
                break;
            }
            seal_ = handshake_.seal();
            handshake_.begin();
            leader_ = source;
            unanswered_ = 0;
            lastHeardNs_ = lastLateNs_ = nowNs_;
            // A server that is far away is not silent.
            silenceNs_ = std::max(kSilenceNs, 2 * std::min(challengedAfterNs_, nowNs_ - stepSinceNs_));
            loss_.clear();
            delayNs_ = context_.reconnectDelay.count();
            state_ = State::Open;
            listener_.onOpen();
            break;
        case Handshake::Heard::Refused:
            if (isFinal(handshake_.refusal().result)) {
                close();
                listener_.onRefusedForGood(handshake_.refusal());
            } else if (handshake_.refusal().result == ResultCode::NOT_LEADER) {
                isFollowerHeard_ = true;
            } else {
                fail(handshake_.refusal().text);
            }
            break;
    }
}

int Session::pollSession() {
    int count = 0;
    // What a frame tells may lead the listener to close or to reopen.
    while (state_ == State::Open && loss_.empty() && count < kReceiveLimit) {
        std::size_t length = 0;
        const DatagramSocket::Result result = socket_.receive(in_, sizeof in_, length);
        if (result != DatagramSocket::Result::Done) {
            onFailure(result);
            break;
        }
        onDatagram(length);
        count++;
    }
    if (state_ == State::Open && loss_.empty() && unanswered_ > 0 && nowNs_ - lastSentNs_ >= kRepeatNs) {
        if (unanswered_ < kLostAfterSent) {
            transmit();
        } else if (nowNs_ - lastHeardNs_ >= silenceNs_) {
            loss_ = "the server does not answer any more; check that it runs";
        }
    }
    if (state_ == State::Open && !loss_.empty()) {
        backOff();
        listener_.onLost(loss_);
        count++;
    } else if (state_ == State::Open && unanswered_ > 0 && endpoints_.size() > 1 && hasSuccessor()) {
        backOff();
        listener_.onLost("the leader is unresponsive, and another member has taken over");
        count += state_ == State::BackingOff ? connect() : 1;
    }
    return count;
}

/// Sends connect requests to the other members when due, and returns whether one sent a challenge, which only a leader does.
bool Session::hasSuccessor() {
    if (nowNs_ - nextSearchNs_ >= 0) {
        nextSearchNs_ = nowNs_ + std::clamp((nowNs_ - unansweredSinceNs_ - kRepeatNs) / 3, kMinSearchPauseNs, kRepeatNs);
        findAddresses();
        // Not in out_, which holds the frame to retransmit.
        char request[kConnectRequestCapacity] = {};
        const std::size_t length = handshake_.encodeConnectRequest(request, sizeof request);
        for (const SocketAddress &address : addresses_) {
            if (!address.answersFrom(leader_) && searchSocket_.open(addresses_) == DatagramSocket::Result::Done) {
                searchSocket_.sendTo(address, request, length);
            }
        }
    }
    std::size_t length = 0;
    SocketAddress source;
    for (int count = 0; count < kReceiveLimit && searchSocket_.descriptor() >= 0; count++) {
        if (searchSocket_.receive(in_, sizeof in_, length, &source) != DatagramSocket::Result::Done) {
            break;
        }
        const Frame frame(in_, length);
        if (isMember(source) && frame.isWhole() && handshake_.onFrame(frame) == Handshake::Heard::Challenge) {
            return true;
        }
    }
    return false;
}

bool Session::isMember(const SocketAddress &source) const {
    return std::any_of(addresses_.begin(), addresses_.end(), [&](const auto &address) { return address.answersFrom(source); });
}

void Session::onDatagram(std::size_t length) {
    if (!DatagramSeal::isOfSession(in_, length)) {
        return;
    }
    if (seal_->opens(in_, length)) {
        lastHeardNs_ = nowNs_;
        // A server whose answers have needed no repeat for a while is no longer given the patience of a slow handshake.
        if (unanswered_ > 1) {
            lastLateNs_ = nowNs_;
        } else if (nowNs_ - lastLateNs_ > silenceNs_) {
            silenceNs_ = kSilenceNs;
        }
        unanswered_ = 0;
        searchSocket_.close();
        const Frame frame(in_ + DatagramSeal::kFrameOffset, length - DatagramSeal::kFrameOffset);
        if (frame.templateId() != 0 && !frame.isWhole()) {
            loss_ = "the server has sent what cannot be right: " + describeDamage(frame);
        } else if (frame.templateId() == codecs::SessionEvent::sbeTemplateId()) {
            onSessionEvent(frame);
        } else {
            listener_.onFrame(frame);
        }
    } else if (DatagramSeal::isReturned(in_, length, out_)) {
        loss_ = "the server does not know this session: it was started again, leads no longer, or had not heard of it "
                "for long";
    }
}

void Session::onSessionEvent(const Frame &frame) {
    auto event = frame.as<codecs::SessionEvent>();
    if (event.sessionId() == handshake_.sessionId() &&
        (event.closed() == codecs::BooleanType::TRUE || event.result() != ResultCode::OK)) {
        loss_ = "the server closed the session: " + textOf(event);
    }
}

void Session::onFailure(DatagramSocket::Result result) {
    if (result == DatagramSocket::Result::Failed) {
        loss_ = "the network refuses datagrams to or from " + context_.server + " (" + socket_.failure() + ")";
    } else if (result == DatagramSocket::Result::Unreachable && endpoints_.size() > 1) {
        // Another member will lead. A server that stands alone is waited for: it may be about to start.
        loss_ = "the member that led has ended";
    }
}

void Session::endSession() {
    codecs::SessionClose close;
    close.wrapAndApplyHeader(frame(), 0, kMaxFrameLength).sessionId(handshake_.sessionId());
    identity_.writeTo(close.header());
    send(codecs::MessageHeader::encodedLength() + close.encodedLength());
}

void Session::failToSend() {
    fail("no datagram can be sent to " + context_.server + " (" + socket_.failure() + "); check the network");
}

void Session::fail(const std::string &text) {
    backOff();
    listener_.onConnectFailed(text);
}

/// Each pause is shortened by up to a half at random, so that clients that lost their server together do not all come back at once.
void Session::backOff() {
    socket_.close();
    searchSocket_.close();
    state_ = State::BackingOff;
    notBeforeNs_ = nowNs_ + delayNs_ - std::uniform_int_distribution<std::int64_t>(0, delayNs_ / 2)(random_);
    delayNs_ = std::min<std::int64_t>(delayNs_ * 2, context_.maxReconnectDelay.count());
}

}  // namespace stowage
