// The last refusals, and what 'stowage explain' says of one.
import {html, nothing} from './lit-html.js';
import {capital, changed, command, count, progress, unbroken} from './parts.js';
import {ask} from './server.js';

const TIME = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeStyle: 'medium'});

let state = {};
let found = null;
let explained = null;

async function question(parameters, waits) {
  const wait = words => { state = {waits: words}; changed(); };
  wait(waits);
  state = await ask(parameters, () => wait('Waiting for another query to finish …'));
  return state.answer ?? null;
}

async function explain({position}) {
  if (!state.waits) {
    explained = await question({ask: 'explain', position}, 'Trying what would have helped …');
    changed();
  }
}

async function search() {
  if (!state.waits) {
    found = explained = null;
    found = await question({ask: 'refusals'}, 'Searching the journal …');
    changed();
    if (found?.refusals.length) {
      await explain(found.refusals[0]);
    }
  }
}

const row = each => html`
  <li><button type="button" aria-pressed=${explained?.position === each.position} @click=${() => explain(each)}>
    <span>Extent manager ${each.em}: ${each.reposition ? 'a rebuild or move' : 'new data'}, ${each.result === 'PARTIAL' ? 'granted in part' : each.result.toLowerCase().replaceAll('_', ' ')}</span>
    <span class="dim">${each.count > 1 ? `${count(each.count)} times, last ` : ''}${TIME.format(each.time)}</span>
  </button></li>`;

const way = ({text, command: line}) => html`<li>${unbroken(capital(text))}${line ? html` ${command(line)}` : nothing}</li>`;

function explanation({position, message, items: [item]}) {
  return html`<dl>
    ${item ? html`<dt>Asked for</dt><dd>${unbroken(item.words)}</dd>` : nothing}
    <dt>Reason</dt><dd>${(item?.missing ?? [message]).map(line => html`<p>${unbroken(capital(line))}</p>`)}</dd>
    ${item?.waysOut.length ? html`<dt>Possible fixes</dt><dd><ul class="notes">${item.waysOut.map(way)}</ul></dd>` : nothing}
    <dt>In full</dt><dd>${command(`stowage explain --position ${position}${item?.item > 1 ? ` --item ${item.item}` : ''}`)}</dd></dl>`;
}

function list({since, refusals: all}) {
  return all.length
    ? html`<ul class="refusals">${all.map(row)}</ul>`
    : html`<p class="outcome ok">Nothing was refused${since ? ` since ${TIME.format(since)}` : ''}.</p>`;
}

export const refusals = () => html`
  <section class="card" aria-labelledby="refused">
    <div>
      <h2 id="refused">Why was it refused?</h2>
      <p class="dim">The last requests for space that were refused, and what would have helped.</p>
      <p class="actions"><button type="button" id="search" class="main" @click=${search}>Look for refusals</button></p>
    </div>
    <div class="answer">
      <div id="refusals" aria-live="polite">${found ? list(found) : nothing}${explained ? explanation(explained) : nothing}</div>
      ${progress(state)}
    </div>
  </section>`;
