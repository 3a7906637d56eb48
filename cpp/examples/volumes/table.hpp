#ifndef VOLUMES_TABLE_HPP
#define VOLUMES_TABLE_HPP

#include "files.hpp"

#include <stowage/space.hpp>
#include <stowage/table_identity.hpp>

#include <map>
#include <set>
#include <tuple>

namespace volumes {

struct Replica {
    std::uint64_t extent = 0;
    std::uint32_t chunk = 0;

    bool operator<(const Replica &other) const { return std::tie(extent, chunk) < std::tie(other.extent, other.chunk); }
};

struct Extent {
    std::string volume;
    std::vector<stowage::Segment> segments;
};

/// The extent table, in a text file that each save replaces. Yours would be a database with indexes. The lines are:
///
///     EXTENT VOLUME CHUNK BYTES      one for each segment
///     unwritten EXTENT
///     obsolete EXTENT CHUNK
///     last-extent EXTENT
///     identity SENDER ID VERSION     last, so that a truncated file cannot pass for the whole table
///
/// A file with only segments is from a version that stored no data, so its extents are unwritten.
class Table {
public:
    /// A missing file is an empty table. Throws std::runtime_error if the file is unreadable or damaged.
    explicit Table(const Path &file);

    /// Ends the process if it fails, because the table in memory is then ahead of the stored one.
    void save();

    /// Null if the table has no such replica.
    stowage::Segment *find(Replica replica);
    std::vector<std::uint64_t> extentsOn(std::uint32_t chunk);
    [[nodiscard]] std::vector<std::uint64_t> extentsOf(const std::string &volume) const;
    [[nodiscard]] bool isWritten(std::uint64_t extent) const { return unwritten.count(extent) == 0; }
    [[nodiscard]] std::string segmentLines() const;

    std::map<std::uint64_t, Extent> extents;

    /// Extents whose replicas may not all exist yet.
    std::set<std::uint64_t> unwritten;

    /// Files that are to be deleted. Without this record, a crash would leave them unexplained.
    std::set<Replica> obsolete;

    std::uint64_t lastExtent = 0;  ///< Ids are never reused.
    stowage::TableIdentity identity;

private:
    bool parse(const std::string &line);
    [[nodiscard]] std::string format() const;

    const Path file_;
    std::optional<std::string> stored_;
};

}  // namespace volumes

#endif
