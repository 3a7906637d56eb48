#ifndef STOWAGE_SCRATCH_DIRECTORY_HPP
#define STOWAGE_SCRATCH_DIRECTORY_HPP

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>

/// An empty directory that is removed at the end of a test.
struct ScratchDirectory {
    ScratchDirectory() {
        if (mkdtemp(path.data()) == nullptr) {
            throw std::runtime_error("cannot create " + path);
        }
    }
    ScratchDirectory(const ScratchDirectory &) = delete;
    ScratchDirectory &operator=(const ScratchDirectory &) = delete;

    ~ScratchDirectory() {
        std::error_code ignored;
        std::filesystem::remove_all(path, ignored);
    }

    void write(const std::string &name, const std::string &text) const { std::ofstream(path + "/" + name) << text; }

    std::string path = std::filesystem::temp_directory_path() / "stowage-XXXXXX";
};

#endif
