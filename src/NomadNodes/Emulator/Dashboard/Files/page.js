// @ts-check
import "./header.js";
import "./fleet.js";
import "./booting.js";
import "./pools.js";
import "./history.js";
import "./glance.js";
import "./node.js";
import "./drains.js";
import "./requests.js";
import "./warnings.js";
import "./faults.js";
import "./jobs.js";
import "./state.js";
import "./locked.js";
import "./messages.js";
import "./json-links.js";
import "./double-clicks.js";
import { follow } from "./feed.js";

follow();
