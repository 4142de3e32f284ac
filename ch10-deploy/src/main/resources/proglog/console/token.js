// The token of a link such as /console#token=…, with which this page's requests act as the token's principal.
// A fragment reaches no server. The token is kept in the storage of this origin, because all ports of a host share cookies.

const KEY = 'token';
const IN_LINK = /^#token=([^&]*)&?(.*)$/;

function takeFromAddress() {
  const found = IN_LINK.exec(location.hash);
  if (!found) return false;
  history.replaceState(history.state, '', location.pathname + (found[2] && '#' + found[2]));
  if (/^[\w.~+/=-]+$/.test(found[1])) localStorage.setItem(KEY, found[1]);
  return true;
}

takeFromAddress();
addEventListener('hashchange', () => takeFromAddress() && location.reload());

/** The token for the console at `host`. Only a loopback address gets it, so it crosses no network. @type {(host: string) => string | null} */
const tokenFor = (host) => (/^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/i.test(host) ? localStorage.getItem(KEY) : null);

/** The headers that a request to the console at `host` needs. @type {(host: string) => object} */
export const authorization = (host) => (tokenFor(host) ? { authorization: 'Bearer ' + tokenFor(host) } : {});

/** Opens the current view on the console at `host`, whose origin has a storage of its own. @param {string} host */
export function visit(host) {
  const fragment = tokenFor(host) ? `#token=${tokenFor(host)}&${location.hash.slice(1)}` : location.hash;
  location.assign(`${location.protocol}//${host}/console${fragment}`);
}

/** Calls `then` when another tab has got a new token. @param {() => void} then */
export const onNewToken = (then) => addEventListener('storage', (event) => event.key === KEY && then());

// A browser sends no token when it follows a link.
for (const link of document.querySelectorAll('footer a')) {
  link.addEventListener('click', async (event) => {
    if (!tokenFor(location.host)) return;
    event.preventDefault();
    const response = await fetch(link.href, { headers: authorization(location.host) });
    location.assign(URL.createObjectURL(new Blob([await response.text()], { type: 'text/plain;charset=utf-8' })));
  });
}
