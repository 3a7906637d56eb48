#include "files.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>

namespace volumes {
namespace {

void flushParent(const Path &path) { OpenFile(path.parent_path(), O_RDONLY).flush(); }

}  // namespace

std::optional<std::string> readFile(const Path &file) {
    return std::filesystem::exists(file) ? std::optional(OpenFile(file, O_RDONLY).read()) : std::nullopt;
}

void writeFile(const Path &file, const std::string &content) {
    const Path next = file.string() + ".new";
    const OpenFile output(next, O_WRONLY | O_CREAT | O_TRUNC);
    output.write(content);
    output.flush();
    std::filesystem::rename(next, file);
    flushParent(file);
}

void deleteFile(const Path &file) {
    std::filesystem::remove(file);
    flushParent(file);
}

void createDirectories(const Path &directory) {
    if (!std::filesystem::exists(directory)) {
        createDirectories(directory.parent_path());
        std::filesystem::create_directory(directory);
        flushParent(directory);
    }
}

OpenFile::OpenFile(Path path, int flags) : path_(std::move(path)), descriptor_(open(path_.c_str(), flags | O_CLOEXEC, 0666)) {
    require(descriptor_ >= 0, "open");
}

OpenFile::~OpenFile() { close(descriptor_); }

std::string OpenFile::read() const {
    std::string content;
    char block[4096];
    while (const ssize_t count = ::read(descriptor_, block, sizeof block)) {
        require(count > 0, "read");
        content.append(block, static_cast<std::size_t>(count));
    }
    return content;
}

void OpenFile::write(const std::string &content) const {
    for (std::size_t done = 0; done < content.size();) {
        const ssize_t count = ::write(descriptor_, &content[done], content.size() - done);
        require(count > 0, "write");
        done += static_cast<std::size_t>(count);
    }
}

void OpenFile::flush() const { require(fsync(descriptor_) == 0, "flush"); }
void OpenFile::lock() const { require(flock(descriptor_, LOCK_EX) == 0, "lock"); }

void OpenFile::require(bool hasSucceeded, const char *action) const {
    if (!hasSucceeded) {
        const int error = errno;
        throw std::system_error(error, std::generic_category(), std::string("cannot ") + action + " " + path_.string());
    }
}

DirectoryLock::DirectoryLock(const Path &directory) : directory_(directory, O_RDONLY | O_DIRECTORY) { directory_.lock(); }

}  // namespace volumes
