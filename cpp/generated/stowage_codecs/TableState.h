/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_TABLESTATE_CXX_H_
#define _STOWAGE_CODECS_TABLESTATE_CXX_H_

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

class TableState
{
public:
    enum Value
    {
        NONE = static_cast<std::uint8_t>(0),
        IDENTIFIED = static_cast<std::uint8_t>(1),
        UNMARKED = static_cast<std::uint8_t>(2),
        EMPTY = static_cast<std::uint8_t>(3),
        EMPTY_WITH_SEGMENTS = static_cast<std::uint8_t>(4),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static TableState::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return NONE;
            case static_cast<std::uint8_t>(1): return IDENTIFIED;
            case static_cast<std::uint8_t>(2): return UNMARKED;
            case static_cast<std::uint8_t>(3): return EMPTY;
            case static_cast<std::uint8_t>(4): return EMPTY_WITH_SEGMENTS;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const TableState::Value value)
    {
        switch (value)
        {
            case NONE: return "NONE";
            case IDENTIFIED: return "IDENTIFIED";
            case UNMARKED: return "UNMARKED";
            case EMPTY: return "EMPTY";
            case EMPTY_WITH_SEGMENTS: return "EMPTY_WITH_SEGMENTS";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, TableState::Value m)
    {
        return os << TableState::c_str(m);
    }
};

}
}

#endif
