// 'stowage plan' as a form, and its JSON as a picture.
import {html, nothing} from './lit-html.js';
import {bar, bytes, capital, changed, command, count, key, percent, progress, quoted, timeOf, unbroken} from './parts.js';
import {troubleOf} from './fleet.js';
import {ask} from './server.js';

const FIELDS = [['add', 'Add', '1 disk to each node'], ['drain', 'Drain', 'n1,n2 or rack r1'], ['lose', 'Lose', 'rack, or a name'], ['grow', 'Grow by', '2 TiB a day'],
  ['redundancy', 'Redundancy, if not known', '3 or 4+2']];

/** With several pools, new disks must name theirs. */
function examples(pools) {
  const names = new Set(pools.map(({name}) => name));
  const add = `1 disk to each node${names.size > 1 ? ` in pool ${pools[0].name}` : ''}`;
  return [['Lose a node', {lose: 'node'}], ['Add disks', {add}], ['Grow 1 TiB a day', {grow: '1 TiB a day'}]];
}

let state = {};
let wanted = null; // the latest question
let basis = ''; // the chunks and their states, on which an answer rests

const form = () => document.getElementById('plan');

/** Keeps one request in flight. A question that is asked meanwhile replaces the earlier one. */
async function submit(event) {
  event.preventDefault();
  wanted = [...new FormData(form())].map(([name, words]) => [name, words.trim()]).filter(([, words]) => words);
  if (state.waits) {
    return;
  }
  const wait = waits => { state = {waits}; changed(); };
  wait('Trying it on a copy of the cluster …');
  let result;
  while (result?.asked !== wanted) {
    const question = {asked: wanted, askedMs: Date.now(), basis};
    result = {...question, ...(await ask([['ask', 'plan'], ...question.asked], () => wait('Waiting for another query to finish …')))};
  }
  state = result;
  changed();
}

/** Fills in the form, and asks. */
export function tryOut(asked) {
  FIELDS.forEach(([name]) => (form().elements[name].value = asked[name] ?? ''));
  form().querySelector('[type=submit]').focus();
  form().requestSubmit();
}

function losable({losable: {zones, racks, nodes, disks}}) {
  const [number, what] = [[zones, 'zone'], [racks, 'rack'], [nodes, 'node'], [disks, 'disk']].find(([each]) => each) ?? [];
  return number ? `free space to rebuild ${count(number, what)}` : 'could not rebuild a whole disk';
}

const stand = (when, figures, whole) => html`
  <div class="stand">
    <span class="when">${when}</span>
    ${figures ? html`<div>
      ${bar([['used', figures.usedBytes], ['free', figures.newBytes], ['rest', Math.max(0, figures.capacityBytes - figures.usedBytes - figures.newBytes)]], whole)}
      <p class="dim">${percent(figures.usedBytes / figures.capacityBytes)} of ${bytes(figures.capacityBytes)}; ${bytes(figures.newBytes)} raw free for new data; ${losable(figures)}</p>
    </div>` : html`<p class="failed">No result: the data does not fit, or is lost.</p>`}
  </div>`;

/** From today's fill up to where new data is refused. */
function outlook({after, roomDays, roomUntil}) {
  const y = used => 96 - (92 * used) / after.capacityBytes;
  const [from, to] = [y(after.usedBytes), y(after.usedBytes + after.newBytes)];
  return html`
    <div class="stand"><span class="when">Growth</span><div>
      <svg class="outlook" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <path class="area" d="M0 100V${from}L100 ${to}V100z"/><path class="limit" d="M0 ${to}H100"/><path class="line" d="M0 ${from}L100 ${to}"/>
      </svg>
      <p class="ends dim"><span>today</span> <span>full in ${count(roomDays, 'day')}${roomUntil ? `, on ${roomUntil}` : ''}</span></p>
    </div></div>`;
}

function pool(each, isOneOfMany) {
  const whole = Math.max(each.before.capacityBytes, each.after?.capacityBytes ?? 0);
  return html`${isOneOfMany ? html`<h3>Pool ${each.pool}, ${each.tier.toLowerCase()}</h3>` : nothing}
    ${stand('Today', each.before, whole)}${stand('After', each.after, whole)}${each.after && each.roomDays !== null ? outlook(each) : nothing}`;
}

function outcome({asked, askedMs, basis: then, answer: {whatIf, understood}}) {
  const options = asked.map(([name, words]) => `--${name} ${quoted(words)}`).join(' ') || '--balance';
  const isSafe = whatIf.feasible && whatIf.pools.every(each => !each.loss || (each.loss.lostForGood !== 'POSSIBLE' && !each.before.assumedSpread.contradicted));
  const isOld = then !== basis;
  return html`
    <p class="dim asked">Asked at ${timeOf(askedMs)}: ${asked.map(each => each.join(' ')).join('; ') || 'balance'}</p>
    ${isOld ? html`<p class="failed">The cluster has changed since. Try it again.</p>` : nothing}
    <p class="outcome ${isOld ? 'unknown' : isSafe ? 'ok' : 'error'}">${unbroken(whatIf.verdict)}</p>
    <ul class="notes dim">${[...whatIf.changes, ...understood.notes].map(each => html`<li>${capital(each)}</li>`)}</ul>
    ${whatIf.pools.map(each => pool(each, whatIf.pools.length > 1))}
    <ul class="legend">${key('used', 'data')}${key('free', 'free for new data')}${key('', 'reserve, or out of use')}</ul>
    <p class="dim">The plan assumes that copies are spread as evenly as possible over nodes, racks and zones.</p>
    <p class="dim">In full: ${command(`stowage plan ${options}`)}</p>`;
}

export function whatIf({fleet, cluster}) {
  basis = `${fleet.chunks.length} ${troubleOf(fleet)}`;
  return card(cluster.pools);
}

const card = pools => html`
  <section class="card" aria-labelledby="what-if">
    <div>
      <h2 id="what-if">What if</h2>
      <p class="dim">Tried on a copy; the cluster is not touched. Several can be combined.</p>
      <form id="plan" @submit=${submit}>
        <div class="fields">
          ${FIELDS.map(([name, label, example]) => html`<label>${label}<input name=${name} maxlength="200" autocomplete="off" autocapitalize="off" placeholder="e.g. ${example}"></label>`)}
        </div>
        <p class="actions">
          <button type="submit" class="main">Try it</button>
          ${examples(pools).map(([words, asked]) => html`<button type="button" class="quiet" @click=${() => tryOut(asked)}>${words}</button>`)}
        </p>
      </form>
    </div>
    <div class="answer">
      ${progress(state)}
      <div id="outcome" aria-live="polite">${state.answer ? outcome(state) : nothing}</div>
    </div>
  </section>`;
