#include <stowage/tls.hpp>

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <system_error>

namespace stowage {
namespace {

constexpr const char *kDefaultTlsPort = ":5709";

/// A file that cannot be examined counts as present, so that reading it reports the cause.
bool isPresent(const std::string &file) { return access(file.c_str(), F_OK) == 0 || errno != ENOENT; }

std::string unquoted(const std::string &text) {
    constexpr const char *kSurrounding = " \t\r\",";
    const std::size_t first = text.find_first_not_of(kSurrounding);
    return first == std::string::npos ? "" : text.substr(first, text.find_last_not_of(kSurrounding) - first + 1);
}

/// Reads the subset of HOCON that Stowage writes and documents: one key on a line, with its full path or in a section. The last
/// value wins.
std::string readConnectSetting(const std::string &file) {
    std::ifstream lines(file);
    if (!lines) {
        const int error = errno;
        throw std::system_error(error, std::generic_category(), "cannot read " + file);
    }
    std::string section;
    std::string value;
    for (std::string line; std::getline(lines, line);) {
        if (line.rfind("\xEF\xBB\xBF", 0) == 0) {
            line.erase(0, 3);
        }
        line = unquoted(line.substr(0, std::min(line.find('#'), line.find("//"))));
        const std::size_t separator = line.find_first_of("=:{");
        const std::string key = unquoted(line.substr(0, separator));
        if (line == "}") {
            section.clear();
        } else if (separator != std::string::npos && line.back() == '{') {
            section = key + ".";
        } else if (separator != std::string::npos && section + key == "client.connect") {
            value = unquoted(line.substr(separator + 1));
        }
    }
    return value;
}

/// Converts a channel such as "tls:alpha, beta:6000" to "alpha:5709,beta:6000".
std::string listenersOf(std::string channel) {
    const std::string scheme = "tls:";
    if (channel.rfind(scheme, 0) != 0) {
        return "";
    }
    std::replace_if(channel.begin(), channel.end(), [](char each) { return each == ',' || each == ';'; }, ' ');
    std::istringstream endpoints(channel.substr(scheme.size()));
    std::string listeners;
    for (std::string endpoint; endpoints >> endpoint;) {
        const bool hasPort = endpoint.find(':') != std::string::npos && endpoint.back() != ']';
        listeners.append(listeners.empty() ? "" : ",").append(endpoint).append(hasPort ? "" : kDefaultTlsPort);
    }
    return listeners;
}

}  // namespace

ClientDirectory ClientDirectory::read(const std::string &directory) {
    if (directory.empty() || access((directory + "/.").c_str(), X_OK) != 0) {
        const int error = directory.empty() ? ENOENT : errno;
        throw std::system_error(error, std::generic_category(), "cannot open the client directory '" + directory + "'");
    }
    ClientDirectory found;
    found.files.caFile = directory + "/ca.crt";
    if (isPresent(directory + "/client.crt") || isPresent(directory + "/client.key")) {
        found.files.certificateFile = directory + "/client.crt";
        found.files.keyFile = directory + "/client.key";
    } else if (isPresent(directory + "/secrets")) {
        found.files.secretsFile = directory + "/secrets";
    } else {
        throw std::runtime_error(directory + " has neither client.crt nor secrets; copy all files from 'stowage client issue' into it");
    }
    if (const std::string settings = directory + "/stowage.conf"; isPresent(settings)) {
        found.server = listenersOf(readConnectSetting(settings));
    }
    return found;
}

}  // namespace stowage
