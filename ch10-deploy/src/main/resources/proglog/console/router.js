// Shows the view that the URL's fragment names, so that every view can be reloaded and the back button works.
import { $, choose, chosen, make } from './page.js';
import { box, heading, place } from './view.js';
import { groupList, groupView } from './groups.js';
import { overview } from './overview.js';
import { recordView } from './browse.js';
import { TABS, topicList, topicView } from './topics.js';

let current = new AbortController();

/** Returns whether `path` names a view. @type {(view: import('./view.js').View, path: string[]) => boolean} */
function draw(view, [section, name, tab, partition, offset]) {
  if (section === '') overview(view);
  else if (section === 'topics' && !name) topicList(view);
  else if (section === 'topics' && tab === 'records' && offset) recordView(view, name, partition, offset);
  else if (section === 'topics' && (!tab || Object.hasOwn(TABS, tab))) topicView(view, name, tab || 'records');
  else if (section === 'groups' && name === undefined) groupList(view);
  else if (section === 'groups') groupView(view, name);
  else return false;
  return true;
}

/** @returns {ReturnType<typeof place>} */
function wanted() {
  try {
    return place();
  } catch {
    return { path: ['malformed'], query: new URLSearchParams() };
  }
}

/** @param {Event} [event] absent when the page loads */
function show(event) {
  current.abort();
  current = new AbortController();
  const { path, query } = wanted();
  const section = path[0];
  const root = box('view');
  $('nodes-view').hidden = section !== 'nodes';
  $('view').hidden = section === 'nodes';
  $('view').replaceChildren(root);
  for (const one of $('sections').children) one.ariaCurrent = one.hash === `#/${section}` ? 'page' : null;
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  if (section === 'nodes') {
    const log = query.get('log') ?? '';
    if (log !== chosen) choose(log);
    document.dispatchEvent(new Event('nodes-view'));
    return;
  }
  if (event) $('view').focus({ preventScroll: true });
  if (!draw({ root, query, signal: current.signal }, path)) {
    root.append(heading('Not found'), make('p', 'notice', 'The console has no view at this address.'));
  }
}

document.querySelector('.skip').addEventListener('click', (event) => {
  event.preventDefault();
  $($('view').hidden ? 'nodes' : 'view').focus();
});
addEventListener('hashchange', show);
show();
