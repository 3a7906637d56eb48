#ifndef STOWAGE_FUZZ_APPLICATIONS_HPP
#define STOWAGE_FUZZ_APPLICATIONS_HPP

#include "input.hpp"

#include <set>

namespace stowage::fuzz {

/// The names of the callbacks that a client has called.
using Calls = std::set<std::string>;

/// Runs a storage daemon or an extent manager against a server that sends the input. Both use only the public API, and use it
/// correctly, so any exception is a finding. It also throws if the client never comes to rest, or passes on more than was sent.
Calls run(const Input &input);

}  // namespace stowage::fuzz

#endif
