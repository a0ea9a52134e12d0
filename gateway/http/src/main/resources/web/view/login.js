// Logging in and out. The page keeps no secret: the session is a cookie that scripts cannot read.

import { button, byId, setText } from "../base/dom.js";
import { follow, isRecorded, state } from "../base/state.js";
import { request } from "../link/http.js";
import { signLogIn } from "../link/key.js";
import { problem } from "../link/messages.js";
import { connect } from "../link/socket.js";

// All tabs share the cookie. One that missed a change would show one user's orders and trade as another.
const otherTabs = new BroadcastChannel("tallystick.session");
let wantsUser = true;
let lastChange = Promise.resolve();

export function openLogin() {
  const { demoUsers } = state.session;
  byId("demo").hidden = demoUsers.length === 0;
  byId("demo-users").replaceChildren(
    ...demoUsers.map(({ participant, roles }) => {
      const isOperator = roles.includes("market");
      const text = `${isOperator ? "Run the market" : "Trade"} as ${participant}`;
      return button(text, () => logIn({ demoUser: participant }), {
        value: participant,
        className: isOperator ? "" : "primary",
      });
    }),
  );
  if (!byId("login").open) byId("login").showModal();
}

async function changeSession(method, body, headers) {
  // The response to a logout can come after its socket has closed, and would remove the cookie of the next login.
  const change = lastChange.then(() => request(method, "/session", body, { headers }));
  lastChange = change.catch(() => undefined);
  await change;
  otherTabs.postMessage("changed");
  await connect();
}

async function logIn(body, keyFile) {
  try {
    await changeSession("POST", body, keyFile && (await signLogIn(keyFile)));
    byId("token").value = "";
    setText(byId("login-error"), state.session.user ? "" : "The session was not kept. Allow cookies for this site.");
  } catch (error) {
    setText(byId("login-error"), error.message);
  }
}

byId("login-form").onsubmit = (event) => {
  event.preventDefault();
  logIn({ api_key: byId("token").value.trim() });
};
byId("choose-key").onclick = () => byId("key-file").click();
byId("key-file").onchange = ({ target }) => {
  if (target.files.length > 0) logIn(undefined, target.files[0]);
  target.value = "";
};
byId("login").onclose = () => {
  if (!byId("login").open) byId("token").value = "";
};
byId("log-in").onclick = openLogin;
byId("log-out").onclick = () => changeSession("DELETE").catch((error) => problem(error.message, "Still logged in"));
otherTabs.onmessage = () => connect();

follow(["session"], () => {
  const { user } = state.session;
  const hadUser = !byId("log-out").hidden;
  setText(byId("user"), user?.participant);
  byId("log-in").hidden = Boolean(user);
  byId("log-out").hidden = !user;
  if (user) {
    byId("login").close();
  } else if (wantsUser && !isRecorded()) {
    for (const dialog of document.querySelectorAll("dialog")) dialog.close();
    setText(byId("login-error"), hadUser ? "Your session has ended. Open orders stay in the market." : "");
    openLogin();
  }
  wantsUser = Boolean(user);
});
