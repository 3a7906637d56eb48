#ifndef STOWAGE_SCRIPTED_MANAGER_HPP
#define STOWAGE_SCRIPTED_MANAGER_HPP

#include "../src/extent/frame_sink.hpp"
#include "../src/frame.hpp"

#include <stowage/extent_protocol.hpp>
#include <stowage_codecs/CheckTable.h>
#include <stowage_codecs/ChunksQuery.h>
#include <stowage_codecs/ChunksReply.h>
#include <stowage_codecs/CommandReply.h>
#include <stowage_codecs/ConnectEm.h>
#include <stowage_codecs/ConnectEmReply.h>
#include <stowage_codecs/EmHeartbeat.h>
#include <stowage_codecs/EmHeartbeatReply.h>
#include <stowage_codecs/ReportFindings.h>
#include <stowage_codecs/ReportSpaceEnd.h>
#include <stowage_codecs/ReservationsQuery.h>
#include <stowage_codecs/ReservationsReply.h>

#include <deque>
#include <map>

namespace stowage::scripted {

using codecs::CheckTable;
using codecs::ConnectEm;
using codecs::ReportFindings;
using codecs::TableCheck;
using codecs::TableState;

constexpr std::int64_t version(std::int64_t changes) { return changes << 24 | 0xBEEF; }
constexpr TableIdentity kTable{7, 99, version(12)};

/// An extent manager without a transport. The test reads its frames, sends each reply, and moves its clock.
class Manager final : public ExtentProtocol, private FrameSink {
public:
    explicit Manager(Context context = {}) : ExtentProtocol(contextOf(this, std::move(context))) { onConnected(*this); }

    void prove(const TableIdentity &stored) {
        proveTable(stored, [this](const TableIdentity &next) {
            saves.push_back(next);
            return canSave;
        });
    }

    void enableChecks() {
        checkDisks({[this](const ChunkInfo &chunk, std::int64_t epoch) { checks[chunk.status.chunk].push_back(epoch); }});
    }

    void run(int milliseconds = 0) {
        now_ += std::chrono::milliseconds(milliseconds);
        while (step(now_) > 0) {
        }
    }

    void reconnect() {
        onDisconnected();
        onConnected(*this);
        run();
    }

    template <typename Message>
    int count() {
        return static_cast<int>(sent_[Message::sbeTemplateId()].size());
    }

    template <typename Message>
    Message last() {
        std::deque<std::string> &frames = sent_[Message::sbeTemplateId()];
        std::string &frame = frames.at(frames.size() - 1);
        return Frame(frame.data(), frame.size()).as<Message>();
    }

    /// Answers the last request of a type. Fields that are not filled are zero, and groups are empty.
    template <typename Request, typename Reply, typename Fill>
    void reply(Fill fill) {
        std::string frame(65'536, 0);
        Reply message;
        message.wrapAndApplyHeader(frame.data(), 0, frame.size());
        message.header().correlationId(last<Request>().header().correlationId()).result(ResultCode::OK);
        fill(message);
        onFrame(Frame(frame.data(), frame.size()), now_);
        run();
    }

    template <typename Request>
    void answer(ResultCode::Value result = ResultCode::OK, Reason::Value reason = Reason::NONE) {
        reply<Request, codecs::CommandReply>([&](auto &message) { message.header().result(result).reason(reason); });
    }

    void accept(const TableIdentity &recorded) {
        run();
        reply<ConnectEm, codecs::ConnectEmReply>(
            [&](auto &message) { message.checksTables(checksTables).tableId(recorded.id).tableVersion(recorded.version); });
        reply<codecs::ReservationsQuery, codecs::ReservationsReply>([](auto &) {});
    }

    void answerHeartbeat() {
        reply<codecs::EmHeartbeat, codecs::EmHeartbeatReply>([&](auto &message) { message.checksTables(checksTables); });
    }

    /// Lists healthy chunks with the ids from 1 on.
    void listChunks(std::uint16_t chunks, std::int64_t incarnation = 1) {
        run();
        reply<codecs::ChunksQuery, codecs::ChunksReply>([&](auto &message) {
            auto &rows = message.rowsCount(chunks);
            for (std::uint32_t chunk = 1; chunk <= chunks; chunk++) {
                rows.next().chunk(chunk).health(Health::HEALTHY).adminState(AdminState::IN_USE).incarnation(incarnation);
            }
        });
    }

    /// Starts with the newest table, and runs until the checks of the disks have begun.
    void start(std::uint16_t chunks) {
        prove(kTable);
        enableChecks();
        accept(kTable);
        answer<CheckTable>();
        answer<ReportFindings>();
        listChunks(chunks);
    }

    /// 0 if there is no token.
    std::int64_t epoch() { return fencingToken().value_or(FencingToken{}).epoch; }

    codecs::BooleanType::Value checksTables = codecs::BooleanType::TRUE;
    bool canSave = true;
    std::vector<TableIdentity> saves;
    std::map<std::uint32_t, std::vector<std::int64_t>> checks;  ///< The epoch of each check, by chunk.
    Refusal stopped{};
    std::vector<std::int64_t> copies;  ///< The number of each reposition that has begun.

private:
    static Context contextOf(Manager *manager, Context context) {
        context.id = kTable.sender;
        context.onStopped = [manager](const Refusal &refusal) { manager->stopped = refusal; };
        context.onReposition = [manager](const Reposition &, const Copy &copy) { manager->copies.push_back(copy.number); };
        return context;
    }

    bool offer(const char *bytes, std::size_t length) override {
        std::string frame(bytes, length);
        sent_[Frame(frame.data(), length).templateId()].push_back(frame);
        return true;
    }

    [[nodiscard]] std::size_t maxFrameLength() const override { return 65'536; }

    std::map<std::uint16_t, std::deque<std::string>> sent_;
    Time now_;
};

}  // namespace stowage::scripted

#endif
