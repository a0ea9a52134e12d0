cmake_minimum_required(VERSION 3.16)
project(MarketMaker LANGUAGES CXX)

# An installed client, or else the one around this directory.
find_package(Tallystick QUIET)
if(NOT Tallystick_FOUND AND EXISTS "${PROJECT_SOURCE_DIR}/../include/tallystick/session.h")
  add_subdirectory(.. tallystick)
else()
  find_package(Tallystick REQUIRED)
endif()

add_executable(market-maker main.cpp)
target_link_libraries(market-maker PRIVATE Tallystick::client)
