#ifndef STOWAGE_FILE_IO_HPP
#define STOWAGE_FILE_IO_HPP

#include <sys/types.h>

#include <cerrno>
#include <string>
#include <system_error>

namespace stowage {

inline void requireIo(bool hasSucceeded, const char *action, const std::string &path) {
    if (!hasSucceeded) {
        const int error = errno;
        throw std::system_error(error, std::generic_category(), std::string("cannot ") + action + " " + path);
    }
}

/// Repeats read() or write() until all bytes are transferred or the file ends, and returns their number.
template <typename Transfer>
std::size_t transferAll(std::string &bytes, Transfer transfer, const char *action, const std::string &path) {
    std::size_t done = 0;
    for (ssize_t count = 1; count != 0 && done < bytes.size();) {
        count = transfer(&bytes[done], bytes.size() - done);
        requireIo(count >= 0 || errno == EINTR, action, path);
        done += count > 0 ? static_cast<std::size_t>(count) : 0;
    }
    return done;
}

}  // namespace stowage

#endif
