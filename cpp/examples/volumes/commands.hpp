#ifndef VOLUMES_COMMANDS_HPP
#define VOLUMES_COMMANDS_HPP

#include "repairs.hpp"

#include <cstdint>
#include <deque>

namespace volumes {

/// Runs the user's commands one at a time, and prints their answers in order.
class Commands {
public:
    Commands(stowage::ExtentProtocol &client, Table &table, DiskComparison &comparison, Replicas &replicas, Repairs &repairs)
        : client_(client), table_(table), comparison_(comparison), replicas_(replicas), repairs_(repairs) {}

    void add(const std::string &line);
    int poll(Time now);
    [[nodiscard]] bool isIdle() const { return waiting_.empty() && answers_.empty(); }

    // The client's callbacks.
    stowage::Decision onReserved(const stowage::Grant &grant);
    void onRefused(const stowage::Refusal &refusal);
    void retry();

private:
    struct Command {
        std::string verb;
        std::string volume;
        std::string argument;
    };

    /// A change is acknowledged once it is recorded, so the server refuses every backup that lacks an acknowledged change.
    struct Answer {
        std::string text;
        std::optional<std::int64_t> change;
    };

    /// Of the first waiting command.
    enum class State : std::uint8_t { Ready, Reserving, Writing };

    bool run(const Command &command);
    bool reserve(const std::string &volume, std::uint32_t extents);
    bool finishCreate(const std::string &volume);
    void erase(const std::string &volume);
    void write(const std::string &volume, const std::string &data);
    void read(const std::string &volume);
    void answer(std::string text, std::optional<std::int64_t> change = std::nullopt);

    stowage::ExtentProtocol &client_;
    Table &table_;
    DiskComparison &comparison_;
    Replicas &replicas_;
    Repairs &repairs_;
    std::deque<Command> waiting_;
    std::deque<Answer> answers_;
    State state_ = State::Ready;
    Time now_;
    Time notBefore_;
};

}  // namespace volumes

#endif
