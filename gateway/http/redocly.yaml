# Every warning is an error, with two exceptions.
extends:
  - recommended-strict
telemetry: off
rules:
  # /orders/{orderID}/why stands beside /orders/by-client-id/{clientOrderID}. An order's id is a number, so it is never that word.
  no-ambiguous-paths: off
  # The WebSocket responds with 101.
  operation-2xx-response: off
