#include <openssl/crypto.h>

#include <new>

#include "check.h"

namespace tallystick::test {
namespace {

Allocations counted{};

const bool countsOpenSsl = CRYPTO_set_mem_functions(
                               [](std::size_t size, const char*, int) {
                                   ++counted.ofOpenSsl;
                                   return std::malloc(size);
                               },
                               [](void* block, std::size_t size, const char*, int) {
                                   ++counted.ofOpenSsl;
                                   return std::realloc(block, size);
                               },
                               [](void* block, const char*, int) { std::free(block); }) == 1;

}  // namespace

Allocations allocations() {
    check(countsOpenSsl);
    return counted;
}

}  // namespace tallystick::test

[[gnu::noinline]] void* operator new(std::size_t size) {
    ++tallystick::test::counted.ofNew;
    if (void* block = std::malloc(size)) {
        return block;
    }
    throw std::bad_alloc();
}

[[gnu::noinline]] void operator delete(void* block) noexcept {
    std::free(block);
}

[[gnu::noinline]] void operator delete(void* block, std::size_t /*size*/) noexcept {
    std::free(block);
}
