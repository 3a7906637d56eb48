// A volume service: it keeps a table of volumes and their extents, of three replicas each. It rebuilds those on lost chunks, drains
// chunks, reports and repairs spread, and brings a replica to the node where a volume is attached. It takes the lines
// `create NAME EXTENTS`, `attach NAME NODE`, `delete NAME` and `list` on its standard input, and ends with that.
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
            index(id);
        }
        // Yours would return false for a chunk with a new incarnation, until it has compared that disk with the table.
        client_.reportSpread(index_, [](std::uint32_t) { return true; });
        ChunkListing::Listener listener;
        listener.onChunk = [this](const ChunkInfo &chunk) {
            nodeOfChunk_[chunk.status.chunk] = chunk.node;
            note(chunk.status);
        };
        listener.onStateChanged = [this](const ChunkStatus &chunk) { note(chunk); };
        client_.chunkListing().subscribe(listener);
    }

    int run() {
        for (bool hasInput = true; !client_.isStopped() && (hasInput || !commands_.empty());) {
            const int work = client_.poll() + obey();
            pollfd ready[] = {{hasInput ? STDIN_FILENO : -1, POLLIN, 0}, {client_.descriptor(), client_.events(), 0}};
            if (poll(ready, 2, work == 0 ? 50 : 0) > 0 && ready[0].revents != 0) {
                hasInput = readCommands();
            }
        }
        return client_.isStopped() ? EXIT_FAILURE : EXIT_SUCCESS;
    }

