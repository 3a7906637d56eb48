#pragma once

#include <string>

/// The name service of the tests. It takes the place of getaddrinfo, so that no name server is ever asked. A question waits until
/// the test answers it.
namespace fake_names {

/// From now on the name leads to this address; empty: nowhere.
void answer(const std::string &name, const std::string &address);

/// How often it was asked for so far.
int questions(const std::string &name);

}  // namespace fake_names
