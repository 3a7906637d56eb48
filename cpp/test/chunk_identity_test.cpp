#include "check.hpp"
#include "scratch_directory.hpp"

#include <stowage/chunk_identity.hpp>

using stowage::ChunkIdentity;

namespace {

ChunkIdentity example() { return {"f0e1d2c3-b4a5-4697-8879-6a5b4c3d2e1f", 17, "fd00::1", 10201}; }

std::string failureOfReading(const std::string &directory) {
    try {
        ChunkIdentity::read(directory);
        return "";
    } catch (const std::runtime_error &failure) {
        return failure.what();
    }
}

}  // namespace

TEST(ChunkIdentity, IsReadAsItWasWritten) {
    const ScratchDirectory disk;
    EXPECT_FALSE(ChunkIdentity::read(disk.path).has_value());

    disk.write("stowage-chunk.next", std::string(1'000, 'x'));
    example().write(disk.path);

    EXPECT_TRUE(ChunkIdentity::read(disk.path) == example());
    EXPECT_FALSE(std::filesystem::exists(disk.path + "/stowage-chunk.next"));
}

TEST(ChunkIdentity, IsReadAsEditorsAndJavaSaveIt) {
    const ScratchDirectory disk;
    for (const char *text : {"\xEF\xBB\xBF"
                             "cluster=f0e1d2c3-b4a5-4697-8879-6a5b4c3d2e1f\r\nchunk=17\r\nip=fd00::1\r\nport=10201",
                             "#chunk=3\n\n port : 10201 \nip=fd00\\:\\:1\nchunk\t17\nlater=1\nempty\n"
                             "cluster = F0E1D2C3-B4A5-4697-8879-6A5B4C3D2E1F\n"}) {
        disk.write(ChunkIdentity::kFile, text);
        EXPECT_TRUE(ChunkIdentity::read(disk.path) == example());
    }
}

TEST(ChunkIdentity, NamesWhatIsWrong) {
    const ScratchDirectory disk;
    const std::string cluster = "cluster=" + example().clusterId;
    for (const auto &[text, cause] : {std::pair<std::string, std::string>{"", "is not a UUID"},
                                      {cluster + "0\nchunk=1\nport=1", "is not a UUID"},
                                      {cluster + "\nchunk=0\nport=1", "the chunk '0'"},
                                      {cluster + "\nchunk=1x\nport=1", "the chunk '1x'"},
                                      {cluster + "\nchunk=1\nport=65536", "the port '65536'"},
                                      {std::string(1 << 20, '\0'), "does not identify a chunk"}}) {
        disk.write(ChunkIdentity::kFile, text);
        EXPECT_TRUE(failureOfReading(disk.path).find(cause) != std::string::npos);
    }
    EXPECT_TRUE(failureOfReading(disk.path + "/unmounted").find("No such file or directory") != std::string::npos);
    EXPECT_THROW(example().write(disk.path + "/unmounted"), std::runtime_error);
}
