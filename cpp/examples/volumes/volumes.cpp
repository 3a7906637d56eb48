// A volume service: it keeps a table of volumes and their extents, of three replicas each, and rebuilds those on lost chunks.
// It takes the lines `create NAME EXTENTS`, `delete NAME` and `list` on its standard input, and ends with that.
// It has no storage daemons, so it moves no data: copy() is where yours would.

#include <stowage/extent_manager_client.hpp>

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <deque>
#include <fstream>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <utility>

using namespace stowage;
using Clock = std::chrono::steady_clock;

class Volumes {
public:
    Volumes(ExtentManagerClient::Context context, std::string file) : file_(std::move(file)), client_(listening(context)) {
        std::ifstream table(file_);
        std::uint64_t id = 0;
        std::string volume;
        for (Segment segment; table >> id >> volume >> segment.chunk >> segment.bytes; lastExtent_ = id) {
            extents_[id].volume = volume;
            extents_[id].segments.push_back(segment);
            client_.preload(segment);
        }
    }

    int run() {
        for (bool hasInput = true; !client_.isStopped() && (hasInput || !commands_.empty());) {
            const int work = client_.poll() + obey();
            askForChunks();
            pollfd ready[] = {{hasInput ? STDIN_FILENO : -1, POLLIN, 0}, {client_.descriptor(), client_.events(), 0}};
            if (poll(ready, 2, work == 0 ? 50 : 0) > 0 && ready[0].revents != 0) {
                hasInput = readCommands();
            }
        }
        return client_.isStopped() ? EXIT_FAILURE : EXIT_SUCCESS;
    }

private:
    struct Extent {
        std::string volume;
        std::vector<Segment> segments;
        std::uint64_t repair = 0;  // Its ticket in the queue.
    };

    ExtentManagerClient::Context listening(ExtentManagerClient::Context context) {
        context.onTrouble = [](const std::string &text) { std::cout << text << std::endl; };
        context.onStopped = [](const Refusal &refusal) { std::cout << "stopped: " << refusal.text << std::endl; };
        context.onReported = [](std::int64_t version, std::size_t) { std::cout << "reported as " << version << std::endl; };
        context.onReserved = [this](std::int64_t, const std::vector<Grant> &grants) { return create(grants.front()); };
        context.onUnknown = [this](std::int64_t) { askAgain(); };
        context.onRefused = [this](std::int64_t, const Refusal &refusal) {
            const bool passes = refusal.result == ResultCode::BUSY || refusal.result == ResultCode::NOT_READY ||
                                refusal.result == ResultCode::STALE_VERSION || refusal.result == ResultCode::UNKNOWN_EM;
            passes ? askAgain() : answer("refused: " + refusal.text);
        };
        // Events may have been missed while there was no session.
        context.onReady = [this] { chunksDue_ = Clock::now(); };
        context.onChunkChanged = [this](const ChunkStatus &chunk) { note(chunk); };
        context.onChunks = [this](const std::vector<ChunkInfo> &page, std::uint32_t next) {
            std::for_each(page.begin(), page.end(), [this](const ChunkInfo &chunk) { note(chunk.status); });
            if (next != 0) {
                client_.queryChunks(next);
            }
        };
        context.onReposition = [this](const Reposition &repair, const Copy &granted) { copy(repair, granted); };
        context.onUnrecoverable = [](const Reposition &repair) { std::cout << "lost: extent " << repair.extent << std::endl; };
        return context;
    }

    bool readCommands() {
        char bytes[4096];
        const ssize_t count = read(STDIN_FILENO, bytes, sizeof bytes);
        for (input_.append(bytes, std::max<ssize_t>(count, 0)); input_.find('\n') != std::string::npos;) {
            commands_.push_back(input_.substr(0, input_.find('\n')));
            input_.erase(0, commands_.back().size() + 1);
        }
        return count > 0;
    }

    // One command at a time: it stays the first until it is answered.
    int obey() {
        if (commands_.empty() || client_.requestsInFlight() > 0 || Clock::now() < notBefore_) {
            return 0;
        }
        std::string verb;
        Allocation wanted;
        wanted.extents = 0;
        std::istringstream(commands_.front()) >> verb >> name_ >> wanted.extents;
        if (verb == "create" && wanted.extents > 0) {
            const Offer offer = client_.reserve({wanted});
            return offer ? 1 : 0;
        }
        verb == "delete" ? erase() : verb == "list" ? list() : answer("say: create NAME EXTENTS, delete NAME, list");
        return 1;
    }

    void answer(const std::string &text) {
        std::cout << text << std::endl;
        commands_.pop_front();
    }

    // The report frees what a request without an answer may have reserved.
    void askAgain() {
        client_.report();
        notBefore_ = Clock::now() + std::chrono::milliseconds(200);
    }

