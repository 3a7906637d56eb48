/* Generated SBE (Simple Binary Encoding) message codec */
#ifndef _STOWAGE_CODECS_APPLICATIONCALL_CXX_H_
#define _STOWAGE_CODECS_APPLICATIONCALL_CXX_H_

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

class ApplicationCall
{
public:
    enum Value
    {
        NONE = static_cast<std::uint8_t>(0),
        LOOKUP = static_cast<std::uint8_t>(1),
        POLICY = static_cast<std::uint8_t>(2),
        WAS_DELETED = static_cast<std::uint8_t>(3),
        SAVE = static_cast<std::uint8_t>(4),
        REMOVE = static_cast<std::uint8_t>(5),
        COPY = static_cast<std::uint8_t>(6),
        CONVERT = static_cast<std::uint8_t>(7),
        LIST = static_cast<std::uint8_t>(8),
        DELETE = static_cast<std::uint8_t>(9),
        CHUNK_LISTENER = static_cast<std::uint8_t>(10),
        LEASE_LISTENER = static_cast<std::uint8_t>(11),
        CAPABILITY_LISTENER = static_cast<std::uint8_t>(12),
        SBE_UNKNOWN = static_cast<std::uint8_t>(255),
        NULL_VALUE = static_cast<std::uint8_t>(255)
    };

    static ApplicationCall::Value get(const std::uint8_t value)
    {
        switch (value)
        {
            case static_cast<std::uint8_t>(0): return NONE;
            case static_cast<std::uint8_t>(1): return LOOKUP;
            case static_cast<std::uint8_t>(2): return POLICY;
            case static_cast<std::uint8_t>(3): return WAS_DELETED;
            case static_cast<std::uint8_t>(4): return SAVE;
            case static_cast<std::uint8_t>(5): return REMOVE;
            case static_cast<std::uint8_t>(6): return COPY;
            case static_cast<std::uint8_t>(7): return CONVERT;
            case static_cast<std::uint8_t>(8): return LIST;
            case static_cast<std::uint8_t>(9): return DELETE;
            case static_cast<std::uint8_t>(10): return CHUNK_LISTENER;
            case static_cast<std::uint8_t>(11): return LEASE_LISTENER;
            case static_cast<std::uint8_t>(12): return CAPABILITY_LISTENER;
            case static_cast<std::uint8_t>(255): return NULL_VALUE;
        }

        return SBE_UNKNOWN;
    }

    static const char *c_str(const ApplicationCall::Value value)
    {
        switch (value)
        {
            case NONE: return "NONE";
            case LOOKUP: return "LOOKUP";
            case POLICY: return "POLICY";
            case WAS_DELETED: return "WAS_DELETED";
            case SAVE: return "SAVE";
            case REMOVE: return "REMOVE";
            case COPY: return "COPY";
            case CONVERT: return "CONVERT";
            case LIST: return "LIST";
            case DELETE: return "DELETE";
            case CHUNK_LISTENER: return "CHUNK_LISTENER";
            case LEASE_LISTENER: return "LEASE_LISTENER";
            case CAPABILITY_LISTENER: return "CAPABILITY_LISTENER";
            case NULL_VALUE: return "NULL_VALUE";
        }

        return "SBE_UNKNOWN";
    }

    template<typename CharT, typename Traits>
    friend std::basic_ostream<CharT, Traits> & operator << (
        std::basic_ostream<CharT, Traits> &os, ApplicationCall::Value m)
    {
        return os << ApplicationCall::c_str(m);
    }
};

}
}

#endif
