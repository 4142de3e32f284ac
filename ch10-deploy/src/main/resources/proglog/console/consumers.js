// The positions of consumers, and the settings of nodes.
import { $, ask, chosen, report, route, row, showsNodes, text, whole } from './page.js';

const PAUSE = 3000; // milliseconds between two looks at the positions

/** @param {Error} failure */
function hide(failure) {
  $('positions').hidden = true;
  throw failure;
}

async function positions() {
  if (showsNodes()) {
    await report($('positions-about'), async () => {
      const log = chosen;
      const all = await (await ask(route('positions')).catch(hide)).json();
      if (log !== chosen) return $('positions-about').textContent;
      $('positions').hidden = !all.isKnown || all.count === 0;
      if (!all.isKnown) return 'The positions are unknown until a leader is elected.';
      const lines = all.consumers.map((one) => row(one.name, one.owner || '–', whole.format(one.position), whole.format(one.lag)));
      lines.forEach((line, i) => line.lastElementChild.classList.toggle('behind', all.consumers[i].lag > 0));
      $('positions').tBodies[0].replaceChildren(...lines);
      if (all.count === 0) return 'No consumer has saved its position yet.';
      return all.count > lines.length ? `These ${lines.length} of ${whole.format(all.count)} consumers have the highest lag.` : '';
    });
  }
}

async function watch() {
  await positions();
  setTimeout(watch, PAUSE);
}

document.addEventListener('chosen', () => ($('positions').hidden = true));
document.addEventListener('nodes-view', positions);

// ---- settings

export async function settings(node) {
  text($('settings-title'), `Settings of ${node}`);
  text($('settings-about'), '');
  $('settings-list').tBodies[0].replaceChildren();
  $('settings').showModal();
  await report($('settings-about'), async () => {
    const all = (await (await ask('/console/settings?' + new URLSearchParams({ node }))).json()).settings;
    const isSet = (one) => one.origin !== 'default';
    const sorted = [...all.filter(isSet), ...all.filter((one) => !isSet(one))];
    $('settings-list').tBodies[0].replaceChildren(
      ...sorted.map((one) => {
        const line = row(one.name, one.value || '–', one.origin);
        line.className = isSet(one) ? 'set' : '';
        return line;
      }),
    );
    return 'The settings in bold were set explicitly. The others have their defaults.';
  });
}

watch();