private:
    enum class Need { Nothing, Drain, Rebuild };  // Of the segments on a chunk.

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
        context.extentsOn = [this](std::uint32_t chunk) { return extentsOn(chunk); };
        context.movable = [this](std::uint64_t id, std::uint32_t chunk) -> std::optional<Reposition> {
            const auto found = extents_.find(id);
            if (found == extents_.end() || found->second.repair != 0 || on(found->second, chunk) == nullptr) {
                return std::nullopt;
            }
            return describe(id, chunk);
        };
        context.localBytes = [this](std::uint32_t chunk, SpaceClass) { return localBytes(chunk); };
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
        std::uint32_t number = 0;
        std::istringstream(commands_.front()) >> verb >> name_ >> number;
        if (verb == "create" && number > 0) {
            Allocation wanted;
            wanted.extents = number;
            wanted.localNode = nodeOfVolume_[name_];
            return client_.reserve({wanted}) ? 1 : 0;
        }
        verb == "attach"   ? attach(number)
        : verb == "delete" ? erase()
        : verb == "list"   ? list()
                           : answer("say: create NAME EXTENTS, attach NAME NODE, delete NAME, list");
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
            index(lastExtent_);
            repair(lastExtent_);
        }
        save();
        client_.report();
        answer("created " + name_);
        return Decision::Accept;
    }

    void attach(std::uint32_t node) {
        nodeOfVolume_[name_] = node;
        for (const std::uint64_t id : extentsOf(name_)) {
            index(id);
        }
        client_.report();
        answer("attached " + name_);
    }

    void erase() {
        std::vector<Extent> gone;
        for (const std::uint64_t id : extentsOf(name_)) {
            gone.push_back(extents_.extract(id).mapped());
            index_.remove(id);
            client_.withdrawMove(id);
        }
        nodeOfVolume_.erase(name_);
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

    // Yours would let a replica follow only after the volume has stayed on that node for some minutes.
    void index(std::uint64_t id) {
        const Extent &extent = extents_.at(id);
        std::vector<std::uint32_t> chunks;
        for (const Segment &segment : extent.segments) {
            chunks.push_back(segment.chunk);
        }
        index_.put(id, Tier::CAPACITY, 1, chunks);
        index_.attach(id, nodeOfVolume_[extent.volume], 0, true);
    }

    void note(const ChunkStatus &chunk) {
        const Need need = chunk.health == Health::LOST               ? Need::Rebuild
                          : chunk.adminState == AdminState::REMOVING ? Need::Drain
                                                                     : Need::Nothing;
        if (std::exchange(needs_[chunk.chunk], need) != need) {
            for (const std::uint64_t id : extentsOn(chunk.chunk)) {
                repair(id);
            }
        }
    }

    // One segment of an extent at a time, so that each is placed beside the one before. A missing one goes first.
    void repair(std::uint64_t id) {
        Extent &extent = extents_.at(id);
        if (extent.repair != 0 && !client_.removeReposition(extent.repair)) {
            return;
        }
        extent.repair = 0;
        const auto isLessUrgent = [this](const Segment &a, const Segment &b) { return needs_[a.chunk] < needs_[b.chunk]; };
        const std::uint32_t chunk = std::max_element(extent.segments.begin(), extent.segments.end(), isLessUrgent)->chunk;
        if (needs_[chunk] != Need::Nothing) {
            Reposition wanted = describe(id, chunk);
            wanted.kind = needs_[chunk] == Need::Rebuild ? Reposition::Kind::Recover : Reposition::Kind::Move;
            client_.withdrawMove(id);
            extent.repair = client_.queueReposition(wanted);
        }
    }

    Reposition describe(std::uint64_t id, std::uint32_t chunk) {
        const Extent &extent = extents_.at(id);
        Reposition wanted;
        wanted.extent = id;
        wanted.replace = chunk;
        wanted.segmentBytes = extent.segments.front().bytes;
        wanted.localNode = nodeOfVolume_[extent.volume];
        int intact = 0;
        for (const Segment &segment : extent.segments) {
            intact += needs_[segment.chunk] == Need::Rebuild ? 0 : 1;
            if (segment.chunk != chunk) {
                wanted.sources.push_back(segment.chunk);
            }
        }
        wanted.redundancyLeft = static_cast<std::uint8_t>(std::max(0, intact - 1));
        return wanted;
    }

    void copy(const Reposition &moved, const Copy &granted) {
        const auto found = extents_.find(moved.extent);
        // The extent was deleted, or has needed a repair since this move was picked.
        if (found == extents_.end() || (found->second.repair != 0 && found->second.repair != moved.ticket)) {
            client_.endReposition(granted.number, false);
            return;
        }
        found->second.repair = 0;
        // Here the daemon of granted.destination would read from granted.readFrom, and the rest would follow when it is done.
        Segment *const replaced = on(found->second, moved.replace);
        // A node in maintenance may have been approved to stop, and that approval has counted on the old segment.
        if (replaced == nullptr || (client_.isInMaintenance(granted.destination.chunk) && needs_[moved.replace] != Need::Rebuild)) {
            client_.endReposition(granted.number, false);
        } else {
            const Segment old = std::exchange(*replaced, granted.destination);
            save();
            index(moved.extent);
            client_.endReposition(granted.number, true);
            client_.remove(old);
            client_.report();
            std::cout << (moved.kind == Reposition::Kind::Recover ? "rebuilt" : "moved") << " extent " << moved.extent
                      << " on chunk " << granted.destination.chunk << std::endl;
        }
        repair(moved.extent);
    }

    // Yours would answer the next four from indexes of its table.

    static Segment *on(Extent &extent, std::uint32_t chunk) {
        const auto found =
            std::find_if(extent.segments.begin(), extent.segments.end(), [&](const Segment &each) { return each.chunk == chunk; });
        return found == extent.segments.end() ? nullptr : &*found;
    }

    std::vector<std::uint64_t> extentsOn(std::uint32_t chunk) {
        std::vector<std::uint64_t> ids;
        for (auto &[id, extent] : extents_) {
            if (on(extent, chunk) != nullptr) {
                ids.push_back(id);
            }
        }
        return ids;
    }

    std::vector<std::uint64_t> extentsOf(const std::string &volume) const {
        std::vector<std::uint64_t> ids;
        for (const auto &[id, extent] : extents_) {
            if (extent.volume == volume) {
                ids.push_back(id);
            }
        }
        return ids;
    }

    std::int64_t localBytes(std::uint32_t chunk) {
        std::int64_t bytes = 0;
        for (const std::uint64_t id : extentsOn(chunk)) {
            const Extent &extent = extents_.at(id);
            const std::uint32_t node = nodeOfVolume_[extent.volume];
            bytes += node != 0 && node == nodeOfChunk_[chunk] ? extent.segments.front().bytes : 0;
        }
        return bytes;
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
    ExtentIndex index_;
    std::map<std::uint32_t, Need> needs_;
    std::map<std::uint32_t, std::uint32_t> nodeOfChunk_;
    std::map<std::string, std::uint32_t> nodeOfVolume_;
    std::deque<std::string> commands_;
    std::string input_, name_;
    Clock::time_point notBefore_;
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
