#include "../src/datagram_seal.hpp"

#include "../src/ip_address.hpp"
#include "check.hpp"
#include "hex.hpp"

#include <cstring>
#include <stdexcept>

using stowage::DatagramSeal;

namespace {

constexpr std::int64_t kSession = 0x1122334455667788;
constexpr std::uint32_t kSender = 7;
constexpr std::size_t kLength = 48;

/// What the server's implementation makes of the same secret, nonce, session and frame.
const std::string kProof = "07928c300abde9e03787208c853fc05bdba82aa538bbc89f17b4ff54c13aaa33";
const std::string kFromClient =
    "200007004b16090088776655443322110100000000000000de3b771ffb09a52a64ca76411660cf0d28292a2b2c2d2e2f";
const std::string kFromServer =
    "200007004b1602008877665544332211ffffffffffffffff44661889693d591cf133972632b8789f28292a2b2c2d2e2f";
const std::string kWithoutSecret =
    "200007004b16090088776655443322110100000000000000ae30fd875ff06470c8ab7bd836832ff428292a2b2c2d2e2f";

struct Known {
    Known() {
        for (std::size_t i = 0; i < 32; i++) {
            secret.push_back(static_cast<std::uint8_t>(i));
            nonce[i] = static_cast<std::uint8_t>(0xA0 + i);
        }
        for (std::size_t i = DatagramSeal::kFrameOffset; i < kLength; i++) {
            datagram[i] = static_cast<char>(i);
        }
    }

    std::vector<std::uint8_t> secret;
    stowage::Nonce nonce{};
    char datagram[kLength] = {};
};

void parse(const std::string &text, char *bytes) {
    for (std::size_t i = 0; i < text.size() / 2; i++) {
        bytes[i] = static_cast<char>(std::stoi(text.substr(2 * i, 2), nullptr, 16));
    }
}

}  // namespace

TEST(DatagramSeal, SealsAsTheServerExpectsIt) {
    Known known;
    const auto proof = stowage::sessionProof(known.secret.data(), 32, known.nonce, kSession, 2, kSender);
    EXPECT_EQ(hex(proof.data(), proof.size()), kProof);

    DatagramSeal seal(known.secret, known.nonce, kSession, kSender);
    seal.seal(known.datagram, kLength);
    EXPECT_EQ(hex(known.datagram, kLength), kFromClient);

    DatagramSeal open({}, known.nonce, kSession, kSender);
    open.seal(known.datagram, kLength);
    EXPECT_EQ(hex(known.datagram, kLength), kWithoutSecret);
}

TEST(DatagramSeal, TakesADatagramOnceAndOnlyWhole) {
    Known known;
    DatagramSeal seal(known.secret, known.nonce, kSession, kSender);
    parse(kFromServer, known.datagram);
    EXPECT_TRUE(DatagramSeal::isOfSession(known.datagram, kLength));

    // whatever is damaged
    for (std::size_t i = 0; i < kLength; i++) {
        known.datagram[i] = static_cast<char>(known.datagram[i] ^ 1);
        EXPECT_FALSE(seal.opens(known.datagram, kLength));
        known.datagram[i] = static_cast<char>(known.datagram[i] ^ 1);
    }
    for (std::size_t length = 0; length < kLength; length++) {
        EXPECT_FALSE(seal.opens(known.datagram, length));
    }
    EXPECT_TRUE(seal.opens(known.datagram, kLength));
    EXPECT_FALSE(seal.opens(known.datagram, kLength));

    // what a mirror sends back
    parse(kFromClient, known.datagram);
    EXPECT_FALSE(DatagramSeal(known.secret, known.nonce, kSession, kSender).opens(known.datagram, kLength));
}

TEST(DatagramSeal, KnowsWhatWasReturned) {
    char sent[kLength] = {};
    char returned[kLength] = {};
    parse(kFromClient, sent);
    std::memcpy(returned, sent, DatagramSeal::kFrameOffset);
    EXPECT_TRUE(DatagramSeal::isReturned(returned, DatagramSeal::kFrameOffset, sent));
    EXPECT_FALSE(DatagramSeal::isReturned(returned, kLength, sent));
    returned[30] ^= 1;
    EXPECT_FALSE(DatagramSeal::isReturned(returned, DatagramSeal::kFrameOffset, sent));
}

TEST(IpAddress, IsTwoWordsOfTheSchema) {
    EXPECT_EQ(stowage::parseIp("10.0.0.1").high, 0);
    EXPECT_EQ(stowage::parseIp("10.0.0.1").low, 0xFFFF0A000001);
    EXPECT_EQ(stowage::parseIp("::ffff:10.0.0.1").low, 0xFFFF0A000001);
    EXPECT_EQ(stowage::parseIp("1122::99").high, 0x1122000000000000);
    EXPECT_EQ(stowage::parseIp("1122::99").low, 0x99);
    EXPECT_THROW(stowage::parseIp("10.1"), std::invalid_argument);
    EXPECT_THROW(stowage::parseIp("node1"), std::invalid_argument);
}
