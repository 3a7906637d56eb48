#include "check.hpp"
#include "scratch_directory.hpp"

#include <stowage/tls.hpp>

namespace {

using stowage::ClientDirectory;

std::string serverIn(const std::string &settings) {
    const ScratchDirectory directory;
    directory.write("client.crt", "");
    directory.write("stowage.conf", settings);
    return ClientDirectory::read(directory.path).server;
}

}  // namespace

TEST(ClientDirectory, PrefersTheCertificateToTheSecret) {
    const ScratchDirectory directory;
    EXPECT_THROW(ClientDirectory::read(directory.path), std::runtime_error);
    EXPECT_THROW(ClientDirectory::read(directory.path + "/missing"), std::runtime_error);

    directory.write("secrets", "");
    EXPECT_EQ(ClientDirectory::read(directory.path).files.secretsFile, directory.path + "/secrets");

    // A half-copied certificate is an error later, and does not fall back to the secret.
    directory.write("client.key", "");
    const stowage::TlsFiles files = ClientDirectory::read(directory.path).files;
    EXPECT_EQ(files.certificateFile, directory.path + "/client.crt");
    EXPECT_EQ(files.secretsFile, "");
}

TEST(ClientDirectory, ReadsTheServers) {
    const std::string issued = "client {\n  # As in connect = \"tls:x\"\n  connect = \"tls:a:1,b:2\"\n}\n";
    EXPECT_EQ(serverIn(issued), "a:1,b:2");
    EXPECT_EQ(serverIn(issued + "client.connect: \"tls:c:3\" // moved\n"), "c:3");
    EXPECT_EQ(serverIn("\xEF\xBB\xBF" "client { \r\n\tconnect=\"tls:a, [fd00::1],[fd00::2]:7\" \r\n}\r\n"),
              "a:5709,[fd00::1]:5709,[fd00::2]:7");
}

TEST(ClientDirectory, TakesNoOtherSettingForTheServers) {
    EXPECT_EQ(serverIn("agent {\n  connect = \"tls:a:1\"\n}\n"), "");
    EXPECT_EQ(serverIn("#client.connect = \"tls:a:1\"\n"), "");
    EXPECT_EQ(serverIn("client.connect = \"cluster:0=a:5710\"\n"), "");
}
