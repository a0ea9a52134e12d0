// Preloaded into a node, it holds up every data sync for as long as the file that STALL_FILE names exists.
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdlib>

extern "C" int fdatasync(int fildes) {
    const char* stall = std::getenv("STALL_FILE");
    while (stall != nullptr && access(stall, F_OK) == 0) {
        usleep(1000);
    }
    return static_cast<int>(syscall(SYS_fdatasync, fildes));
}
