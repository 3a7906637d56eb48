#ifndef VOLUMES_FILES_HPP
#define VOLUMES_FILES_HPP

#include <filesystem>
#include <optional>
#include <string>

/// File access for the table and the disks. Each failure throws std::system_error.
namespace volumes {

using Path = std::filesystem::path;

/// Returns nothing if the file does not exist.
std::optional<std::string> readFile(const Path &file);

/// Replaces a file atomically and durably.
void writeFile(const Path &file, const std::string &content);

void deleteFile(const Path &file);
void createDirectories(const Path &directory);

class OpenFile {
public:
    OpenFile(Path path, int flags);
    OpenFile(const OpenFile &) = delete;
    OpenFile &operator=(const OpenFile &) = delete;
    ~OpenFile();

    [[nodiscard]] std::string read() const;
    void write(const std::string &content) const;
    void flush() const;
    void lock() const;

private:
    void require(bool hasSucceeded, const char *action) const;

    const Path path_;
    const int descriptor_;
};

/// Excludes other processes from a directory while it exists.
class DirectoryLock {
public:
    explicit DirectoryLock(const Path &directory);

private:
    const OpenFile directory_;
};

}  // namespace volumes

#endif
