#pragma once

#include "datagram_seal.hpp"
#include "frame.hpp"

#include <stowage/chunk_client.hpp>
#include <stowage_codecs/SessionEvent.h>

#include <string_view>

namespace stowage {

/// The words by which a session is opened: request, challenge, proof, and the server's verdict.
///
/// No timer ever throws an answer away. Only the request is repeated, under one id, so a challenge counts whichever repeat it
/// answers. After a proof the requests go on under a new id, and the verdict is awaited until one of them is challenged: the
/// server answers in order, so the proof or its verdict was lost then, and the new challenge is proved.
class Handshake {
public:
    /// What a frame turned out to be.
    enum class Heard {
        Nothing,    ///< Nothing that answers the request.
        Challenge,  ///< The proof is to be sent.
        Open,       ///< The session is open.
        Refused,    ///< There will be no session, see refusal().
    };

    /// What carries the frames. Over TLS nothing is padded, and a client's certificate may stand for its proof.
    enum class Carrier { Datagrams, Tls };

    Handshake(const std::vector<std::uint8_t> &secret, Identity &identity, Carrier carrier = Carrier::Datagrams);

    /// Begins anew: nothing counts that answers what was said before.
    void begin() { askingId_ = provingId_ = 0; }

    /// Whether a challenge was heard since then.
    [[nodiscard]] bool isChallenged() const { return provingId_ != 0; }

    /// Encodes the request for a session. Returns the frame's length.
    std::size_t encodeConnectRequest(char *buffer, std::size_t capacity, std::string_view responseChannel = "");

    /// Encodes the proof for the challenge heard last. Returns the frame's length.
    std::size_t encodeChallengeResponse(char *buffer, std::size_t capacity);

    Heard onFrame(const Frame &frame);

    /// Seals what travels in the session that was opened.
    [[nodiscard]] DatagramSeal seal() const { return {secret_, nonce_, sessionId_, identity_.sender}; }

    [[nodiscard]] std::int64_t sessionId() const { return sessionId_; }
    [[nodiscard]] const Refusal &refusal() const { return refusal_; }

private:
    Heard onVerdict(const Frame &frame);

    const std::vector<std::uint8_t> &secret_;
    Identity &identity_;
    Carrier carrier_;
    std::int64_t askingId_ = 0;   ///< Of the requests that await a challenge; 0: none.
    std::int64_t provingId_ = 0;  ///< Of the proof that awaits its verdict; 0: none.
    std::int64_t sessionId_ = 0;
    Nonce nonce_{};
    Refusal refusal_{};
};

/// Whether a session that was refused so will never be opened.
bool isFinal(ResultCode::Value result);

/// What the server says of a session that it refused or closed, for people.
std::string textOf(codecs::SessionEvent &event);

}  // namespace stowage
