/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_MIGRATESTRATEGY_CXX_H_
#define _STOWAGE_CODECS_MIGRATESTRATEGY_CXX_H_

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

class MigrateStrategy
{
public:
    enum Value
    {
        NOT_ALLOWED = static_cast<std::uint8_t>(0),
        LOW = static_cast<std::uint8_t>(1),
        MEDIUM = static_cast<std::uint8_t>(2),
        HIGH = static_cast<std::uint8_t>(3),
        VERY_HIGH = static_cast<std::uint8_t>(4),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static MigrateStrategy::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return NOT_ALLOWED;
            case static_cast<std::uint8_t>(1): return LOW;
            case static_cast<std::uint8_t>(2): return MEDIUM;
            case static_cast<std::uint8_t>(3): return HIGH;
            case static_cast<std::uint8_t>(4): return VERY_HIGH;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const MigrateStrategy::Value value)
    {
        switch (value)
        {
            case NOT_ALLOWED: return "NOT_ALLOWED";
            case LOW: return "LOW";
            case MEDIUM: return "MEDIUM";
            case HIGH: return "HIGH";
            case VERY_HIGH: return "VERY_HIGH";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, MigrateStrategy::Value m)
    {
        return os << MigrateStrategy::c_str(m);
    }
};

}
}

#endif
