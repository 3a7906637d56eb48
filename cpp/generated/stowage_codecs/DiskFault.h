/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_DISKFAULT_CXX_H_
#define _STOWAGE_CODECS_DISKFAULT_CXX_H_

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

class DiskFault
{
public:
    enum Value
    {
        NONE = static_cast<std::uint8_t>(0),
        READ_ONLY = static_cast<std::uint8_t>(1),
        NO_SPACE = static_cast<std::uint8_t>(2),
        IO_ERROR = static_cast<std::uint8_t>(3),
        UNRESPONSIVE = static_cast<std::uint8_t>(4),
        NO_PERMISSION = static_cast<std::uint8_t>(5),
        UNUSABLE = static_cast<std::uint8_t>(6),
        DUPLICATE = static_cast<std::uint8_t>(7),
        STATE_UNSAVED = static_cast<std::uint8_t>(8),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static DiskFault::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return NONE;
            case static_cast<std::uint8_t>(1): return READ_ONLY;
            case static_cast<std::uint8_t>(2): return NO_SPACE;
            case static_cast<std::uint8_t>(3): return IO_ERROR;
            case static_cast<std::uint8_t>(4): return UNRESPONSIVE;
            case static_cast<std::uint8_t>(5): return NO_PERMISSION;
            case static_cast<std::uint8_t>(6): return UNUSABLE;
            case static_cast<std::uint8_t>(7): return DUPLICATE;
            case static_cast<std::uint8_t>(8): return STATE_UNSAVED;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const DiskFault::Value value)
    {
        switch (value)
        {
            case NONE: return "NONE";
            case READ_ONLY: return "READ_ONLY";
            case NO_SPACE: return "NO_SPACE";
            case IO_ERROR: return "IO_ERROR";
            case UNRESPONSIVE: return "UNRESPONSIVE";
            case NO_PERMISSION: return "NO_PERMISSION";
            case UNUSABLE: return "UNUSABLE";
            case DUPLICATE: return "DUPLICATE";
            case STATE_UNSAVED: return "STATE_UNSAVED";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, DiskFault::Value m)
    {
        return os << DiskFault::c_str(m);
    }
};

}
}

#endif