    Decision create(const Grant &grant) {
        if (grant.result != ResultCode::OK) {
            grant.waitingHelps() ? askAgain() : answer(std::string("refused: ") + Reason::c_str(grant.reason));
            return Decision::Abandon;
        }
        for (const std::vector<Segment> &segments : grant.extents) {
            extents_[++lastExtent_] = {name_, segments};
        }
        save();
        client_.report();
        answer("created " + name_);
        return Decision::Accept;
    }

    void erase() {
        std::vector<Extent> gone;
        for (auto each = extents_.begin(); each != extents_.end();) {
            each->second.volume == name_ ? gone.push_back(extents_.extract(each++).mapped()) : void(++each);
        }
        save();
        for (const Extent &extent : gone) {
            client_.removeReposition(extent.repair);
            std::for_each(extent.segments.begin(), extent.segments.end(), [this](const Segment &each) { client_.remove(each); });
        }
        answer("deleted " + name_);
    }

    void list() {
        write(std::cout);
        answer("listed " + std::to_string(extents_.size()) + " extents");
    }

    void askForChunks() {
        if (Clock::now() >= chunksDue_ && client_.queryChunks()) {
            chunksDue_ = Clock::now() + std::chrono::seconds(10);
        }
    }

    void note(const ChunkStatus &chunk) {
        if (chunk.health != Health::LOST) {
            lost_.erase(chunk.chunk);
        } else if (lost_.insert(chunk.chunk).second) {
            std::for_each(extents_.begin(), extents_.end(), [this](auto &each) { repair(each.first, each.second); });
        }
    }

    // One segment of an extent at a time, so that each is placed beside the one before.
    void repair(std::uint64_t id, Extent &extent) {
        const auto isLost = [this](const Segment &segment) { return lost_.count(segment.chunk) != 0; };
        const auto missing = std::find_if(extent.segments.begin(), extent.segments.end(), isLost);
        if (missing == extent.segments.end() || (extent.repair != 0 && !client_.removeReposition(extent.repair))) {
            return;
        }
        Reposition wanted;
        wanted.extent = id;
        wanted.replace = missing->chunk;
        wanted.segmentBytes = missing->bytes;
        wanted.redundancyLeft = std::count_if(extent.segments.begin(), extent.segments.end(), isLost) == 1 ? 1 : 0;
        for (const Segment &other : extent.segments) {
            if (other.chunk != missing->chunk) {
                wanted.sources.push_back(other.chunk);
            }
        }
        extent.repair = client_.queueReposition(wanted);
    }

    void copy(const Reposition &repaired, const Copy &granted) {
        const auto found = extents_.find(repaired.extent);
        if (found == extents_.end()) {
            client_.endReposition(granted.number, false);
            return;
        }
        // Here the daemon of granted.destination would read from granted.readFrom, and the rest would follow when it is done.
        std::vector<Segment> &segments = found->second.segments;
        const auto isReplaced = [&](const Segment &each) { return each.chunk == repaired.replace; };
        const Segment old = std::exchange(*std::find_if(segments.begin(), segments.end(), isReplaced), granted.destination);
        save();
        client_.endReposition(granted.number, true);
        client_.remove(old);
        client_.report();
        std::cout << "rebuilt extent " << repaired.extent << " on chunk " << granted.destination.chunk << std::endl;
        found->second.repair = 0;
        repair(found->first, found->second);
    }

    void write(std::ostream &out) const {
        for (const auto &[id, extent] : extents_) {
            for (const Segment &segment : extent.segments) {
                out << id << ' ' << extent.volume << ' ' << segment.chunk << ' ' << segment.bytes << '\n';
            }
        }
    }

    // The table changes first, and then the ledger. Yours would be a database, which also survives a loss of power.
    void save() const {
        std::ofstream table(file_ + ".new");
        write(table);
        if (!table.flush() || std::rename((file_ + ".new").c_str(), file_.c_str()) != 0) {
            std::perror(file_.c_str());
            std::exit(EXIT_FAILURE);
        }
    }

    const std::string file_;
    std::map<std::uint64_t, Extent> extents_;
    std::uint64_t lastExtent_ = 0;
    std::set<std::uint32_t> lost_;
    std::deque<std::string> commands_;
    std::string input_, name_;
    Clock::time_point notBefore_, chunksDue_;
    ExtentManagerClient client_;
};

int main(int count, char **arguments) try {
    if (count != 6 && count != 7) {
        throw std::invalid_argument("usage: volumes HOST:PORT[,...] ID TABLE-FILE CA-FILE (SECRETS-FILE | CERTIFICATE KEY)");
    }
    ExtentManagerClient::Context context;
    context.server = arguments[1];
    context.id = static_cast<std::uint32_t>(std::stoul(arguments[2]));
    context.caFile = arguments[4];
    (count == 6 ? context.secretsFile : context.certificateFile) = arguments[5];
    context.keyFile = count == 6 ? "" : arguments[6];
    return Volumes(context, arguments[3]).run();
} catch (const std::exception &failure) {
    std::cerr << failure.what() << std::endl;
    return EXIT_FAILURE;
}
