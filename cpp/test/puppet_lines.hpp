#ifndef STOWAGE_PUPPET_LINES_HPP
#define STOWAGE_PUPPET_LINES_HPP

// How the Java tests drive a puppet. Each line on standard input or output is a word and numbers: a call, a callback, or (`=`) what
// the last of those returns.

#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <stdexcept>
#include <string>
#include <vector>

namespace puppet {

using Numbers = std::vector<std::int64_t>;

/// The numbers of a line, read one after the other.
struct Line {
    Numbers all;
    std::size_t at = 0;

    [[nodiscard]] bool hasMore() const { return at < all.size(); }
    std::int64_t next() { return all.at(at++); }

    template <typename Number>
    Number as() {
        return static_cast<Number>(next());
    }

    template <typename Number>
    std::vector<Number> rest() {
        std::vector<Number> numbers;
        while (hasMore()) {
            numbers.push_back(as<Number>());
        }
        return numbers;
    }
};

/// Each puppet defines this.
Numbers obey(const std::string &word, Line &line);

inline void say(const std::string &word, const Numbers &numbers) {
    std::string line = word;
    for (const std::int64_t number : numbers) {
        line.append(" ").append(std::to_string(number));
    }
    std::cout << line << '\n' << std::flush;
}

/// Obeys until the last callback is answered, or the input ends.
inline Line listen() {
    for (std::string line; std::getline(std::cin, line);) {
        const std::string word = line.substr(0, line.find(' '));
        Line given;
        for (char *at = line.data() + word.size(); *at != 0;) {
            given.all.push_back(std::strtoll(at, &at, 10));
        }
        if (word == "=") {
            return given;
        }
        try {
            say("=", obey(word, given));
        } catch (const std::invalid_argument &) {
            say("=", {-99});
        }
    }
    return {};
}

inline Line callBack(const std::string &word, const Numbers &numbers) {
    say(word, numbers);
    return listen();
}

template <typename... Values>
Line callBack(const std::string &word, Values... values) {
    return callBack(word, Numbers{static_cast<std::int64_t>(values)...});
}

}  // namespace puppet

#endif
