#pragma once

#include <openssl/err.h>

#include <memory>
#include <string>
#include <system_error>

namespace tallystick::detail {

template <auto Free>
struct Freeing {
    template <class T>
    void operator()(T* object) const {
        Free(object);
    }
};

template <class T, auto Free>
using Owned = std::unique_ptr<T, Freeing<Free>>;

/// The first error of this thread. Empties the queue, which other users of OpenSSL share.
inline std::string takeOpenSslError() {
    const auto code = ERR_get_error();
    ERR_clear_error();
    if (ERR_GET_LIB(code) == ERR_LIB_SYS) {
        return std::generic_category().message(ERR_GET_REASON(code));
    }
    const char* reason = ERR_reason_error_string(code);
    return reason == nullptr ? "unknown error" : reason;
}

}  // namespace tallystick::detail
