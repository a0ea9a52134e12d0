cmake_minimum_required(VERSION 3.16)
project(Tallystick VERSION 0.5.0 DESCRIPTION "C++ client of the Tallystick exchange" LANGUAGES CXX)

option(TALLYSTICK_TESTS "Build the client's tests" OFF)
set(TALLYSTICK_CODECS "" CACHE PATH "Generated codecs; by default those of the archive or of the Maven build")

if(CMAKE_SOURCE_DIR STREQUAL PROJECT_SOURCE_DIR AND NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

if(TALLYSTICK_CODECS)
  set(codecs "${TALLYSTICK_CODECS}")
elseif(EXISTS "${PROJECT_SOURCE_DIR}/codecs")
  set(codecs "${PROJECT_SOURCE_DIR}/codecs")
else()
  get_filename_component(codecs "${PROJECT_SOURCE_DIR}/../../codecs/target/cpp" ABSOLUTE)
endif()
if(NOT EXISTS "${codecs}/org_tallystick_codecs_gateway/Hello.h")
  message(FATAL_ERROR "No codecs in ${codecs}. Use the release archive, or run this in the checkout's root:\n"
                      "  mvn -q generate-sources -pl codecs")
endif()

include(CMakePackageConfigHelpers)
include(GNUInstallDirs)
find_package(OpenSSL 1.1.1 REQUIRED)

add_library(tallystick
  src/book.cpp src/bundle.cpp src/commands.cpp src/copied_reports.cpp src/decimal.cpp src/dialog.cpp
  src/directory.cpp src/drop_copy.cpp src/feed.cpp src/feed_history.cpp src/gateway_link.cpp src/gateway_list.cpp
  src/key.cpp src/market.cpp src/order.cpp src/outbox.cpp src/recovery.cpp src/reports.cpp src/restart.cpp
  src/restart_point.cpp src/session.cpp src/socket.cpp)
add_library(Tallystick::client ALIAS tallystick)
# One translation unit parses the codecs once, and lets the compiler inline across files.
set_target_properties(tallystick PROPERTIES
  EXPORT_NAME client POSITION_INDEPENDENT_CODE ON UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
target_compile_features(tallystick PUBLIC cxx_std_17)
target_include_directories(tallystick PUBLIC
  "$<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>" "$<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>")
target_include_directories(tallystick SYSTEM PUBLIC "$<BUILD_INTERFACE:${codecs}>")
target_link_libraries(tallystick PRIVATE OpenSSL::SSL OpenSSL::Crypto)

set(package "${CMAKE_INSTALL_LIBDIR}/cmake/Tallystick")
write_basic_package_version_file(TallystickConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(TARGETS tallystick EXPORT TallystickTargets)
install(DIRECTORY include/ "${codecs}/" TYPE INCLUDE MESSAGE_NEVER)
install(EXPORT TallystickTargets NAMESPACE Tallystick:: DESTINATION "${package}")
install(FILES cmake/TallystickConfig.cmake "${PROJECT_BINARY_DIR}/TallystickConfigVersion.cmake" DESTINATION "${package}")

if(TALLYSTICK_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
