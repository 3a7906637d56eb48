/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_POLICYOBSTACLE_CXX_H_
#define _STOWAGE_CODECS_POLICYOBSTACLE_CXX_H_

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

class PolicyObstacle
{
public:
    enum Value
    {
        NONE = static_cast<std::uint8_t>(0),
        FEATURE_LEVEL = static_cast<std::uint8_t>(1),
        NO_CONVERSIONS = static_cast<std::uint8_t>(2),
        REFUSED = static_cast<std::uint8_t>(3),
        SPREAD = static_cast<std::uint8_t>(4),
        UNKNOWN_LOCATION = static_cast<std::uint8_t>(5),
        REDUNDANCY = static_cast<std::uint8_t>(6),
        SURVIVAL_RULE = static_cast<std::uint8_t>(7),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static PolicyObstacle::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return NONE;
            case static_cast<std::uint8_t>(1): return FEATURE_LEVEL;
            case static_cast<std::uint8_t>(2): return NO_CONVERSIONS;
            case static_cast<std::uint8_t>(3): return REFUSED;
            case static_cast<std::uint8_t>(4): return SPREAD;
            case static_cast<std::uint8_t>(5): return UNKNOWN_LOCATION;
            case static_cast<std::uint8_t>(6): return REDUNDANCY;
            case static_cast<std::uint8_t>(7): return SURVIVAL_RULE;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const PolicyObstacle::Value value)
    {
        switch (value)
        {
            case NONE: return "NONE";
            case FEATURE_LEVEL: return "FEATURE_LEVEL";
            case NO_CONVERSIONS: return "NO_CONVERSIONS";
            case REFUSED: return "REFUSED";
            case SPREAD: return "SPREAD";
            case UNKNOWN_LOCATION: return "UNKNOWN_LOCATION";
            case REDUNDANCY: return "REDUNDANCY";
            case SURVIVAL_RULE: return "SURVIVAL_RULE";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, PolicyObstacle::Value m)
    {
        return os << PolicyObstacle::c_str(m);
    }
};

}
}

#endif
