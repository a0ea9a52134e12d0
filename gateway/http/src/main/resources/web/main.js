// Starts the page. link/ keeps the state up to date; view/ and ticket/ draw it and send requests.

import "./link/market.js";
import "./link/account.js";
import "./link/limits.js";
import "./view/layout.js";
import "./view/status.js";
import "./view/login.js";
import "./view/watch.js";
import "./view/quote.js";
import "./view/protection.js";
import "./view/ladder.js";
import "./view/chart.js";
import "./view/order-lines.js";
import "./view/depth.js";
import "./view/blotter.js";
import "./view/paged-tables.js";
import "./view/notice.js";
import "./view/operator.js";
import "./view/player.js";
import "./view/keyboard.js";
import "./view/repeats.js";
import "./ticket/ticket.js";
import { connect } from "./link/socket.js";

connect();
