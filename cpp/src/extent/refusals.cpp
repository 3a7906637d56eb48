#include "replies.hpp"
#include "table/table_claim.hpp"

#include <iomanip>
#include <sstream>

namespace stowage::reply {
namespace {

/// The name that operators see and type, such as 12-9f3a61.
std::string tableName(std::int64_t version) {
    std::ostringstream name;
    name.imbue(std::locale::classic());
    name << table_version::changes(version) << '-' << std::hex << std::setfill('0') << std::setw(6)
         << (version & table_version::kRandomMask);
    return name.str();
}

/// Null if the reason is not about the table.
const char *tableProblem(Reason::Value reason) {
    switch (reason) {
        case Reason::TABLE_FOREIGN: return "belongs to another extent manager";
        case Reason::TABLE_EMPTY: return "is empty, but the disks hold segments of this extent manager";
        case Reason::TABLE_UNVERIFIED: return "is empty, and the disks with this extent manager's data could not be listed";
        case Reason::TABLE_DIFFERENT: return "is unrelated to the recorded one";
        case Reason::TABLE_OUTDATED: return "is outdated";
        default: return nullptr;
    }
}

std::string describeRefusedTable(const Verdict &verdict, std::uint32_t em, const char *problem) {
    const std::string name = tableName(verdict.found);
    const std::string recorded = verdict.expected == 0 ? "no table is recorded" : "expected " + tableName(verdict.expected);
    return "extent table " + name + " " + problem + " (" + recorded +
           "); check the mount and start with the newest table. Only if that is lost and cannot be rebuilt, run"
           " 'stowage em accept-table " + std::to_string(em) + " " + name +
           "': extents that were created or moved since this table was current may be lost";
}

/// The cause and remedy of the refusals that operators meet. Empty for the others.
std::string explanationOf(const Verdict &verdict, std::uint32_t em) {
    switch (verdict.reason) {
        case Reason::INCARNATION_TOO_OLD:
        case Reason::SESSION_SUPERSEDED:
            return "a newer process or session has connected as extent manager " + std::to_string(em) +
                   "; run only one process with this id";
        case Reason::OUT_OF_SCOPE:
            return "the certificate is not for extent manager " + std::to_string(em) + "; correct the id, or issue one with that --em";
        case Reason::NO_TABLE_IDENTITY:
            return "the extent table has no identity, so an old or empty one would go unnoticed; call proveTable, or set withoutTableIdentity";
        case Reason::NO_FENCING:
            return "the disks are not fenced, so a replaced extent manager could overwrite newer data; fence them and set"
                   " DiskChecks::usesFencing, or set withoutFencing";
        case Reason::UNKNOWN_CHUNK_IN_ROW:
            return "the table has segments on chunk " + std::to_string(verdict.found) +
                   ", which the server does not know; check that this is the right table and cluster";
        default: break;
    }
    switch (verdict.result) {
        case ResultCode::WRONG_CLUSTER: return "the server belongs to another cluster; check its address";
        case ResultCode::CAPABILITY_MISSING: return "this software lacks a capability that the cluster has enabled; upgrade it";
        case ResultCode::LICENCE_EXCEEDED: return "the licence does not cover the request; extend the licence";
        case ResultCode::NOT_READY: return "the server is not ready, as when an extent manager has yet to report; try again later";
        case ResultCode::BUSY: return "the server cannot accept the request now; try again later";
        default: return "";
    }
}

}  // namespace

Refusal Verdict::refusal(std::uint32_t em) const {
    if (result == ResultCode::NULL_VALUE) {
        return {result, reason, 0, 0, "no reply came"};
    }
    std::string text = std::string(ResultCode::c_str(result)) + " " + Reason::c_str(reason);
    if (const char *const problem = tableProblem(reason)) {
        text += ": " + describeRefusedTable(*this, em, problem);
    } else {
        const std::string explanation = explanationOf(*this, em);
        text += " (expected " + std::to_string(expected) + ", found " + std::to_string(found) + ")";
        text += explanation.empty() ? "" : ": " + explanation;
    }
    return {result, reason, expected, found, text};
}

}  // namespace stowage::reply
