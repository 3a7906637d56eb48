#include "table.hpp"

#include <algorithm>
#include <iostream>
#include <sstream>

namespace volumes {

Table::Table(const Path &file) : file_(std::filesystem::absolute(file)), stored_(readFile(file_)) {
    const std::string text = stored_.value_or("");
    const std::string byteOrderMark = "\xEF\xBB\xBF";
    std::istringstream lines(text.substr(text.rfind(byteOrderMark, 0) == 0 ? byteOrderMark.size() : 0));
    int number = 1;
    for (std::string line; std::getline(lines, line); number++) {
        if (!parse(line)) {
            throw std::runtime_error("line " + std::to_string(number) + " of " + file_.string() + " is damaged: " + line);
        }
    }
    for (const auto &[id, extent] : extents) {
        lastExtent = std::max(lastExtent, id);
        if (!identity.isAssigned()) {
            unwritten.insert(id);
        }
    }
}

bool Table::parse(const std::string &line) {
    std::istringstream words(line);
    std::string word;
    if (!(words >> word)) {
        return true;
    }
    std::uint64_t id = 0;
    if (word == "identity") {
        words >> identity.sender >> identity.id >> identity.version;
    } else if (word == "last-extent") {
        words >> lastExtent;
    } else if (word == "unwritten") {
        if (!(words >> id) || extents.count(id) == 0) {
            return false;
        }
        unwritten.insert(id);
    } else if (word == "obsolete") {
        Replica replica;
        if (!(words >> replica.extent >> replica.chunk) || find(replica) != nullptr) {
            return false;
        }
        obsolete.insert(replica);
    } else {
        words.seekg(0) >> id;
        stowage::Segment &segment = extents[id].segments.emplace_back();
        words >> extents[id].volume >> segment.chunk >> segment.bytes;
    }
    return !words.fail() && !(words >> word);
}

std::string Table::segmentLines() const {
    std::ostringstream lines;
    for (const auto &[id, extent] : extents) {
        for (const stowage::Segment &segment : extent.segments) {
            lines << id << ' ' << extent.volume << ' ' << segment.chunk << ' ' << segment.bytes << '\n';
        }
    }
    return lines.str();
}

std::string Table::format() const {
    std::ostringstream lines;
    lines << segmentLines();
    for (const std::uint64_t id : unwritten) {
        lines << "unwritten " << id << '\n';
    }
    for (const Replica &replica : obsolete) {
        lines << "obsolete " << replica.extent << ' ' << replica.chunk << '\n';
    }
    lines << "last-extent " << lastExtent << '\n';
    lines << "identity " << identity.sender << ' ' << identity.id << ' ' << identity.version << '\n';
    return lines.str();
}

void Table::save() {
    try {
        // Fencing protects only the disks. The table itself must reject a process that has been replaced.
        const DirectoryLock lock(file_.parent_path());
        if (readFile(file_) != stored_) {
            throw std::runtime_error("another process has changed " + file_.string());
        }
        const std::string text = format();
        writeFile(file_, text);
        stored_ = text;
    } catch (const std::runtime_error &failure) {
        std::cerr << "the table was not saved: " << failure.what() << '\n';
        std::exit(EXIT_FAILURE);
    }
}

stowage::Segment *Table::find(Replica replica) {
    if (const auto found = extents.find(replica.extent); found != extents.end()) {
        for (stowage::Segment &segment : found->second.segments) {
            if (segment.chunk == replica.chunk) {
                return &segment;
            }
        }
    }
    return nullptr;
}

std::vector<std::uint64_t> Table::extentsOn(std::uint32_t chunk) {
    std::vector<std::uint64_t> ids;
    for (const auto &[id, extent] : extents) {
        if (find({id, chunk}) != nullptr) {
            ids.push_back(id);
        }
    }
    return ids;
}

std::vector<std::uint64_t> Table::extentsOf(const std::string &volume) const {
    std::vector<std::uint64_t> ids;
    for (const auto &[id, extent] : extents) {
        if (extent.volume == volume) {
            ids.push_back(id);
        }
    }
    return ids;
}

}  // namespace volumes
