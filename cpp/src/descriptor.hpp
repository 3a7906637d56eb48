#ifndef STOWAGE_DESCRIPTOR_HPP
#define STOWAGE_DESCRIPTOR_HPP

#include <unistd.h>

namespace stowage {

/// Owns a file descriptor; negative if opening it has failed.
class Descriptor {
public:
    explicit Descriptor(int number) : number_(number) {}
    Descriptor(const Descriptor &) = delete;
    Descriptor &operator=(const Descriptor &) = delete;

    ~Descriptor() {
        if (number_ >= 0) {
            ::close(number_);
        }
    }

    [[nodiscard]] int number() const { return number_; }

private:
    const int number_;
};

}  // namespace stowage

#endif
