#include <stowage/secrets_file.hpp>

#include "check.hpp"
#include "hex.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <stdexcept>

namespace {

/// A file that goes with it.
struct SecretsFile {
    explicit SecretsFile(const std::string &text, mode_t mode = 0600) {
        const int descriptor = mkstemp(name);
        const bool isWritten = write(descriptor, text.data(), text.size()) == static_cast<ssize_t>(text.size());
        if (fchmod(descriptor, mode) != 0 || close(descriptor) != 0 || !isWritten) {
            throw std::runtime_error("no temporary file can be had");
        }
    }
    ~SecretsFile() { std::remove(name); }

    char name[32] = "/tmp/stowage-secrets-XXXXXX";
};

const std::string kSecret = "000102030405060708090a0b0c0d0e0f";

}  // namespace

TEST(SecretsFile, HoldsTheSecretOfChunks) {
    const SecretsFile file("# Secrets of the roles.\nOPERATOR=ffff\n  CHUNK = 000102030405060708090A0b0c0d0e0f \r\n");
    const std::vector<std::uint8_t> secret = stowage::readChunkSecret(file.name);
    EXPECT_EQ(hex(secret.data(), secret.size()), kSecret);
}

TEST(SecretsFile, GivesTheFirstSecretOfARoleWhileSecretsAreChanged) {
    const std::string other(32, 'f');
    const SecretsFile file("CHUNK=" + kSecret + "\nEXTENT_MANAGER=" + other + "\nCHUNK=" + other + "\nEXTENT_MANAGER=" + kSecret);
    EXPECT_EQ(hex(stowage::readChunkSecret(file.name).data(), 16), kSecret);
    EXPECT_EQ(hex(stowage::readExtentManagerSecret(file.name).data(), 16), other);
}

TEST(SecretsFile, MayBeGroupReadableOnlyIfRootOwnsIt) {
    const SecretsFile file("CHUNK=" + kSecret, 0440);
    if (geteuid() == 0) {
        EXPECT_EQ(stowage::readChunkSecret(file.name).size(), kSecret.size() / 2);
        EXPECT_EQ(chown(file.name, 5707, 5707), 0);
    }
    EXPECT_THROW(stowage::readChunkSecret(file.name), std::runtime_error);
}

TEST(SecretsFile, IsRefusedWhereItIsOpenOrWrong) {
    EXPECT_THROW(stowage::readChunkSecret("/nowhere/secrets"), std::runtime_error);
    EXPECT_THROW(stowage::readChunkSecret(SecretsFile("CHUNK=" + kSecret, 0640).name), std::runtime_error);
    EXPECT_THROW(stowage::readChunkSecret(SecretsFile("OPERATOR=" + kSecret).name), std::runtime_error);
    EXPECT_THROW(stowage::readChunkSecret(SecretsFile("CHUNK=0001").name), std::runtime_error);
    EXPECT_THROW(stowage::readChunkSecret(SecretsFile("CHUNK=" + kSecret + "0").name), std::runtime_error);
    EXPECT_THROW(stowage::readChunkSecret(SecretsFile("CHUNK=" + kSecret + "xy").name), std::runtime_error);
}
