include(CMakeFindDependencyMacro)
find_dependency(OpenSSL 1.1.1)
include("${CMAKE_CURRENT_LIST_DIR}/TallystickTargets.cmake")
