// All that the page asks of its server. Paths are relative, so that a proxy may put the page under any.

const OVERVIEW_TIMEOUT_MS = 10000;
const QUESTION_TIMEOUT_MS = 180000;
const BUSY = 503;
const BUSY_TRIES = 60;

// The server writes what cannot be seen, or turns the text around it, as \uXXXX. That is shown as it is, as the command line does.
const parse = text => JSON.parse(text.replace(/\\[\\u]/g, found => (found === '\\u' ? '\\\\u' : found)));

/** Asks again while the server is busy with others. */
async function get(path, timeoutMs, onBusy) {
  const signal = AbortSignal.timeout(timeoutMs);
  // The page's own address may include the login, which fetch refuses.
  const address = new URL(path, location.origin + location.pathname);
  for (let tries = 1; ; tries++) {
    const answer = await fetch(address, {signal, headers: {'X-Stowage-Console': '1'}});
    if (answer.status !== BUSY || tries === BUSY_TRIES) {
      return answer;
    }
    onBusy?.();
    await new Promise(resume => setTimeout(resume, 1000));
  }
}

/** With the time, by this browser's clock, at which the server read its state. */
export async function overview() {
  const answer = await get('console/overview.json', OVERVIEW_TIMEOUT_MS);
  if (!answer.ok) {
    throw new Error(answer.statusText);
  }
  return {readMs: Date.now() - 1000 * Number(answer.headers.get('Age')), body: parse(await answer.text())};
}

/** Sends a request that may take long. Never throws: returns {answer} or {error}. */
async function query(path, onBusy) {
  try {
    const answer = await get(path, QUESTION_TIMEOUT_MS, onBusy);
    const text = await answer.text();
    if (answer.ok) {
      return {answer: parse(text)};
    }
    return {error: answer.headers.get('Content-Type')?.includes('json') ? parse(text).error : `the server answers ${answer.status} ${answer.statusText}`};
  } catch {
    return {error: 'the server does not answer'};
  }
}

export const ask = (parameters, onBusy) => query(`console/question?${new URLSearchParams(parameters)}`, onBusy);

export const historySummary = () => query('console/history.json');

export const pastState = (at, zone) => query(`console/state.json?${new URLSearchParams({at, zone})}`);
