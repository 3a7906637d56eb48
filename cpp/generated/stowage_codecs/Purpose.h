/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_PURPOSE_CXX_H_
#define _STOWAGE_CODECS_PURPOSE_CXX_H_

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

class Purpose
{
public:
    enum Value
    {
        NEW = static_cast<std::uint8_t>(0),
        SINK = static_cast<std::uint8_t>(1),
        ELEVATE = static_cast<std::uint8_t>(2),
        TEMPORARY = static_cast<std::uint8_t>(3),
        RECLASSIFY = static_cast<std::uint8_t>(4),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static Purpose::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return NEW;
            case static_cast<std::uint8_t>(1): return SINK;
            case static_cast<std::uint8_t>(2): return ELEVATE;
            case static_cast<std::uint8_t>(3): return TEMPORARY;
            case static_cast<std::uint8_t>(4): return RECLASSIFY;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const Purpose::Value value)
    {
        switch (value)
        {
            case NEW: return "NEW";
            case SINK: return "SINK";
            case ELEVATE: return "ELEVATE";
            case TEMPORARY: return "TEMPORARY";
            case RECLASSIFY: return "RECLASSIFY";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, Purpose::Value m)
    {
        return os << Purpose::c_str(m);
    }
};

}
}

#endif
