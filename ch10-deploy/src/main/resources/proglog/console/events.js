// The event stream of a console. It is read with fetch, because an EventSource cannot send a token.
import { request } from './page.js';

/**
 * Calls `onEvent` with the data of each event. Unless the stream is closed first, it ends with one call of `onEnd`, which
 * gets the response if the console has rejected the request.
 * @type {(host: string, onEvent: (data: string) => void, onEnd: (rejection?: Response) => void) => {close: () => void}}
 */
export function listen(host, onEvent, onEnd) {
  const closed = new AbortController();
  const end = (rejection) => closed.signal.aborted || onEnd(rejection);
  (async () => {
    const response = await request(host, '/console/events', { signal: closed.signal });
    if (!response.ok) return response;
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const lines = (rest + part.value).split('\n');
      rest = lines.pop();
      // A task of its own, so that a failure to draw does not count as the loss of the connection.
      for (const line of lines) if (line.startsWith('data: ')) queueMicrotask(() => onEvent(line.slice('data: '.length)));
    }
    return undefined;
  })().then(end, () => end());
  return { close: () => closed.abort() };
}
