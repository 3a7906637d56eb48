/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_REASON_CXX_H_
#define _STOWAGE_CODECS_REASON_CXX_H_

#if !defined(__STDC_LIMIT_MACROS)
#  define __STDC_LIMIT_MACROS 1
#endif

#include <cstdint>
#include <iomanip>
#include <limits>
#include <ostream>
#include <stdexcept>
#include <sstream>
#include <string>

#define SBE_NULLVALUE_INT8 (std::numeric_limits<std::int8_t>::min)()
#define SBE_NULLVALUE_INT16 (std::numeric_limits<std::int16_t>::min)()
#define SBE_NULLVALUE_INT32 (std::numeric_limits<std::int32_t>::min)()
#define SBE_NULLVALUE_INT64 (std::numeric_limits<std::int64_t>::min)()
#define SBE_NULLVALUE_UINT8 (std::numeric_limits<std::uint8_t>::max)()
#define SBE_NULLVALUE_UINT16 (std::numeric_limits<std::uint16_t>::max)()
#define SBE_NULLVALUE_UINT32 (std::numeric_limits<std::uint32_t>::max)()
#define SBE_NULLVALUE_UINT64 (std::numeric_limits<std::uint64_t>::max)()

namespace stowage {
namespace codecs {

class Reason
{
public:
    enum Value
    {
        NONE = static_cast<std::uint16_t>(0),
        TRUNCATED = static_cast<std::uint16_t>(1),
        UNKNOWN_TEMPLATE = static_cast<std::uint16_t>(2),
        WRONG_SCHEMA = static_cast<std::uint16_t>(3),
        BAD_ENUM = static_cast<std::uint16_t>(4),
        TOO_MANY_ITEMS = static_cast<std::uint16_t>(5),
        EMPTY = static_cast<std::uint16_t>(6),
        BAD_SIZE = static_cast<std::uint16_t>(7),
        BAD_RESILIENCY = static_cast<std::uint16_t>(8),
        BAD_NAME = static_cast<std::uint16_t>(9),
        BAD_ADDRESS = static_cast<std::uint16_t>(10),
        INCARNATION_TOO_OLD = static_cast<std::uint16_t>(11),
        VERSION_BELOW_REPORT = static_cast<std::uint16_t>(12),
        VERSIONS_IN_FLIGHT = static_cast<std::uint16_t>(13),
        NOT_RESERVED = static_cast<std::uint16_t>(14),
        ROW_COUNT_MISMATCH = static_cast<std::uint16_t>(15),
        CHECKSUM_MISMATCH = static_cast<std::uint16_t>(16),
        NO_REPORT_OPEN = static_cast<std::uint16_t>(17),
        DUPLICATE_ROW = static_cast<std::uint16_t>(18),
        NEGATIVE_RESULT = static_cast<std::uint16_t>(19),
        UNKNOWN_CHUNK_IN_ROW = static_cast<std::uint16_t>(20),
        FENCE_FROM_THE_FUTURE = static_cast<std::uint16_t>(21),
        NODE_HAS_CHUNKS = static_cast<std::uint16_t>(22),
        ALREADY_REMOVING = static_cast<std::uint16_t>(23),
        NOT_REMOVING = static_cast<std::uint16_t>(24),
        SEGMENTS_LEFT = static_cast<std::uint16_t>(25),
        RESERVATIONS_LEFT = static_cast<std::uint16_t>(26),
        LIMIT_REACHED = static_cast<std::uint16_t>(27),
        UNKNOWN_POOL = static_cast<std::uint16_t>(28),
        POOL_NOT_EMPTY = static_cast<std::uint16_t>(29),
        POOL_DIFFERS = static_cast<std::uint16_t>(30),
        NODE_DIFFERS = static_cast<std::uint16_t>(31),
        DISK_FULL = static_cast<std::uint16_t>(32),
        UNKNOWN_KEY = static_cast<std::uint16_t>(33),
        BAD_VALUE = static_cast<std::uint16_t>(34),
        LICENCE_NODES = static_cast<std::uint16_t>(35),
        LICENCE_CHUNKS = static_cast<std::uint16_t>(36),
        LICENCE_CAPACITY = static_cast<std::uint16_t>(37),
        LICENCE_EXPIRED = static_cast<std::uint16_t>(38),
        MISSING_CAPABILITIES = static_cast<std::uint16_t>(39),
        CLUSTER_NOT_STARTED = static_cast<std::uint16_t>(40),
        SENDER_MISMATCH = static_cast<std::uint16_t>(41),
        OVERFLOW = static_cast<std::uint16_t>(42),
        UNKNOWN_ROLE = static_cast<std::uint16_t>(43),
        CREDENTIALS_WRONG = static_cast<std::uint16_t>(44),
        CREDENTIALS_NEEDED = static_cast<std::uint16_t>(45),
        PROTOCOL_VERSION = static_cast<std::uint16_t>(46),
        TOO_MANY_SESSIONS = static_cast<std::uint16_t>(47),
        ALREADY_STARTED = static_cast<std::uint16_t>(48),
        CHUNK_REMOVED = static_cast<std::uint16_t>(49),
        NOT_DISCONNECTED = static_cast<std::uint16_t>(51),
        SESSION_SUPERSEDED = static_cast<std::uint16_t>(52),
        REPORTS_MISSING = static_cast<std::uint16_t>(53),
        NOT_EMPTY = static_cast<std::uint16_t>(54),
        PREFERS_EXCLUDED = static_cast<std::uint16_t>(55),
        REBUILD_HEADROOM = static_cast<std::uint16_t>(56),
        UNKNOWN_ZONE = static_cast<std::uint16_t>(57),
        NOT_LEADING = static_cast<std::uint16_t>(59),
        NO_SUCCESSOR = static_cast<std::uint16_t>(60),
        UNKNOWN_MEMBER = static_cast<std::uint16_t>(61),
        MEMBER_COUNT = static_cast<std::uint16_t>(62),
        DUPLICATE_MEMBER = static_cast<std::uint16_t>(63),
        LIST_TOO_OLD = static_cast<std::uint16_t>(64),
        TOO_MANY_MOVES = static_cast<std::uint16_t>(65),
        NAME_NOT_MOVABLE = static_cast<std::uint16_t>(66),
        BAD_HOST = static_cast<std::uint16_t>(67),
        NO_MEMBERS = static_cast<std::uint16_t>(68),
        SIMILAR_NAME = static_cast<std::uint16_t>(69),
        REPOSITIONS_LEFT = static_cast<std::uint16_t>(70),
        CAPABILITY_IN_USE = static_cast<std::uint16_t>(71),
        CHUNK_ELSEWHERE = static_cast<std::uint16_t>(72),
        SOURCES_SILENT = static_cast<std::uint16_t>(73),
        SOURCES_LOST = static_cast<std::uint16_t>(74),
        CHUNKS_SILENT = static_cast<std::uint16_t>(75),
        SPACE_UNSETTLED = static_cast<std::uint16_t>(76),
        CHUNKS_FULL = static_cast<std::uint16_t>(77),
        OVERSUBSCRIBED = static_cast<std::uint16_t>(78),
        CHUNKS_UNUSABLE = static_cast<std::uint16_t>(79),
        TOO_FEW_DOMAINS = static_cast<std::uint16_t>(80),
        MOVE_UPHILL = static_cast<std::uint16_t>(81),
        MOVE_LOWERS_SPREAD = static_cast<std::uint16_t>(82),
        SIBLINGS_IN_THE_WAY = static_cast<std::uint16_t>(83),
        NOTHING_TO_BALANCE = static_cast<std::uint16_t>(84),
        SPREAD_AWAITED = static_cast<std::uint16_t>(85),
        SPREAD_NOT_IMPROVED = static_cast<std::uint16_t>(87),
        SPREAD_REPAIR_SUSPENDED = static_cast<std::uint16_t>(88),
        STOP_LOCK_HELD = static_cast<std::uint16_t>(89),
        UNKNOWN_DOMAIN = static_cast<std::uint16_t>(90),
        ELEVATE_LOAD_EXCEEDED = static_cast<std::uint16_t>(91),
        LOCAL_NODE_UNAVAILABLE = static_cast<std::uint16_t>(92),
        LOCALITY_SUSPENDED = static_cast<std::uint16_t>(93),
        CREDENTIALS_REVOKED = static_cast<std::uint16_t>(100),
        OUT_OF_SCOPE = static_cast<std::uint16_t>(101),
        WOULD_LOCK_OUT = static_cast<std::uint16_t>(102),
        REPLICA_IS_LOCAL = static_cast<std::uint16_t>(94),
        NO_MAJORITY = static_cast<std::uint16_t>(179),
        NOT_AVAILABLE = static_cast<std::uint16_t>(50),
        TABLE_FOREIGN = static_cast<std::uint16_t>(110),
        TABLE_EMPTY = static_cast<std::uint16_t>(111),
        TABLE_UNVERIFIED = static_cast<std::uint16_t>(112),
        TABLE_DIFFERENT = static_cast<std::uint16_t>(113),
        TABLE_OUTDATED = static_cast<std::uint16_t>(114),
        UNEXPLAINED_SEGMENTS = static_cast<std::uint16_t>(115),
        LISTING_DISKS = static_cast<std::uint16_t>(116),
        LOSS_DIFFERS = static_cast<std::uint16_t>(117),
        SURVIVAL_DOMAIN_FULL = static_cast<std::uint16_t>(118),
        SURVIVAL_IMPOSSIBLE = static_cast<std::uint16_t>(119),
        CLUSTER_WIDE_SETTING = static_cast<std::uint16_t>(120),
        SBE_UNKNOWN = static_cast<std::uint16_t>(65535),
        NULL_VALUE = static_cast<std::uint16_t>(65535)
    };

