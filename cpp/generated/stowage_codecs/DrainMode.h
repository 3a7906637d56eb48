/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_DRAINMODE_CXX_H_
#define _STOWAGE_CODECS_DRAINMODE_CXX_H_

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

class DrainMode
{
public:
    enum Value
    {
        OFF = static_cast<std::uint8_t>(0),
        SLOW = static_cast<std::uint8_t>(1),
        NORMAL = static_cast<std::uint8_t>(2),
        FAST = static_cast<std::uint8_t>(3),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static DrainMode::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return OFF;
            case static_cast<std::uint8_t>(1): return SLOW;
            case static_cast<std::uint8_t>(2): return NORMAL;
            case static_cast<std::uint8_t>(3): return FAST;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const DrainMode::Value value)
    {
        switch (value)
        {
            case OFF: return "OFF";
            case SLOW: return "SLOW";
            case NORMAL: return "NORMAL";
            case FAST: return "FAST";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, DrainMode::Value m)
    {
        return os << DrainMode::c_str(m);
    }
};

}
}

#endif
