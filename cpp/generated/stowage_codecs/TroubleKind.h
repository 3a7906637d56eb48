/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_TROUBLEKIND_CXX_H_
#define _STOWAGE_CODECS_TROUBLEKIND_CXX_H_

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

class TroubleKind
{
public:
    enum Value
    {
        DISK_GONE = static_cast<std::uint8_t>(0),
        REGISTRATION_REFUSED = static_cast<std::uint8_t>(1),
        REPORT_REFUSED = static_cast<std::uint8_t>(2),
        DATA_LOST = static_cast<std::uint8_t>(3),
        NODE_NEEDED = static_cast<std::uint8_t>(4),
        STATE_RESTORED = static_cast<std::uint8_t>(5),
        REPORT_OUTDATED = static_cast<std::uint8_t>(6),
        SERVER_DISK_FULL = static_cast<std::uint8_t>(7),
        SECRET_REFUSED = static_cast<std::uint8_t>(8),
        NO_SECRETS = static_cast<std::uint8_t>(9),
        SEGMENTS_STALE = static_cast<std::uint8_t>(10),
        SEGMENTS_GONE = static_cast<std::uint8_t>(11),
        SEGMENTS_UNKNOWN = static_cast<std::uint8_t>(12),
        COPIES_FAILING = static_cast<std::uint8_t>(13),
        CERTIFICATE_ENDS = static_cast<std::uint8_t>(14),
        CA_EXPIRES = static_cast<std::uint8_t>(30),
        CLIENT_CERTIFICATE_EXPIRES = static_cast<std::uint8_t>(32),
        RELOAD_FAILED = static_cast<std::uint8_t>(31),
        CAPACITY_UNLICENSED = static_cast<std::uint8_t>(15),
        CALLS_FAILING = static_cast<std::uint8_t>(20),
        POLICY_NOT_APPLIED = static_cast<std::uint8_t>(21),
        LARGE_PACKETS_LOST = static_cast<std::uint8_t>(70),
        ELECTIONS_REPEATED = static_cast<std::uint8_t>(71),
        LIMIT_NEAR = static_cast<std::uint8_t>(60),
        DISK_FAULT = static_cast<std::uint8_t>(50),
        TABLE_REFUSED = static_cast<std::uint8_t>(40),
        SHARDS_DIFFER = static_cast<std::uint8_t>(41),
        REFRESH_UNPROTECTED = static_cast<std::uint8_t>(42),
        DISKS_UNLISTED = static_cast<std::uint8_t>(43),
        TABLE_SUSPECT = static_cast<std::uint8_t>(44),
        TABLE_INCOMPLETE = static_cast<std::uint8_t>(45),
        STORAGE_DAMAGED = static_cast<std::uint8_t>(80),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static TroubleKind::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return DISK_GONE;
            case static_cast<std::uint8_t>(1): return REGISTRATION_REFUSED;
            case static_cast<std::uint8_t>(2): return REPORT_REFUSED;
            case static_cast<std::uint8_t>(3): return DATA_LOST;
            case static_cast<std::uint8_t>(4): return NODE_NEEDED;
            case static_cast<std::uint8_t>(5): return STATE_RESTORED;
            case static_cast<std::uint8_t>(6): return REPORT_OUTDATED;
            case static_cast<std::uint8_t>(7): return SERVER_DISK_FULL;
            case static_cast<std::uint8_t>(8): return SECRET_REFUSED;
            case static_cast<std::uint8_t>(9): return NO_SECRETS;
            case static_cast<std::uint8_t>(10): return SEGMENTS_STALE;
            case static_cast<std::uint8_t>(11): return SEGMENTS_GONE;
            case static_cast<std::uint8_t>(12): return SEGMENTS_UNKNOWN;
            case static_cast<std::uint8_t>(13): return COPIES_FAILING;
            case static_cast<std::uint8_t>(14): return CERTIFICATE_ENDS;
            case static_cast<std::uint8_t>(30): return CA_EXPIRES;
            case static_cast<std::uint8_t>(32): return CLIENT_CERTIFICATE_EXPIRES;
            case static_cast<std::uint8_t>(31): return RELOAD_FAILED;
            case static_cast<std::uint8_t>(15): return CAPACITY_UNLICENSED;
            case static_cast<std::uint8_t>(20): return CALLS_FAILING;
            case static_cast<std::uint8_t>(21): return POLICY_NOT_APPLIED;
            case static_cast<std::uint8_t>(70): return LARGE_PACKETS_LOST;
            case static_cast<std::uint8_t>(71): return ELECTIONS_REPEATED;
            case static_cast<std::uint8_t>(60): return LIMIT_NEAR;
            case static_cast<std::uint8_t>(50): return DISK_FAULT;
            case static_cast<std::uint8_t>(40): return TABLE_REFUSED;
            case static_cast<std::uint8_t>(41): return SHARDS_DIFFER;
            case static_cast<std::uint8_t>(42): return REFRESH_UNPROTECTED;
            case static_cast<std::uint8_t>(43): return DISKS_UNLISTED;
            case static_cast<std::uint8_t>(44): return TABLE_SUSPECT;
            case static_cast<std::uint8_t>(45): return TABLE_INCOMPLETE;
            case static_cast<std::uint8_t>(80): return STORAGE_DAMAGED;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const TroubleKind::Value value)
    {
        switch (value)
        {
            case DISK_GONE: return "DISK_GONE";
            case REGISTRATION_REFUSED: return "REGISTRATION_REFUSED";
            case REPORT_REFUSED: return "REPORT_REFUSED";
            case DATA_LOST: return "DATA_LOST";
            case NODE_NEEDED: return "NODE_NEEDED";
            case STATE_RESTORED: return "STATE_RESTORED";
            case REPORT_OUTDATED: return "REPORT_OUTDATED";
            case SERVER_DISK_FULL: return "SERVER_DISK_FULL";
            case SECRET_REFUSED: return "SECRET_REFUSED";
            case NO_SECRETS: return "NO_SECRETS";
            case SEGMENTS_STALE: return "SEGMENTS_STALE";
            case SEGMENTS_GONE: return "SEGMENTS_GONE";
            case SEGMENTS_UNKNOWN: return "SEGMENTS_UNKNOWN";
            case COPIES_FAILING: return "COPIES_FAILING";
            case CERTIFICATE_ENDS: return "CERTIFICATE_ENDS";
            case CA_EXPIRES: return "CA_EXPIRES";
            case CLIENT_CERTIFICATE_EXPIRES: return "CLIENT_CERTIFICATE_EXPIRES";
            case RELOAD_FAILED: return "RELOAD_FAILED";
            case CAPACITY_UNLICENSED: return "CAPACITY_UNLICENSED";
            case CALLS_FAILING: return "CALLS_FAILING";
            case POLICY_NOT_APPLIED: return "POLICY_NOT_APPLIED";
            case LARGE_PACKETS_LOST: return "LARGE_PACKETS_LOST";
            case ELECTIONS_REPEATED: return "ELECTIONS_REPEATED";
            case LIMIT_NEAR: return "LIMIT_NEAR";
            case DISK_FAULT: return "DISK_FAULT";
            case TABLE_REFUSED: return "TABLE_REFUSED";
            case SHARDS_DIFFER: return "SHARDS_DIFFER";
            case REFRESH_UNPROTECTED: return "REFRESH_UNPROTECTED";
            case DISKS_UNLISTED: return "DISKS_UNLISTED";
            case TABLE_SUSPECT: return "TABLE_SUSPECT";
            case TABLE_INCOMPLETE: return "TABLE_INCOMPLETE";
            case STORAGE_DAMAGED: return "STORAGE_DAMAGED";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, TroubleKind::Value m)
    {
        return os << TroubleKind::c_str(m);
    }
};

}
}

#endif