    static Reason::Value get(const std::uint16_t value)
    {
        switch (value)
        {
            case static_cast<std::uint16_t>(0): return NONE;
            case static_cast<std::uint16_t>(1): return TRUNCATED;
            case static_cast<std::uint16_t>(2): return UNKNOWN_TEMPLATE;
            case static_cast<std::uint16_t>(3): return WRONG_SCHEMA;
            case static_cast<std::uint16_t>(4): return BAD_ENUM;
            case static_cast<std::uint16_t>(5): return TOO_MANY_ITEMS;
            case static_cast<std::uint16_t>(6): return EMPTY;
            case static_cast<std::uint16_t>(7): return BAD_SIZE;
            case static_cast<std::uint16_t>(8): return BAD_RESILIENCY;
            case static_cast<std::uint16_t>(9): return BAD_NAME;
            case static_cast<std::uint16_t>(10): return BAD_ADDRESS;
            case static_cast<std::uint16_t>(11): return INCARNATION_TOO_OLD;
            case static_cast<std::uint16_t>(12): return VERSION_BELOW_REPORT;
            case static_cast<std::uint16_t>(13): return VERSIONS_IN_FLIGHT;
            case static_cast<std::uint16_t>(14): return NOT_RESERVED;
            case static_cast<std::uint16_t>(15): return ROW_COUNT_MISMATCH;
            case static_cast<std::uint16_t>(16): return CHECKSUM_MISMATCH;
            case static_cast<std::uint16_t>(17): return NO_REPORT_OPEN;
            case static_cast<std::uint16_t>(18): return DUPLICATE_ROW;
            case static_cast<std::uint16_t>(19): return NEGATIVE_RESULT;
            case static_cast<std::uint16_t>(20): return UNKNOWN_CHUNK_IN_ROW;
            case static_cast<std::uint16_t>(21): return FENCE_FROM_THE_FUTURE;
            case static_cast<std::uint16_t>(22): return NODE_HAS_CHUNKS;
            case static_cast<std::uint16_t>(23): return ALREADY_REMOVING;
            case static_cast<std::uint16_t>(24): return NOT_REMOVING;
            case static_cast<std::uint16_t>(25): return SEGMENTS_LEFT;
            case static_cast<std::uint16_t>(26): return RESERVATIONS_LEFT;
            case static_cast<std::uint16_t>(27): return LIMIT_REACHED;
            case static_cast<std::uint16_t>(28): return UNKNOWN_POOL;
            case static_cast<std::uint16_t>(29): return POOL_NOT_EMPTY;
            case static_cast<std::uint16_t>(30): return POOL_DIFFERS;
            case static_cast<std::uint16_t>(31): return NODE_DIFFERS;
            case static_cast<std::uint16_t>(32): return DISK_FULL;
            case static_cast<std::uint16_t>(33): return UNKNOWN_KEY;
            case static_cast<std::uint16_t>(34): return BAD_VALUE;
            case static_cast<std::uint16_t>(35): return LICENCE_NODES;
            case static_cast<std::uint16_t>(36): return LICENCE_CHUNKS;
            case static_cast<std::uint16_t>(37): return LICENCE_CAPACITY;
            case static_cast<std::uint16_t>(38): return LICENCE_EXPIRED;
            case static_cast<std::uint16_t>(39): return MISSING_CAPABILITIES;
            case static_cast<std::uint16_t>(40): return CLUSTER_NOT_STARTED;
            case static_cast<std::uint16_t>(41): return SENDER_MISMATCH;
            case static_cast<std::uint16_t>(42): return OVERFLOW;
            case static_cast<std::uint16_t>(43): return UNKNOWN_ROLE;
            case static_cast<std::uint16_t>(44): return CREDENTIALS_WRONG;
            case static_cast<std::uint16_t>(45): return CREDENTIALS_NEEDED;
            case static_cast<std::uint16_t>(46): return PROTOCOL_VERSION;
            case static_cast<std::uint16_t>(47): return TOO_MANY_SESSIONS;
            case static_cast<std::uint16_t>(48): return ALREADY_STARTED;
            case static_cast<std::uint16_t>(49): return CHUNK_REMOVED;
            case static_cast<std::uint16_t>(51): return NOT_DISCONNECTED;
            case static_cast<std::uint16_t>(52): return SESSION_SUPERSEDED;
            case static_cast<std::uint16_t>(53): return REPORTS_MISSING;
            case static_cast<std::uint16_t>(54): return NOT_EMPTY;
            case static_cast<std::uint16_t>(55): return PREFERS_EXCLUDED;
            case static_cast<std::uint16_t>(56): return REBUILD_HEADROOM;
            case static_cast<std::uint16_t>(57): return UNKNOWN_ZONE;
            case static_cast<std::uint16_t>(59): return NOT_LEADING;
            case static_cast<std::uint16_t>(60): return NO_SUCCESSOR;
            case static_cast<std::uint16_t>(61): return UNKNOWN_MEMBER;
            case static_cast<std::uint16_t>(62): return MEMBER_COUNT;
            case static_cast<std::uint16_t>(63): return DUPLICATE_MEMBER;
            case static_cast<std::uint16_t>(64): return LIST_TOO_OLD;
            case static_cast<std::uint16_t>(65): return TOO_MANY_MOVES;
            case static_cast<std::uint16_t>(66): return NAME_NOT_MOVABLE;
            case static_cast<std::uint16_t>(67): return BAD_HOST;
            case static_cast<std::uint16_t>(68): return NO_MEMBERS;
            case static_cast<std::uint16_t>(69): return SIMILAR_NAME;
            case static_cast<std::uint16_t>(70): return REPOSITIONS_LEFT;
            case static_cast<std::uint16_t>(71): return CAPABILITY_IN_USE;
            case static_cast<std::uint16_t>(72): return CHUNK_ELSEWHERE;
            case static_cast<std::uint16_t>(73): return SOURCES_SILENT;
            case static_cast<std::uint16_t>(74): return SOURCES_LOST;
            case static_cast<std::uint16_t>(75): return CHUNKS_SILENT;
            case static_cast<std::uint16_t>(76): return SPACE_UNSETTLED;
            case static_cast<std::uint16_t>(77): return CHUNKS_FULL;
            case static_cast<std::uint16_t>(78): return OVERSUBSCRIBED;
            case static_cast<std::uint16_t>(79): return CHUNKS_UNUSABLE;
            case static_cast<std::uint16_t>(80): return TOO_FEW_DOMAINS;
            case static_cast<std::uint16_t>(81): return MOVE_UPHILL;
            case static_cast<std::uint16_t>(82): return MOVE_LOWERS_SPREAD;
            case static_cast<std::uint16_t>(83): return SIBLINGS_IN_THE_WAY;
            case static_cast<std::uint16_t>(84): return NOTHING_TO_BALANCE;
            case static_cast<std::uint16_t>(85): return SPREAD_AWAITED;
            case static_cast<std::uint16_t>(87): return SPREAD_NOT_IMPROVED;
            case static_cast<std::uint16_t>(88): return SPREAD_REPAIR_SUSPENDED;
            case static_cast<std::uint16_t>(89): return STOP_LOCK_HELD;
            case static_cast<std::uint16_t>(90): return UNKNOWN_DOMAIN;
            case static_cast<std::uint16_t>(91): return ELEVATE_LOAD_EXCEEDED;
            case static_cast<std::uint16_t>(92): return LOCAL_NODE_UNAVAILABLE;
            case static_cast<std::uint16_t>(93): return LOCALITY_SUSPENDED;
            case static_cast<std::uint16_t>(100): return CREDENTIALS_REVOKED;
            case static_cast<std::uint16_t>(101): return OUT_OF_SCOPE;
            case static_cast<std::uint16_t>(102): return WOULD_LOCK_OUT;
            case static_cast<std::uint16_t>(94): return REPLICA_IS_LOCAL;
            case static_cast<std::uint16_t>(179): return NO_MAJORITY;
            case static_cast<std::uint16_t>(50): return NOT_AVAILABLE;
            case static_cast<std::uint16_t>(110): return TABLE_FOREIGN;
            case static_cast<std::uint16_t>(111): return TABLE_EMPTY;
            case static_cast<std::uint16_t>(112): return TABLE_UNVERIFIED;
            case static_cast<std::uint16_t>(113): return TABLE_DIFFERENT;
            case static_cast<std::uint16_t>(114): return TABLE_OUTDATED;
            case static_cast<std::uint16_t>(115): return UNEXPLAINED_SEGMENTS;
            case static_cast<std::uint16_t>(116): return LISTING_DISKS;
            case static_cast<std::uint16_t>(117): return LOSS_DIFFERS;
            case static_cast<std::uint16_t>(118): return SURVIVAL_DOMAIN_FULL;
            case static_cast<std::uint16_t>(119): return SURVIVAL_IMPOSSIBLE;
            case static_cast<std::uint16_t>(120): return CLUSTER_WIDE_SETTING;
            case static_cast<std::uint16_t>(65535): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const Reason::Value value)
    {
        switch (value)
        {
            case NONE: return "NONE";
            case TRUNCATED: return "TRUNCATED";
            case UNKNOWN_TEMPLATE: return "UNKNOWN_TEMPLATE";
            case WRONG_SCHEMA: return "WRONG_SCHEMA";
            case BAD_ENUM: return "BAD_ENUM";
            case TOO_MANY_ITEMS: return "TOO_MANY_ITEMS";
            case EMPTY: return "EMPTY";
            case BAD_SIZE: return "BAD_SIZE";
            case BAD_RESILIENCY: return "BAD_RESILIENCY";
            case BAD_NAME: return "BAD_NAME";
            case BAD_ADDRESS: return "BAD_ADDRESS";
            case INCARNATION_TOO_OLD: return "INCARNATION_TOO_OLD";
            case VERSION_BELOW_REPORT: return "VERSION_BELOW_REPORT";
            case VERSIONS_IN_FLIGHT: return "VERSIONS_IN_FLIGHT";
            case NOT_RESERVED: return "NOT_RESERVED";
            case ROW_COUNT_MISMATCH: return "ROW_COUNT_MISMATCH";
            case CHECKSUM_MISMATCH: return "CHECKSUM_MISMATCH";
            case NO_REPORT_OPEN: return "NO_REPORT_OPEN";
            case DUPLICATE_ROW: return "DUPLICATE_ROW";
            case NEGATIVE_RESULT: return "NEGATIVE_RESULT";
            case UNKNOWN_CHUNK_IN_ROW: return "UNKNOWN_CHUNK_IN_ROW";
            case FENCE_FROM_THE_FUTURE: return "FENCE_FROM_THE_FUTURE";
            case NODE_HAS_CHUNKS: return "NODE_HAS_CHUNKS";
            case ALREADY_REMOVING: return "ALREADY_REMOVING";
            case NOT_REMOVING: return "NOT_REMOVING";
            case SEGMENTS_LEFT: return "SEGMENTS_LEFT";
            case RESERVATIONS_LEFT: return "RESERVATIONS_LEFT";
            case LIMIT_REACHED: return "LIMIT_REACHED";
            case UNKNOWN_POOL: return "UNKNOWN_POOL";
            case POOL_NOT_EMPTY: return "POOL_NOT_EMPTY";
            case POOL_DIFFERS: return "POOL_DIFFERS";
            case NODE_DIFFERS: return "NODE_DIFFERS";
            case DISK_FULL: return "DISK_FULL";
            case UNKNOWN_KEY: return "UNKNOWN_KEY";
            case BAD_VALUE: return "BAD_VALUE";
            case LICENCE_NODES: return "LICENCE_NODES";
            case LICENCE_CHUNKS: return "LICENCE_CHUNKS";
            case LICENCE_CAPACITY: return "LICENCE_CAPACITY";
            case LICENCE_EXPIRED: return "LICENCE_EXPIRED";
            case MISSING_CAPABILITIES: return "MISSING_CAPABILITIES";
            case CLUSTER_NOT_STARTED: return "CLUSTER_NOT_STARTED";
            case SENDER_MISMATCH: return "SENDER_MISMATCH";
            case OVERFLOW: return "OVERFLOW";
            case UNKNOWN_ROLE: return "UNKNOWN_ROLE";
            case CREDENTIALS_WRONG: return "CREDENTIALS_WRONG";
            case CREDENTIALS_NEEDED: return "CREDENTIALS_NEEDED";
            case PROTOCOL_VERSION: return "PROTOCOL_VERSION";
            case TOO_MANY_SESSIONS: return "TOO_MANY_SESSIONS";
            case ALREADY_STARTED: return "ALREADY_STARTED";
            case CHUNK_REMOVED: return "CHUNK_REMOVED";
            case NOT_DISCONNECTED: return "NOT_DISCONNECTED";
            case SESSION_SUPERSEDED: return "SESSION_SUPERSEDED";
            case REPORTS_MISSING: return "REPORTS_MISSING";
            case NOT_EMPTY: return "NOT_EMPTY";
            case PREFERS_EXCLUDED: return "PREFERS_EXCLUDED";
            case REBUILD_HEADROOM: return "REBUILD_HEADROOM";
            case UNKNOWN_ZONE: return "UNKNOWN_ZONE";
            case NOT_LEADING: return "NOT_LEADING";
            case NO_SUCCESSOR: return "NO_SUCCESSOR";
            case UNKNOWN_MEMBER: return "UNKNOWN_MEMBER";
            case MEMBER_COUNT: return "MEMBER_COUNT";
            case DUPLICATE_MEMBER: return "DUPLICATE_MEMBER";
            case LIST_TOO_OLD: return "LIST_TOO_OLD";
            case TOO_MANY_MOVES: return "TOO_MANY_MOVES";
            case NAME_NOT_MOVABLE: return "NAME_NOT_MOVABLE";
            case BAD_HOST: return "BAD_HOST";
            case NO_MEMBERS: return "NO_MEMBERS";
            case SIMILAR_NAME: return "SIMILAR_NAME";
            case REPOSITIONS_LEFT: return "REPOSITIONS_LEFT";
            case CAPABILITY_IN_USE: return "CAPABILITY_IN_USE";
            case CHUNK_ELSEWHERE: return "CHUNK_ELSEWHERE";
            case SOURCES_SILENT: return "SOURCES_SILENT";
            case SOURCES_LOST: return "SOURCES_LOST";
            case CHUNKS_SILENT: return "CHUNKS_SILENT";
            case SPACE_UNSETTLED: return "SPACE_UNSETTLED";
            case CHUNKS_FULL: return "CHUNKS_FULL";
            case OVERSUBSCRIBED: return "OVERSUBSCRIBED";
            case CHUNKS_UNUSABLE: return "CHUNKS_UNUSABLE";
            case TOO_FEW_DOMAINS: return "TOO_FEW_DOMAINS";
            case MOVE_UPHILL: return "MOVE_UPHILL";
            case MOVE_LOWERS_SPREAD: return "MOVE_LOWERS_SPREAD";
            case SIBLINGS_IN_THE_WAY: return "SIBLINGS_IN_THE_WAY";
            case NOTHING_TO_BALANCE: return "NOTHING_TO_BALANCE";
            case SPREAD_AWAITED: return "SPREAD_AWAITED";
            case SPREAD_NOT_IMPROVED: return "SPREAD_NOT_IMPROVED";
            case SPREAD_REPAIR_SUSPENDED: return "SPREAD_REPAIR_SUSPENDED";
            case STOP_LOCK_HELD: return "STOP_LOCK_HELD";
            case UNKNOWN_DOMAIN: return "UNKNOWN_DOMAIN";
            case ELEVATE_LOAD_EXCEEDED: return "ELEVATE_LOAD_EXCEEDED";
            case LOCAL_NODE_UNAVAILABLE: return "LOCAL_NODE_UNAVAILABLE";
            case LOCALITY_SUSPENDED: return "LOCALITY_SUSPENDED";
            case CREDENTIALS_REVOKED: return "CREDENTIALS_REVOKED";
            case OUT_OF_SCOPE: return "OUT_OF_SCOPE";
            case WOULD_LOCK_OUT: return "WOULD_LOCK_OUT";
            case REPLICA_IS_LOCAL: return "REPLICA_IS_LOCAL";
            case NO_MAJORITY: return "NO_MAJORITY";
            case NOT_AVAILABLE: return "NOT_AVAILABLE";
            case TABLE_FOREIGN: return "TABLE_FOREIGN";
            case TABLE_EMPTY: return "TABLE_EMPTY";
            case TABLE_UNVERIFIED: return "TABLE_UNVERIFIED";
            case TABLE_DIFFERENT: return "TABLE_DIFFERENT";
            case TABLE_OUTDATED: return "TABLE_OUTDATED";
            case UNEXPLAINED_SEGMENTS: return "UNEXPLAINED_SEGMENTS";
            case LISTING_DISKS: return "LISTING_DISKS";
            case LOSS_DIFFERS: return "LOSS_DIFFERS";
            case SURVIVAL_DOMAIN_FULL: return "SURVIVAL_DOMAIN_FULL";
            case SURVIVAL_IMPOSSIBLE: return "SURVIVAL_IMPOSSIBLE";
            case CLUSTER_WIDE_SETTING: return "CLUSTER_WIDE_SETTING";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, Reason::Value m)
    {
        return os << Reason::c_str(m);
    }
};

}
}

#endif
