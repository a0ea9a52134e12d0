add_executable(tallystick-tests
  allocations.cpp dialog_test.cpp drop_copy_test.cpp framing_test.cpp link_test.cpp live_load.cpp live_orders.cpp
  live_protection.cpp live_queue.cpp live_recovery.cpp main.cpp manual_test.cpp market_test.cpp restart_test.cpp
  state_test.cpp text_test.cpp)
set_target_properties(tallystick-tests PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
target_include_directories(tallystick-tests PRIVATE ../src ../example)
target_link_libraries(tallystick-tests PRIVATE Tallystick::client OpenSSL::SSL)
add_test(NAME unit COMMAND tallystick-tests)
