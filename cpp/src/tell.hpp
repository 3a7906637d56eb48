#ifndef STOWAGE_TELL_HPP
#define STOWAGE_TELL_HPP

namespace stowage {

/// Calls a callback, if it is set.
template <typename Callback, typename... Arguments>
void tell(const Callback &callback, const Arguments &...arguments) {
    if (callback) {
        callback(arguments...);
    }
}

}  // namespace stowage

#endif
