/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_SURVIVALRULE_CXX_H_
#define _STOWAGE_CODECS_SURVIVALRULE_CXX_H_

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

class SurvivalRule
{
public:
    enum Value
    {
        NONE = static_cast<std::uint8_t>(0),
        NODE = static_cast<std::uint8_t>(1),
        BRICK = static_cast<std::uint8_t>(2),
        RACK = static_cast<std::uint8_t>(3),
        ZONE = static_cast<std::uint8_t>(4),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static SurvivalRule::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return NONE;
            case static_cast<std::uint8_t>(1): return NODE;
            case static_cast<std::uint8_t>(2): return BRICK;
            case static_cast<std::uint8_t>(3): return RACK;
            case static_cast<std::uint8_t>(4): return ZONE;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const SurvivalRule::Value value)
    {
        switch (value)
        {
            case NONE: return "NONE";
            case NODE: return "NODE";
            case BRICK: return "BRICK";
            case RACK: return "RACK";
            case ZONE: return "ZONE";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, SurvivalRule::Value m)
    {
        return os << SurvivalRule::c_str(m);
    }
};

}
}

#endif
