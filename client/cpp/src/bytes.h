#pragma once

#include <cstddef>
#include <cstdint>

namespace tallystick::detail {

inline std::uint64_t readLittleEndian(const char* from, std::size_t bytes) {
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < bytes; ++i) {
        value |= std::uint64_t{static_cast<unsigned char>(from[i])} << (8 * i);
    }
    return value;
}

inline void writeLittleEndian(char* to, std::uint64_t value, std::size_t bytes) {
    for (std::size_t i = 0; i < bytes; ++i) {
        to[i] = static_cast<char>(value >> (8 * i));
    }
}

}  // namespace tallystick::detail
