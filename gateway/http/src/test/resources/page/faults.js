// Runs before the page, and stands for a bad network. A test sets the fields of `faults`.

const faults = { sent: [], received: [], posts: 0, alter: undefined, lose: undefined, deaf: false, offline: false };
window.faults = faults;

// A failed test prints this, because a toast is gone by then.
faults.trail = [];
const note = (text) => faults.trail.push(`${Math.round(performance.now())} ms: ${text}`);
addEventListener("click", ({ target }) => note(`click on ${target.closest("[id]")?.id}`), true);

window.WebSocket = class extends window.WebSocket {
  send(text) {
    faults.sent.push(JSON.parse(text));
    super.send(text);
  }

  set onmessage(listener) {
    super.onmessage = ({ data }) => {
      if (faults.deaf) return;
      const message = JSON.parse(data);
      if (faults.alter?.(message)) faults.alter = undefined;
      faults.received.push(message);
      listener?.({ data: JSON.stringify(message) });
    };
  }
};

const realFetch = window.fetch;
window.fetch = async (url, options) => {
  if (faults.offline) throw new TypeError("offline");
  if (options.method !== "POST") return realFetch(url, options);
  const { lose } = faults;
  faults.lose = undefined;
  if (lose === "request") throw new TypeError("the request was lost");
  faults.posts++;
  const response = await realFetch(url, options);
  note(`${url} ${response.status} ${response.ok ? "" : await response.clone().text()}`);
  if (lose === "answer") throw new TypeError("the answer was lost");
  return response;
};
