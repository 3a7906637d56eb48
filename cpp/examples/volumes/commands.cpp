#include "commands.hpp"

#include <algorithm>
#include <iostream>
#include <sstream>

namespace volumes {

using stowage::ResultCode;

void Commands::add(const std::string &line) {
    Command &command = waiting_.emplace_back();
    std::istringstream words(line.substr(0, line.find_last_not_of(" \t\r") + 1));
    std::getline(words >> command.verb >> command.volume >> std::ws, command.argument);
}

int Commands::poll(Time now) {
    now_ = now;
    if (!answers_.empty()) {
        const Answer &next = answers_.front();
        if (!next.change || client_.isRecorded(*next.change)) {
            std::cout << next.text + '\n';
            answers_.pop_front();
            return 1;
        }
    }
    if (waiting_.empty() || state_ == State::Reserving || now < notBefore_) {
        return 0;
    }
    const Command command = waiting_.front();
    return (state_ == State::Writing ? finishCreate(command.volume) : run(command)) ? 1 : 0;
}

/// Returns false if the command has to wait.
bool Commands::run(const Command &command) {
    const auto &[verb, volume, argument] = command;
    std::uint32_t number = 0;
    std::istringstream(argument) >> number;
    if (verb == "list") {
        answer(table_.segmentLines() + "listed " + std::to_string(table_.extents.size()) + " extents");
    } else if (verb == "attach") {
        repairs_.attach(volume, number);
        client_.report();
        answer("attached " + volume);
    } else if (!client_.hasCheckedDisks()) {
        // The table may be the wrong one, and the previous process may still be writing.
        return false;
    } else if (verb == "create" && number > 0) {
        return reserve(volume, number);
    } else if (verb == "delete") {
        erase(volume);
    } else if (verb == "write" && !argument.empty()) {
        write(volume, argument);
    } else if (verb == "read") {
        read(volume);
    } else {
        answer("say: create NAME EXTENTS, attach NAME NODE, delete NAME, list, write NAME TEXT, read [NAME]");
    }
    return true;
}

void Commands::answer(std::string text, std::optional<std::int64_t> change) {
    answers_.push_back({std::move(text), change});
    waiting_.pop_front();
    state_ = State::Ready;
}

bool Commands::reserve(const std::string &volume, std::uint32_t extents) {
    stowage::Allocation wanted;
    wanted.extents = extents;
    wanted.localNode = repairs_.nodeOf(volume);
    wanted.exclude = comparison_.unusableFor(table_.lastExtent + 1);
    if (client_.reserve({wanted})) {
        state_ = State::Reserving;
    }
    return state_ == State::Reserving;
}

/// The report frees what a request without an answer may have reserved.
void Commands::retry() {
    client_.report();
    state_ = State::Ready;
    notBefore_ = now_ + std::chrono::milliseconds(200);
}

void Commands::onRefused(const stowage::Refusal &refusal) {
    const bool isTransient = refusal.result == ResultCode::BUSY || refusal.result == ResultCode::NOT_READY ||
                             refusal.result == ResultCode::STALE_VERSION || refusal.result == ResultCode::UNKNOWN_EM;
    isTransient ? retry() : answer("refused: " + refusal.text);
}

stowage::Decision Commands::onReserved(const stowage::Grant &grant) {
    if (grant.result != ResultCode::OK) {
        grant.waitingHelps() ? retry() : answer(std::string("refused: ") + stowage::Reason::c_str(grant.reason));
        return stowage::Decision::Abandon;
    }
    // A disk that is not checked yet may have files with the ids of the new extents.
    const auto isChecked = [this](const stowage::Segment &each) { return client_.isDiskChecked(each.chunk); };
    for (const std::vector<stowage::Segment> &segments : grant.extents) {
        if (!std::all_of(segments.begin(), segments.end(), isChecked)) {
            retry();
            return stowage::Decision::Abandon;
        }
    }
    // The table is saved before the data is written, so that a crash leaves no unexplained files.
    for (const std::vector<stowage::Segment> &segments : grant.extents) {
        const std::uint64_t id = ++table_.lastExtent;
        table_.extents[id] = {waiting_.front().volume, segments};
        table_.unwritten.insert(id);
        repairs_.update(id);
    }
    replicas_.saveTable();
    client_.report();
    state_ = State::Writing;
    return stowage::Decision::Accept;
}

bool Commands::finishCreate(const std::string &volume) {
    const std::vector<std::uint64_t> ids = table_.extentsOf(volume);
    if (!std::all_of(ids.begin(), ids.end(), [this](std::uint64_t id) { return table_.isWritten(id); })) {
        return false;
    }
    answer("created " + volume, client_.tableChanged());
    return true;
}

void Commands::erase(const std::string &volume) {
    std::vector<stowage::Segment> removed;
    for (const std::uint64_t id : table_.extentsOf(volume)) {
        for (const stowage::Segment &segment : table_.extents.at(id).segments) {
            table_.obsolete.insert({id, segment.chunk});
            comparison_.forget({id, segment.chunk});
            removed.push_back(segment);
        }
        table_.extents.erase(id);
        table_.unwritten.erase(id);
        repairs_.update(id);
    }
    repairs_.attach(volume, 0);
    const std::int64_t change = replicas_.saveTable();
    for (const stowage::Segment &segment : removed) {
        client_.remove(segment);
    }
    answer("deleted " + volume, change);
}

void Commands::write(const std::string &volume, const std::string &data) {
    const std::vector<std::uint64_t> ids = table_.extentsOf(volume);
    try {
        for (const std::uint64_t id : ids) {
            replicas_.write(id, data);
        }
        answer(ids.empty() ? "failed: there is no volume " + volume : "wrote " + volume);
    } catch (const std::runtime_error &failure) {
        answer(std::string("failed: ") + failure.what());
    }
}

void Commands::read(const std::string &volume) {
    std::ostringstream text;
    int replicas = 0;
    int readable = 0;
    for (const auto &[id, extent] : table_.extents) {
        if (!volume.empty() && extent.volume != volume) {
            continue;
        }
        for (const stowage::Segment &segment : extent.segments) {
            text << "extent " << id << " on chunk " << segment.chunk;
            replicas++;
            try {
                text << ": " + replicas_.read({id, segment.chunk}) << '\n';
                readable++;
            } catch (const std::runtime_error &failure) {
                text << " is unreadable: " << failure.what() << '\n';
            }
        }
    }
    text << "read " << readable << " of " << replicas << " replicas";
    answer(text.str());
}

}  // namespace volumes
